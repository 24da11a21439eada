import Encoding
import Machine
import Patterns
import Simulation

/// Runs an awk program on one record after another.
final class AwkMachine {
    /// A variable. It becomes an array when it is first used as an array.
    final class Cell {
        var value = AwkValue.missing
        var array = AwkArray()

        init(_ value: AwkValue = .missing) { self.value = value }
    }

    enum ControlTransfer: Error { case jump(AwkScript.Jump), exit, result(AwkValue) }

    /// The unsupported gawk variables that would affect a program's behavior.
    private static let missingVariables: Set = ["FIELDWIDTHS", "FPAT", "PROCINFO", "ARGIND"]

    let script: AwkScript
    let call: Call
    private var globals: [String: Cell] = [:]
    /// The parameters of each active function call.
    var frames: [[String: Cell]] = []
    /// The fields `$1`, `$2` and so on. `$0` is stored separately.
    private var fields: [AwkValue] = []
    private(set) var line = ""
    var streams = AwkStreams()
    var patterns: [String: RegularExpression] = [:]
    var random = (seed: 0.0, generator: SeededGenerator(seed: 0))
    private var exitCode: Int32?
    private var openRanges: Set<Int> = []
    private var stepsLeft = ShellLimits.awkSteps
    /// The value of `stepsLeft` when `countWork` last advanced the clock.
    private var stepsCounted = ShellLimits.awkSteps

    init(_ script: AwkScript, _ call: Call, arguments: [String]) {
        self.script = script
        self.call = call
        for (name, text) in [
            "FS": " ", "OFS": " ", "ORS": "\n", "RS": "\n", "SUBSEP": "\u{1c}", "OFMT": "%.6g",
            "CONVFMT": "%.6g",
        ] { self[name] = .string(text) }
        for (name, number) in ["NR": 0, "FNR": 0, "ARGC": arguments.count + 1, "RLENGTH": -1] {
            self[name] = .number(Double(number))
        }
        for (index, word) in (["awk"] + arguments).enumerated() {
            cell("ARGV").array[String(index)] = .input(word)
        }
        for (name, value) in call.process.environment {
            cell("ENVIRON").array[name] = .input(value)
        }
    }

    func cell(_ name: String) -> Cell {
        if let known = frames.last?[name] ?? globals[name] { return known }
        let new = Cell()
        globals[name] = new
        return new
    }

    subscript(name: String) -> AwkValue {
        get { name == "NF" ? .number(Double(fields.count)) : cell(name).value }
        set { cell(name).value = newValue }
    }

    /// Applies `name=value`; false if the word is not an assignment.
    func assign(_ word: String) throws -> Bool {
        guard let (name, value) = word.halves(at: "="), name.isShellName else { return false }
        try setVariable(name, .input(AwkLexer.unescaped(value)))
        return true
    }

    // MARK: - Rules

    func run() async throws -> Int32 {
        for rule in script.rules where exitCode == nil {
            if case .begin = rule.pattern { _ = try await perform(rule.action) }
        }
        let readsInput = script.rules.contains {
            if case .begin = $0.pattern { false } else { true }
        }
        while readsInput, exitCode == nil, let record = try await nextRecord() {
            try await countWork()
            try setLine(record)
            for (index, rule) in script.rules.enumerated()
            where try await holds(rule.pattern, index) {
                guard try await perform(rule.action) else { break }
            }
        }
        for rule in script.rules {
            if case .end = rule.pattern, try await !perform(rule.action) { break }
        }
        try await closeAll()
        return exitCode ?? 0
    }

    private func holds(_ pattern: AwkScript.Pattern, _ index: Int) async throws -> Bool {
        switch pattern {
        case .begin, .end: return false
        case .always: return true
        case .condition(let condition): return try await evaluate(condition).isTrue
        case .range(let first, let last):
            if !openRanges.contains(index), try await !evaluate(first).isTrue { return false }
            if try await evaluate(last).isTrue {
                openRanges.remove(index)
            } else {
                openRanges.insert(index)
            }
            return true
        }
    }

    /// Runs a rule's action. Returns false if the remaining rules must skip this record.
    private func perform(_ statements: [AwkScript.Statement]) async throws -> Bool {
        do {
            try await run(.block(statements))
            return true
        } catch let leaving as ControlTransfer {
            if case .jump(.nextFile) = leaving { streams.main = nil }
            if case .exit = leaving { exitCode = exitCode ?? 0 }
            return false
        }
    }

    // MARK: - Fields

    func setLine(_ text: String) throws {
        line = text
        let parts = self["RS"].text.isEmpty ? text.parts(between: "\n") : [text]
        fields = try parts.flatMap { try split($0, by: self["FS"].text) }.map(AwkValue.input)
    }

    /// Splits `text`. A space as `separator` matches any white space. Any other single character is literal, and a
    /// longer separator is a pattern.
    func split(_ text: String, by separator: String, isPattern: Bool = false) throws -> [String] {
        let bytes = text.bytes
        if bytes.isEmpty || separator.isEmpty { return text.unicodeScalars.map(String.init) }
        if !isPattern, separator == " " {
            return bytes.split { $0.isBlank || $0 == .newline }.map { Userland.text($0) }
        }
        if !isPattern, separator.utf8.count == 1 {
            return bytes.split(separator: separator.bytes[0], omittingEmptySubsequences: false).map
            { Userland.text($0) }
        }
        var start = 0
        return try matches(separator, in: bytes).filter { !$0.range.isEmpty }.map {
            Userland.text(bytes[exchange(&start, with: $0.range.upperBound)..<$0.range.lowerBound])
        } + [Userland.text(bytes[start...])]
    }

    func field(_ number: Int) throws -> AwkValue {
        guard number >= 0 else { throw Self.failure("attempt to access field \(number)") }
        return number == 0 ? .input(line) : number <= fields.count ? fields[number - 1] : .input("")
    }

    func setField(_ number: Int, _ value: AwkValue) throws {
        if number == 0 { return try setLine(text(value)) }
        guard (1...100_000).contains(number) else {
            throw Self.failure("attempt to access field \(number)")
        }
        fields += repeatElement(.missing, count: max(0, number - fields.count))
        fields[number - 1] = value
        try joinFields()
    }

    func setVariable(_ name: String, _ value: AwkValue) throws {
        try check(name)
        guard name == "NF" else { return self[name] = value }
        fields = (0..<min(max(value.whole, 0), 100_000)).map {
            $0 < fields.count ? fields[$0] : .missing
        }
        try joinFields()
    }

    func check(_ name: String) throws {
        if Self.missingVariables.contains(name) {
            throw AppletFailure.unsupported("the variable \(name)")
        }
    }

    private func joinFields() throws {
        let texts = fields.map(text)
        let separator = self["OFS"].text
        try spend(bytes: texts.reduce(0) { $0 + $1.utf8.count + separator.utf8.count })
        line = texts.joined(separator: separator)
    }

    func text(_ value: AwkValue) -> String { value.text(format: self["CONVFMT"].text) }

    // MARK: - Statements

    static func failure(_ message: String) -> AppletFailure { AppletFailure(message, status: 2) }

    func spend(steps: Int) throws {
        stepsLeft -= steps
        guard stepsLeft > 0 else {
            throw Self.failure(
                "the program does not end within the \(ShellLimits.awkSteps) steps that Kubarium allows"
            )
        }
    }

    /// Charges steps by string length, so that `while (1) s = s s` ends before memory runs out.
    func spend(bytes: Int) throws {
        guard bytes <= ShellLimits.expansionBytes else { throw Self.failure("text too long") }
        try spend(steps: bytes / ShellLimits.awkStepBytes)
    }

    func run(_ statement: AwkScript.Statement) async throws {
        try spend(steps: 1)
        switch statement {
        case .expression(let expression): _ = try await evaluate(expression)
        case .print(let items, let target):
            let texts = try await evaluate(items).map { $0.text(format: self["OFMT"].text) }
            try await write(
                ((texts.isEmpty ? line : texts.joined(separator: self["OFS"].text))
                    + self["ORS"].text).bytes, to: target)
        case .printf(let items, let target): try await write(format(evaluate(items)), to: target)
        case .block(let statements): for statement in statements { try await run(statement) }
        case .choice(let condition, let then, let otherwise):
            if let chosen = try await evaluate(condition).isTrue ? then : otherwise {
                try await run(chosen)
            }
        case .loop(let start, let condition, let step, let body):
            if let start { try await run(start) }
            if AwkBusyLoop.isBusy(while: condition, body, step) { try await spin() }
            while try await evaluate(condition ?? .number(1)).isTrue, try await runBody(body) {
                if let step { try await run(step) }
            }
        case .repeating(let body, let condition):
            if AwkBusyLoop.isBusy(while: condition, body) { try await spin() }
            while try await runBody(body), try await evaluate(condition).isTrue {}
        case .each(let name, let array, let body):
            for key in cell(array).array.keys {
                try setVariable(name, .input(key))
                guard try await runBody(body) else { break }
            }
        case .delete(let array, let parts):
            if let parts {
                let key = try await key(parts); cell(array).array[key] = nil
            } else {
                cell(array).array = AwkArray()
            }
        case .leave(let jump): throw ControlTransfer.jump(jump)
        case .result(let value):
            throw ControlTransfer.result(
                try await evaluate(value.map { [$0] } ?? []).first ?? .missing)
        case .exit(let code):
            if let code { exitCode = Int32(try await evaluate(code).whole & 255) }
            throw ControlTransfer.exit
        }
    }

    /// Advances the clock for the steps since the last call.
    func countWork() async throws {
        guard stepsCounted - stepsLeft >= 1000 else { return }
        try await call.process.work.count(
            steps: exchange(&stepsCounted, with: stepsLeft) - stepsLeft)
    }

    private func spin() async throws {
        try await call.flush()
        try await call.process.work.spinForever()
    }

    /// Runs one iteration. Returns false if the loop must end.
    private func runBody(_ body: AwkScript.Statement) async throws -> Bool {
        try spend(steps: 1)
        try await countWork()
        do { try await run(body) } catch ControlTransfer.jump(.break) {
            return false
        } catch ControlTransfer.jump(
            .continue)
        {}
        return true
    }
}

/// An awk array: a map from strings to values.
struct AwkArray: Sendable {
    private var values: [String: (value: AwkValue, arrival: Int)] = [:]
    private var arrivals = 0

    subscript(key: String) -> AwkValue? {
        get { values[key]?.value }
        set {
            arrivals += 1
            let arrival = values[key]?.arrival ?? arrivals
            values[key] = newValue.map { ($0, arrival) }
        }
    }

    var count: Int { values.count }

    var keys: [String] {
        values.map { (Int($0.key) ?? .max, $0.value.arrival, $0.key) }.sorted(by: <).map(\.2)
    }

    /// Creates an array whose keys are consecutive numbers, starting at `first`.
    init(_ items: [AwkValue] = [], from first: Int = 1) {
        for (key, item) in zip(first..., items) { self[String(key)] = item }
    }
}
