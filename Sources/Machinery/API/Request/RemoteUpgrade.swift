package import Simulation

/// What a connection carries after a protocol upgrade. Nothing runs until the owner of the
/// connection starts it.
///
/// Upstream: kubernetes apiserver `StreamTranslatorHandler`, which accepts the upgrade before it
/// contacts the kubelet, and reports later failures on the error stream.
package enum RemoteUpgrade: Sendable {
    /// A command in a container, or its main process.
    case command(RemoteCommandRequest)
    /// Connections to ports of a pod.
    case ports(any PodPorts)
}

/// A command that has not started yet, and the streams that its caller requested.
package struct RemoteCommandRequest: Sendable {
    package var stdin: Bool
    package var stdout: Bool
    /// Always false with `tty`, which merges both output streams.
    package var stderr: Bool
    package var tty: Bool
    /// Asks the kubelet to start the command.
    ///
    /// - Throws: If the kubelet cannot be reached.
    package let start: @Sendable () async throws(Status) -> RemoteSession

    package init(
        stdin: Bool, stdout: Bool, stderr: Bool, tty: Bool,
        start: @escaping @Sendable () async throws(Status) -> RemoteSession
    ) {
        self.stdin = stdin
        self.stdout = stdout
        self.stderr = stderr
        self.tty = tty
        self.start = start
    }
}

/// Access to a pod's ports, for port forwarding.
package protocol PodPorts: Sendable {
    /// Opens a connection to a port of the pod's own loopback address.
    ///
    /// - Throws: The node's error if nothing listens on the port.
    func connect(to port: Int) async throws(PortForwardFailure) -> any ByteChannel
}

/// A two-way byte stream.
package typealias ByteChannel = ByteSource & ByteSink

/// Why connecting to a port failed; the message goes to the client unchanged.
package struct PortForwardFailure: Error, Hashable, Sendable {
    package var message: String

    package init(_ message: String) { self.message = message }
}
