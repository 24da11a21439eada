import ArgumentParser
package import Cluster
import Foundation

/// The option that lets the learner's own tools connect to a session's cluster.
struct BridgeOptions: ParsableArguments {
    @Option(
        help: ArgumentHelp(
            "Serve this session's cluster on 127.0.0.1 to your own tools, and add it to this kubeconfig.",
            valueName: "file"), completion: .file())
    var kubeconfig: String?

    /// Throws if the option is given but no bridge can be opened. Call this method before the
    /// command reads input or changes anything.
    func check() throws(Failure) {
        guard kubeconfig != nil else { return }
        guard isatty(STDIN_FILENO) == 1 else {
            throw Failure("--kubeconfig needs a terminal; without one, use: kubarium serve")
        }
        _ = try ServerProgram.require()
    }

    /// Opens the bridge. Returns nil if the option was not given.
    func open() throws(Failure) -> OpenBridge? {
        guard let kubeconfig else { return nil }
        return try ServerProgram.require().openBridge(kubeconfig: kubeconfig)
    }
}

/// A bridge on a real socket.
package struct OpenBridge {
    let bridge: any ClientBridge
    let server: String
    let file: String
    let context: String
    let close: () -> Void

    package init(
        _ bridge: any ClientBridge, server: String, file: String, context: String,
        close: @escaping () -> Void
    ) {
        self.bridge = bridge
        self.server = server
        self.file = file
        self.context = context
        self.close = close
    }
}
