import ArgumentParser
import Linux
import UserFiles

/// The program `kubarium-dev`, which is not installed.
@main
struct KubariumDev: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "kubarium-dev", abstract: "Benchmarks and random tests of Kubarium.",
        subcommands: [BenchCommand.self, SoakCommand.self])

    static func main() {
        ThisComputer.install(LinuxComputer())
        main(nil)
    }
}
