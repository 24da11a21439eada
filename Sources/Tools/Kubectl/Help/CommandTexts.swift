/// How each command is called, and examples of it, as `--help` shows them.
///
/// The texts are in `Embedded/command-help.txt`. An unindented line is a command's usage; the lines
/// below it are examples, each under a sentence that says what it does.
enum CommandTexts {
    struct Entry {
        /// `create quota NAME --hard=...`.
        var usage: String
        /// The examples. Each has two lines: `# What it does`, and the command line.
        var examples: [String]
    }

    /// The texts of the command `path` (`create quota`); nil if there are none.
    static func entry(_ path: String) -> Entry? { entries[path] }

    static var names: [String] { entries.keys.sorted() }

    private static let entries: [String: Entry] = {
        var entries: [String: Entry] = [:]
        var path = ""
        for line in Embedded.commandHelp.split(separator: "\n") {
            if line.hasPrefix(" ") {
                entries[path]?.examples.append(String(line.drop { $0 == " " }))
            } else {
                path = Self.path(of: line)
                entries[path] = Entry(usage: String(line), examples: [])
            }
        }
        return entries
    }()

    /// The command's name in a usage line: the leading lowercase words.
    private static func path(of usage: Substring) -> String {
        usage.split(separator: " ").prefix { word in
            word.utf8.allSatisfy { 0x61...0x7A ~= $0 || $0 == UInt8(ascii: "-") }
                && !word.hasPrefix("-")
        }.joined(separator: " ")
    }
}
