import Encoding
import Session
import Simulation
import Transcript

/// One command as the goals see it.
struct Turn {
    let input: [String]
    let output: [String]
    let record: CommandRecord

    private static let countable = 0..<100

    /// The commands of its line, such as the two of `a; b | c`.
    var commands: [Turn] {
        if record.pieces.isEmpty { return [self] }
        // Output that does not count for the line counts for none of its commands.
        return record.pieces.map {
            Turn(
                input: input, output: output.isEmpty ? [] : $0.output.droppingEmptyEnd,
                record: $0.record)
        }
    }

    /// Whether nothing has been shown or done, as when only time has passed.
    var isEmpty: Bool { output.isEmpty && record.effects.isEmpty }

    /// Whether it has written a file or set a variable.
    var hasSaved: Bool {
        record.effects.contains { [.change(.file), .change(.shell)].contains($0.action) }
    }

    /// Whether it, or a job in the background, has written to a file.
    var hasWritten: Bool {
        record.effects.contains { if case .write = $0.action { true } else { false } }
    }

    /// Whether it has only changed the shell, as `export` does.
    private var isShellSetting: Bool {
        let changes = record.ownEffects.map(\.action)
        return output.isEmpty && !record.hasUsedNetwork && changes.contains(.change(.shell))
            && !changes.contains(.change(.file))
    }

    /// Whether a later change of the cluster leaves it true: it has set up the shell, or started a watch that goes on.
    var isLasting: Bool {
        isShellSetting
            || record.effects.contains {
                guard case .request(let request) = $0.action else { return false }
                return request.verb == "watch" && record.isRunning($0)
            }
    }

    /// The runs that have had the effects at `places` of the record's sequence, if their output is an answer to `source`.
    func answers(at places: [Int], to source: EffectPattern, isForValue: Bool) -> [Int] {
        places.map { record.sequence[$0] }.filter { effect in
            switch effect.action {
            // kubectl has read the object only to find the container whose output it shows.
            case .request(let request):
                !["exec", "logs", "attach", "cp"].contains(effect.subcommand)
                    || request.resource.contains("/") || request.refusedBy != nil
            // A shell only passes the output of other programs on, and `echo` repeats what was typed.
            case .run(let run):
                source.namesProgram
                    || run.kind != .launches
                        && !(run.areTyped && ["echo", "printf"].contains(effect.program))
            // The command has given the variable this value itself.
            case .read(.variable(let name, let value)) where isForValue:
                !record.runs.contains {
                    ["env", "export", name + "=" + value].contains($0.arguments.first ?? "")
                        && $0.arguments.contains(name + "=" + value)
                }
            case .http, .etcd, .connection, .lookup, .read, .write, .change: true
            }
        }.flatMap(record.runs(with:))
    }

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
        return (kept + variables(readBy: runs)).parts(between: "\n", omittingEmpty: true)
    }

    /// Whether one of `runs` has got its input or its arguments from `supplier`.
    func hasPassedText(of supplier: Int, to runs: Set<Int>) -> Bool {
        !record.passed.text {
            $0.latestRun.map(runs.contains) == true && $0.origin.runs.contains(supplier)
        }.isEmpty
    }

    /// What `writer` has printed that has not come from one of `runs`.
    func lines(of writer: Int, without runs: Set<Int>) -> [String] {
        record.passed.text { $0.writer == writer && $0.origin.runs.isDisjoint(with: runs) }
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
    private func variables(readBy runs: Set<Int>) -> String {
        record.effects.reduce(into: "") { text, effect in
            if case .read(.variable(_, let value)) = effect.action,
                !record.runs(with: effect).isDisjoint(with: runs)
            {
                text += "\n" + value
            }
        }
    }

    /// Its exports and looks at variables, if it has changed the shell. They stay true when its step is over.
    var settings: Turn? {
        guard record.effects.contains(where: { $0.action == .change(.shell) }) else { return nil }
        var record = record
        func isSetting(_ effect: Effect) -> Bool {
            if case .read(.variable) = effect.action {
                true
            } else {
                effect.action == .change(.shell)
            }
        }
        record.effects = record.effects.filter(isSetting)
        (record.sequence, record.parts) = (record.sequence.filter(isSetting), [])
        return Turn(input: input, output: [], record: record)
    }

    /// Its runs of `why` and `draw`, which read the cluster without a request.
    var insights: [Effect] {
        record.ownEffects.filter {
            guard case .run(let run) = $0.action else { return false }
            return Spent.Insight(rawValue: run.arguments.first ?? "") != nil
        }
    }

    /// Whether it has read anything that the learner has not typed.
    var hasLooked: Bool { record.hasUsedNetwork || !record.observedLines(of: output).isEmpty }
}

extension PassedText.Source {
    /// The run that has printed the text, or has read it from a file.
    fileprivate var latestRun: Int? { writer ?? origin.runs.max() }
}

extension CommandRecord {
    /// What the programs that have had `effect` have printed themselves.
    func output(with effect: Effect) -> String {
        let runs = runs(with: effect)
        return passed.text { $0.writer.map(runs.contains) == true }
    }

    /// What the programs that have got that output directly have printed; the output itself if they have printed nothing.
    func filteredOutput(with effect: Effect) -> String {
        let runs = runs(with: effect)
        let filtered = passed.text { source in
            guard let writer = source.writer, !runs.contains(writer) else { return false }
            return source.origin.runs.filter { $0 != writer }.max().map(runs.contains) == true
        }
        return filtered.isEmpty ? output(with: effect) : filtered
    }

    /// Whether a program that has had `effect` was still running when the command was over.
    func isRunning(_ effect: Effect) -> Bool { !runs(with: effect).isDisjoint(with: liveRuns) }
}
