import Transcript

/// A piece of an output line: fixed text, the spaces between two columns, or a value that varies
/// with time.
enum LineSegment {
    case literal(String)
    /// A run of two or more spaces. Its width depends on the other cells of a table.
    case blanks(Int)
    /// A value that depends on when the command ran, such as an age, a timestamp, a token or a
    /// resource version.
    case varying(String)
}

/// Splits a line into text that must match exactly, the spaces between columns, and values that
/// depend on the time.
struct LineScanner {
    private let characters: [Character]
    private let allowsBareVersions: Bool
    /// Whether the line has a digit. A line without digits has no value that varies with time.
    private let mayVary: Bool
    private(set) var segments: [LineSegment] = []

    init(_ line: String, _ command: String) {
        characters = Array(line)
        let lower = command.lowercased()
        allowsBareVersions = lower.contains("resourceversion") || lower.contains("revision")
        mayVary = line.utf8.contains { $0 >= 48 && $0 <= 57 }
        scan()
    }

    private mutating func scan() {
        var literal = ""
        var index = 0
        while index < characters.count {
            if mayVary, let length = varyingLength(at: index) {
                flush(&literal)
                segments.append(.varying(String(characters[index..<index + length])))
                index += length
            } else if characters[index] == " ", !literal.isEmpty || !segments.isEmpty,
                index + 1 < characters.count, characters[index + 1] == " "
            {
                flush(&literal)
                let start = index
                while index < characters.count, characters[index] == " " { index += 1 }
                segments.append(.blanks(index - start))
            } else {
                literal.append(characters[index])
                index += 1
            }
        }
        flush(&literal)
    }

    private mutating func flush(_ literal: inout String) {
        if !literal.isEmpty { segments.append(.literal(literal)) }
        literal = ""
    }

    /// The lengths of the timestamp formats to try, longest first. For example, `Mar 15 22:12` has
    /// length 12.
    private static let timeLengths = [35, 31, 30, 29, 28, 27, 25, 20, 19, 12, 8]

    private func varyingLength(at index: Int) -> Int? {
        if index > 0, isWordCharacter(characters[index - 1]) { return nil }
        guard characters[index].isASCII, characters[index].isLetter || characters[index].isNumber
        else { return nil }
        let end = wordEnd(index)
        let word = String(characters[index..<end])
        if let length = timeLength(at: index) { return length }
        let isToken = word.utf8.count > 60 && HoleType.token.accepts(word[...])
        return isToken || isAge(word, index, end) || isVersion(word, index) ? end - index : nil
    }

    private func timeLength(at index: Int) -> Int? {
        // Search for a timestamp only where one can begin: with a digit, as in `22:10:12`, or with
        // a three-letter name, as in `Mar 15 22:12` and `Wed, 15 Mar`.
        let isName = index + 3 < characters.count && " ,".contains(characters[index + 3])
        guard characters[index].isNumber || isName else { return nil }
        return Self.timeLengths.first { length in
            let stop = index + length
            guard stop <= characters.count else { return false }
            if stop < characters.count, isWordCharacter(characters[stop]) { return false }
            return HoleType.time.accepts(String(characters[index..<stop])[...])
        }
    }

    /// Whether `word` is an age or a duration. Examples are `5m10s` in a table's column, and the
    /// times in `(9s ago)`, `8s (x2 over 10s)` and `12.3ms`.
    private func isAge(_ word: String, _ start: Int, _ end: Int) -> Bool {
        guard word.contains(where: \.isLetter), word.first?.isNumber == true else { return false }
        if HoleType.duration.accepts(word[...]), word.contains(".") || word.hasSuffix("ms") {
            return true
        }
        guard HoleType.age.accepts(word[...]) else { return false }
        let rest = String(characters[end...].prefix(4))
        let isFirstColumn = start == 0 && (rest.hasPrefix("  ") || rest.hasPrefix(" (x"))
        return rest.hasPrefix(" ago") || isFirstColumn
            || ["over ", "lasts "].contains(where: String(characters[..<start].suffix(6)).hasSuffix)
            || (start >= 2 && characters[start - 1] == " " && characters[start - 2] == " ")
    }

    private func isVersion(_ word: String, _ start: Int) -> Bool {
        guard word.allSatisfy({ $0.isASCII && $0.isNumber }) else { return false }
        let before = String(characters[..<start].suffix(32)).lowercased()
        let key = String(before.filter { $0.isLetter || $0 == "_" }.suffix(24))
        return key == "revision"
            || ["resourceversion", "modrevision", "createrevision", "_revision"]
                .contains(where: key.hasSuffix)
            || ["\"revision\":", "\"revision\" : ", "at revision ", "(revision "]
                .contains(where: before.hasSuffix)
            || allowsBareVersions && word.utf8.count >= 3
    }

    private func isWordCharacter(_ character: Character) -> Bool {
        character.isLetter || character.isNumber || character == "-" || character == "_"
            || character == "."
    }

    private func wordEnd(_ start: Int) -> Int {
        var end = start
        while end < characters.count, isWordCharacter(characters[end]) { end += 1 }
        return end
    }
}
