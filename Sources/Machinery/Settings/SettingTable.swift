import Encoding
package import GoCommandLine

/// All flags and configuration fields of one program, and what Kubarium does with each.
///
/// ```
/// [acts]      --secure-port:int  maxPods:int     takes effect; a name without dashes is a field
///             --max-pods:int>maxPods             a flag that sets a field
/// [accepted]  --profiling:bool                   is announced as not simulated,
///             --storage-backend=etcd3            unless it has the value that describes Kubarium
/// [refused]   --allow-privileged:bool=true       ends the program, unless it has that value
/// ```
/// A setting without a `SettingKind` takes any text.
package struct SettingTable: Sendable {
    /// The library that the real program uses to parse its flags. Each library has its own messages.
    package enum Dialect: Sendable {
        case cobra
        /// pflag, called by the kubelet itself.
        case kubelet
        /// Go's package `flag`.
        case standard
    }

    package let program: String
    let dialect: Dialect
    /// The settings, in the order of the table.
    package let settings: [Setting]
    let flags: [Setting]
    private let positions: [String: Int]

    init(_ program: String, _ dialect: Dialect = .cobra, _ text: String) {
        var settings: [Setting] = []
        var support = Setting.Support.acts
        for bytes in text.utf8.split(whereSeparator: { $0 <= UInt8(ascii: " ") }) {
            switch String(Substring(bytes)) {
            case "[acts]": support = .acts
            case "[accepted]": support = .accepted
            case "[refused]": support = .refused
            case let word: settings.append(Setting(word, support: support))
            }
        }
        self.program = program
        self.dialect = dialect
        self.settings = settings
        flags = settings.filter(\.isFlag)
        positions = Dictionary(zip(settings.map(\.key), 0...)) { first, _ in first }
    }

    /// The setting `--flag` or `field.path`.
    package subscript(key: String) -> Setting? { positions[key].map { settings[$0] } }

    /// Whether the table has fields nested under `path`.
    func hasFields(below path: String) -> Bool {
        settings.contains { $0.key.hasPrefix(path + ".") }
    }

    /// The tables of all programs.
    package static let all = [etcd, apiServer, controllerManager, scheduler, kubelet, proxy]
}

/// One flag or field of a `SettingTable`.
package struct Setting: FlagDefinition {
    /// What Kubarium does with a setting.
    package enum Support: Sendable {
        case acts
        /// The setting has no effect. The prompt tells the user so.
        case accepted
        /// The program does not start, because ignoring the setting would give a wrong result.
        case refused
    }

    /// `--flag` or `field.path`.
    package let key: String
    /// The flag without its dashes.
    package let name: String
    let kind: SettingKind
    package let support: Support
    /// The value that describes Kubarium's fixed behavior, and is therefore always accepted.
    package let fixedValue: String?
    /// The field that this flag sets.
    package let field: String?

    fileprivate init(_ word: String, support: Support) {
        func split(_ text: String, at mark: String) -> (String, String?) {
            text.splitOnce(mark).map { ($0.0, $0.1) } ?? (text, nil)
        }
        let (head, fixedValue) = split(word, at: "=")
        let (typed, field) = split(head, at: ">")
        let (key, kindName) = split(typed, at: ":")
        guard let kind = SettingKind(rawValue: kindName ?? "text") else {
            preconditionFailure("the setting \(word) has no known kind")
        }
        self.key = key
        self.kind = kind
        self.support = support
        self.fixedValue = fixedValue
        self.field = field
        name = key.hasPrefix("--") ? String(key.dropFirst(2)) : key
    }

    /// Whether the program reads this setting.
    package var acts: Bool { support == .acts }

    var isFlag: Bool { key.hasPrefix("--") }

    package var shorthand: Character? { name == "v" ? "v" : name == "help" ? "h" : nil }
    /// `SettingKind` checks the value.
    package var syntax: FlagSyntax { .text }
    package var valueIfBare: String? { kind == .bool ? "true" : nil }
}
