/// A listening or connected socket, as `ss` shows it.
package struct Socket: Sendable {
    package var transport = PacketRules.Transport.tcp
    package let local: Endpoint
    /// The peer's address; nil for a listening socket.
    package var remote: Endpoint?
    package var owner: Owner?

    /// The process that has a socket open.
    package struct Owner: Sendable {
        package let name: String
        /// The PID on the host.
        package let processID: Int

        /// The process that the current task belongs to.
        @TaskLocal package static var current: Owner?

        /// `name` is the program's name, without its directory.
        package init(name: String, processID: Int) {
            self.name = name
            self.processID = processID
        }
    }
}
