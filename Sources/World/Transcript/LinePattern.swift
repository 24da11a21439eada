/// One expected line: literal text with holes.
///
/// On a line with holes, two or more spaces match any run of two or more spaces. This lets the
/// columns of a table shift with the width of the text in a hole.
package struct LinePattern: Hashable, Sendable {
    enum Part: Hashable, Sendable {
        case literal(String)
        case blanks
        case hole(Hole)
    }
    let parts: [Part]
    /// The line's holes, from left to right.
    package var holes: [Hole] {
        parts.compactMap { if case .hole(let hole) = $0 { hole } else { nil } }
    }
    package let hasHoles: Bool

    /// Reads an expected line. Text that looks like a hole of an unknown type is an error.
    package init(_ line: String) throws(UnknownHoleType) {
        var parts: [Part] = []
        var literal = ""
        var rest = line[...]
        var hasHoles = false
        while let character = rest.first {
            if rest.hasPrefix("$${") {
                literal += "${"
                rest = rest.dropFirst(3)
            } else if rest.hasPrefix("${"), let hole = try Self.hole(at: rest) {
                if !literal.isEmpty { parts.append(.literal(literal)) }
                literal = ""
                parts.append(.hole(hole.hole))
                rest = rest.dropFirst(hole.length)
                hasHoles = true
            } else {
                literal.append(character)
                rest = rest.dropFirst()
            }
        }
        if !literal.isEmpty { parts.append(.literal(literal)) }
        self.hasHoles = hasHoles
        self.parts = hasHoles ? parts.flatMap(Self.splittingBlanks) : parts
    }

    package struct UnknownHoleType: Error, Hashable, Sendable, CustomStringConvertible {
        package var type: String

        package var description: String {
            let known = HoleType.written.map(\.rawValue).joined(separator: ", ")
            return "unknown type of hole: \(type); there are: \(known)"
        }
    }

    /// The hole at the start of `text`: `${name:type}` or `${pod/web .status.podIP}`; nil if it is
    /// a shell's `${NAME}`.
    private static func hole(
        at text: Substring
    ) throws(UnknownHoleType) -> (hole: Hole, length: Int)? {
        guard let close = text.firstIndex(of: "}") else { return nil }
        if let reference = FieldReference(parsing: text[..<close].dropFirst(2)) {
            return (Hole(reference), text.distance(from: text.startIndex, to: close) + 1)
        }
        guard let colon = text[..<close].firstIndex(of: ":") else { return nil }
        let name = text[text.index(text.startIndex, offsetBy: 2)..<colon]
        let type = text[text.index(after: colon)..<close]
        guard name.allSatisfy({ $0.isLetter || $0.isNumber || $0 == "-" || $0 == "_" }),
            type.allSatisfy({ $0.isLetter || $0.isNumber }), !type.isEmpty
        else { return nil }
        guard let known = HoleType(rawValue: String(type)), known != .reference else {
            throw UnknownHoleType(type: String(type))
        }
        let length = text.distance(from: text.startIndex, to: close) + 1
        return (Hole(name: String(name), type: known), length)
    }

    private static func splittingBlanks(_ part: Part) -> [Part] {
        guard case .literal(let text) = part else { return [part] }
        var parts: [Part] = []
        var literal = ""
        var blanks = 0
        func flushBlanks() {
            if blanks == 1 { literal.append(" ") }
            if blanks > 1 {
                if !literal.isEmpty { parts.append(.literal(literal)) }
                literal = ""
                parts.append(.blanks)
            }
            blanks = 0
        }
        for character in text {
            if character == " " {
                blanks += 1
            } else {
                flushBlanks()
                literal.append(character)
            }
        }
        flushBlanks()
        if !literal.isEmpty { parts.append(.literal(literal)) }
        return parts
    }

    /// Whether `line` matches this pattern, given the values that earlier holes have bound.
    ///
    /// `bindings` is extended only if the line matches.
    package func matches(_ line: String, _ bindings: inout [String: String]) -> Bool {
        captures(in: line, &bindings) != nil
    }

    /// The text in each hole of `line`, in order; nil if the line does not match.
    ///
    /// `bindings` is extended only if the line matches.
    package func captures(in line: String, _ bindings: inout [String: String]) -> [String]? {
        if !hasHoles {
            let text = if case .literal(let text)? = parts.first { text } else { "" }
            return text == line ? [] : nil
        }
        var state = MatchState(bindings: bindings)
        guard match(parts[...], line[...], &state) else { return nil }
        bindings = state.bindings
        return state.found
    }

    /// The state of a partial match.
    private struct MatchState {
        var bindings: [String: String]
        /// The texts that the holes have matched so far.
        var found: [String] = []
    }

    private func match(
        _ parts: ArraySlice<Part>, _ line: Substring, _ state: inout MatchState
    ) -> Bool {
        guard let part = parts.first else { return line.isEmpty }
        let rest = parts.dropFirst()
        switch part {
        case .literal(let text):
            return line.hasPrefix(text) && match(rest, line.dropFirst(text.count), &state)
        case .blanks:
            let run = line.prefix { $0 == " " }
            return run.count >= 2 && match(rest, line.dropFirst(run.count), &state)
        case .hole(let hole):
            return matchHole(hole, rest, line, &state)
        }
    }

    /// Tries the longest text first, so that a hole takes a whole word.
    private func matchHole(
        _ hole: Hole, _ rest: ArraySlice<Part>, _ line: Substring, _ state: inout MatchState
    ) -> Bool {
        if !hole.name.isEmpty, let bound = state.bindings[hole.name] {
            state.found.append(bound)
            return line.hasPrefix(bound) && match(rest, line.dropFirst(bound.count), &state)
        }
        var end = line.endIndex
        while end > line.startIndex {
            let text = line[..<end]
            if hole.type.accepts(text) {
                var next = state
                next.found.append(String(text))
                if !hole.name.isEmpty { next.bindings[hole.name] = String(text) }
                if match(rest, line[end...], &next) {
                    state = next
                    return true
                }
            }
            end = line.index(before: end)
        }
        return false
    }

    /// The line with each hole replaced by its `text`; nil if `text` returns nil for a hole.
    package func filled(with text: (Hole) -> String?) -> String? {
        var line = ""
        for part in parts {
            switch part {
            case .literal(let literal): line += literal
            case .blanks: line += "  "
            case .hole(let hole):
                guard let text = text(hole) else { return nil }
                line += text
            }
        }
        return line
    }

    /// Returns a pattern that matches exactly `text`. Anything that looks like a hole is escaped.
    package static func literal(_ text: String) -> String {
        if let pattern = try? LinePattern(text), !pattern.hasHoles, !text.contains("$${") {
            return text
        }
        return text.replacing("${", with: "$${")
    }
}
