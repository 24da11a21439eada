import Encoding
package import Evidence
package import Labs
import Phrases
import Session

/// What `kubarium verify` prints about a file.
///
/// ```
/// 00-first-steps: failed
///
/// Step 2: Look at the pod
/// line 37: this is not what the command shows when it is typed again
///   command:   kubectl get pod hello -o jsonpath={.status.podIP}
///   expected:  10.244.244.211
///   your file: 10.244.244.217
///                           ^
/// ```
/// The report ends with the steps that earn nothing, and the points.
package struct VerifyReport {
    private let verdict: Verdict
    private let lab: Lab
    private let texts: Texts
    private let width: Int

    /// - Parameter width: The columns of the terminal. The report wraps longer lines itself, so
    ///   that each `^` stays aligned.
    package init(_ verdict: Verdict, of lab: Lab, _ texts: Texts, width: Int = .max) {
        self.verdict = verdict
        self.lab = lab
        self.texts = texts
        self.width = width
    }

    /// The report's lines, each with a line end.
    package var text: String {
        let isPassed = verdict.outcome == .passed
        var lines = [
            isPassed ? texts.passed(lab.name, points: verdict.points) : texts.failed(lab.name)
        ]
        if !isPassed, verdict.differences.isEmpty, let reason = verdict.reason {
            lines.append((verdict.line.map(texts.line) ?? "") + reason)
        }
        lines += notes.map { "  " + $0 }
        for difference in verdict.differences { lines += [""] + self.lines(of: difference) }
        if !verdict.differences.isEmpty, verdict.kind != .proof {
            lines += ["", texts.proofIsExact(lab)]
        }
        if case let lost = lostSteps, !lost.isEmpty { lines += [""] + lost }
        if lines.count > 1, verdict.outcome != .broken {
            lines.append(texts.earns(verdict.points, of: verdict.mostPoints))
        }
        return lines.map { $0.withoutControlCharacters + "\n" }.joined()
    }

    private var notes: [String] {
        if verdict.isOfEarlierRelease {
            return [verdict.unchecked].compactMap(\.self) + verdict.noteOnChangedLab(texts)
        }
        let unconfirmed = verdict.steps.filter { !$0.isConfirmed }.map(name)
        return [verdict.unchecked, unconfirmed.isEmpty ? nil : texts.notConfirmed(unconfirmed)]
            .compactMap(\.self)
    }

    /// Returns the step's number and title, or only its name if the lab no longer has the step.
    private func name(of step: StepVerdict) -> String {
        guard let place = lab.steps.firstIndex(where: { $0.name == step.name }) else {
            return step.name
        }
        return texts.stepName(place + 1, step.title)
    }

    /// One line for each step that earns no points, with the reason. Empty if the whole file was
    /// refused.
    private var lostSteps: [String] {
        verdict.steps.compactMap { step in
            guard let reason = step.reason, verdict.limit != nil else { return nil }
            let differs = verdict.differences.contains { lab.step(at: $0.step)?.name == step.name }
            return texts.lostStep(name(of: step), reason: differs ? texts.outputDiffers : reason)
        }
    }

    private func lines(of difference: OutputDifference) -> [String] {
        var lines: [String] = []
        if let step = lab.step(at: difference.step) {
            let title = step.title.isEmpty ? step.name : step.title
            lines.append(texts.stepOfDifference(difference.step + 1, title: title))
        }
        lines.append(texts.line(difference.line) + (difference.problem ?? texts.replayDiffers))
        lines += rows(texts.labelOfCommand, difference.command)
        guard difference.problem == nil else { return lines }
        return lines + rows(texts.labelOfReplay, difference.expected ?? texts.noLine)
            + rows(
                texts.labelOfFile, difference.found ?? texts.noLine, markingAt: difference.position)
    }

    /// Returns `label` and `text`, wrapped to the terminal's width. A `^` in an extra row points at
    /// the character at `position`.
    private func rows(_ label: String, _ text: String, markingAt position: Int? = nil) -> [String] {
        let head = "  " + label + " "
        let margin = String(repeating: " ", count: TextWidth.columns(head))
        let room = max(20, width - margin.count - 1)
        var rows = [head]
        var used = 0
        var mark: (row: Int, text: String)?
        // Append a space, so that the `^` can point after the end of a line that is too short.
        for (index, character) in (text.withoutControlCharacters + " ").enumerated() {
            if used + character.columns > room {
                rows.append(margin)
                used = 0
            }
            if index == position {
                mark = (rows.count, margin + String(repeating: " ", count: used) + "^")
            }
            rows[rows.count - 1].append(character)
            used += character.columns
        }
        if let mark { rows.insert(mark.text, at: mark.row) }
        return rows.map(\.withoutBlankEnd).filter { !$0.isEmpty }
    }
}

extension OutputDifference {
    /// Describes the difference in a single line, for use in a table.
    func summary(_ texts: Texts) -> String {
        if let problem { return problem }
        let found = found.map(Self.shortened) ?? texts.noLine
        let expected = expected.map(Self.shortened) ?? texts.noLine
        return texts.summaryOfDifference(Self.shortened(command), expected: expected, found: found)
    }

    private static func shortened(_ text: String) -> String {
        let plain = text.withoutControlCharacters
        return plain.count > 160 ? plain.prefix(157) + "..." : plain
    }
}
