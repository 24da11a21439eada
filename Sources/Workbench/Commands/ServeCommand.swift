package import ArgumentParser
import Session

/// `kubarium serve`: the cluster on real sockets.
package struct ServeCommand: ParsableCommand {
    package static let configuration = CommandConfiguration(
        commandName: "serve", abstract: "Serve the cluster's API on a real HTTPS port.")

    @Option(help: "The port on the loopback address.")
    package var port: Int = 6443
    @Option(
        help: "Add the cluster to this kubeconfig; its other entries are kept.", completion: .file()
    )
    package var kubeconfig: String?
    @Option(
        help: "Also accept the tokens in this file; a line is token,user,uid,\"group1,group2\".",
        completion: .file())
    package var tokenAuthFile: String?
    @OptionGroup package var etcd: ServedEtcdOptions
    @OptionGroup package var chosen: ServedClusterOptions
    @OptionGroup package var session: SessionOptions
    /// `serve` saves no learner state, but accepts this flag as all other commands do.
    @OptionGroup var state: StateOptions

    package init() {}

    package func validate() throws {
        if let pace = session.pace, pace != .real {
            throw ValidationError(
                "serve runs in real time: --pace \(pace.rawValue) is for the prompt")
        }
    }

    package func run() throws { try ServerProgram.require().serve(self) }
}
