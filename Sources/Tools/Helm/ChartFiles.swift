import API
import Encoding
import Machine
import Template

/// `.Files`: a map from paths to bytes, with methods.
///
/// Upstream: helm pkg/engine files.go.
enum ChartFiles {
    static func object(_ files: [(path: String, bytes: [UInt8])]) -> Datum {
        let object = TemplateObject(
            "engine.files",
            content: Datum(
                members: files.map { ($0.path, .string(String(decoding: $0.bytes, as: UTF8.self))) }
            ))
        func text(_ name: Datum) -> String {
            String(decoding: files.first { $0.path == name.text }?.bytes ?? [], as: UTF8.self)
        }
        for name in ["Get", "GetBytes"] { object.methods[name] = (1, { .string(text($0[0])) }) }
        object.methods["Lines"] = (1, { Datum(texts: TextFile.lines(text($0[0]))) })
        object.methods["Glob"] = (
            1,
            { arguments in
                let pattern = try pattern(arguments[0].printed())
                return Self.object(files.filter { pattern.matches($0.path) })
            }
        )
        object.methods["AsConfig"] = (
            0, { _ in yaml(files) { String(decoding: $0, as: UTF8.self) } }
        )
        object.methods["AsSecrets"] = (0, { _ in yaml(files) { Base64.encode($0) } })
        return .object(object)
    }

    /// Compiles a glob. `*` and `?` do not match `/`, but `**` does. `{a,b}` and `[a-c]` list alternatives.
    static func pattern(_ glob: String) throws -> LinearPattern {
        let signs = ["**": ".*", "*": "[^/]*", "?": "[^/]", "{": "(?:", "}": ")", ",": "|"]
        let source = try LinearPattern(#"\*\*|[*?{},.+()|^$]"#).replacing(in: glob) {
            signs[$0.expand("$0")] ?? "\\" + $0.expand("$0")
        }
        return try LinearPattern("^(?:\(source))$")
    }

    /// Formats the files as the YAML `data` of a ConfigMap or Secret. Each key is a file name without its directory.
    private static func yaml(_ files: [(path: String, bytes: [UInt8])], encode: ([UInt8]) -> String)
        -> Datum
    {
        let data = Dictionary(files.map { (Path.name($0.path), encode($0.bytes)) }) { $1 }
        return .string(String(YAMLWriter.write(Value(stringMap: data)).dropLast()))
    }
}

/// The rules of a `.helmignore`.
///
/// Upstream: helm pkg/ignore.
struct IgnoredFiles {
    private var rules: [(pattern: LinearPattern, isForNames: Bool, isForFolders: Bool)] = []

    init(_ text: String) throws {
        for line in TextFile.lines(text).map(\.trimmed) + ["templates/.?*"]
        where !line.isEmpty && !line.hasPrefix("#") {
            guard !line.contains("**") else {
                throw HelmError("double-star (**) syntax is not supported")
            }
            guard !line.hasPrefix("!") else {
                throw HelmError("a rule with ! in .helmignore is not supported by Kubarium")
            }
            let glob = line.hasSuffix("/") ? line.dropLast() : line[...]
            rules.append(
                (
                    try ChartFiles.pattern(String(glob.trimmingPrefix("/"))), !glob.contains("/"),
                    line.hasSuffix("/")
                ))
        }
    }

    /// Whether a rule matches the file or a folder that contains the file.
    func contains(_ path: String) -> Bool {
        let parts = path.split(separator: "/").map(String.init)
        return parts.indices.contains { index in
            rules.contains {
                (!$0.isForFolders || index < parts.count - 1)
                    && $0.pattern.matches(
                        $0.isForNames ? parts[index] : parts[...index].joined(separator: "/"))
            }
        }
    }
}
