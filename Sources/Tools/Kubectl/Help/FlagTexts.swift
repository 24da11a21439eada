/// The description and default value of each flag, as `--help` shows them.
///
/// The texts are in `Embedded/flag-help.txt`. A flag has one text for all commands. If a flag means something else in
/// one command, it has a separate line that starts with that command, such as `patch/type`. A default follows `=`;
/// otherwise it is the zero value of the flag's type (`false`, `''`, `[]`, `0`, `0s`).
enum FlagTexts {
    struct Entry {
        var standard: String?
        var text: String
    }

    /// The text of a flag in the command `path` (`create secret tls`); nil if there is none.
    static func entry(_ flag: String, in path: String) -> Entry? {
        name(of: flag, in: path).flatMap { entries[$0] }
    }

    /// The key of the flag's text in the table: `patch/type`, or `type` for the general text.
    static func name(of flag: String, in path: String) -> String? {
        var words = path.split(separator: " ")
        while !words.isEmpty {
            let name = words.joined(separator: " ") + "/" + flag
            if entries[name] != nil { return name }
            words.removeLast()
        }
        return entries[flag] == nil ? nil : flag
    }

    static var names: [String] { entries.keys.sorted() }

    private static let entries: [String: Entry] = {
        var entries: [String: Entry] = [:]
        var name = ""
        for line in Embedded.flagHelp.split(separator: "\n") {
            if line.hasPrefix(" ") {
                let old = entries[name]?.text ?? ""
                entries[name]?.text = old + (old.isEmpty ? "" : " ") + line.dropFirst()
            } else {
                let parts = line.split(separator: "=", maxSplits: 1).map(String.init)
                name = parts[0]
                entries[name] = Entry(standard: parts.count > 1 ? parts[1] : nil, text: "")
            }
        }
        return entries
    }()
}
