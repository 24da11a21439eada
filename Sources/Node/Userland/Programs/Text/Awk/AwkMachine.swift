import Machine

/// Runs an awk program on one line after another.
struct AwkMachine {
    private let script: AwkScript
    var variables: [String: AwkValue] = [
        "FS": .string(" "), "OFS": .string(" "), "ORS": .string("\n"), "RS": .string("\n"),
        "SUBSEP": .string("\u{1c}"), "NR": .number(0), "FNR": .number(0), "FILENAME": .string(""),
    ]
    /// Each with its keys in the order in which they came.
    var arrays: [String: AwkArray] = [:]
    /// `$1` and on; `$0` is kept beside them.
    private(set) var fields: [String] = []
    private(set) var line = ""
    /// Bytes for standard output, and for files by their paths.
    private(set) var output: [UInt8] = []
    private(set) var files: [(path: String, appends: Bool, bytes: [UInt8])] = []
    private(set) var exitCode: Int32?
    private var openRanges: Set<Int> = []
    private var stepsLeft = ShellLimits.awkSteps
    /// What was left of them when time last passed.
    private var stepsCounted = ShellLimits.awkSteps
    private let work: Work

    enum Leaving: Error { case jump(AwkScript.Jump), exit }

    init(_ script: AwkScript, _ work: Work) { (self.script, self.work) = (script, work) }

    /// Whether lines are read at all.
    var readsInput: Bool {
        script.rules.contains {
            if case .begin = $0.pattern { false } else { true }
        }
    }

    mutating func takeOutput() -> [UInt8] {
        defer { output = [] }
        return output
    }

    // MARK: - Rules

    mutating func begin() async throws {
        try await run { if case .begin = $0 { true } else { false } }
    }

    mutating func end() async throws {
        try await run { if case .end = $0 { true } else { false } }
    }

    private mutating func run(_ isWanted: (AwkScript.Pattern) -> Bool) async throws {
        for rule in script.rules where isWanted(rule.pattern) {
            guard try await perform(rule.action) else { return }
        }
    }

    mutating func process(_ record: String) async throws {
        try await countWork()
        setLine(record)
        for name in ["NR", "FNR"] { variables[name] = .number(value(name).number + 1) }
        for (index, rule) in script.rules.enumerated() where try holds(rule.pattern, index) {
            guard try await perform(rule.action) else { return }
        }
    }

    private mutating func holds(_ pattern: AwkScript.Pattern, _ index: Int) throws -> Bool {
        switch pattern {
        case .begin, .end: return false
        case .always: return true
        case .condition(let condition): return try evaluate(condition).isTrue
        case .range(let first, let last):
            if !openRanges.contains(index) {
                guard try evaluate(first).isTrue else { return false }
                openRanges.insert(index)
            }
            if try evaluate(last).isTrue { openRanges.remove(index) }
            return true
        }
    }

    /// False if the other rules are not to see this line.
    private mutating func perform(_ statements: [AwkScript.Statement]) async throws -> Bool {
        do {
            for statement in statements { try await run(statement) }
            return true
        } catch Leaving.jump {
            return false
        } catch Leaving.exit {
            exitCode = exitCode ?? 0
            return false
        }
    }

    // MARK: - Fields

    func value(_ name: String) -> AwkValue {
        name == "NF" ? .number(Double(fields.count)) : variables[name] ?? .missing
    }

    mutating func setLine(_ text: String) {
        line = text
        fields = split(text, by: value("FS").text)
    }

    /// A single space stands for any white space; one letter for itself; more are a pattern.
    func split(_ text: String, by separator: String) -> [String] {
        let bytes = text.bytes
        if bytes.isEmpty { return [] }
        if separator == " " {
            return bytes.split(whereSeparator: \.isSpace).map { Userland.text($0) }
        }
        if separator.utf8.count == 1, separator != "|", let byte = separator.utf8.first {
            return bytes.split(separator: byte, omittingEmptySubsequences: false).map {
                Userland.text($0)
            }
        }
        guard let pattern = try? RegularExpression(separator, syntax: .extended),
            let matches = try? pattern.matches(in: bytes)
        else { return [text] }
        var (parts, start) = ([String](), 0)
        for match in matches where !match.range.isEmpty {
            parts.append(Userland.text(bytes[start..<match.range.lowerBound]))
            start = match.range.upperBound
        }
        return parts + [Userland.text(bytes[start...])]
    }

    func field(_ number: Int) -> AwkValue {
        if number == 0 { return .input(line) }
        return number > 0 && number <= fields.count ? .input(fields[number - 1]) : .missing
    }

    mutating func setField(_ number: Int, _ text: String) throws {
        if number == 0 { return setLine(text) }
        guard (1...10_000).contains(number) else { throw Self.failure("access to negative field") }
        while fields.count < number { fields.append("") }
        fields[number - 1] = text
        try joinFields()
    }

    mutating func setVariable(_ name: String, _ value: AwkValue) throws {
        guard name == "NF" else { return variables[name] = value }
        let count = min(max(value.whole, 0), 10_000)
        fields = (0..<count).map { $0 < fields.count ? fields[$0] : "" }
        try joinFields()
    }

    private mutating func joinFields() throws {
        let separator = value("OFS").text
        try spend(bytes: fields.reduce(0) { $0 + $1.utf8.count + separator.utf8.count })
        line = fields.joined(separator: separator)
    }

    // MARK: - Statements

    static func failure(_ message: String) -> AppletFailure { AppletFailure(message) }

    private mutating func spend(steps: Int) throws {
        stepsLeft -= steps
        guard stepsLeft > 0 else { throw Self.failure("the program does not end") }
    }

    /// Texts cost steps by their length: `while (1) s = s s` is to end before the memory does.
    mutating func spend(bytes: Int) throws {
        guard bytes <= ShellLimits.expansionBytes else { throw Self.failure("text too long") }
        try spend(steps: bytes / ShellLimits.awkStepBytes)
    }

    private mutating func run(_ statement: AwkScript.Statement) async throws {
        try spend(steps: 1)
        switch statement {
        case .expression(let expression): _ = try evaluate(expression)
        case .print(let items, let target):
            let texts = try items.map { try evaluate($0).text }
            let shown = texts.isEmpty ? line : texts.joined(separator: value("OFS").text)
            try write((shown + value("ORS").text).bytes, to: target)
        case .printf(let items, let target):
            try write(try format(try items.map { try evaluate($0) }), to: target)
        case .block(let statements): for statement in statements { try await run(statement) }
        case .choice(let condition, let then, let otherwise):
            if try evaluate(condition).isTrue {
                try await run(then)
            } else if let otherwise {
                try await run(otherwise)
            }
        case .loop(let start, let condition, let step, let body):
            if let start { try await run(start) }
            while try condition.map({ try evaluate($0).isTrue }) ?? true {
                guard try await runBody(body) else { break }
                if let step { try await run(step) }
            }
        case .repeating(let body, let condition):
            repeat {
                guard try await runBody(body) else { break }
            } while try evaluate(condition).isTrue
        case .each(let name, let array, let body):
            for key in arrays[array]?.keys ?? [] {
                try setVariable(name, .input(key))
                guard try await runBody(body) else { break }
            }
        case .delete(let array, let key):
            let name = try key.map { try self.key($0) }
            arrays[array]?.remove(name)
        case .leave(let jump): throw Leaving.jump(jump)
        case .exit(let code):
            if let code { exitCode = Int32(truncatingIfNeeded: try evaluate(code).whole) }
            throw Leaving.exit
        }
    }

    /// Lets time pass for the steps since it last did.
    private mutating func countWork() async throws {
        guard stepsCounted - stepsLeft >= 1000 else { return }
        try await work.count(steps: stepsCounted - stepsLeft)
        stepsCounted = stepsLeft
    }

    /// False if the loop is left.
    private mutating func runBody(_ body: AwkScript.Statement) async throws -> Bool {
        try spend(steps: 1)
        try await countWork()
        do { try await run(body) } catch Leaving.jump(.break) { return false } catch Leaving.jump(
            .continue)
        {}
        return true
    }

    private mutating func write(_ bytes: [UInt8], to target: AwkScript.Target?) throws {
        try spend(bytes: bytes.count)
        guard let target else { return output += bytes }
        let path = try evaluate(target.path).text
        if let index = files.firstIndex(where: { $0.path == path }) {
            files[index].bytes += bytes
        } else {
            files.append((path, target.appends, bytes))
        }
    }
}

/// An array of awk: values by text, in the order in which they came.
struct AwkArray: Sendable {
    private(set) var keys: [String] = []
    private var values: [String: AwkValue] = [:]

    subscript(key: String) -> AwkValue? {
        get { values[key] }
        set {
            if values.updateValue(newValue ?? .missing, forKey: key) == nil { keys.append(key) }
        }
    }

    var count: Int { keys.count }

    /// All of them if `key` is nil.
    mutating func remove(_ key: String?) {
        guard let key else { return self = AwkArray() }
        if values.removeValue(forKey: key) != nil { keys.removeAll { $0 == key } }
    }
}
