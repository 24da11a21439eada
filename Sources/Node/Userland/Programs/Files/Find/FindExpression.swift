import Machine
import Patterns
import Simulation

/// An expression of `find`: tests and actions, joined by `-a`, `-o`, `!` and parentheses.
indirect enum FindExpression {
    case test((_ path: String, FileStatus) -> Bool)
    case action(Action)
    case not(FindExpression)
    case both(FindExpression, FindExpression)
    case either(FindExpression, FindExpression)

    enum Action {
        /// A format of `-printf`, with its escapes decoded.
        case print(String)
        case delete, prune, quit
        /// Runs a command. If `batch` is set, as for `-exec ... +`, the command runs once at the end for all files.
        case exec([String], batch: Int?)
    }

    static var always: FindExpression { .test { _, _ in true } }
}

/// Parses the arguments of `find` that follow the paths, by recursive descent.
struct FindParser {
    private let call: Call
    private var words: ArraySlice<String>
    private var depth = 0
    private(set) var minDepth = 0
    private(set) var maxDepth = FindParser.deepest
    private(set) var visitsChildrenFirst = false
    private(set) var staysOnDisk = false
    private var hasAction = false

    /// The maximum depth of a directory tree, and the maximum nesting depth of an expression.
    private static let deepest = 60
    /// The tests, actions and options of GNU find that are not supported.
    private static let missing = """
        -amin -anewer -atime -cmin -cnewer -ctime -daystart -execdir -fls -follow -fprint -fprint0 -fprintf -fstype -ilname -inum -links -lname -ls -nogroup -noleaf
        -nouser -ok -okdir -regextype -samefile -used -xtype -L -H -P -D ,
        """.split(whereSeparator: \.isWhitespace)

    init(_ call: Call, _ words: ArraySlice<String>) {
        self.call = call
        self.words = words
    }

    mutating func parse() throws -> FindExpression {
        let expression = try either()
        if let word = words.first { throw AppletFailure("unexpected argument '\(word)'") }
        return hasAction ? expression : .both(expression, .action(.print("%p\n")))
    }

    private mutating func either() throws -> FindExpression {
        depth += 1
        defer { depth -= 1 }
        guard depth < Self.deepest else { throw AppletFailure("expression is nested too deeply") }
        var left = try both()
        while words.first == "-o" || words.first == "-or" {
            words.removeFirst()
            left = .either(left, try both())
        }
        return left
    }

    private mutating func both() throws -> FindExpression {
        var left = try not()
        while let word = words.first, !["-o", "-or", ")"].contains(word) {
            if word == "-a" || word == "-and" { words.removeFirst() }
            left = .both(left, try not())
        }
        return left
    }

    private mutating func not() throws -> FindExpression {
        var isNegated = false
        while words.first == "!" || words.first == "-not" {
            words.removeFirst()
            isNegated.toggle()
        }
        let inner = try words.popFirst().map { try primary($0) } ?? .always
        return isNegated ? .not(inner) : inner
    }

    private mutating func primary(_ word: String) throws -> FindExpression {
        switch word {
        case "(":
            let inner = try either()
            guard words.popFirst() == ")" else { throw AppletFailure("unpaired '('") }
            return inner
        case "-maxdepth": maxDepth = min(try number(value(word)), Self.deepest)
        case "-mindepth": minDepth = try number(value(word))
        case "-depth": visitsChildrenFirst = true
        case "-xdev", "-mount": staysOnDisk = true
        case "-prune": return .action(.prune)
        case "-quit": return .action(.quit)
        case "-print", "-print0", "-printf", "-delete", "-exec":
            hasAction = true
            visitsChildrenFirst = visitsChildrenFirst || word == "-delete"
            if word == "-printf" {
                return .action(
                    .print(text(Escapes.decode(try value(word).bytes, style: .ansi).bytes)))
            }
            return .action(
                word == "-exec"
                    ? try command()
                    : word == "-delete" ? .delete : .print(word == "-print" ? "%p\n" : "%p\0"))
        default: return .test(try test(word))
        }
        return .always
    }

    private mutating func test(_ word: String) throws -> (String, FileStatus) -> Bool {
        let call = call
        switch word {
        case "-true", "-false": return { _, _ in word == "-true" }
        case "-name", "-iname", "-path", "-ipath", "-wholename":
            let glob = Glob(try value(word), ignoresCase: word.hasPrefix("-i"))
            return { path, _ in
                glob.matches(word == "-name" || word == "-iname" ? Path.name(path) : path)
            }
        case "-regex", "-iregex":
            // find uses Emacs regex syntax, which differs from POSIX basic syntax only in `+` and `?`.
            let pattern = try value(word).replacing(/\\?[+?]/) {
                $0.0.count == 1 ? "\\" + $0.0 : $0.0.dropFirst()
            }
            guard
                let expression = try? RegularExpression(
                    "^\\(\(pattern)\\)$", syntax: .basic,
                    flags: .init(ignoresCase: word == "-iregex"))
            else { throw AppletFailure("bad regex '\(pattern)'") }
            return { path, _ in (try? expression.firstMatch(in: path.bytes)) != nil }
        case "-type":
            let letters = try value(word)
            guard letters.allSatisfy("fdlcbps,".contains) else {
                throw AppletFailure("invalid argument '\(letters)' to '-type'")
            }
            return { letters.contains($1.typeLetter) }
        case "-empty":
            return {
                $1.kind == .directory
                    ? (try? call.files.list(call.process.resolve($0)))?.isEmpty ?? false
                    : $1.kind == .file && $1.size == 0
            }
        case "-readable", "-writable", "-executable":
            return {
                call.process.allows($1, word == "-readable" ? 4 : word == "-writable" ? 2 : 1)
            }
        case "-user", "-uid", "-group", "-gid":
            let name = try value(word)
            let isUser = word.hasPrefix("-u")
            guard let id = isUser ? call.process.userID(name) : call.process.groupID(name) else {
                throw AppletFailure(
                    "'\(name)' is not the name of a known \(isUser ? "user" : "group")")
            }
            return { (isUser ? $1.user : $1.group) == id }
        case "-perm":
            let given = try value(word)
            guard
                let mode = FileMode.apply(
                    String(given.drop(while: "-/".contains)), to: 0, isDirectory: false)
            else { throw AppletFailure("invalid mode '\(given)'") }
            return {
                given.hasPrefix("-")
                    ? $1.mode & mode == mode
                    : given.hasPrefix("/") ? $1.mode & mode != 0 : $1.mode == mode
            }
        case "-newer", "-newermt":
            let given = try value(word)
            let time =
                try word == "-newermt"
                ? DateText.instant(given, from: call.simulation.now, call)
                : call.attempt(given) { () throws(FileError) in
                    try call.files.stat(call.process.resolve(given)).modified
                }
            return { $1.modified > time }
        case "-mmin", "-mtime":
            let holds = try comparison(value(word))
            let now = call.simulation.now
            return {
                holds(
                    Int($1.modified.duration(to: now).components.seconds)
                        / (word == "-mmin" ? 60 : 86_400))
            }
        case "-size":
            let given = try value(word)
            let unit = ["c": 1, "b": 512, "k": 1 << 10, "M": 1 << 20, "G": 1 << 30][given.suffix(1)]
            let holds = try comparison(String(given.dropLast(unit == nil ? 0 : 1)))
            return { holds(($1.size + (unit ?? 512) - 1) / (unit ?? 512)) }
        case "--help": throw AppletFailure.option(word)
        case _
        where Self.missing.contains(word[...]) || word.hasPrefix("-newer") || word.hasPrefix("--"):
            throw AppletFailure.unsupported(word)
        default:
            let gnu =
                word.hasPrefix("-")
                ? "unknown predicate `\(word)'" : "paths must precede expression: `\(word)'"
            throw AppletFailure(
                call.says(gnu: gnu, busyBox: "unrecognized: \(word)"), showsUsage: !call.isGNU)
        }
    }

    private mutating func value(_ word: String) throws -> String {
        guard let value = words.popFirst() else {
            throw AppletFailure(
                call.says(
                    gnu: "missing argument to `\(word)'", busyBox: "\(word) requires an argument"))
        }
        return value
    }

    private func number(_ digits: String) throws -> Int {
        guard let number = Int(digits), number >= 0 else {
            throw AppletFailure("invalid number '\(digits)'")
        }
        return number
    }

    /// Parses a numeric argument: `+5` means more than 5, and `-5` less than 5.
    private func comparison(_ word: String) throws -> (Int) -> Bool {
        let bound = try number(String(word.drop(while: "+-".contains)))
        return { word.hasPrefix("+") ? $0 > bound : word.hasPrefix("-") ? $0 < bound : $0 == bound }
    }

    private mutating func command() throws -> FindExpression.Action {
        var command: [String] = []
        while true {
            let part = try value("-exec")
            if part == ";", !command.isEmpty { return .exec(command, batch: nil) }
            if part == "+", command.count > 1, command.last == "{}" {
                return .exec(command.dropLast(), batch: words.startIndex)
            }
            command.append(part)
        }
    }
}

extension FileStatus {
    var typeLetter: Character { kind == .file ? "f" : FileMode.shown(self).first ?? "f" }
}
