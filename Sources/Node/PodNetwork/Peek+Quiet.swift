package import Simulation

extension Peek {
    /// Whether the current task runs the command of a lab's state check, or answers a web request of that command.
    /// Servers leave such a request out of their logs. A `Connection` carries it from the client to the server.
    @TaskLocal package static var isQuiet = false
}
