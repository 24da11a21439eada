import Labs
import SavedWork

/// Identifies the learner to a teacher, either by a connection to the class's server or by a
/// personal seed.
final class Participant {
    /// The connection to the server. Nil unless the session runs in a class or in `kubarium web`.
    var seat: ClassSeat?
    /// The seed that comes from `--learner` and `--class`.
    var ownSeed: UInt64?

    /// Whether each finished step is handed in to a class.
    var isInClass: Bool { seat?.deliver != nil }

    /// The seed of this learner's cluster for `lab`.
    func seed(for lab: Lab) -> UInt64 { lab.hasFixedSeed ? lab.seed : ownSeed ?? lab.seed }

    /// Whether this learner may continue attempt `number` at `lab`. A learner with a class word may
    /// continue only attempts made with that word, because other attempts earn no points.
    func mayContinue(_ number: Int, of attempts: Attempts, at lab: Lab) -> Bool {
        guard let ownSeed, !isInClass, !lab.hasFixedSeed else { return true }
        return attempts.seed(ofAttempt: number) == ownSeed
    }
}
