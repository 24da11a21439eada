import Labs
import Session

/// The methods that compare the attempts at a lab. One attempt "continues" another if its recording
/// starts with all the input of the other attempt.
///
/// Two terminals can be in one lab at the same time, and each saves a separate attempt. So the
/// attempt with the highest number need not have the latest work:
///
/// ```
/// terminal A, attempt 1:   create a ──┬── create b      the latest attempt
/// terminal B, attempt 2:              └── get pods      neither attempt continues the other
/// ```
extension Attempts {
    /// The highest `Summary.lastChange` of all attempts. That counter orders the attempts by their
    /// most recent change.
    package var lastChange: Int { numbers.compactMap { summary(of: $0)?.lastChange }.max() ?? 0 }

    /// The attempts' numbers. The attempt that the learner opened or changed last comes first.
    package var latestFirst: [Int] {
        numbers.map { (change: summary(of: $0)?.lastChange ?? 0, number: $0) }
            .sorted { $0 > $1 }.map(\.number)
    }

    /// The attempt that the learner has opened or changed last.
    package var latest: Int? { latestFirst.first }

    /// The attempt that `--continue` opens: the latest attempt in which the learner changed
    /// something, provided that attempt is unfinished.
    ///
    /// If that attempt is finished, the result is a later unfinished attempt in which nothing was
    /// changed. It is nil if there is none.
    package var unfinished: Int? { unfinished { _ in true } }

    /// Like `unfinished`, but considers an attempt only if `fits` returns true for the attempt's
    /// number.
    package func unfinished(where fits: (Int) -> Bool) -> Int? {
        var readOnly: Int?
        for number in latestFirst where fits(number) {
            guard let summary = summary(of: number) else { continue }
            guard summary.isLook else { return summary.isFinished ? readOnly : number }
            if !summary.isFinished { readOnly = readOnly ?? number }
        }
        return readOnly
    }

    /// The attempts that have not been continued by a more recent attempt, most recent first. If
    /// two attempts have the same input, only the more recent attempt is listed.
    ///
    /// An unreadable attempt is listed too, so that the caller reports the error.
    package var uncontinued: [Int] {
        let all = latestFirst.map { (number: $0, input: input(of: $0)) }
        return all.indices.filter { place in
            guard let own = all[place].input else { return true }
            return !all[..<place].contains { $0.input?.starts(with: own) == true }
        }.map { all[$0].number }
    }

    /// Returns the numbers of the earlier attempts that attempt `number` continues, followed by
    /// `number` itself.
    package func lineage(of number: Int) -> [Int] {
        guard summary(of: number)?.isContinuation != false, let whole = input(of: number) else {
            return [number]
        }
        let earlier = numbers.filter { other in
            other < number && input(of: other).map { whole.starts(with: $0) } == true
        }
        return earlier + [number]
    }

    /// Returns the latest attempt with the seed of `handIn`, if that attempt is separate work. The
    /// handed-in attempt and its continuations are not separate work. Attempts that changed nothing
    /// are ignored.
    ///
    /// The caller can then warn the learner, because on a shared computer `handIn` may be another
    /// learner's work.
    package func laterAttempt(than handIn: HandIn) -> Int? {
        guard !handIn.lab.isExam, let taken = handIn.attempt else { return nil }
        let latest = latestFirst.first {
            summary(of: $0)?.isLook == false && seed(ofAttempt: $0) == handIn.seed
        }
        guard let latest, latest != taken, !lineage(of: latest).contains(taken) else { return nil }
        return latest
    }

    /// Returns the seed of attempt `number`, or nil if the attempt does not exist or cannot be
    /// read.
    package func seed(ofAttempt number: Int) -> UInt64? { (try? session(number))?.recording.seed }

    /// Returns the attempt's recorded entries, for comparison with another attempt. Entries for
    /// workspace files are omitted, because a recording gains such an entry only once a command
    /// reads the file.
    func input(of number: Int) -> [InputLogEntry]? {
        (try? session(number))?.recording.entries.filter { $0.input.outsidePath == nil }
    }
}
