import Encoding
import Session
import Simulation
import Transcript

/// One command that the learner has run: its input, its output, and the record of its effects.
struct CommandExecution {
    let input: [String]
    let output: [String]
    let record: CommandRecord

    /// The separate commands of this line. For example, `a; b | c` has the two commands `a` and
    /// `b | c`.
    var commands: [CommandExecution] {
        if record.pieces.isEmpty { return [self] }
        // If the line's output was discarded, as an editor's output is, discard the output of each
        // of its commands, too.
        return record.pieces.map {
            CommandExecution(
                input: input, output: output.isEmpty ? [] : $0.output.droppingEmptyEnd,
                record: $0.record)
        }
    }

    /// Returns an execution without input, whose output is `parts`. The parts are what background jobs
    /// printed before this command.
    func showing(_ parts: [CommandRecord.OutputPart]) -> CommandExecution {
        var shown = CommandRecord.empty
        shown.host = record.host
        shown.passed = record.passed
        shown.liveRuns = record.liveRuns
        shown.parts = parts.filter { !$0.origin.isInvented }
        return CommandExecution(input: [], output: shown.parts.flatMap(\.lines), record: shown)
    }

    /// Whether there is neither output nor an effect, as when only time has passed.
    var isEmpty: Bool { output.isEmpty && record.effects.isEmpty }

    /// Whether a client outside the simulation has sent a request. Kubarium cannot see that
    /// client's output.
    var hasVisit: Bool { record.effects.contains(where: \.isFromOutside) }

    /// Whether the command has written a file or set a variable.
    var hasSaved: Bool {
        record.effects.contains { [.change(.file), .change(.shell)].contains($0.action) }
    }

    /// Whether the screen shows `value`.
    func shows(_ value: [String]) -> Bool {
        if output.isEmpty { return false }
        // Also search each program's output separately. If a program prints no final newline, its
        // last word merges with the next program's first word.
        return ([output] + record.parts.map(\.lines)).contains { Fact.shows(wrapped: $0, value) }
    }

    /// Whether the screen shows `value` only because the learner typed the value, as in
    /// `echo Failed`.
    func repeatsInput(_ value: [String]) -> Bool {
        Fact.shows(wrapped: input, value) && shows(value)
            && (Fact.shows(wrapped: record.inventedLines, value)
                || !TypedText.runs(given: [value], in: self).isEmpty)
    }

    /// Whether the command has opened an editor on a text that contains `value`.
    func hasEditorRead(_ value: [String]) -> Bool {
        let starts = record.ownEffects.filter { Transcript.Command.editors.contains($0.program) }
        let editors = Set(starts.flatMap(record.runs(with:)))
        let text = record.passed.text {
            $0.writer == nil && $0.origin.runs.max().map(editors.contains) == true
        }
        return Fact.shows(wrapped: text.parts(between: "\n"), value)
    }

    /// Whether the command has changed only the shell's state, as `export` does.
    private var isShellSetting: Bool {
        let changes = record.ownEffects.map(\.action)
        return output.isEmpty && !record.hasUsedNetwork && changes.contains(.change(.shell))
            && !changes.contains(.change(.file))
    }

    /// Whether the command can still count for a goal after the cluster has changed. That is true
    /// of a shell setting such as `export`, and of a watch that is still running.
    var isLasting: Bool {
        isShellSetting
            || record.effects.contains {
                guard case .request(let request) = $0.action else { return false }
                return request.verb == "watch" && record.isRunning($0)
            }
    }

    /// Returns the IDs of the program runs that caused the effects at the indices `places`. A run
    /// that matches the pattern `source` is still left out if it did not print the requested data.
    func answers(at places: [Int], to source: EffectPattern) -> [Int] {
        places.map { record.sequence[$0] }.filter { effect in
            switch effect.action {
            // Ignore the request that `kubectl logs` or `kubectl exec` sends to find the pod's
            // container. These commands do not print the pod.
            case .request(let request):
                !["exec", "logs", "attach", "cp"].contains(effect.subcommand)
                    || request.resource.contains("/") || request.refusedBy != nil
            // A shell only forwards the output of other programs, and `echo` only repeats typed
            // text. Include the shell or `echo` only if a condition in `source` names the program.
            case .run(let run):
                source.namesProgram
                    || run.kind != .launches
                        && !(run.areTyped && ["echo", "printf"].contains(effect.program))
            case .http, .etcd, .connection, .lookup, .read, .write, .change: true
            }
        }.flatMap(record.runs(with:))
    }

    /// A copy of the command with only its shell settings and variable reads. These may also reach
    /// a later step's goals. Nil if the command did not change the shell's state.
    var settings: CommandExecution? {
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
        record.sequence = record.sequence.filter(isSetting)
        record.parts = []
        return CommandExecution(input: input, output: [], record: record)
    }

    /// The runs of Kubarium's programs `why` and `draw` in this command. These programs read the
    /// cluster without an API request.
    var insights: [Effect] {
        record.ownEffects.filter {
            guard case .run(let run) = $0.action else { return false }
            return UsedHelp.Insight(rawValue: run.arguments.first ?? "") != nil
        }
    }

    /// Whether the command has used the network, or has printed text that the learner did not type.
    var hasLooked: Bool { record.hasUsedNetwork || !record.observedLines(of: output).isEmpty }
}

extension CommandRecord {
    /// Returns the output of the programs that caused `effect`.
    func output(with effect: Effect) -> String {
        let runs = runs(with: effect)
        return passed.text { $0.writer.map(runs.contains) == true }
    }

    /// Returns the output of the program that caused `effect`, after it has passed through filters
    /// such as `grep`. If the filters printed nothing, returns the unfiltered output.
    func filteredOutput(with effect: Effect) -> String {
        let runs = runs(with: effect)
        let filtered = passed.text { source in
            guard let writer = source.writer, !runs.contains(writer) else { return false }
            return source.origin.runs.filter { $0 != writer }.max().map(runs.contains) == true
        }
        return filtered.isEmpty ? output(with: effect) : filtered
    }

    /// Whether the program that caused `effect` was still running when the command ended.
    func isRunning(_ effect: Effect) -> Bool { !runs(with: effect).isDisjoint(with: liveRuns) }
}
