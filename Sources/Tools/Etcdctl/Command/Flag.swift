import Encoding
import GoCommandLine
import Simulation

/// One flag of a command, modelled on pflag, the flag library that cobra uses.
struct Flag: FlagDefinition {
    enum Kind: Sendable { case bool, string, integer, duration, strings }

    var name: String
    var shorthand: Character?
    var kind: Kind
    /// The default value as the help shows it.
    var defaultText: String
    var help: String

    init(
        _ name: String, shorthand: Character? = nil, _ kind: Kind, _ defaultText: String,
        _ help: String
    ) {
        self.name = name
        self.shorthand = shorthand
        self.kind = kind
        self.defaultText = defaultText
        self.help = help
    }

    /// `  -w, --write-out="simple"`, the left column of the help.
    var synopsis: String {
        let short = shorthand.map { "  -\($0), " } ?? "      "
        switch kind {
        case .bool: return short + "--\(name)[=\(defaultText)]"
        case .string: return short + "--\(name)=\"\(defaultText)\""
        case .strings: return short + "--\(name)=[\(defaultText)]"
        case .integer, .duration: return short + "--\(name)=\(defaultText)"
        }
    }

    var valueIfBare: String? { kind == .bool ? "true" : nil }

    var syntax: FlagSyntax {
        switch kind {
        case .bool: .bool
        case .integer: .int64
        case .duration: .duration
        case .string, .strings: .text
        }
    }
}

/// The parsed flags and arguments of one command line.
struct ParsedFlags: Sendable {
    /// The given values by flag name. If a flag is repeated, the last value wins.
    var values: [String: String] = [:]
    /// The arguments, including those after `--`.
    var arguments: [String] = []
    /// The words after `--`; nil if there is no `--`.
    private(set) var wordsAfterDashes: [String]?
    private var flags: [String: Flag] = [:]

    /// Parses `words`. Flags may appear anywhere before `--`.
    ///
    /// Upstream's texts: spf13/pflag.
    init(_ words: [String], flags known: [Flag]) throws(FlagError) {
        for flag in known { flags[flag.name] = flag }
        var scanner = FlagScanner(words, flags: known.reversed())
        while let (flag, value) = try scanner.next() { values[flag.name] = value }
        arguments = scanner.arguments
        wordsAfterDashes = scanner.argumentsBeforeDash.map { Array(scanner.arguments[$0...]) }
    }

    // MARK: - Values

    func string(_ name: String) -> String { values[name] ?? flags[name]?.defaultText ?? "" }

    func bool(_ name: String) -> Bool { GoText.bool(string(name)) ?? false }

    func integer(_ name: String) -> Int64 {
        if case .success(let number) = GoText.integer(string(name), base: 0) { number } else { 0 }
    }

    func duration(_ name: String) -> Duration { GoDuration.parse(string(name)) ?? .zero }

    func strings(_ name: String) -> [String] { string(name).split(separator: ",").map(String.init) }

    /// Sets `flag` from an environment variable, unless the command line has set it.
    mutating func setFromEnvironment(_ flag: Flag, _ value: String) throws(FlagError) {
        try flag.check(value)
        values[flag.name] = value
    }
}
