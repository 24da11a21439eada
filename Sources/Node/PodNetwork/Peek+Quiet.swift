package import Simulation

extension Peek {
    /// Whether the current task runs the command of a lab's state check, or answers a web request from that command.
    /// Servers do not log such requests. A `Connection` carries this flag from the client to the server.
    @TaskLocal package static var isQuiet = false
}
