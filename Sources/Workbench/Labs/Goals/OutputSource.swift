/// Where the output of a command line comes from, as far as its words tell.
///
/// ```
/// sleep 5                               nothing: a job in the background may print meanwhile
/// echo 2918 | rev                       arguments
/// awk 'BEGIN{print 2^13}'               arguments
/// rev notes.txt, kubectl get po | rev   world
/// ```
/// A program that is not a known text tool is taken to look at the cluster or the machine.
/// Variables are left to the caller, which knows who has set them.
enum OutputSource: Comparable {
    /// No program of the line prints anything.
    case nothing
    /// Text tools work on what the line itself says.
    case arguments
    /// A program reads a file, the machine or the cluster.
    case world

    /// `computed` are the names of files that hold only what was computed from arguments. `depth`
    /// is how many shells have been started for this line already.
    init(of line: String, computed: Set<String> = [], depth: Int = 0) {
        let stages = Array(CommandWords(line).commands.joined())
        self =
            Self.redirectsInput(line) ? .world : Self(of: stages, computed: computed, depth: depth)
    }

    /// The source of the programs in `stages`, whatever their redirections are.
    init(of stages: [[String]], computed: Set<String>, depth: Int = 0) {
        let sources = stages.map { stage in
            Self.source(
                of: stage.prefix(1)
                    + stage.dropFirst().filter {
                        !computed.contains(Self.name($0))
                    }, computed, depth)
        }
        self = sources.max() ?? .nothing
    }

    /// Words that stand before the program that does the work.
    private static let prefixes: Set<String> = [
        "", "!", "{", "do", "then", "else", "elif", "if", "while", "until", "time", "eval",
        "command", "builtin", "exec", "sudo", "nohup", "busybox",
    ]
    private static let silent: Set<String> = [
        "for", "done", "fi", "}", ":", "true", "false", "sleep", "cd", "read", "let",
    ]
    /// Programs whose operands are never files to read.
    private static let printers: Set<String> = [
        "echo", "printf", "seq", "expr", "bc", "yes", "factor", "shuf", "tr", "tee", "basename",
        "dirname", "date",
    ]
    /// Programs whose operands are files.
    private static let filters: Set<String> = [
        "cat", "rev", "tac", "sort", "uniq", "head", "tail", "cut", "wc", "base64", "od", "xxd",
        "hexdump", "fold", "nl", "paste", "column", "strings", "less", "more",
    ]
    /// Programs whose first operand is a script or a pattern, and the others are files.
    private static let scripted: Set<String> = ["awk", "sed", "jq", "grep", "egrep", "fgrep"]
    private static let mostDepth = 4

    private static func source(of stage: [String], _ computed: Set<String>, _ depth: Int)
        -> OutputSource
    {
        let words = stage.drop { prefixes.contains(name($0)) }
        guard let first = words.first else { return .nothing }
        let (program, arguments) = (name(first), Array(words.dropFirst()))
        if silent.contains(program) { return .nothing }
        if printers.contains(program) { return .arguments }
        if filters.contains(program) {
            return arguments.contains(where: isFile) ? .world : .arguments
        }
        if scripted.contains(program) { return readsFile(program, arguments) ? .world : .arguments }
        guard depth < mostDepth else { return .world }
        if ["sh", "bash"].contains(program), arguments.count > 1, arguments[0] == "-c" {
            return OutputSource(of: arguments[1], computed: computed, depth: depth + 1)
        }
        // `eval` takes a whole line as one word.
        return first.contains(" ")
            ? OutputSource(of: first, computed: computed, depth: depth + 1) : .world
    }

    /// A program's name without its folder and without the brackets of a subshell.
    static func name(_ word: String) -> String {
        let plain = word.filter { $0 != "(" && $0 != ")" }
        return plain.split(separator: "/").last.map(String.init) ?? ""
    }

    /// Whether an argument can name a file: options, numbers and devices do not.
    private static func isFile(_ word: String) -> Bool {
        !word.hasPrefix("-") && !word.hasPrefix("/dev/")
            && word.contains { $0.isLetter || $0 == "*" }
    }

    private static func readsFile(_ program: String, _ arguments: [String]) -> Bool {
        // Behind `-e` or `--` a pattern may begin with a dash.
        var operands = zip([""] + arguments, arguments)
            .filter { !$1.hasPrefix("-") || $0 == "-e" || $0 == "--" }.map(\.1)
        if program == "awk" {
            let values = zip(arguments, arguments.dropFirst()).filter {
                ["-v", "-F"].contains($0.0)
            }
            operands.removeAll { operand in values.contains { $0.1 == operand } }
            guard let script = operands.first else { return false }
            if ["getline", "ENVIRON", "system"].contains(where: { script.contains($0) }) {
                return true
            }
            // A script that has only a BEGIN block does not open its files.
            if script.hasPrefix("BEGIN"), script.count(where: { $0 == "{" }) == 1,
                script.hasSuffix("}")
            {
                return false
            }
        } else if program == "grep" {
            // Without a file `grep -r` reads the working directory.
            let options = arguments.filter { $0.hasPrefix("-") }
            if options.contains(where: { $0.lowercased().contains("r") }) { return true }
        }
        let scripts = max(1, arguments.count { $0 == "-e" })
        return operands.dropFirst(scripts).contains(where: isFile)
    }

    /// Whether a line has `< FILE` outside quotes.
    private static func redirectsInput(_ line: String) -> Bool {
        var quote: Character?
        var signs = 0
        for character in line {
            if quote == nil, character == "<" {
                signs += 1
                continue
            }
            if signs == 1 { return true }
            signs = 0
            if quote == character {
                quote = nil
            } else if quote == nil, character == "'" || character == "\"" {
                quote = character
            }
        }
        return false
    }
}
