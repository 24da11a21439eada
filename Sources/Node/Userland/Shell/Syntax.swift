/// A parsed shell script: lists of pipelines of commands.
///
/// ```
///   Script  = Item { Item }                a; b & c
///   AndOr   = Pipeline { && | || Pipeline }
///   Pipeline = [!] Command { | Command }
///   Command = simple, { }, ( ), if, for, while, case, function, [[ ]]; each with redirections
///   Word    = literals, quotes, $x, $(...), <(...), $((...))
/// ```
struct Script: Sendable {
    var items: [Item] = []

    struct Item: Sendable {
        var list: AndOrList
        var isBackground: Bool
        /// The item's text as it was typed, for `jobs`.
        var text: String
    }
}

/// Pipelines joined by `&&` and `||`, from left to right.
struct AndOrList: Sendable {
    var first: Pipeline
    var rest: [(isAnd: Bool, pipeline: Pipeline)] = []
}

/// Commands joined by pipes: each command's output is the next command's input.
struct Pipeline: Sendable {
    var isNegated: Bool
    var commands: [Command]
    /// Whether the pipeline is prefixed with `time`.
    var isTimed = false
    /// The pipeline's text as it was typed.
    var text: String
}

/// One command with its redirections.
struct Command: Sendable {
    var kind: CommandKind
    var redirections: [Redirection] = []
    var line: Int
}

/// The kinds of command.
indirect enum CommandKind: Sendable {
    case simple(assignments: [Assignment], words: [Word])
    case group(Script)
    case subshell(Script)
    case conditional(branches: [(condition: Script, body: Script)], otherwise: Script?)
    /// `words` is nil for a loop over the positional parameters.
    case loopOver(name: String, words: [Word]?, body: Script)
    case loop(condition: Script, body: Script, isUntil: Bool)
    /// `for ((start; condition; step))`.
    case counting(start: Word, condition: Word, step: Word, body: Script)
    case choice(subject: Word, clauses: [Clause])
    case function(name: String, body: Command)
    case test(Condition)
    case arithmetic(Word)
}

/// One choice of `case`.
struct Clause: Sendable {
    enum Ending: String, Sendable { case stop = ";;", fallThrough = ";&", testNext = ";;&" }

    var patterns: [Word]
    var body: Script
    var ending: Ending
}

/// `name=value` or `name+=value` before a command.
struct Assignment: Sendable {
    var name: String
    var value: Word
    var isAppending: Bool
    /// `name[index]=value`.
    var index: Word?

    /// The words of `name=(a b)`.
    var list: [Word]? { if case .list(let words)? = value.parts.first { words } else { nil } }
}

/// One redirection: `2> file`, `<< END`.
struct Redirection: Sendable {
    enum Kind: Sendable {
        case read, write, append, readWrite
        /// `>|`, which ignores `noclobber`.
        case overwrite
        /// `2>&1`, `<&3`, `>&-`.
        case duplicate
        /// `&> file`, or `&>> file` if `appends` is true.
        case both(appends: Bool)
        /// A here-document or here-string; `target` is its text.
        case text
    }
    var descriptor: Int
    var kind: Kind
    var target: Word
}

/// A word before its expansion.
struct Word: Sendable {
    var parts: [WordPart] = []

    /// The text, if the whole word is unquoted and literal. A reserved word must have this form.
    var plainText: String? {
        if parts.isEmpty { return "" }
        guard parts.count == 1, case .literal(let text) = parts[0] else { return nil }
        return text
    }

    /// Whether any part is quoted. A quoted delimiter turns off expansion in a here-document.
    var hasQuotes: Bool {
        parts.contains {
            switch $0 {
            case .quoted, .doubleQuoted: true
            default: false
            }
        }
    }
}

/// A part of a word.
indirect enum WordPart: Sendable {
    /// Unquoted text: subject to tilde expansion and globbing.
    case literal(String)
    /// Text from `'...'`, `\x` or `$'...'`.
    case quoted(String)
    case doubleQuoted([WordPart])
    case parameter(Parameter)
    case command(Script)
    /// `<(...)`: the name of a file that holds what the commands print.
    case processOutput(Script)
    /// `>(...)`: the name of a file that the commands read.
    case processInput(Script)
    /// `(a b)` after the `=` of an assignment.
    case list([Word])
    case arithmetic(Word)
}

/// `$name` or `${name...}`.
struct Parameter: Sendable {
    enum Modifier: Sendable {
        case none
        case length
        /// `${!name[@]}`.
        case keys
        /// `${!prefix*}`.
        case names
        /// A transformation such as `@Q` or `@U`.
        case transform(Character)
        /// The operators `-`, `=`, `?` and `+`. With a leading `:`, they treat an empty value as unset.
        case fallback(Character, coversEmpty: Bool, Word)
        /// `#`, `##`, `%`, `%%`.
        case trim(fromEnd: Bool, longest: Bool, Word)
        case replace(all: Bool, anchor: Character?, pattern: Word, with: Word)
        case substring(offset: Word, length: Word?)
        /// `^`, `^^`, `,`, `,,`.
        case changeCase(toUpper: Bool, all: Bool)
    }
    var name: String
    var modifier: Modifier = .none
    /// `${!name}`: the variable that `name` names.
    var isIndirect = false
    /// `${name[index]}`.
    var index: Word?

    /// The `@` or `*` that selects all positional parameters or all array elements; nil for any other parameter.
    var allSign: String? { [index?.plainText ?? name].first { $0 == "@" || $0 == "*" } }
}

/// The expression between `[[` and `]]`.
indirect enum Condition: Sendable {
    case word(Word)
    case unary(String, Word)
    case binary(Word, String, Word)
    case not(Condition)
    case both(Condition, Condition)
    case either(Condition, Condition)
}

/// Why a text is not a shell program.
enum SyntaxError: Error, Sendable {
    /// The text ends in the middle; more lines could complete it.
    case incomplete(expecting: String?)
    case unterminatedQuote(Character)
    /// A here-document still lacks its closing line, `delimiter`. This error is not thrown at the end of input.
    case openHereDocument(delimiter: String)
    case unexpected(String, expecting: String?)
    case badSubstitution(String)
    case badLoopVariable
    case badFunctionName
    /// The text uses syntax that only real shells support.
    case unsupported(String)
    case tooDeep

    /// Whether an interactive shell asks for another line.
    var wantsMore: Bool {
        switch self {
        case .incomplete, .unterminatedQuote, .openHereDocument: true
        default: false
        }
    }
}
