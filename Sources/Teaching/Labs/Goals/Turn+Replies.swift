import Encoding
import Simulation
import Transcript

/// What the programs of a command have received and printed, before a filter has changed it.
extension Turn {
    private static let countable = 0..<100

    /// Whether one of `values` may have been in what came from `runs`, or from anywhere, before a filter got it.
    func mayHaveReceived(_ values: [[String]], from runs: Set<Int>?) -> Bool {
        func fits(_ origin: Origin) -> Bool {
            runs.map { !origin.runs.isDisjoint(with: $0) } ?? !origin.isInvented
        }
        // A learner may count a small number, and Kubarium does not see what a client outside shows.
        guard !values.contains(where: { Int($0.joined()).map(Self.countable.contains) == true }),
            !record.effects.contains(where: \.isFromOutside),
            record.passed.lost.map(fits) != true
        else { return true }
        // Behind a tool that got the value from the keyboard, the value may be that tool's own.
        let given = TypedText.runs(given: values, in: self)
        let passed = record.passed.text { source in
            let isFirstHand = source.writer.map { runs?.contains($0) == true } ?? true
            return fits(source.origin)
                && (isFirstHand || source.origin.runs.isDisjoint(with: given))
        }
        let text = Array((passed + variables(readBy: runs ?? [])).lowercased().utf8)
        // A Secret has its values in base64, which a learner may decode elsewhere.
        let encoded = values.map { [Base64.encode(Array($0.joined(separator: " ").utf8))] }
        return (values + encoded).contains { $0.allSatisfy { text.contains($0.lowercased().utf8) } }
    }

    /// What `runs` have printed before any filter, and what they have read from files and variables.
    func replyLines(from runs: Set<Int>) -> [String] {
        // A source such as `grep WORD FILE` is a filter itself.
        let filters = record.effects.filter {
            if case .run(let run) = $0.action {
                [.text, .selects].contains(run.kind)
            } else {
                false
            }
        }
        let printers = runs.subtracting(filters.flatMap(record.runs(with:)))
        let kept = record.passed.text {
            $0.latestRun.map(($0.writer == nil ? runs : printers).contains) == true
        }
        return (kept + variables(readBy: runs, withNames: true)).parts(
            between: "\n", omittingEmpty: true)
    }

    /// Whether one of `runs` has got its input or its arguments from `supplier`.
    func hasPassedText(of supplier: Int, to runs: Set<Int>) -> Bool {
        !record.passed.text {
            $0.latestRun.map(runs.contains) == true && $0.origin.runs.contains(supplier)
        }.isEmpty
    }

    /// What `writer` has printed, if the runs through which that text has passed fit.
    func lines(of writer: Int, where fit: (Set<Int>) -> Bool) -> [String] {
        record.passed.text { $0.writer == writer && fit($0.origin.runs) }
            .parts(between: "\n", omittingEmpty: true)
    }

    /// The names of the other objects in the lists that have had the object of `reference`.
    func names(listedBeside reference: FieldReference) -> [String] {
        record.effects.flatMap { effect -> [String] in
            guard case .request(let request) = effect.action,
                request.objects.contains(reference.namespace + "/" + reference.name)
            else { return [] }
            return request.objects.compactMap { $0.parts(between: "/").last }
        }.filter { $0 != reference.name && $0 != reference.namespace }
    }

    /// Whether one of `runs` is a `kubectl wait` that has ended because a field has `value`. It does not print the value.
    func hasAwaited(_ value: [String], in runs: Set<Int>) -> Bool {
        record.ownEffects.contains { effect in
            guard case .run(let run) = effect.action, effect.subcommand == "wait",
                !record.failedRuns.contains(effect), !record.isRunning(effect),
                !record.runs(with: effect).isDisjoint(with: runs)
            else { return false }
            return run.arguments.contains {
                $0.contains("jsonpath=") && $0.hasSuffix("=" + value.joined(separator: " "))
            }
        }
    }

    /// The values of the variables that `runs` have read, each behind a line end.
    private func variables(readBy runs: Set<Int>, withNames: Bool = false) -> String {
        record.effects.reduce(into: "") { text, effect in
            if case .read(.variable(let name, let value)) = effect.action,
                !record.runs(with: effect).isDisjoint(with: runs)
            {
                text += "\n" + (withNames ? name + "=" : "") + value
            }
        }
    }
}

extension PassedText.Source {
    /// The run that has printed the text, or has read it from a file.
    fileprivate var latestRun: Int? { writer ?? origin.runs.max() }
}
