import Evidence
import Labs
import Phrases

/// Compares one command's output in the learner's text with that command's output in several
/// replays. The replays pause for different times between commands. Whatever differs between the
/// replays depends on timing, and may differ in the learner's text too.
///
/// ```
/// pauses of 2 s    requests 14
/// pauses of 9 s    requests 31      the replays disagree, so any number passes
///                  alert firing     only one replay has this line, so it may be missing
/// ```
/// **Invariants** (for an output without mismatches; values that `TimeMask` hides are ignored)
/// 1. Each line is a line of a replay, except for numbers on which the replays disagree.
/// 2. If a line occurs the same number of times in every replay, it occurs that many times in the output.
/// 3. Lines keep their order if all replays have the same lines in the same order, and no job prints between them.
struct OutputComparison {
    /// A line that the learner's text has changed, added or left out, compared with the replays.
    struct Mismatch: Equatable {
        /// The line's number in the hand-in. A removed line has the number of the line that follows it.
        let line: Int
        let expected: String?
        let found: String?
        /// The offset of the first character in `found` that differs from `expected`.
        let position: Int?
    }

    private typealias Key = TimeMask.Key

    /// The output of one replay.
    private struct Sample {
        let lines: [String]
        var keys: [Key]
    }

    let shown: ShownOutput
    /// The width of the learner's window in columns. Longer lines may have been wrapped.
    let window: Int
    /// Whether a job in the background may print at the same time as the command.
    var hasJobs = false
    /// The lines that the learner typed after this command. If the learner typed them while the
    /// command was running, the terminal has echoed them among its output.
    var typedAhead: Set<String> = []

    /// Returns the learner's lines that differ from the replays. `outputs` has the command's output
    /// in each replay.
    ///
    /// - Precondition: `outputs` is not empty.
    func mismatches(with outputs: [[String]]) -> [Mismatch] {
        let outputs = outputs.map { shown.comparable($0).filter(isCompared) }
        if outputs.contains(shown.rows.map(\.text)) { return [] }
        let mask = TimeMask(command: shown.input)
        let samples = outputs.map { Sample(lines: $0, keys: $0.map(mask.key)) }
        let forms = Set(samples.flatMap(\.keys).map(\.form))
        let widest = outputs.joined().map { TextWidth.columns($0) }.max() ?? 0
        let rows = shown.rows(joinedAt: window, widest: widest) {
            forms.contains(mask.key(of: $0).form)
        }.filter { isCompared($0.text) }
        let keys = rows.map { mask.key(of: $0.text) }
        if samples.contains(where: { withManagersInOrder(keys, like: $0) == $0.keys }) { return [] }
        return unexplainedChanges(in: keys, by: samples).compactMap { change in
            if change.expected == nil, rows[change.place].mayContinueOwnLine { return nil }
            let found = change.isFound ? rows[change.place].text : nil
            return Mismatch(
                line: change.place < rows.count ? rows[change.place].number : shown.end,
                expected: change.expected, found: found,
                position: found.map { mask.firstDifference(in: $0, from: change.expected ?? "") })
        }
    }

    private func isCompared(_ line: String) -> Bool {
        // Do not compare the "Waiting for ..." lines of `kubectl rollout status`. Their number
        // depends only on when the learner ran the command.
        let isProgress = line.hasPrefix("Waiting for ") && shown.input.contains("rollout status")
        return !isProgress && !typedAhead.contains(line)
    }

    // MARK: - Lines that the pace does not explain

    /// A position at which the learner's output differs from the output of one replay.
    private struct Change {
        let place: Int
        /// True if the learner's output has an added or changed line at `place`. False if it only
        /// lacks the line `expected` there.
        let isFound: Bool
        let expected: String?
        /// The comparable forms of the learner's line and of the replay's line. If a line was only
        /// added or only left out, there is just one form.
        let keys: [Key]
    }

    private func unexplainedChanges(in keys: [Key], by all: [Sample]) -> [Change] {
        let forms = Set(keys.map(\.form))
        // Ignore a replay that shares no line with the learner's output. For example, the replay
        // may have got an error where the learner got a table.
        var samples = all.filter { $0.keys.contains { forms.contains($0.form) } }
        if samples.isEmpty { samples = [all[0]] }
        let keys = withManagersInOrder(keys, like: samples[0])
        let varying = Self.varyingNumbers(in: samples.map(\.keys))
        func withoutVaryingNumbers(_ key: Key) -> Key {
            var key = key
            for place in varying[key.form] ?? [] {
                key.numbers[place] = ""
                key.indentation = 0
            }
            return key
        }
        let own = keys.map(withoutVaryingNumbers)
        for index in samples.indices {
            samples[index].keys = samples[index].keys.map(withoutVaryingNumbers)
        }
        let nearest = samples.map { Self.changes(in: own, from: $0) }.min { $0.count < $1.count }
        if !hasJobs, Set(samples.map(\.keys)).count == 1 { return nearest ?? [] }
        let ownCounts = Self.counts(of: own)
        let sampleCounts = samples.map { Self.counts(of: $0.keys) }
        return (nearest ?? []).filter { change in
            change.keys.contains { key in
                let counts = Set(sampleCounts.map { $0[key] ?? 0 })
                return counts.count == 1 && !counts.contains(ownCounts[key] ?? 0)
            }
        }
    }

    /// Returns the differences between the learner's lines `own` and a replay's lines. A line that
    /// replaces another counts as one change.
    private static func changes(in own: [Key], from sample: Sample) -> [Change] {
        // Skip the lines that both outputs share at the start and at the end. Otherwise the diff
        // may report a change at the wrong position in a run of identical lines.
        let head = zip(own, sample.keys).prefix { $0 == $1 }.count
        let tail = zip(own[head...].reversed(), sample.keys[head...].reversed())
            .prefix { $0 == $1 }.count
        let middle = Array(own[head...].dropLast(tail))
        var added: Set<Int> = []
        var removed: Set<Int> = []
        for change in middle.difference(from: Array(sample.keys[head...].dropLast(tail))) {
            switch change {
            case .insert(let offset, _, _): added.insert(head + offset)
            case .remove(let offset, _, _): removed.insert(head + offset)
            }
        }
        var changes: [Change] = []
        var place = 0
        var other = 0
        while place < own.count || other < sample.keys.count {
            let isAdded = added.contains(place)
            let isRemoved = removed.contains(other)
            if isAdded || isRemoved {
                let keys = (isAdded ? [own[place]] : []) + (isRemoved ? [sample.keys[other]] : [])
                changes.append(
                    Change(
                        place: place, isFound: isAdded,
                        expected: isRemoved ? sample.lines[other] : nil, keys: keys))
            }
            if isAdded || !isRemoved { place += 1 }
            if isRemoved || !isAdded { other += 1 }
        }
        return changes
    }

    /// Finds the numbers that depend on timing. For example, if one replay prints `requests 14` and
    /// another `requests 31`, the first number in lines of the form `requests 0` varies.
    ///
    /// - Returns: For each form of line (`Key.form`), the indices of its varying numbers. If a form
    ///   occurs in only one of several replays, all numbers in that form vary.
    private static func varyingNumbers(in samples: [[Key]]) -> [String: [Int]] {
        let grouped = samples.map { Dictionary(grouping: $0, by: \.form) }
        var varying: [String: [Int]] = [:]
        for key in samples.joined() where varying[key.form] == nil {
            varying[key.form] = key.numbers.indices.filter { place in
                let sets = grouped.compactMap { $0[key.form] }
                    .map { Set($0.map { $0.numbers[place] }) }.sorted { $0.count < $1.count }
                return sets.count == 1 && samples.count > 1
                    || !zip(sets, sets.dropFirst()).allSatisfy { $0.isSubset(of: $1) }
            }
        }
        return varying
    }

    private static func counts(of keys: [Key]) -> [Key: Int] {
        Dictionary(keys.map { ($0, 1) }, uniquingKeysWith: +)
    }

    // MARK: - Managed fields

    /// Returns the learner's lines `keys`, with the entries of each `managedFields` list reordered
    /// to match the replay `sample`. A list that differs in more than its order stays as it is.
    ///
    /// The order depends on timing, because the API server sorts the entries by their timestamps,
    /// in whole seconds.
    private func withManagersInOrder(_ keys: [Key], like sample: Sample) -> [Key] {
        func unordered(_ keys: ArraySlice<Key>) -> [String] {
            keys.map { $0.form.filter { $0 != "," } + $0.numbers.joined() }.sorted()
        }
        var keys = keys
        for (index, head) in sample.keys.enumerated()
        where head.form == "managedFields:" || head.form == #""managedFields": ["# {
            let list = sample.keys[(index + 1)...].prefix {
                $0.indentation > head.indentation || $0.form.hasPrefix("- ")
            }
            if list.endIndex <= keys.count, unordered(keys[list.indices]) == unordered(list) {
                keys[list.indices] = list
            }
        }
        return keys
    }
}

extension OutputDifference {
    /// Returns a copy with the line number and the texts of `mismatch`.
    func at(_ mismatch: OutputComparison.Mismatch) -> OutputDifference {
        var difference = self
        difference.line = mismatch.line
        difference.expected = mismatch.expected
        difference.found = mismatch.found
        difference.position = mismatch.position
        return difference
    }
}
