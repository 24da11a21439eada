package import API
package import Simulation

/// Everything outside kubectl that kubectl uses.
///
/// The same kubectl code runs at the master's prompt, in a container of the ambassador image, and as a standalone
/// client. Only this environment differs.
package struct KubectlEnvironment: Sendable {
    package var simulation: Simulation
    /// Creates a transport to the server that a kubeconfig names. The server need not be reachable.
    package var client: @Sendable (KubectlConfig) async throws(KubectlError) -> any APITransport
    package var standardInput: any ByteSource
    package var standardOutput: any ByteSink
    package var standardError: any ByteSink
    /// Set if standard input is a terminal. `exec -it` passes it to the container.
    package var terminal: (any Terminal)?
    package var isOutputTerminal: Bool
    /// `KUBECONFIG`, `HOME`, `KUBERNETES_SERVICE_HOST`, ...
    package var variables: [String: String]
    /// The absolute path against which relative paths are resolved.
    package var workingDirectory: String
    package var files: any KubectlFiles
    /// The machine that kubectl runs on, for ports and other programs; nil if there is none.
    package var host: (any KubectlHost)?
    /// Shared by the commands of one cluster.
    package var memory: KubectlMemory

    package init(
        simulation: Simulation,
        client: @escaping @Sendable (KubectlConfig) async throws(KubectlError) -> any APITransport,
        standardInput: any ByteSource, standardOutput: any ByteSink, standardError: any ByteSink,
        terminal: (any Terminal)? = nil, isOutputTerminal: Bool = false,
        variables: [String: String] = [:], workingDirectory: String = "/",
        files: any KubectlFiles, host: (any KubectlHost)? = nil, memory: KubectlMemory? = nil
    ) {
        self.simulation = simulation
        self.client = client
        self.standardInput = standardInput
        self.standardOutput = standardOutput
        self.standardError = standardError
        self.terminal = terminal
        self.isOutputTerminal = isOutputTerminal
        self.variables = variables
        self.workingDirectory = workingDirectory
        self.files = files
        self.host = host
        self.memory = memory ?? KubectlMemory(simulation)
    }

    /// Resolves `path` against the working directory.
    func absolute(_ path: String) -> String {
        if path.hasPrefix("/") { return path }
        return workingDirectory.hasSuffix("/")
            ? workingDirectory + path : workingDirectory + "/" + path
    }
}

/// The machine that kubectl runs on, used to listen on ports and to run other programs.
package protocol KubectlHost: Sendable {
    /// Runs a program of the machine on kubectl's own streams and gives its exit code.
    ///
    /// Nil if no directory of `PATH` has it.
    func run(_ command: [String]) async throws(CancellationError) -> Int32?

    /// The body of the page at `url`, for `-f URL`.
    func download(_ url: String) async throws(KubectlError) -> [UInt8]

    /// Makes Ctrl-C cancel the task instead of killing kubectl, which then chooses its exit code.
    func endOnInterrupt()

    /// kubectl's PID.
    var processID: Int { get }
    /// The local offset in seconds east of UTC, for the times in log lines.
    var secondsFromUTC: Int { get }

    /// Opens a port of the machine until kubectl ends; port 0 is any that is free.
    ///
    /// - Throws: `.message` with Go's reason if nobody can listen there: `bind: address already in
    ///   use`.
    func listen(on address: String, port: Int) throws(KubectlError) -> any KubectlListener

    /// Answers HTTP requests at a port of the machine until the task is cancelled.
    ///
    /// `address` is an IPv4 address; port 0 is any that is free. `onListening` is called once with
    /// the port.
    ///
    /// - Throws: `.message` with Go's text if nobody can listen there.
    func serve(
        on address: String, port: Int, onListening: @escaping @Sendable (Int) async -> Void,
        handle: @escaping @Sendable (APIRequest) async -> APIResponse
    ) async throws(KubectlError)

    /// A function that tests text against a regular expression; nil if the pattern is invalid.
    func matcher(of pattern: String) -> (@Sendable (String) -> Bool)?
}

/// A port that kubectl listens at.
package protocol KubectlListener: Sendable {
    var port: Int { get }
    /// The next connection; nil once the listener is closed.
    func accept() async throws(CancellationError) -> (any ByteChannel)?
}

/// The file system that kubectl reads manifests and its kubeconfig from. Paths are absolute.
package protocol KubectlFiles: Sendable {
    func read(_ path: String) throws(KubectlFileError) -> [UInt8]
    /// Replaces the contents of a file. A new file gets `mode`.
    func write(_ bytes: [UInt8], to path: String, mode: UInt16) throws(KubectlFileError)
    /// Creates a directory and its missing parents.
    func makeDirectory(_ path: String) throws(KubectlFileError)
    /// What is at `path`; a link is not followed.
    func status(_ path: String) throws(KubectlFileError) -> KubectlFileStatus
    func remove(_ path: String) throws(KubectlFileError)
    /// The names in a directory, in any order.
    func list(_ path: String) throws(KubectlFileError) -> [String]
    func exists(_ path: String) -> Bool
    func isDirectory(_ path: String) -> Bool
}

extension KubectlFiles {
    /// Writes a file that only its owner may read, such as a kubeconfig or an edit's draft.
    func write(_ bytes: [UInt8], to path: String) throws(KubectlFileError) {
        try write(bytes, to: path, mode: 0o600)
    }
}

/// The part of a file's `stat` result that an archive needs.
package struct KubectlFileStatus: Hashable, Sendable {
    package enum Kind: Hashable, Sendable {
        case file
        case directory
        case link(target: String)
    }
    package var kind: Kind
    /// The twelve permission bits.
    package var mode: UInt16
    /// The modification time, in seconds since 1970.
    package var modifiedSeconds: Int

    package init(kind: Kind, mode: UInt16, modifiedSeconds: Int) {
        self.kind = kind
        self.mode = mode
        self.modifiedSeconds = modifiedSeconds
    }
}

/// Why a file could not be read or written; the text is the kernel's.
package struct KubectlFileError: Error, Hashable, Sendable, CustomStringConvertible {
    /// `no such file or directory`.
    package var description: String

    package init(_ description: String) { self.description = description }

    package static let notFound = KubectlFileError("no such file or directory")
    package static let isDirectory = KubectlFileError("is a directory")
    package static let readOnly = KubectlFileError("read-only file system")
}
