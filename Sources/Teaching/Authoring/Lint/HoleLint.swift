import Labs
import API
import Transcript

/// Checks that no hole in a transcript accepts more than it needs to. A hole is a placeholder for
/// output that varies, such as a pod's IP address.
///
/// The check compares several runs of the lab. A value that is the same in all runs needs no hole,
/// and a hole must have the narrowest type that fits. The line `...` may hide only lines that vary.
struct HoleLint {
    private let lab: Lab
    private let rehearsals: [Rehearsal]
    private let texts: Texts

    init(_ lab: Lab, _ rehearsals: [Rehearsal], _ texts: Texts) {
        self.lab = lab
        self.rehearsals = rehearsals
        self.texts = texts
    }

    var findings: [LintFinding] {
        guard rehearsals.count > 1, let first = rehearsals.first else { return [] }
        var findings: [LintFinding] = []
        for index in first.shown.indices {
            let uses = rehearsals.map { rehearsal in
                index < rehearsal.shown.count ? HoleUse.uses(in: rehearsal.shown[index]) : []
            }
            for (position, use) in uses[0].enumerated() {
                let others = uses.compactMap { position < $0.count ? $0[position].text : nil }
                // Skip the command if its output did not match in at least one run. `SolutionLint`
                // reports that mismatch.
                guard others.count == rehearsals.count else { continue }
                if let message = message(use.hole, others) {
                    findings.append(
                        LintFinding(.holes, lab.transcriptFile, use.line, message))
                }
            }
        }
        return findings
    }

    /// If a `...` line hides at least this many lines, it is assumed to shorten a long output. It
    /// is then allowed even if those lines never vary.
    private static let abridgedLines = 10

    private func message(_ hole: Hole?, _ found: [[String]]) -> String? {
        let isConstant = found.allSatisfy { $0 == found[0] }
        guard let hole else {
            // This is a `...` line. Allow it if the hidden lines vary, or if there are many of
            // them.
            guard isConstant, found[0].count < Self.abridgedLines else { return nil }
            return found[0].first.map { texts.constantDots($0, found[0].count) }
                ?? texts.emptyDots
        }
        // Allow a placeholder that names an object's field, as `${pod/web .status.podIP}` does. It
        // tells the reader where the value comes from.
        if hole.reference != nil { return nil }
        let values = found.compactMap(\.first)
        guard let first = values.first else { return nil }
        // Allow a placeholder for a pod's address even if all runs agree, because a recreated pod
        // gets another address.
        if hole.type == .ip, GoalLint.isPodAddress(first) { return nil }
        // Allow a placeholder for a node's name. The scheduler picks among equal nodes at random,
        // so a few runs can agree by chance.
        if isConstant, hole.type == .node { return nil }
        if isConstant { return texts.constantHole(hole.source, first) }
        let fitting = hole.type.narrower.first { type in
            values.allSatisfy { type.accepts($0[...]) }
        }
        return fitting.map { texts.wideHole(hole.source, $0.rawValue) }
    }
}

/// The text that one placeholder or `...` line of a transcript has matched in one run of the lab.
struct HoleUse: Equatable {
    /// The line in the transcript, counted from 1.
    var line: Int
    /// The placeholder, or nil for the line `...`.
    var hole: Hole?
    /// For a placeholder, the matched text as the only element. For `...`, the lines that it has
    /// hidden.
    var text: [String]

    /// Returns what each placeholder in a command's expected output has matched, from top to
    /// bottom. The result is empty if the output does not match.
    static func uses(in shown: Rehearsal.Shown) -> [HoleUse] {
        let command = shown.command
        if command.isEditor || shown.difference != nil { return [] }
        let top = command.line + command.input.count
        var bindings = shown.bindings
        if shown.words.contains(.json), !command.output.isEmpty {
            return JSONHoles(command.output).uses(in: shown.output, top: top)
        }
        guard let pattern = try? OutputPattern(command.output, words: shown.words),
            let alignment = pattern.alignment(of: shown.output, &bindings)
        else { return [] }
        var uses: [HoleUse] = []
        for (index, line) in alignment.lines.enumerated() {
            switch line {
            case .hidden(let lines): uses.append(HoleUse(line: top + index, hole: nil, text: lines))
            case .matched(let found):
                let holes = (try? LinePattern(command.output[index]))?.holes ?? []
                for (hole, text) in zip(holes, found) {
                    uses.append(HoleUse(line: top + index, hole: hole, text: [text]))
                }
            }
        }
        return uses
    }
}

/// Finds what the placeholders have matched in an expected output that is compared as JSON.
private struct JSONHoles {
    private let expected: [String]

    init(_ expected: [String]) { self.expected = expected }

    func uses(in output: [String], top: Int) -> [HoleUse] {
        guard let wanted = try? JSONParser.parse(expected.joined(separator: "\n")),
            let found = try? JSONParser.parse(output.joined(separator: "\n"))
        else { return [] }
        var uses: [HoleUse] = []
        collect(wanted, found, &uses)
        // Parsed JSON has no line numbers. `collect` visits the placeholders in the order of the
        // text, so pair them with the lines by position.
        let lines = lines(top: top)
        for index in uses.indices { uses[index].line = index < lines.count ? lines[index] : top }
        return uses
    }

    private func lines(top: Int) -> [Int] {
        expected.enumerated().flatMap { index, text in
            let count = ((try? LinePattern(text))?.holes.count ?? 0)
            return Array(repeating: top + index, count: count + (text.contains("\"...\"") ? 1 : 0))
        }
    }

    private func collect(_ wanted: Value, _ found: Value, _ uses: inout [HoleUse]) {
        switch (wanted, found) {
        case (.object(let wanted), .object(let found)):
            for (name, value) in wanted {
                if name == "..." {
                    let hidden = found.filter { wanted[$0.name] == nil }
                    uses.append(HoleUse(line: 0, hole: nil, text: hidden.map(Self.text)))
                } else if let other = found[name] {
                    collect(value, other, &uses)
                }
            }
        case (.array(let wanted), .array(let found)):
            for (value, other) in zip(wanted, found) where value.string != "..." {
                collect(value, other, &uses)
            }
            if wanted.last?.string == "..." {
                let hidden = found.dropFirst(wanted.count - 1).map { Self.text(("", $0)) }
                uses.append(HoleUse(line: 0, hole: nil, text: hidden))
            }
        case (.string(let wanted), .string(let found)):
            guard let pattern = try? LinePattern(wanted) else { return }
            // Ignore what named placeholders have matched earlier. The comparison of the whole
            // output has already checked that.
            var bindings: [String: String] = [:]
            let texts = pattern.captures(in: found, &bindings) ?? []
            for (hole, text) in zip(pattern.holes, texts) {
                uses.append(HoleUse(line: 0, hole: hole, text: [text]))
            }
        default: break
        }
    }

    private static func text(_ member: Object.Member) -> String {
        "\(member.name): " + String(decoding: JSONWriter.compact(member.value), as: UTF8.self)
    }
}
