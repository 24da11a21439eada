import Commands

/// The program `kubarium`: the prompt and the labs, without real sockets.
@main
enum KubariumMain {
    static func main() { Kubarium.main(server: nil) }
}
