import Session

/// How long a replay of a learner's copied terminal text pauses before each command.
struct TypingPace {
    /// The time before each command.
    let pause: Duration
    /// Whether the replay repeats a read-only command, such as `kubectl get pods`, until its output
    /// matches the learner's text.
    var looksAgain = false
    /// Whether the replay waits for the cluster to meet the open step's goals even before a
    /// read-only command. If false, it waits only before commands that may change something.
    var isPatient = false

    /// Returns the pace of the first replay, which is also the pace of `kubarium demo`. A person is usually
    /// slower, so the replay repeats read-only commands unless `text` is the output of `demo`.
    static func first(for text: ConsoleText) -> TypingPace {
        TypingPace(pause: Session.Defaults.typingPause, looksAgain: !text.isDemonstration)
    }

    /// The paces to try if the first replay differs from the text. The pauses are not whole
    /// seconds, so that commands arrive at varying points in the cluster's periodic loops.
    static let others = [
        TypingPace(pause: .microseconds(9_317_203), isPatient: true),
        TypingPace(pause: .microseconds(301_847)),
        TypingPace(pause: .microseconds(4_573_919), looksAgain: true, isPatient: true),
        TypingPace(pause: .microseconds(41_731_561), isPatient: true),
    ]

    /// The delays before the first, second and later repetitions of a command.
    static let delays: [Duration] = [1, 2, 4, 8, 16, 32].map { .seconds($0) }
}
