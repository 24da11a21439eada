import Cluster
import Commands

/// The program `kubarium-server`: everything that `kubarium` does, and the commands with sockets.
@main
struct ServerMain: ServerCommands {
    static func main() { Kubarium.main(server: ServerMain()) }

    func serve(_ command: ServeCommand) throws { try command.perform() }
    func web(_ command: WebCommand) throws { try command.perform() }
    func teach(_ command: ClassCommand) throws { try command.perform() }
    func bench(_ command: BenchCommand) throws { try command.perform() }
    func soak(_ command: SoakCommand) throws { try command.perform() }
    func etcdctl(_ command: EtcdctlSubcommand) throws { try command.perform() }
    func etcdutl(_ command: EtcdutlSubcommand) throws { try command.perform() }
    func externalStore(_ options: StoreOptions) throws(Failure) -> ExternalStore? {
        try options.external()
    }
}
