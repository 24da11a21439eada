package import Cluster
import Foundation

/// The commands that use real sockets. Only `kubarium-server` links them.
package protocol ServerCommands: Sendable {
    /// Serves a cluster until the process is interrupted.
    func serve(_ command: ServeCommand) throws
    /// Serves a class until the process is interrupted.
    func teach(_ command: ClassCommand) throws
    /// Serves one learner's page until the process is interrupted.
    func web(_ command: WebCommand) throws
    /// Serves the page for `--page`. The session that starts this process also ends it.
    func showPicture(_ command: PictureCommand) throws
    /// Runs etcdctl against a real socket.
    func etcdctl(_ command: EtcdctlSubcommand) throws
    /// Runs etcdutl on real files.
    func etcdutl(_ command: EtcdutlSubcommand) throws
    /// The etcd that `--store` names; nil without that option.
    func externalStore(_ options: StoreOptions) throws(Failure) -> ExternalStore?
    /// Listens for a session's clients, and adds their credentials to the file `kubeconfig`.
    func openBridge(kubeconfig: String) throws(Failure) -> OpenBridge
    /// Reads the file `kubeconfig`, but does not contact the cluster yet.
    func realCluster(kubeconfig: String, context: String?) throws(Failure) -> any RealClusterAccess
}

/// Hands a command over from `kubarium` to `kubarium-server`.
///
/// Both programs accept the same command line. `kubarium` is built without NIO, gRPC and TLS, which
/// a prompt does not need and which take long to compile.
enum ServerProgram {
    /// The server commands. This value is set only in `kubarium-server`.
    @TaskLocal static var linked: (any ServerCommands)?

    private static let name = "kubarium-server"
    /// The environment variable that overrides the program's path. `make run` uses it to build the server first.
    private static let variable = "KUBARIUM_SERVER"

    private static var own: URL {
        URL(fileURLWithPath: Bundle.main.executablePath ?? CommandLine.arguments[0])
            .resolvingSymlinksInPath()
    }

    /// The path of the program that implements the server commands.
    static var path: String {
        let named = ProcessInfo.processInfo.environment[variable].flatMap { $0.isEmpty ? nil : $0 }
        return linked != nil
            ? own.path : named ?? own.deletingLastPathComponent().appendingPathComponent(name).path
    }

    /// Returns the commands if this program has them. Otherwise replaces the process with
    /// `kubarium-server`, which starts again with the same arguments.
    ///
    /// Call this method before the command reads input or changes anything.
    ///
    /// - Throws: If that program cannot be started.
    static func require() throws(Failure) -> any ServerCommands {
        if let linked { return linked }
        let path = path
        var reason = "it is a copy of kubarium"
        // Prevent the program from restarting itself in an endless loop.
        if URL(fileURLWithPath: path).resolvingSymlinksInPath() != own {
            unsetenv(variable)
            fflush(nil)
            execv(path, ([path] + CommandLine.arguments.dropFirst()).map { strdup($0) } + [nil])
            reason = String(cString: strerror(errno)).lowercased()
        }
        throw Failure(
            "this command needs \(path), which cannot be started: \(reason). "
                + "Build it with `make build`, or with `swift build --product \(name)`.")
    }
}
