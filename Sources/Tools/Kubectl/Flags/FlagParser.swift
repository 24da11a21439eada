import GoCommandLine

/// Reads kubectl's command line, refuses unsupported flags, and warns about deprecated ones.
struct FlagParser {
    private let flags: [Flag]
    private let command: String

    init(_ flags: [Flag], command: String) {
        self.flags = flags
        self.command = command
    }

    struct Result {
        var values: FlagValues
        var arguments: [String] = []
        /// The number of arguments before `--`; nil if there is no `--`.
        var argumentsBeforeDash: Int?
        /// Lines about flags that should no longer be used.
        var warnings: [String] = []

        init(_ values: FlagValues) { self.values = values }
    }

    /// Parses a command line. `onRead` is called with the name of each flag that the command reads.
    func parse(
        _ words: [String], onRead: (@Sendable (String) -> Void)? = nil
    ) throws(KubectlError) -> Result {
        var result = Result(FlagValues(onRead: onRead))
        var scanner = FlagScanner(words, flags: flags)
        func next() throws(KubectlError) -> (flag: Flag, value: String)? {
            do { return try scanner.next() } catch { throw .flag(error.text, of: command) }
        }
        while let (flag, text) = try next() { try set(flag, to: text, &result) }
        result.arguments = scanner.arguments
        result.argumentsBeforeDash = scanner.argumentsBeforeDash
        return result
    }

    private func set(_ flag: Flag, to text: String, _ result: inout Result) throws(KubectlError) {
        if let refusal = flag.refusal(of: text) { throw .message(refusal) }
        if let deprecation = flag.deprecation, !result.values.isSet(flag.name) {
            result.warnings.append("Flag --\(flag.name) has been deprecated, \(deprecation)")
        }
        result.values.add(text, to: flag)
    }
}
