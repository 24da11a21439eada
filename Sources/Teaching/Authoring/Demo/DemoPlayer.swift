import Labs
import Simulation
import Transcript

/// The state machine of `kubarium demo`, which types a lab's solution in front of a class. It takes
/// key presses and clock ticks, and returns the operations that the caller must perform.
///
/// ```
///              tick                       tick ... last letter
///  between ───────────▶ typing ─────────────────────────────────▶ run ──▶ between (next item)
///     ▲  ▲                │ enter: the rest at once                │
///     │  └──── space: everything waits, and goes on ───────────────┘
///     └─ b: a fresh cluster up to the step's start     t: a person has the prompt     q: the end
/// ```
/// **Invariants**
/// 1. The same key presses at the same times give the same operations, because the seed determines the pauses.
/// 2. While the player is paused, it reacts only to keys.
/// 3. Each command is typed completely, and then runs exactly once.
/// 4. If a teacher is present, the player waits for the teacher at the end of each step.
package struct DemoPlayer: Sendable {
    package enum Key: Sendable, Hashable, CaseIterable {
        /// Pauses or resumes the demonstration.
        case space
        /// Runs the next command immediately.
        case next
        case back
        case takeOver
        case quit
    }

    /// An action for the caller to perform.
    package enum Operation: Sendable, Hashable {
        /// Show a passage of the lab's prose.
        case say(String)
        /// Show the shell prompt for the script's command with the index `item`.
        case prompt(item: Int)
        /// Show letters as they are typed in a terminal.
        case type(String, terminal: String)
        /// Run the script's command with the index `item`, and show its output.
        case run(item: Int)
        /// Run the cluster until the goals are met for the step that contains the script's item at
        /// index `item`.
        case settle(item: Int)
        /// Go back: start a new cluster, run all commands before the index `before`, and show the
        /// result.
        case replay(before: Int)
        /// Give the prompt to the teacher until the teacher resumes.
        case takeOver
        case pause, resume
        /// The step is over: wait for the teacher.
        case wait
        /// Nothing is left to play.
        case over
        case end
    }

    private enum Phase: Sendable, Hashable {
        case between
        case typing(rest: [Character])
        case over
        case ended
    }

    private let script: DemoScript
    private let speed: Double
    private var random: SeededGenerator
    private var phase: Phase = .between
    private var item = 0
    private var due: Duration = .zero
    package private(set) var isPaused = false
    /// Whether a step has ended and the teacher has not continued yet.
    private var waits = false
    private let hasTeacher: Bool

    /// - Parameter speed: The typing speed. 1 is a fast typist, and 2 is twice as fast.
    /// - Parameter hasTeacher: If false, the player does not wait for a key between steps.
    package init(
        _ script: DemoScript, seed: UInt64, speed: Double = 1, hasTeacher: Bool = true
    ) {
        self.script = script
        self.hasTeacher = hasTeacher
        self.speed = min(max(speed, 0.05), 1000)
        random = SeededGenerator(seed: seed, stream: "demo")
        if script.items.isEmpty { phase = .over }
    }

    /// The time at which the caller should send the next clock tick. Nil while the player waits for
    /// a key.
    package var nextTick: Duration? {
        switch phase {
        case .between, .typing: isPaused || waits ? nil : due
        case .over, .ended: nil
        }
    }

    /// The index of the script's current or next item. An item is, for example, a command or a
    /// passage of prose.
    package var itemIndex: Int { item }
    package var isEnded: Bool { phase == .ended }
    /// The index of the step that is being played.
    package var step: Int {
        item < script.items.count ? script.items[item].step : (script.items.last?.step ?? 0)
    }

    // MARK: - The clock

    /// Returns the operations that are due at `now`, the time since the demonstration began.
    package mutating func tick(at now: Duration) -> [Operation] {
        guard let next = nextTick, next <= now else { return [] }
        switch phase {
        case .between: return begin(at: now)
        case .typing(let rest): return typeOne(rest, at: now)
        case .over, .ended: return []
        }
    }

    private mutating func begin(at now: Duration) -> [Operation] {
        guard item < script.items.count else {
            phase = .over
            return [.over]
        }
        switch script.items[item].action {
        case .say(let text):
            return finishItem([.say(text)], pause: Self.readingTime(text), at: now)
        case .settle:
            waits = hasTeacher && item + 1 < script.items.count
            return finishItem(
                [.settle(item: item)] + (waits ? [.wait] : []), pause: .milliseconds(300), at: now)
        case .type(let command):
            phase = .typing(rest: Array(command.input.joined(separator: "\n")))
            due = now + scaled(.milliseconds(500))
            return [.prompt(item: item)]
        }
    }

    private mutating func typeOne(_ rest: [Character], at now: Duration) -> [Operation] {
        guard let letter = rest.first else {
            return finishItem([.run(item: item)], pause: .seconds(2), at: now)
        }
        if letter == "\n" {
            // Paste the remaining lines at once, because typing a manifest letter by letter takes
            // too long.
            phase = .typing(rest: [])
            due = now + scaled(.milliseconds(800))
            return [.type(rest.map(Self.shown).joined(), terminal: terminal)]
        }
        phase = .typing(rest: Array(rest.dropFirst()))
        due = now + pause(after: letter)
        return [.type(Self.shown(letter), terminal: terminal)]
    }

    /// Returns the text that a terminal shows for `letter`. A line break is followed by the prompt
    /// `> `.
    private static func shown(_ letter: Character) -> String {
        letter == "\n" ? "\n> " : String(letter)
    }

    private mutating func finishItem(
        _ operations: [Operation], pause: Duration, at now: Duration
    ) -> [Operation] {
        item += 1
        phase = .between
        due = now + scaled(pause)
        return operations
    }

    private var terminal: String { script.terminal(at: item) }

    /// Returns a random delay between keys, which is longer between words.
    private mutating func pause(after letter: Character) -> Duration {
        var milliseconds = Int.random(in: 35...110, using: &random)
        if letter == " " || letter == "\n" {
            milliseconds += Int.random(in: 20...120, using: &random)
        }
        return scaled(.milliseconds(milliseconds))
    }

    /// Returns the time that the audience has for reading `text`: at most five seconds. The teacher
    /// can pause the demonstration for longer.
    private static func readingTime(_ text: String) -> Duration {
        .milliseconds(min(5000, 800 + text.count * 25))
    }

    private func scaled(_ duration: Duration) -> Duration { duration / speed }

    // MARK: - Keys

    /// Handles a key press, and returns the operations to perform.
    package mutating func press(_ key: Key, at now: Duration) -> [Operation] {
        if phase == .ended { return [] }
        if waits, key == .space || key == .next {
            waits = false
            due = now
            return [.resume] + (key == .next ? hurry(at: now) : [])
        }
        if key != .quit { waits = false }
        switch key {
        case .quit:
            phase = .ended
            return [.end]
        case .space: return togglePause(at: now)
        case .next: return hurry(at: now)
        case .back: return goBack()
        case .takeOver: return takeOver()
        }
    }

    private mutating func togglePause(at now: Duration) -> [Operation] {
        if phase == .over { return [] }
        isPaused.toggle()
        due = now
        return [isPaused ? .pause : .resume]
    }

    /// Skips the typing animation, and runs the current command at once. If no command is being
    /// typed, runs the next one. A paused player stays paused.
    private mutating func hurry(at now: Duration) -> [Operation] {
        var operations: [Operation] = []
        while phase == .between, item < script.items.count {
            operations += begin(at: now).filter { $0 != .wait }
        }
        waits = false
        if case .typing(let rest) = phase {
            if !rest.isEmpty {
                operations.append(
                    .type(rest.map(Self.shown).joined(), terminal: terminal))
            }
            return operations + finishItem([.run(item: item)], pause: .seconds(2), at: now)
        }
        if phase == .between {
            phase = .over
            operations.append(.over)
        }
        return operations
    }

    /// Goes back to the start of the current step. If nothing has been typed in this step yet, goes
    /// back to the start of the previous step.
    private mutating func goBack() -> [Operation] {
        let start = script.start(ofStep: step)
        let hasBegun = script.items[start..<item].contains {
            if case .type = $0.action { true } else { false }
        }
        item = hasBegun || phase != .between ? start : script.start(ofStep: max(0, step - 1))
        phase = script.items.isEmpty ? .over : .between
        isPaused = true
        return [.replay(before: item), .pause]
    }

    /// Lets the teacher type at the prompt. If the player was in the middle of a command, it later
    /// types that command again from the start.
    private mutating func takeOver() -> [Operation] {
        if phase != .over {
            phase = .between
            isPaused = true
        }
        return [.takeOver]
    }
}
