/// The files of the machine on which etcdctl runs.
package protocol EtcdctlFiles: Sendable {
    func read(_ path: String) throws(EtcdctlFileError) -> [UInt8]
    /// Writes a file, replacing any existing content.
    func write(_ bytes: [UInt8], to path: String) throws(EtcdctlFileError)
    func remove(_ path: String) throws(EtcdctlFileError)
}

/// The machine on which etcdctl runs: its files, its programs and its clock.
package protocol EtcdctlMachine: EtcdctlFiles {
    /// Runs another program to its end, on etcdctl's own output, and returns its exit code.
    ///
    /// `variables` are added to etcdctl's own environment.
    ///
    /// - Throws: Why it could not be started, as Go words it: `exec: "x": executable file not found
    ///   in $PATH`.
    func execute(
        _ words: [String], variables: [(name: String, value: String)]
    ) async throws(EtcdctlFileError) -> Int32

    /// Turns the terminal's display of typed lines on or off. Does nothing if the input is not a terminal.
    func setEcho(_ isOn: Bool)

    /// A monotonic clock for timing requests; nil where requests take no time.
    var stopwatch: Duration? { get }
}

/// Why a file could not be used, or a program could not be run.
package struct EtcdctlFileError: Error, Sendable {
    /// The operating system's message: `no such file or directory`.
    package var reason: String

    package init(reason: String) { self.reason = reason }
}
