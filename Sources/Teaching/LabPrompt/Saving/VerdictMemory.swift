import Evidence
import Labs
import SavedWork

/// Caches the latest verdicts of a session's judge, so that `submit` does not replay a proof that
/// was just judged at the end of the lab.
final class VerdictMemory {
    private struct Work: Equatable {
        let text: String
        let version: LabVersion
        let seed: UInt64

        init(_ text: String, _ lab: Lab) {
            self.text = text
            version = lab.version
            seed = lab.seed
        }
    }

    /// How many verdicts are kept. `Attempts.best` usually judges one proof or one open session.
    private static let capacity = 4
    private var known: [(work: Work, verdict: Verdict)] = []

    /// Returns a judge that calls `judge` only if the cache has no verdict for the work.
    func consulting(_ judge: @escaping HandIn.Judge) -> HandIn.Judge {
        { text, lab in
            let work = Work(text, lab)
            if let found = self.known.first(where: { $0.work == work }) { return found.verdict }
            let verdict = judge(text, lab)
            // Do not cache a `broken` verdict: Ctrl-C may have caused it, and a retry may succeed.
            if verdict.outcome != .broken {
                self.known = (self.known + [(work, verdict)]).suffix(Self.capacity)
            }
            return verdict
        }
    }
}
