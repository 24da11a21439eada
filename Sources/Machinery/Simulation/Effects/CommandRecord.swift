/// The effects of one command, and of background jobs since the previous command.
package struct CommandRecord: Hashable, Sendable {
    /// The distinct effects, in the order of their first occurrence.
    package var effects: [Effect] = []
    /// Like `effects`, but a repeated effect appears twice: once at its first occurrence and once at its last.
    package var sequence: [Effect] = []
    /// The id of the record's first typed command. Effects with a lower command id belong to background jobs.
    package internal(set) var firstCommand = 0
    /// The machine or pod on which the command was typed.
    package var host = ""
    /// False if there were more effects than `Defaults.effectsPerCommand`.
    var isComplete = true
    /// The output lines that were computed only from text that the user typed.
    package var inventedLines: [String] = []

    /// The effects that are program runs and whose last exit code was not 0.
    package var failedRuns: Set<Effect> = []

    /// The runs that had not ended when the command was over.
    package var liveRuns: Set<Int> = []

    /// For each of the `effects`, the runs that caused it.
    var causes: [Effect: Origin] = [:]
    package var passed = PassedText()
    /// The output, split wherever its origin changes.
    package var parts: [OutputPart] = []

    /// The output and effects of each command in a line such as `a; b && c`. Empty for a line with one command.
    package var pieces: [Piece] = []

    /// One command in a line that has several commands.
    package struct Piece: Hashable, Sendable {
        package let output: [String]
        package let record: CommandRecord

        package init(output: [String], record: CommandRecord) {
            self.output = output
            self.record = record
        }
    }

    /// A copy that keeps only the effects and the text of the command at `position` in the typed line.
    package func keepingEffects(at position: Int) -> CommandRecord {
        var record = self
        record.effects = effects.filter { $0.position == position }
        record.sequence = sequence.filter { $0.position == position }
        record.passed.keep(position: position)
        return record
    }

    /// Output lines that share one origin.
    package struct OutputPart: Hashable, Sendable {
        package let lines: [String]
        package let origin: Origin

        package init(lines: [String], origin: Origin) {
            self.lines = lines
            self.origin = origin
        }
    }

    /// The runs that caused `effect`.
    package func runs(with effect: Effect) -> Set<Int> { causes[effect]?.runs ?? [] }

    /// The record of a command that has done nothing.
    package static let empty = CommandRecord()

    /// The effects of the command itself, without those of background jobs and outside clients.
    package var ownEffects: [Effect] {
        effects.filter { $0.command >= firstCommand && !$0.isFromOutside }
    }

    /// The programs and builtins that the command has run.
    package var runs: [Effect.Run] {
        ownEffects.compactMap { if case .run(let run) = $0.action { run } else { nil } }
    }

    /// The `History` ids of the object writes that the command and outside clients have made.
    package var writes: [Int] {
        (ownEffects + effects.filter(\.isFromOutside)).compactMap {
            if case .change(.object(let id)) = $0.action { id } else { nil }
        }
    }

    /// Whether the command has written an object, a key, a file or a variable.
    package var hasStored: Bool {
        ownEffects.contains { effect in
            switch effect.action {
            case .change: true
            // A write that timed out may be committed later.
            case .etcd(let method, _, _, _, _): !Self.etcdReads.contains(method)
            case .run, .request, .http, .connection, .lookup, .read, .write: false
            }
        }
    }

    /// Whether the command may have changed anything. False if the command has only read data.
    package var mayHaveChanged: Bool {
        hasActed || runs.contains { $0.kind == .waits }
    }

    private var hasActed: Bool {
        !isComplete || hasStored || hasWrittenEvents || runs.contains { $0.kind == .acts }
    }

    /// Whether the command has written Events. This is inferred from its requests, because the `History` omits Events.
    private var hasWrittenEvents: Bool {
        ownEffects.contains { effect in
            guard case .request(let request) = effect.action else { return false }
            return request.resource == "events" && request.method != "GET"
                && request.refusedBy == nil && !request.isDryRun
        }
    }

    /// Like `mayHaveChanged`, but ignores waiting and changes to the shell's own state.
    package var mayHaveChangedCluster: Bool {
        var record = self
        record.effects.removeAll { $0.action == .change(.shell) }
        return record.hasActed
    }

    /// Whether the command has used the network or has acted on another machine.
    package var hasUsedNetwork: Bool {
        ownEffects.contains { effect in
            switch effect.action {
            case .request, .http, .etcd, .connection, .lookup: true
            case .run, .change: effect.host != host
            case .read, .write: false
            }
        }
    }

    /// The lines of `output` that came from a file, a machine or the cluster.
    package func observedLines(of output: [String]) -> [String] {
        var invented = Dictionary(inventedLines.map { ($0, 1) }, uniquingKeysWith: +)
        return output.filter { line in
            guard let count = invented[line], count > 0 else { return true }
            invented[line] = count - 1
            return false
        }
    }

    private static let etcdReads: Set<String> = [
        "KV/Range", "Watch/Watch", "Cluster/MemberList", "Maintenance/Status",
    ]
}
