import Machine

extension Process {
    /// Starts `program` as a child of PID 1, as a server does when it daemonizes. The program gets this process's
    /// arguments. If this process is a container's main process, the container still ends when this process exits.
    func startDaemon(_ program: any Program, streams: Streams? = nil) {
        _ = machine.processes.start(
            program, arguments: arguments, environment: environment,
            workingDirectory: workingDirectory, streams: streams ?? self.streams, on: machine,
            parent: 1)
    }
}
