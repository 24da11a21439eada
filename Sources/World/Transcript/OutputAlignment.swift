/// Maps each expected line to the part of an output that it matched.
package struct OutputAlignment: Hashable, Sendable {
    package enum Line: Hashable, Sendable {
        /// The texts that the line's holes matched, in order.
        case matched(holes: [String])
        /// The output lines that `...` matched.
        case hidden([String])
    }
    /// One entry for each expected line.
    package var lines: [Line]

    package init(lines: [Line]) { self.lines = lines }
}

extension OutputPattern {
    /// Aligns `output` with the expected lines; nil if it does not match.
    ///
    /// `bindings` is extended only if the output matches.
    package func alignment(
        of output: [String], _ bindings: inout [String: String]
    ) -> OutputAlignment? {
        var tentative = bindings
        let isOrdered = !words.contains(.anyOrder) && !words.contains(.subset)
        let found =
            isOrdered
            ? align(lines[...], output[...], &tentative) : alignUnordered(output, &tentative)
        guard let found else { return nil }
        bindings = tentative
        return OutputAlignment(lines: found)
    }

    private func align(
        _ expected: ArraySlice<Line>, _ output: ArraySlice<String>,
        _ bindings: inout [String: String]
    ) -> [OutputAlignment.Line]? {
        switch expected.first {
        case nil: return output.isEmpty ? [] : nil
        case .anything:
            let rest = expected.dropFirst()
            if rest.isEmpty { return [.hidden(Array(output))] }
            for start in output.startIndex...output.endIndex {
                var tentative = bindings
                if let found = align(rest, output[start...], &tentative) {
                    bindings = tentative
                    return [.hidden(Array(output[..<start]))] + found
                }
            }
            return nil
        case .pattern(let pattern, _):
            guard let first = output.first, let holes = pattern.captures(in: first, &bindings),
                let rest = align(expected.dropFirst(), output.dropFirst(), &bindings)
            else { return nil }
            return [.matched(holes: holes)] + rest
        }
    }

    /// Matches literal lines first, as `compare` does.
    private func alignUnordered(
        _ output: [String], _ bindings: inout [String: String]
    ) -> [OutputAlignment.Line]? {
        var rest = output
        var found: [OutputAlignment.Line?] = Array(repeating: nil, count: lines.count)
        for takesHoles in [false, true] {
            for (index, line) in lines.enumerated() {
                guard case .pattern(let pattern, _) = line, pattern.hasHoles == takesHoles else {
                    continue
                }
                for (position, candidate) in rest.enumerated() {
                    guard let holes = pattern.captures(in: candidate, &bindings) else { continue }
                    found[index] = .matched(holes: holes)
                    rest.remove(at: position)
                    break
                }
                if found[index] == nil { return nil }
            }
        }
        let isOpen = words.contains(.subset) || found.contains(nil)
        guard isOpen || rest.isEmpty else { return nil }
        return found.map { $0 ?? .hidden(rest) }
    }
}
