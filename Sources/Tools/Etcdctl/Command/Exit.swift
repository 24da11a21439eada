/// The error that ends a command early, with its exit code.
struct Exit: Error, Sendable {
    /// Upstream: etcd pkg/cobrautl/error.go.
    enum Code: Int32, Sendable {
        case error = 1
        case badConnection = 2
        case invalidInput = 3
        case badFeature = 4
        /// A watch that the server ended.
        case interrupted = 5
        case badArguments = 128
        /// Ctrl-C, as a shell reports it.
        case cancelled = 130
        case brokenPipe = 141
    }

    /// The exit code. If etcdctl ran another command, this can be any value.
    var status: Int32
    /// The complete lines to write to standard error; may be empty.
    var text: String

    /// `Error: message`.
    init(_ code: Code, _ message: String) {
        status = code.rawValue
        text = "Error: \(message)\n"
    }

    init(_ code: Code, lines text: String) {
        status = code.rawValue
        self.text = text
    }

    /// The error for a child command that exited with `status`, worded as in Go's `os/exec`.
    init(of status: Int32) {
        self.status = status
        text = "Error: exit status \(status)\n"
    }
}
