import Machine
import Patterns
import Simulation

/// Runs a sed script on each line as soon as the line is read.
final class SedMachine {
    private enum Ending { case printing, silent, restart }

    private let call: Call
    private let commands: [SedCommand]
    private let options: Options
    private let isQuiet: Bool
    private let end: UInt8
    private var labels: [String: Int] = [:]
    private var sinks: [String: any ByteSink] = [:]
    private(set) var exitCode: Int32?
    private(set) var hasMissedFile = false

    private var names: ArraySlice<String> = []
    private var name = "-"
    private var reader = LineReader?.none
    /// The next line, which is read ahead only if the script uses the address `$`.
    private var ahead: (bytes: [UInt8], hasEnd: Bool, name: String)??
    private var number = 0
    private var lineHasEnd = true
    private var lineName = "-"
    private var pattern = [UInt8]()
    private var hold = [UInt8]()
    private var appended = [UInt8]()
    private var output = [UInt8]()
    /// Whether the last line was printed without a newline, because the input had no final newline.
    private var owesEnd = false
    /// The number of the line at which each active range ends; 0 if the range ends when its second address matches.
    private var ranges: [Int: Int] = [:]
    private var lastExpression: RegularExpression?
    private var hasSubstituted = false
    private var stepsLeft = ShellLimits.sedSteps

    init(_ commands: [SedCommand], isQuiet: Bool, _ call: Call, _ options: Options) throws {
        self.commands = commands
        self.isQuiet = isQuiet
        self.call = call
        self.options = options
        end = options.lineEnd
        for (index, command) in commands.enumerated() {
            if case .text(":", let label) = command.action { labels[label] = index }
            let file: String? =
                switch command.action {
                case .text("w", let file): file
                case .substitute(let substitution): substitution.file
                default: nil
                }
            if let file {
                sinks[file] = try call.attempt("couldn't open file \(file)") {
                    () throws(FileError) in try call.process.openForWriting(file, appends: false)
                }
            }
        }
        for command in commands {
            guard case .text(let letter, let label) = command.action, "btT".contains(letter),
                !label.isEmpty, labels[label] == nil
            else { continue }
            throw AppletFailure("can't find label for jump to '\(label)'")
        }
    }

    /// Edits the files as one stream. Returns the result with `-i`, and otherwise prints it.
    func run(_ files: [String]) async throws -> [UInt8] {
        names = files[...]
        reader = nil
        ahead = nil
        number = 0
        ranges = [:]
        for (index, command) in commands.enumerated() {
            if case .line(0) = command.first { ranges[index] = 0 }
        }
        if options.has("i") { owesEnd = false }
        while exitCode == nil, let line = try await nextLine() {
            pattern = line
            hasSubstituted = false
            var ending: Ending
            repeat {
                ending = try await cycle()
                try await endCycle(prints: ending == .printing)
            } while ending == .restart
        }
        return exchange(&output, with: [])
    }

    // MARK: - Input and output

    private func peek() async throws -> Bool {
        while ahead == nil {
            if var current = reader.take(), let line = try await call.nextLine(&current) {
                ahead = (line, current.lastHadNewline, name)
                reader = current
            } else if let next = names.popFirst() {
                name = next
                do {
                    reader = LineReader(
                        try call.open(next), end: end, chunk: options.has("u") ? 1 : 65_536)
                } catch let failure as AppletFailure {
                    hasMissedFile = true
                    try await call.warn(failure.message)
                }
            } else {
                ahead = .some(nil)
            }
        }
        return (ahead ?? nil) != nil
    }

    private func nextLine() async throws -> [UInt8]? {
        guard try await peek(), let line = ahead.take() ?? nil else { return nil }
        number += 1
        lineHasEnd = line.hasEnd
        lineName = line.name
        return line.bytes
    }

    private func write(_ bytes: [UInt8]) throws {
        guard !bytes.isEmpty else { return }
        output += (exchange(&owesEnd, with: false) ? [end] : []) + bytes
        guard output.count <= ShellLimits.inputBytes else { throw AppletFailure.outOfMemory() }
    }

    private func emit(_ line: [UInt8]) throws {
        try write(line + [end])
        if !lineHasEnd { owesEnd = output.popLast() != nil }
    }

    private func endCycle(prints: Bool) async throws {
        if prints, !isQuiet { try emit(pattern) }
        try write(exchange(&appended, with: []))
        if !options.has("i") { try await call.write(exchange(&output, with: [])) }
    }

    private func write(to file: String) async throws {
        if file == "/dev/stdout" && !options.has("i") {
            try emit(pattern)
        } else {
            try await sinks[file]?.write(pattern + [.newline])
        }
    }

    // MARK: - Commands

    private func cycle() async throws -> Ending {
        var index = -1
        while index + 1 < commands.count {
            index += 1
            stepsLeft -= 1
            guard stepsLeft > 0,
                max(pattern.count, hold.count, appended.count) <= ShellLimits.inputBytes
            else { throw AppletFailure("script runs too long") }
            if stepsLeft % 1000 == 0 { try await call.process.work.count(steps: 1000) }
            let command = commands[index]
            guard try await selects(command, index) != command.isNegated else {
                if case .group(let end) = command.action { index = end }
                continue
            }
            switch command.action {
            case .substitute(let substitution): try await substitute(substitution)
            case .translate(let table):
                pattern = String(text(pattern).map { table[$0] ?? $0 }).bytes
            case .text("a", let lines): appended += lines.bytes
            case .text("i", let lines): try write(lines.bytes)
            case .text("r", let file): appended += (try? await call.content(file)) ?? []
            case .text("w", let file): try await write(to: file)
            case .text("c", let lines):
                if ranges[index] == nil || command.isNegated { try write(lines.bytes) }
                return .silent
            case .text(let letter, let label):
                guard
                    letter == "b"
                        || letter != ":"
                            && exchange(&hasSubstituted, with: false) == (letter == "t")
                else { continue }
                index = labels[label] ?? commands.count
            case .quit(let code, let prints):
                exitCode = code
                return prints ? .printing : .silent
            case .simple(let letter): if let ending = try await simple(letter) { return ending }
            case .group: break
            }
        }
        return .printing
    }

    /// Runs a one-letter command. Returns how the cycle ends, or nil if the cycle continues.
    private func simple(_ letter: Character) async throws -> Ending? {
        switch letter {
        case "p": try emit(pattern)
        case "P": try write(pattern.prefix { $0 != .newline } + [.newline])
        case "=", "F": try write(((letter == "F" ? lineName : String(number)) + "\n").bytes)
        case "g": pattern = hold
        case "G": pattern += [end] + hold
        case "h": hold = pattern
        case "H": hold += [end] + pattern
        case "x": swap(&pattern, &hold)
        case "z": pattern = []
        case "l":
            let names: [UInt8: String] = [
                7: "\\a", 8: "\\b", 9: "\\t", 10: "\\n", 11: "\\v", 12: "\\f", 13: "\\r",
                92: "\\\\",
            ]
            var rows = [""]
            for piece in pattern.map({
                names[$0]
                    ?? ($0.isPrintable ? text([$0]) : "\\" + String($0, radix: 8).zeroPadded(3))
            }) {
                if rows[rows.count - 1].count + piece.count < 70 {
                    rows[rows.count - 1] += piece
                } else {
                    rows.append(piece)
                }
            }
            try write((rows.joined(separator: "\\\n") + "$\n").bytes)
        case "n", "N":
            guard try await peek() else { return .printing }
            try await endCycle(prints: letter == "n")
            pattern = try await (letter == "N" ? pattern + [end] : []) + (nextLine() ?? [])
        case "D":
            guard let first = pattern.firstIndex(of: end) else { return .silent }
            pattern.removeFirst(first + 1)
            return .restart
        case "d": return .silent
        default: break
        }
        return nil
    }

    private func selects(_ command: SedCommand, _ index: Int) async throws -> Bool {
        guard let first = command.first else { return true }
        guard let second = command.second else { return try await matches(first) }
        if let last = ranges[index] {
            if last > 0 ? number >= last : try await matches(second) { ranges[index] = nil }
            if last == 0 || number <= last { return true }
        }
        guard try await matches(first) else { return false }
        let last: Int =
            switch second {
            case .line(let line): max(line, 1)
            case .offset(let count): number + count
            case .multiple(let step): step == 0 ? number : (number + step - 1) / step * step
            case .pattern: 0
            case .last, .step: try await matches(second) ? number : 0
            }
        if last == 0 || last > number { ranges[index] = last }
        return true
    }

    private func matches(_ address: SedCommand.Address) async throws -> Bool {
        switch address {
        case .line(let line): number == line
        case .last: try await !peek()
        case .step(let first, let step):
            step > 0 ? number >= first && (number - first) % step == 0 : number == first
        case .pattern(let expression): try !search(expression, isGlobal: false).isEmpty
        case .offset, .multiple: false
        }
    }

    private func search(_ expression: RegularExpression?, isGlobal: Bool) throws
        -> [RegularExpression.Match]
    {
        guard let expression = expression ?? lastExpression else {
            throw AppletFailure(
                call.says(gnu: "no previous regular expression", busyBox: "no previous regexp"))
        }
        lastExpression = expression
        do throws(RegularExpression.Failure) {
            if isGlobal { return try expression.matches(in: pattern) }
            return try expression.firstMatch(in: pattern).map { [$0] } ?? []
        } catch { throw AppletFailure(error.text) }
    }

    private func substitute(_ substitution: SedCommand.Substitution) async throws {
        let found = try search(
            substitution.expression, isGlobal: substitution.isGlobal || substitution.number > 1
        ).dropFirst(max(0, substitution.number - 1))
        guard !found.isEmpty else { return }
        var result = [UInt8]()
        var end = 0
        for match in found.prefix(substitution.isGlobal ? .max : 1) {
            result +=
                pattern[exchange(&end, with: match.range.upperBound)..<match.range.lowerBound]
                + expand(substitution.replacement, match)
            if result.count > ShellLimits.expansionBytes { throw AppletFailure("line too long") }
        }
        pattern = result + pattern[end...]
        hasSubstituted = true
        if substitution.prints { try emit(pattern) }
        if let file = substitution.file { try await write(to: file) }
    }

    private func expand(_ replacement: [SedCommand.Piece], _ match: RegularExpression.Match)
        -> [UInt8]
    {
        var result: [UInt8] = []
        var (lasting, once): (Character?, Character?)
        for piece in replacement {
            var bytes: [UInt8] = []
            switch piece {
            case .text(let literal): bytes = literal
            case .group(let number):
                bytes =
                    (match.groups.dropFirst(number).first ?? nil).map { Array(pattern[$0]) } ?? []
            case .changeCase(let letter):
                if letter.isLowercase { once = letter } else { lasting = letter }
            }
            if lasting == "U" || lasting == "L" {
                bytes = (lasting == "U" ? text(bytes).uppercased() : text(bytes).lowercased()).bytes
            }
            if !bytes.isEmpty, let change = once.take() {
                bytes[0] = change == "u" ? bytes[0].uppered : bytes[0].lowered
            }
            result += bytes
        }
        return result
    }
}
