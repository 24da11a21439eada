/// Reads the flags of a command line one by one, and collects the arguments between them.
///
/// It accepts `--name=value`, `--name value`, `-n value`, `-nvalue`, `-n=value` and bundles of
/// switches such as `-it`. All words after `--` are arguments.
///
/// Upstream: spf13/pflag FlagSet.Parse.
package struct FlagScanner<Flag: FlagDefinition> {
    /// The arguments that `next` has skipped over so far.
    package private(set) var arguments: [String] = []
    /// The number of arguments before `--`; nil if there is no `--`.
    package private(set) var argumentsBeforeDash: Int?
    private let flags: [Flag]
    private var words: ArraySlice<String>
    /// The unread letters of a bundle such as `-it`. The substring's `base` is the whole word.
    private var letters: Substring = ""

    /// If two `flags` share a name or a letter, the first one is used.
    package init(_ words: [String], flags: [Flag]) {
        self.words = words[...]
        self.flags = flags
    }

    /// The next flag with its checked value; nil at the end of the line.
    package mutating func next() throws(FlagError) -> (flag: Flag, value: String)? {
        guard let (flag, value) = try scan() else { return nil }
        try flag.check(value)
        return (flag, value)
    }

    private mutating func scan() throws(FlagError) -> (Flag, String)? {
        while letters.isEmpty, let word = words.popFirst() {
            if word == "--" {
                argumentsBeforeDash = arguments.count
                arguments += words
                words = []
            } else if word.hasPrefix("--") {
                return try long(word)
            } else if word.hasPrefix("-"), word != "-" {
                letters = word.dropFirst()
            } else {
                arguments.append(word)
            }
        }
        guard let letter = letters.first else { return nil }
        letters = letters.dropFirst()
        return try short(letter, in: letters.base)
    }

    private mutating func long(_ word: String) throws(FlagError) -> (Flag, String) {
        let name = word.dropFirst(2).prefix { $0 != "=" }
        guard !name.isEmpty, !name.hasPrefix("-") else {
            throw FlagError(text: "bad flag syntax: \(word)")
        }
        guard let flag = flags.first(where: { $0.name == name }) else {
            throw FlagError(text: "unknown flag: --\(name)")
        }
        let rest = word[name.endIndex...]
        if !rest.isEmpty { return (flag, String(rest.dropFirst())) }
        guard let value = flag.valueIfBare ?? words.popFirst() else {
            throw FlagError(text: "flag needs an argument: --\(name)")
        }
        return (flag, value)
    }

    private mutating func short(_ letter: Character, in word: String) throws(FlagError) -> (
        Flag, String
    ) {
        guard let flag = flags.first(where: { $0.shorthand == letter }) else {
            throw FlagError(text: "unknown shorthand flag: '\(letter)' in \(word)")
        }
        let hasEquals = letters.first == "="
        if !hasEquals, let bare = flag.valueIfBare { return (flag, bare) }
        defer { letters = "" }
        if !letters.isEmpty { return (flag, String(letters.dropFirst(hasEquals ? 1 : 0))) }
        guard let value = words.popFirst() else {
            throw FlagError(text: "flag needs an argument: '\(letter)' in \(word)")
        }
        return (flag, value)
    }
}
