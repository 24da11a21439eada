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
            !hasVisit,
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

    /// The names of the other objects that a program has got together with the object of `reference`.
    func names(listedBeside reference: FieldReference) -> [String] {
        let replies = record.effects.compactMap { effect -> (runs: Set<Int>, objects: [String])? in
            guard case .request(let request) = effect.action else { return nil }
            return (record.runs(with: effect), request.objects)
        }
        let object = reference.namespace + "/" + reference.name
        let runs = Set(replies.filter { $0.objects.contains(object) }.flatMap(\.runs))
        return replies.filter { !$0.runs.isDisjoint(with: runs) }.flatMap(\.objects)
            .compactMap { $0.parts(between: "/").last }
            .filter { $0 != reference.name && $0 != reference.namespace }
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
    private func variables(readBy runs: Set<Int>) -> String {
        record.effects.reduce(into: "") { text, effect in
            if case .read(.variable(_, let value)) = effect.action,
                !record.runs(with: effect).isDisjoint(with: runs)
            {
                text += "\n" + value
            }
        }
    }
}
