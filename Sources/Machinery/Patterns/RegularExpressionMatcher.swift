/// Tries a compiled expression at successive positions of a text.
struct RegularExpressionMatcher {
    private enum Retry {
        case branch(step: Int, position: Int)
        case restore(slot: Int, position: Int)
    }

    /// The steps that every search may take, whatever the length of the text.
    private static let stepsMax = 3_000_000
    /// The additional steps that a search may take for each byte of the text.
    private static let stepsPerByte = 8

    private let program: [Instruction]
    private let text: [UInt8]
    private let groups: Int
    private var slots: [Int]
    private var stepsLeft: Int

    init(_ program: [Instruction], text: [UInt8], groups: Int) {
        self.program = program
        self.text = text
        self.groups = groups
        slots = Array(repeating: -1, count: 2 * groups + 2)
        stepsLeft = Self.stepsMax + Self.stepsPerByte * text.count
    }

    mutating func match(at position: Int, wantsLongest: Bool) throws(RegularExpression.Failure)
        -> RegularExpression.Match?
    {
        guard try run(0, position, wantsLongest: wantsLongest) != nil else { return nil }
        defer { slots = slots.map { _ in -1 } }
        return RegularExpression.Match(groups: (0...groups).map(range))
    }

    private func range(of group: Int) -> Range<Int>? {
        let start = slots[2 * group]
        let end = slots[2 * group + 1]
        return start >= 0 && start <= end ? start..<end : nil
    }

    /// Returns the end of the match, and leaves the groups in `slots`. If `goal` is set, the match must end there.
    private mutating func run(
        _ first: Int, _ start: Int, goal: Int? = nil, wantsLongest: Bool = false
    ) throws(RegularExpression.Failure) -> Int? {
        var step = first
        var position = start
        var retries = [Retry]()
        var best: (end: Int, slots: [Int])?
        while true {
            stepsLeft -= 1
            guard stepsLeft > 0 else { throw .tooHard }
            var next: Int? = position
            step += 1
            switch program[step - 1] {
            case .set(let set): next = end(of: set, at: position)
            case .place(let place): if !holds(place, position) { next = nil }
            case .jump(let target): step = target
            case .loop(let slot, let again): if slots[slot] != position { step = again }
            case .split(let first, let second):
                retries.append(.branch(step: second, position: position))
                step = first
            case .save(let slot):
                while slots.count <= slot { slots.append(-1) }
                retries.append(.restore(slot: slot, position: slots[slot]))
                slots[slot] = position
            case .backreference(let number, let ignoresCase):
                next = end(ofGroup: number, at: position, ignoresCase)
            case .atomic(let after):
                retries += slots.enumerated().map { .restore(slot: $0, position: $1) }
                next = try run(step, position)
                step = after
            case .look(let isBehind, let isNegated, let after):
                retries += slots.enumerated().map { .restore(slot: $0, position: $1) }
                if try sees(step, position, isBehind: isBehind) == isNegated { next = nil }
                step = after
            case .accept:
                next = nil
                guard goal ?? position == position else { break }
                if !wantsLongest || position == text.count { return position }
                if position > best?.end ?? -1 { best = (position, slots) }
            }
            while next == nil {
                switch retries.popLast() {
                case .branch(let target, let earlier):
                    step = target
                    next = earlier
                case .restore(let slot, let earlier): slots[slot] = earlier
                case nil:
                    if let best { slots = best.slots }
                    return best?.end
                }
            }
            position = next ?? position
        }
    }

    private mutating func sees(_ step: Int, _ position: Int, isBehind: Bool)
        throws(RegularExpression.Failure) -> Bool
    {
        guard isBehind else { return try run(step, position) != nil }
        // A lookbehind in Perl covers at most 255 characters.
        for start in (max(0, position - 255)...position).reversed()
        where try run(step, start, goal: position) != nil { return true }
        return false
    }

    private func end(of set: ScalarSet, at position: Int) -> Int? {
        guard position < text.count else { return nil }
        if text[position] < 128 { return set.contains(ascii: text[position]) ? position + 1 : nil }
        let (scalar, end) = scalar(at: position)
        return set.decides(scalar) ? end : nil
    }

    private func scalar(at position: Int) -> (Unicode.Scalar, end: Int) {
        var end = position + 1
        while text[position] >= 0xc0, end < text.count, text[end] & 0xc0 == 0x80, end - position < 4
        { end += 1 }
        return (
            String(decoding: text[position..<end], as: UTF8.self).unicodeScalars.first
                ?? "\u{FFFD}", end
        )
    }

    private func end(ofGroup number: Int, at position: Int, _ ignoresCase: Bool) -> Int? {
        guard let range = range(of: number), position + range.count <= text.count else {
            return nil
        }
        func folded(_ byte: UInt8) -> UInt8 {
            ignoresCase && byte >= 65 && byte <= 90 ? byte + 32 : byte
        }
        let isSame = zip(text[range], text[position...]).allSatisfy { folded($0) == folded($1) }
        return isSame ? position + range.count : nil
    }

    private func isWord(at position: Int) -> Bool {
        guard text.indices.contains(position) else { return false }
        let byte = text[position]
        if byte < 128 {
            return byte == 95 || (48...57).contains(byte) || (97...122).contains(byte | 32)
        }
        let start =
            text[max(0, position - 3)...position].lastIndex { $0 & 0xc0 != 0x80 } ?? position
        return scalar(at: start).0.properties.isAlphabetic
    }

    private func holds(_ place: RegularExpression.Place, _ position: Int) -> Bool {
        switch place {
        case .start: position == 0
        case .end: position == text.count
        case .endOrLastNewline:
            position == text.count || position == text.count - 1 && text[position] == 10
        case .lineStart: position == 0 || text[position - 1] == 10
        case .lineEnd: position == text.count || text[position] == 10
        case .wordStart: !isWord(at: position - 1) && isWord(at: position)
        case .wordEnd: isWord(at: position - 1) && !isWord(at: position)
        case .wordEdge: isWord(at: position - 1) != isWord(at: position)
        case .notWordEdge: isWord(at: position - 1) == isWord(at: position)
        }
    }
}
