package import API
import Encoding
import GoCommandLine
import Simulation

/// An error in a program's settings that prevents the program from starting.
package struct SettingError: Error {
    /// The real program's message.
    package let text: String
    /// The exit status.
    package let status: Int32

    init(_ text: String, status: Int32 = 1) {
        self.text = text
        self.status = status
    }
}

/// The settings with which a program was started: its command line, and the configuration file given in its flags.
///
/// Look values up by the keys of the program's `SettingTable`. Nil means that the default applies.
package struct Settings: Sendable {
    package let table: SettingTable
    private let notes: SettingNotes
    /// The values by key. A flag that sets a field is stored under the flag's own key.
    private var values: [String: Value] = [:]

    /// Reads the words after the program's name.
    ///
    /// - Throws: What the real program prints.
    package init(_ table: SettingTable, _ words: [String], notes: SettingNotes) throws(SettingError)
    {
        self.table = table
        self.notes = notes
        if table.dialect == .standard { try scanStandard(words) } else { try scan(words) }
    }

    // MARK: - Flags

    private mutating func scan(_ words: [String]) throws(SettingError) {
        let prefix = table.dialect == .kubelet ? "failed to parse kubelet flag: " : "Error: "
        // Kubernetes treats an underscore in a flag's name as a dash.
        let words = words.map { word -> String in
            let name = word.prefix { $0 != "=" }
            guard word.hasPrefix("--") else { return word }
            return String(name).replacing("_", with: "-") + String(word.dropFirst(name.count))
        }
        var scanner = FlagScanner<Setting>(words, flags: table.flags)
        while true {
            let next: (flag: Setting, value: String)?
            do { next = try scanner.next() } catch { throw SettingError(prefix + error.text) }
            guard let (flag, value) = next else { break }
            if let problem = flag.kind.problem(with: value) {
                throw SettingError(
                    prefix + "invalid argument \(GoText.quoted(value)) for \"\(flag.displayName)\" "
                        + "flag: \(problem)")
            }
            set(flag, to: value)
        }
        let rest = scanner.arguments.filter { !$0.isEmpty }
        guard let first = rest.first else { return }
        throw SettingError(
            table.dialect == .kubelet
                ? "unknown command \(first)"
                : "Error: \"\(table.program)\" does not take any arguments, got "
                    + "[\(rest.map { GoText.quoted($0) }.joined(separator: " "))]")
    }

    /// Parses like Go's `flag`: `-x` equals `--x`, and the first non-flag word ends the flags.
    private mutating func scanStandard(_ words: [String]) throws(SettingError) {
        var rest = words[...]
        while let word = rest.popFirst() {
            guard word.hasPrefix("-") else {
                throw SettingError(
                    "error verifying flags, '\(word)' is not a valid flag. See '\(table.program) --help'."
                )
            }
            let bare = String(word.dropFirst(word.hasPrefix("--") ? 2 : 1))
            let parts = bare.splitOnce("=")
            let name = parts?.0 ?? bare
            guard let flag = table["--" + name] else {
                throw SettingError("flag provided but not defined: -\(name)", status: 2)
            }
            guard let value = parts?.1 ?? flag.valueIfBare ?? rest.popFirst() else {
                throw SettingError("flag needs an argument: -\(name)", status: 2)
            }
            if let problem = flag.kind.problem(with: value) {
                throw SettingError(
                    flag.kind == .bool
                        ? "invalid boolean value \(GoText.quoted(value)) for -\(name): parse error"
                        : "invalid value \(GoText.quoted(value)) for flag -\(name): "
                            + (flag.kind == .urls ? problem : "parse error"), status: 2)
            }
            set(flag, to: value)
        }
    }

    private mutating func set(_ flag: Setting, to text: String) {
        values[flag.key] = flag.kind.value(text, after: values[flag.key])
    }

    /// The given flags that have an equivalent configuration field, in the order of the table.
    package var flagsForFields: [String] {
        table.flags.filter { $0.field != nil && values[$0.key] != nil }.map(\.key)
    }

    /// Forgets `flagsForFields`.
    package mutating func dropFlagsForFields() {
        for key in flagsForFields { values[key] = nil }
    }

    // MARK: - Fields

    /// Adds the fields of a configuration file, and returns the fields that the program does not know.
    ///
    /// - Throws: For a value of the wrong type.
    package mutating func add(file: Value) throws(SettingError) -> [String] {
        try add(file, below: "")
    }

    private mutating func add(_ object: Value, below prefix: String) throws(SettingError)
        -> [String]
    {
        var unknown: [String] = []
        for name in object.object?.names ?? [] {
            let path = prefix + name
            let value = object[name] ?? .null
            if path == "apiVersion" || path == "kind" { continue }
            var wrongType: SettingError {
                SettingError("\(path) cannot be \(JSONWriter.text(value))")
            }
            if let field = table[path], !field.isFlag {
                // kubeadm writes these empty values for fields that should keep their defaults.
                if [.null, "", "0s", [:], []].contains(value) { continue }
                guard field.kind.fits(value) else { throw wrongType }
                values[path] = value
            } else if table.hasFields(below: path) {
                guard value.object != nil || value == .null else { throw wrongType }
                unknown += try add(value, below: path + ".")
            } else {
                unknown.append(path)
            }
        }
        return unknown
    }

    // MARK: - Announcing

    /// Announces each given setting that has no effect, and returns their keys.
    ///
    /// - Throws: For a setting that is refused.
    @discardableResult
    package func announceUnsimulated() throws(SettingError) -> [String] {
        let given = table.settings.filter { setting in
            guard !setting.acts, let value = values[setting.key] else { return false }
            if !setting.isFlag, value == 0 || value == "0" { return false }
            return Self.text(of: value) != setting.fixedValue
        }
        if let refused = given.first(where: { $0.support == .refused }) {
            let advice = refused.fixedValue.map { "remove it, or set it to \($0)" } ?? "remove it"
            let text = "\(table.program): \(refused.key) is not supported by Kubarium; \(advice)"
            throw SettingError(text)
        }
        for setting in given { announce(setting.key) }
        return given.map(\.key)
    }

    /// Whether `key` has a value.
    package func has(_ key: String) -> Bool { value(key) != nil }

    /// Announces that a supported setting has a value that is not simulated.
    package func announce(_ setting: String) { notes.announce(setting, of: table.program) }

    private static func text(of value: Value) -> String {
        if let text = value.string { return text }
        if let items = value.array { return items.map(text).joined(separator: ",") }
        guard let names = value.object?.names else { return JSONWriter.text(value) }
        return names.sorted().map { "\($0)=\(text(of: value[$0] ?? .null))" }.joined(separator: ",")
    }

    /// What the program prints instead of running, for `--version` and `--help`.
    package func answer(version: String) -> String? {
        let wantsVersion = bool("--version") == true
        let wantsHelp = bool("--help") == true
        guard wantsHelp else { return wantsVersion ? version + "\n" : nil }
        let lines = table.flags.sorted { $0.key < $1.key }.map {
            "      \($0.key) \($0.kind.rawValue)\($0.acts ? "" : "   (not simulated)")\n"
        }
        return "Usage:\n  \(table.program) [flags]\n\nFlags:\n" + lines.joined()
    }

    // MARK: - Values

    /// The value of `key`. A flag takes precedence over the field that it sets.
    package func value(_ key: String) -> Value? {
        notes.noteRead(key, by: table.program)
        guard !key.hasPrefix("--") else { return values[key] }
        return table.flags.lazy.filter { $0.field == key }.compactMap { values[$0.key] }.first
            ?? values[key]
    }

    /// The value of `key` as text; nil if it is unset or empty.
    package func text(_ key: String) -> String? {
        value(key).string.flatMap { $0.isEmpty ? nil : $0 }
    }

    package func bool(_ key: String) -> Bool? { value(key).bool }

    package func int(_ key: String) -> Int? { value(key).int }

    package func number(_ key: String) -> Double? {
        if case .double(let number)? = value(key) { number } else { int(key).map(Double.init) }
    }

    package func duration(_ key: String) -> Duration? { text(key).flatMap(GoDuration.parse) }

    package func list(_ key: String) -> [String]? { value(key).array?.compactMap(\.string) }

    /// The key-value pairs of the setting `key`, in the order in which they were given.
    package func map(_ key: String) -> [(key: String, value: String)] {
        let map = value(key)
        return (map.object?.names ?? []).map { ($0, map[$0].string ?? "") }
    }

    package func ports(_ key: String) -> ClosedRange<Int>? {
        text(key).flatMap { try? SettingKind.portRange($0) }
    }
}
