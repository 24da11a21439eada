import API
import Encoding
import Template

/// The methods of `.Files`, which templates see as a map from paths to texts.
///
/// Upstream: helm pkg/engine files.go.
enum ChartFiles {
    /// By name, with the leading dot of a method.
    static let methods: [String: TemplateFunction] = [
        ".Get": TemplateFunction(2) { $0[0][try $0.text(1)] ?? "" },
        ".Lines": TemplateFunction(2) {
            Value(texts: SavedText.lines($0[0].text(try $0.text(1))).map(String.init))
        },
        ".Glob": TemplateFunction(2) { call in
            let pattern = try pattern(call.text(1))
            return Value(stringMap: (call[0].stringMap ?? [:]).filter { pattern.matches($0.key) })
        },
        ".AsConfig": .text(1) { yaml($0[0]) { $0 } },
        ".AsSecrets": .text(1) { yaml($0[0]) { Base64.encode(Array($0.utf8)) } },
    ]

    /// `*` and `?` stay within one directory, `**` does not; `{a,b}` and `[a-c]` are choices.
    private static func pattern(_ glob: String) throws -> LinearPattern {
        let signs = ["**": ".*", "*": "[^/]*", "?": "[^/]", "{": "(?:", "}": ")", ",": "|"]
        let source = try LinearPattern(#"\*\*|[*?{},.+()|^$]"#).replacing(in: glob) {
            signs[$0.expand("$0")] ?? "\\" + $0.expand("$0")
        }
        return try LinearPattern("^(?:\(source))$")
    }

    /// The files by their names without directories, as the `data` of a ConfigMap or Secret.
    private static func yaml(_ files: Value, encode: (String) -> String) -> String {
        var data: Value = [:]
        for (path, text) in files.object ?? Object() {
            data[String(path.split(separator: "/").last ?? "")] = .string(encode(text.string ?? ""))
        }
        return String(YAMLWriter.write(data).dropLast())
    }
}
