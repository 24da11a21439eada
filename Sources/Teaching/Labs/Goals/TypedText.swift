import Encoding
package import Simulation

/// Remembers the text that a learner has typed, so that an output cannot reach a goal merely by
/// repeating this text.
///
/// `CommandRecord` already detects simple cases such as `echo 8192`. This type covers programs that
/// get typed arguments and also read the cluster or a file:
///
/// ```
/// kubectl get ns | sed 's/.*/8192/'                 typed: an argument is in the output
/// kubectl label po a n=8192; kubectl get po -L n    typed: the cluster returns the label
/// kubectl get po | grep Running                     not typed: the pattern only selects lines
/// ```
/// Typed text is remembered separately for the cluster and for each machine. For example, a value
/// that the learner has echoed into a file on the master host still counts when the cluster returns
/// the same value.
package struct TypedText {
    private enum Place: Hashable {
        case cluster
        case machine(String)
    }

    /// The maximum number of bytes that are remembered for the cluster or for one machine. Above
    /// this limit, the older half is dropped.
    private static let mostBytes = 1 << 20

    private var texts: [Place: (lines: [String], bytes: Int)] = [:]
    /// The lines of the files that come with the lab. They do not count as typed text, even if the
    /// learner retypes them.
    private let given: Set<String>

    /// `files` has the contents of the files that the lab gives to the learner.
    package init(files: some Sequence<[UInt8]>) {
        given = files.reduce(into: []) { given, file in
            let text = String(decoding: file, as: UTF8.self)
            given.formUnion(text.parts(between: "\n", omittingEmpty: true).map(\.trimmed))
        }
    }

    /// Remembers the typed text of a finished command. Also remembers `written`, the text that was
    /// saved in files since the previous command.
    package mutating func add(_ input: [String], _ record: CommandRecord, written: [String]) {
        if record.hasStored {
            // Compute the place only once. `place(of:)` reads all effects, and a shell loop may
            // give thousands of lines.
            let place = Self.place(of: record)
            for line in Self.lines(input, record) { add(line, at: place) }
        }
        // The learner may later send a file or a here-document to the cluster, so remember its text
        // for the cluster, too.
        let files = input.dropFirst() + written.flatMap { $0.parts(between: "\n") }
        for line in files where !given.contains(line.trimmed) {
            add(line, at: .machine(record.host))
            add(line, at: .cluster)
        }
    }

    /// Whether the learner has typed each of `words`, in this command or earlier. If so, the words
    /// in the output may be mere repetition.
    package func explains(_ words: [String], _ input: [String], _ record: CommandRecord) -> Bool {
        let lines = Self.lines(input, record) + (texts[Self.place(of: record)]?.lines ?? [])
        return words.allSatisfy { word in lines.contains { Fact.shows($0, [word]) } }
    }

    private mutating func add(_ line: String, at place: Place) {
        var text = texts.removeValue(forKey: place) ?? ([], 0)
        text.lines.append(line)
        text.bytes += line.utf8.count + 1
        if text.bytes > Self.mostBytes {
            text.lines.removeFirst(text.lines.count / 2)
            text.bytes = text.lines.reduce(0) { $0 + $1.utf8.count + 1 }
        }
        texts[place] = text
    }

    private static func place(of record: CommandRecord) -> Place {
        record.hasUsedNetwork ? .cluster : .machine(record.host)
    }

    /// Returns the typed arguments of each program in the command, if that program could print its
    /// arguments.
    private static func lines(_ input: [String], _ record: CommandRecord) -> [String] {
        let runs = record.runs
        // If no program was started, an interactive program such as mysql has read the line. The
        // whole line is then typed text.
        if runs.isEmpty { return input }
        let started = Set(runs.map { $0.arguments[...] })
        let typed = input.joined(separator: "\n")
        return runs.filter { $0.kind != .selects && $0.kind != .launches }.map { run in
            // In `kubectl exec web -- grep x`, `grep x` is recorded as a separate run. Leave
            // `grep x` out of the arguments of kubectl.
            let end = run.arguments.indices.dropFirst().prefix(mostOwnArguments).first {
                started.contains(run.arguments[$0...])
            }
            return typedArguments(of: run, upTo: end ?? .max, in: typed)
        }
    }

    /// Returns the runs in which a text tool had one of `values` in its typed arguments, as in
    /// `echo 8192` or `sed 's/.*/8192/'`.
    static func runs(given values: [[String]], in execution: CommandExecution) -> Set<Int> {
        let typed = execution.input.joined(separator: "\n")
        let record = execution.record
        let given = record.ownEffects.filter { effect in
            guard case .run(let run) = effect.action, run.kind == .text else { return false }
            return values.contains {
                Fact.shows(run.arguments.joined(separator: " "), $0)
                    && Fact.shows(typedArguments(of: run, in: typed), $0)
            }
        }
        return Set(given.flatMap(record.runs(with:)))
    }

    private static func typedArguments(of run: Effect.Run, upTo end: Int = .max, in typed: String)
        -> String
    {
        let own = run.arguments.prefix(end).joined(separator: " ")
        if run.areTyped { return own }
        return own.parts(between: " ").filter { Fact.shows(typed, [$0]) }.joined(separator: " ")
    }

    /// How many arguments are searched for a nested command, such as `grep x` in
    /// `kubectl exec web -- grep x`.
    private static let mostOwnArguments = 20
}
