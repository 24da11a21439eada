import RealKubernetes
import Gateway
import Cluster
import Commands

/// The program `kubarium-server`: everything that `kubarium` does, and the commands with sockets.
@main
struct ServerMain: ServerCommands {
    static func main() { Kubarium.main(server: ServerMain()) }

    func serve(_ command: ServeCommand) throws { try command.perform() }
    func web(_ command: WebCommand) throws { try command.perform() }
    func showPicture(_ command: PictureCommand) throws { try command.perform() }
    func teach(_ command: ClassCommand) throws { try command.perform() }
    func etcdctl(_ command: EtcdctlSubcommand) throws { try command.perform() }
    func etcdutl(_ command: EtcdutlSubcommand) throws { try command.perform() }
    func externalStore(_ options: StoreOptions) throws(Failure) -> ExternalStore? {
        try options.external()
    }

    func openBridge(kubeconfig: String) throws(Failure) -> OpenBridge {
        let server: BridgeServer
        do { server = try BridgeServer(kubeconfig: kubeconfig) } catch {
            throw Failure(error.description, code: 1)
        }
        return OpenBridge(
            server.bridge, server: server.server, file: kubeconfig, context: server.context,
            close: server.close)
    }

    func realCluster(kubeconfig: String, context: String?) throws(Failure) -> any RealClusterAccess
    {
        do { return try LabNamespace(RealKubeconfig(path: kubeconfig, context: context)) } catch {
            throw Failure(error.description)
        }
    }
}

extension LabNamespace: RealClusterAccess {}
