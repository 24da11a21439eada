import Encoding
import GoCommandLine

/// What a command line asks for: to run a command with the remaining words, or to show a command's help.
enum CommandLineTarget {
    case help(String)
    case command(CommandDescription, words: [String])

    /// Finds the command that `words` name.
    ///
    /// Flags may stand before the command's name, and a name may be shortened as long as it is
    /// unambiguous: `etcdctl compact`, `etcdctl endpoint stat`.
    ///
    /// - Throws: If the command is unknown.
    ///
    /// Upstream: spf13/cobra `Find`, with `EnablePrefixMatching`.
    init(_ words: [String]) throws(Exit) {
        let (first, rest) = takeWord(from: words)
        guard let first else {
            try Self.checkFlags(words, of: "etcdctl")
            self = .help(Help.root)
            return
        }
        if first == "help" {
            self = .help(Self.helpText(for: rest.filter { !$0.hasPrefix("-") }))
            return
        }
        let names = Set(commandTree.compactMap { $0.path.split(separator: " ").first })
            .map(String.init).sorted()
        guard let name = match(first, among: names) else { throw unknown(first, among: names) }
        if let command = commandTree.first(where: { $0.path == name }) {
            self = .command(command, words: rest)
            return
        }
        let members = commandTree.filter { $0.path.hasPrefix(name + " ") }
        let (second, words) = takeWord(from: rest)
        let places = members.map { String($0.path.dropFirst(name.count + 1)) }
        guard let second, let place = match(second, among: places),
            let command = members.first(where: { $0.path == "\(name) \(place)" })
        else {
            try Self.checkFlags(rest, of: name)
            self = .help(Help.group(name))
            return
        }
        self = .command(command, words: words)
    }

    /// If no runnable command was named, only the global flags are valid.
    private static func checkFlags(_ words: [String], of name: String) throws(Exit) {
        do {
            _ = try ParsedFlags(words, flags: globalFlags + [helpFlag(of: name)])
        } catch {
            throw Exit(.error, lines: "Error: \(error.text)\n\n")
        }
    }

    private static func helpText(for words: [String]) -> String {
        let path = words.prefix(2).joined(separator: " ")
        if let command = commandTree.first(where: { $0.path == path || $0.path == words.first }) {
            return Help.command(command)
        }
        if let name = words.first, groupSummaries[name] != nil { return Help.group(name) }
        return Help.root
    }
}

/// The first word that is neither a flag nor a flag's value, and all the other words.
private func takeWord(from words: [String]) -> (String?, rest: [String]) {
    let valued = globalFlags.filter { $0.kind != .bool }
    var skipsNext = false
    for (position, word) in words.enumerated() {
        if skipsNext {
            skipsNext = false
        } else if word == "--" {
            return (nil, words)
        } else if word.hasPrefix("-") && word.count > 1 {
            skipsNext = valued.contains { flag in
                word == "--\(flag.name)" || flag.shorthand.map { word == "-\($0)" } ?? false
            }
        } else {
            return (word, Array(words[..<position] + words[(position + 1)...]))
        }
    }
    return (nil, words)
}

private func match(_ word: String, among names: [String]) -> String? {
    if names.contains(word) { return word }
    let longer = names.filter { $0.hasPrefix(word) }
    return longer.count == 1 ? longer.first : nil
}

private func unknown(_ word: String, among names: [String]) -> Exit {
    let near = Suggestion.near(word, among: names)
    var text = "Error: unknown command \(GoText.quoted(word)) for \"etcdctl\"\n"
    if !near.isEmpty {
        text += "\nDid you mean this?\n" + near.map { "\t\($0)\n" }.joined() + "\n"
    }
    return Exit(.error, lines: text + "Run 'etcdctl --help' for usage.\n")
}
