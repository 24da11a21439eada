/// A regular expression in Go's syntax (RE2), matched in time linear in the length of the text.
///
/// The `pattern` of a schema comes from a client, so a backtracking matcher would let one
/// definition stall the server. This matcher uses Thompson's method and follows all paths through
/// the program at once: at each character it keeps the set of instructions that may come next.
///
/// Differs: regular expressions reject `\p{…}` classes and `\Q…\E` as unsupported, and fold case
/// for ASCII only.
///
/// Source: https://github.com/google/re2/wiki/Syntax; swtch.com/~rsc/regexp/regexp2.html.
package struct LinearPattern: Sendable {
    /// A syntax error in a pattern, with the message of Go's `regexp`.
    package struct Failure: Error, CustomStringConvertible { package let description: String }

    /// One instruction of the program.
    enum Instruction: Sendable {
        /// Continues if the character is in this set.
        case match(CharacterSet)
        /// Continues at both instructions.
        case split(Int, Int)
        case jump(Int)
        /// Saves the position: slot 2n is the start of group n, and slot 2n + 1 its end.
        case save(Int)
        case assert(Assertion)
        case accept
    }

    enum Assertion: Sendable { case start, end, lineStart, lineEnd, wordEdge, notWordEdge }

    /// A set of character ranges, possibly negated.
    struct CharacterSet: Sendable {
        var ranges: [ClosedRange<UInt32>]
        var isNegated = false

        func contains(_ scalar: UInt32) -> Bool {
            ranges.contains { $0.contains(scalar) } != isNegated
        }
    }

    package let source: String
    let program: [Instruction]

    /// - Throws: With Go's message if `source` is not a valid pattern.
    package init(_ source: String) throws(Failure) {
        self.source = source
        var parser = LinearPatternParser(source)
        var compiler = LinearPatternCompiler()
        program = try compiler.compile(try parser.parse())
    }

    /// Whether the pattern is found anywhere in `text`.
    package func matches(_ text: String) -> Bool {
        let scalars = text.unicodeScalars.map(\.value)
        var current = Threads(program.count)
        var next = Threads(program.count)
        for position in 0...scalars.count {
            if follow(0, &current, scalars, position) { return true }
            guard position < scalars.count else { return false }
            for place in current.places {
                guard case .match(let set) = program[place], set.contains(scalars[position]) else {
                    continue
                }
                if follow(place + 1, &next, scalars, position + 1) { return true }
            }
            swap(&current, &next)
            next.removeAll()
        }
        return false
    }

    /// The end position of a match that begins at `start`; nil if no match begins there.
    func end(ofMatchAt start: Int, in scalars: [UInt32]) -> Int? {
        var current = Threads(program.count)
        var next = Threads(program.count)
        var end = follow(0, &current, scalars, start) ? start : nil
        var position = start
        while position < scalars.count, !current.places.isEmpty {
            for place in current.places {
                guard case .match(let set) = program[place], set.contains(scalars[position]) else {
                    continue
                }
                // A match discards the threads of lower priority.
                if follow(place + 1, &next, scalars, position + 1) {
                    end = position + 1
                    break
                }
            }
            swap(&current, &next)
            next.removeAll()
            position += 1
        }
        return end
    }

    /// The set of instructions that are waiting for the next character.
    private struct Threads {
        var places: [Int] = []
        private var isThere: [Bool]

        init(_ count: Int) { isThere = Array(repeating: false, count: count) }

        mutating func insert(_ place: Int) -> Bool {
            if isThere[place] { return false }
            isThere[place] = true
            places.append(place)
            return true
        }

        mutating func removeAll() {
            for place in places { isThere[place] = false }
            places.removeAll(keepingCapacity: true)
        }
    }

    /// Adds the instructions that `start` reaches without reading input. Returns true on a match.
    private func follow(
        _ start: Int, _ threads: inout Threads, _ text: [UInt32], _ position: Int
    ) -> Bool {
        var pending = [start]
        while let place = pending.popLast() {
            guard threads.insert(place) else { continue }
            switch program[place] {
            case .accept: return true
            case .match: continue
            case .jump(let target): pending.append(target)
            case .save: pending.append(place + 1)
            case .split(let first, let second): pending += [second, first]
            case .assert(let assertion):
                if Self.holds(assertion, text, position) { pending.append(place + 1) }
            }
        }
        return false
    }

    static func holds(_ assertion: Assertion, _ text: [UInt32], _ position: Int) -> Bool {
        func isWord(_ index: Int) -> Bool {
            text.indices.contains(index) && PatternClasses.word.contains(text[index])
        }
        switch assertion {
        case .start: return position == 0
        case .end: return position == text.count
        case .lineStart: return position == 0 || text[position - 1] == 0x0a
        case .lineEnd: return position == text.count || text[position] == 0x0a
        case .wordEdge: return isWord(position - 1) != isWord(position)
        case .notWordEdge: return isWord(position - 1) == isWord(position)
        }
    }
}

/// The syntax tree of a pattern.
indirect enum PatternNode: Sendable {
    case set(LinearPattern.CharacterSet)
    case assert(LinearPattern.Assertion)
    case sequence([PatternNode])
    case choice([PatternNode])
    case repetition(PatternNode, min: Int, max: Int?, isLazy: Bool)
    case group(Int, PatternNode)
}

/// Compiles a pattern's syntax tree into a program.
struct LinearPatternCompiler {
    private var program: [LinearPattern.Instruction] = []
    /// Nested repetitions multiply a program's size; Go limits it too.
    private static let instructionsMax = 20_000

    mutating func compile(
        _ node: PatternNode
    ) throws(LinearPattern.Failure) -> [LinearPattern.Instruction] {
        try emit(node)
        program.append(.accept)
        return program
    }

    private mutating func emit(_ node: PatternNode) throws(LinearPattern.Failure) {
        guard program.count < Self.instructionsMax else {
            throw LinearPattern.Failure(description: "expression nests too deeply or is too large")
        }
        switch node {
        case .set(let set): program.append(.match(set))
        case .assert(let assertion): program.append(.assert(assertion))
        case .sequence(let nodes): for node in nodes { try emit(node) }
        case .choice(let nodes): try emit(nodes[...])
        case .group(let number, let inner):
            program.append(.save(2 * number))
            try emit(inner)
            program.append(.save(2 * number + 1))
        case .repetition(let inner, let least, let most, let isLazy):
            for _ in 0..<least { try emit(inner) }
            if let most {
                try emitOptional(inner, count: most - least, isLazy: isLazy)
            } else {
                let start = program.count
                program.append(.accept)
                try emit(inner)
                program.append(.jump(start))
                program[start] = turn(at: start, isLazy: isLazy)
            }
        }
    }

    /// An instruction that either starts another iteration or jumps to the current end of the program.
    private func turn(at place: Int, isLazy: Bool) -> LinearPattern.Instruction {
        isLazy ? .split(program.count, place + 1) : .split(place + 1, program.count)
    }

    /// Emits `count` optional iterations, nested so that the match can stop after any of them: `(x(x(x)?)?)?`.
    private mutating func emitOptional(
        _ inner: PatternNode, count: Int, isLazy: Bool
    ) throws(LinearPattern.Failure) {
        var exits: [Int] = []
        for _ in 0..<max(count, 0) {
            exits.append(program.count)
            program.append(.accept)
            try emit(inner)
        }
        for exit in exits { program[exit] = turn(at: exit, isLazy: isLazy) }
    }

    private mutating func emit(
        _ choices: ArraySlice<PatternNode>
    ) throws(LinearPattern.Failure) {
        var ends: [Int] = []
        for (offset, choice) in choices.enumerated() {
            guard offset < choices.count - 1 else {
                try emit(choice)
                break
            }
            let start = program.count
            program.append(.accept)
            try emit(choice)
            ends.append(program.count)
            program.append(.accept)
            program[start] = .split(start + 1, program.count)
        }
        for end in ends { program[end] = .jump(program.count) }
    }
}
