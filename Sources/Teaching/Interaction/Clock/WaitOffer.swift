import Editors
import Labs
import Phrases
import Simulation

/// Tells the learner what a silent command is waiting for, and offers to skip the wait when the learner presses Enter.
///
/// ```
/// silent ── Defaults.silentCommand ──▶ offered ── Enter ──▶ skipping
///    ▲                                    │ output             │ output, or Defaults.longestSkip
///    └────────────────────────────────────┴────────────────────┘
/// ```
/// The next output replaces the offer, and the Enter is neither shown nor recorded. A copy of the screen and
/// a proof therefore look as if the learner had waited. Create one instance for each command.
struct WaitOffer {
    private let host: InteractiveHost
    private let texts: Texts
    private var silentSince: SimulatedInstant
    private var outputCount: Int
    private let firstOutputCount: Int
    /// When the command was last examined, and what it was waiting for at that time.
    private var lastLook: (instant: SimulatedInstant, wait: Wait?)?
    private var offered: Wait?
    private var isWithdrawnForGood = false
    /// The cluster's time at which the current skip ends. Until then, the cluster runs at full speed.
    private(set) var skipsUntil: SimulatedInstant?

    init(at now: SimulatedInstant, on host: InteractiveHost, _ texts: Texts) {
        self.host = host
        self.texts = texts
        silentSince = now
        outputCount = host.outputCount
        firstOutputCount = host.outputCount
    }

    /// Whether a program has shown something since the last `update`.
    var hasNewOutput: Bool { host.outputCount != outputCount }

    /// Whether an empty line accepts this offer instead of going to the shell.
    var takesEnter: Bool { offered != nil }

    /// Makes, renews or ends the offer. `find` returns the wait, or nil if the wait must not be skipped.
    mutating func update(at now: SimulatedInstant, find: () -> Wait?) {
        if hasNewOutput || skipsUntil.map({ now >= $0 }) == true {
            withdraw()
            outputCount = host.outputCount
            silentSince = now
        }
        // Make no offer while the last output lacks a newline, because the offer would overwrite that row.
        guard skipsUntil == nil, !isWithdrawnForGood,
            silentSince.duration(to: now) >= Defaults.silentCommand,
            outputCount == firstOutputCount || host.hasEndedLine
        else { return }
        if lastLook.map({ $0.instant.duration(to: now) >= .seconds(1) }) ?? true {
            lastLook = (now, find())
        }
        guard let wait = lastLook?.wait else { return withdraw() }
        show(wait)
    }

    mutating func accept(at now: SimulatedInstant) {
        skipsUntil = skipsUntil ?? now.advanced(by: Defaults.longestSkip)
    }

    /// Ends all offers for this command. After a line has been typed ahead, each further Enter belongs to the shell.
    mutating func withdrawForGood() {
        isWithdrawnForGood = true
        withdraw()
    }

    private mutating func show(_ wait: Wait) {
        // Show an unchanged offer again if another message from Kubarium has replaced it.
        guard wait != offered || !host.isReadAloud && !host.hasStatus else { return }
        offered = wait
        let key = "  " + texts.enterSkipsWait
        if host.isReadAloud { return host.say(texts.sentence(wait) + key) }
        let room = host.size.columns - 1 - TextWidth.columns(Texts.mark + key)
        let sentence = TextWidth.shortened(texts.sentence(wait), to: max(room, 10))
        host.showStatus(host.appearance.paint(Texts.mark + sentence + key))
    }

    /// Removes the offer from the screen, and stops skipping.
    private mutating func withdraw() {
        if offered.take() != nil { host.eraseStatus() }
        skipsUntil = nil
    }
}
