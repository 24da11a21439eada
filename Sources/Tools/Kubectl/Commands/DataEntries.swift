import API
import Encoding

/// The keys and values given with `--from-literal`, `--from-file` and `--from-env-file`.
struct DataEntries {
    private var entries: [String: [UInt8]] = [:]
    private let owner: String
    private let name: String

    init(_ invocation: Invocation, owner: String, _ name: String) throws(KubectlError) {

        let flags = invocation.flags
        if !flags.list("from-env-file").isEmpty,
            !flags.list("from-literal").isEmpty || !flags.list("from-file").isEmpty
        {
            throw .message("from-env-file cannot be combined with from-file or from-literal")
        }
        try self.init(
            literals: flags.list("from-literal"), files: flags.list("from-file"),
            environments: flags.list("from-env-file"), invocation, owner: owner, name)
    }

    init(
        literals: [String], files: [String], environments: [String], _ invocation: Invocation,
        owner: String, _ name: String
    ) throws(KubectlError) {
        self.owner = owner
        self.name = name
        for literal in literals {
            guard let equals = literal.firstIndex(of: "="), equals != literal.startIndex else {
                throw .message("invalid literal source \(literal), expected key=value")
            }
            try add(
                String(literal[..<equals]), Array(literal[literal.index(after: equals)...].utf8))
        }
        for source in files { try addFile(source, invocation) }
        for path in environments { try addEnvironment(path, invocation) }
    }

    private mutating func add(_ key: String, _ bytes: [UInt8]) throws(KubectlError) {
        if let complaint = Names.configMapKey(key).first {
            throw .message("\"\(key)\" is not a valid key name for a \(owner): \(complaint)")
        }
        guard entries[key] == nil else {
            throw .message(
                "cannot add key \"\(key)\", another key by that name already exists in Data for"
                    + " \(owner) \"\(name)\"")
        }
        entries[key] = bytes
    }

    private mutating func addFile(_ source: String, _ invocation: Invocation) throws(KubectlError) {
        let parts = source.split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false)
            .map(String.init)
        let path = parts.last ?? ""
        if parts.count == 2, parts[0].isEmpty {
            throw .message("key name for file path \(path) missing")
        }
        if parts.count == 2, path.isEmpty {
            throw .message("file path for key name \(parts[0]) missing")
        }
        let files = invocation.environment.files
        let absolute = invocation.environment.absolute(path)
        guard files.exists(absolute) else {
            throw .message("error reading \(path): no such file or directory")
        }
        guard files.isDirectory(absolute) else {
            let base = path.split(separator: "/").last.map(String.init) ?? path
            return try add(
                parts.count == 2 ? parts[0] : base, try Self.read(absolute, path, invocation))
        }
        guard parts.count == 1 else {
            throw .message("cannot give a key name for a directory path")
        }
        let names = (try? files.list(absolute)) ?? []
        for name in names.sorted() where !files.isDirectory(absolute + "/" + name) {
            guard Names.configMapKey(name).isEmpty else { continue }
            try add(name, try Self.read(absolute + "/" + name, name, invocation))
        }
    }

    private static func read(
        _ absolute: String, _ path: String, _ invocation: Invocation
    ) throws(KubectlError) -> [UInt8] {
        do { return try invocation.environment.files.read(absolute) } catch {
            throw .message("error reading \(path): \(error)")
        }
    }

    private mutating func addEnvironment(_ path: String, _ invocation: Invocation)
        throws(KubectlError)
    {
        let bytes = try Self.read(invocation.environment.absolute(path), path, invocation)
        guard let text = TextFile.decode(bytes) else { throw Self.badText(bytes, path) }
        for line in TextFile.lines(text) {
            let text = line.drop(while: \.isWhitespace)
            if text.isEmpty || text.hasPrefix("#") { continue }
            let key = String(text.prefix { $0 != "=" })
            if let complaint = Names.environmentVariable(key).first {
                throw .message("\"\(key)\" is not a valid key name: \(complaint)")
            }
            let value =
                text.contains("=")
                ? String(text.dropFirst(key.count + 1))
                : invocation.environment.variables[key] ?? ""
            try add(key, Array(value.utf8))
        }
    }

    /// Names the first line that is not valid UTF-8.
    private static func badText(_ bytes: [UInt8], _ path: String) -> KubectlError {
        let lines = bytes.split(
            separator: UInt8(ascii: "\n"), omittingEmptySubsequences: false)
        let index = lines.firstIndex { String(validating: $0, as: UTF8.self) == nil } ?? 0
        let shown = lines[index].map(String.init).joined(separator: " ")
        return .message(
            "env file \(path) contains invalid utf8 bytes at line \(index + 1): [\(shown)]")
    }

    private var sorted: [(key: String, value: [UInt8])] { entries.sorted { $0.key < $1.key } }

    /// All contents in base64, for a Secret.
    var encoded: Object { Object(sorted.map { ($0.key, .string(Base64.encode($0.value))) }) }

    /// The contents for a ConfigMap, separated into text and binary data.
    var separated: (texts: Object, binary: Object) {
        var texts = Object()
        var binary = Object()
        for (key, bytes) in sorted {
            if let text = String(validating: bytes, as: UTF8.self) {
                texts[key] = .string(text)
            } else {
                binary[key] = .string(Base64.encode(bytes))
            }
        }
        return (texts, binary)
    }
}
