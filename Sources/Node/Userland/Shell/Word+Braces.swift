/// Bash's brace expansion, and helpers that split a word at unquoted characters.
extension Word {
    /// The rest of the word, if it begins with the unquoted `prefix`.
    func after(_ prefix: String) -> Word? {
        guard case .literal(let start)? = parts.first, start.hasPrefix(prefix) else { return nil }
        return Word(joining: [.literal(String(start.dropFirst(prefix.count)))] + parts.dropFirst())
    }

    /// The parts before and after the first unquoted `sign`.
    func cut(at sign: Character) -> (Word, Word)? {
        let atoms = atoms
        return atoms.firstIndex { $0.character == sign }.map {
            (Word(joining: atoms[..<$0]), Word(joining: atoms[($0 + 1)...]))
        }
    }

    /// Expands braces: `a{b,c}` becomes `ab ac`, and `{1..3}` becomes `1 2 3`.
    func expandingBraces() throws -> [Word] {
        guard
            parts.contains(where: {
                if case .literal(let text) = $0 { text.utf8.contains(123) } else { false }
            })
        else { return [self] }
        var pending = [atoms]
        var result = [Word]()
        var size = 0
        while let atoms = pending.popLast() {
            guard let (range, choices) = try Self.firstBraces(in: atoms) else {
                result.append(Word(joining: atoms))
                continue
            }
            size += choices.count * (atoms.count - range.count + 4)
            guard size <= 10 * ShellLimits.braceWords else { throw Self.tooMany }
            pending += choices.reversed().map {
                Array(atoms[..<range.lowerBound] + $0 + atoms[range.upperBound...])
            }
        }
        return result
    }

    private static let tooMany = ShellFailure("brace expansion: too many words; use seq", status: 1)

    /// The parts, with each unquoted character as a part of its own.
    private var atoms: [WordPart] {
        parts.flatMap { part -> [WordPart] in
            if case .literal(let text) = part { text.map { .literal(String($0)) } } else { [part] }
        }
    }

    private init(joining atoms: some Sequence<WordPart>) {
        var list = PartList()
        for atom in atoms {
            if case .literal(let text) = atom {
                for byte in text.utf8 { list.literal(byte) }
            } else {
                list.append(atom)
            }
        }
        self.init(parts: list.finish())
    }

    /// The leftmost pair of braces that holds a list or a sequence.
    private static func firstBraces(in atoms: [WordPart]) throws -> (
        Range<Int>, [ArraySlice<WordPart>]
    )? {
        // For each open brace, the positions of the brace and of its commas.
        var open: [[Int]] = []
        var found: (Range<Int>, [ArraySlice<WordPart>])?
        for (index, atom) in atoms.enumerated() {
            if atom.character == "{" { open.append([index]) }
            if atom.character == ",", !open.isEmpty { open[open.count - 1].append(index) }
            guard atom.character == "}", let marks = open.popLast(),
                marks[0] < found?.0.lowerBound ?? .max
            else { continue }
            var choices = zip(marks, marks.dropFirst() + [index]).map { atoms[($0 + 1)..<$1] }
            if choices.count == 1 {
                choices = try sequence(Word(joining: choices[0].prefix(40)).plainText ?? "").map {
                    [.literal($0)]
                }
            }
            if !choices.isEmpty { found = (marks[0]..<index + 1, choices) }
        }
        return found
    }

    /// Expands a sequence such as `1..5`, `01..10..3` or `a..e`. The result is empty for any other text.
    private static func sequence(_ source: String) throws -> [String] {
        let words = source.split(separator: "..").map(String.init)
        guard (2...3).contains(words.count), let step = words.count == 3 ? Int32(words[2]) : 1
        else { return [] }
        let isLetters = words.prefix(2).allSatisfy { $0.utf8.count == 1 && $0.bytes[0].isLetter }
        let ends = words.prefix(2).compactMap {
            isLetters ? Int($0.bytes[0]) : Int32($0).map(Int.init)
        }
        guard ends.count == 2 else { return [] }
        guard abs(ends[1] - ends[0]) <= ShellLimits.braceWords else { throw tooMany }
        let width =
            words.prefix(2).contains { $0.contains(/^-?0./) }
            ? max(words[0].count, words[1].count) : 0
        return stride(
            from: ends[0], through: ends[1],
            by: max(1, abs(Int(step))) * (ends[1] < ends[0] ? -1 : 1)
        ).map {
            isLetters
                ? text([UInt8($0)])
                : String($0).zeroPadded(width)
        }
    }
}

extension WordPart {
    fileprivate var character: Character? {
        if case .literal(let text) = self { text.first } else { nil }
    }
}
