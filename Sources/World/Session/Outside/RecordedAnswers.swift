import Digests
import FoundationEssentials
import Simulation

/// The answer of a controller program or a webhook on the learner's computer.
package struct RecordedAnswer: Sendable, Hashable, Codable {
    /// A digest of the question.
    package var key: String
    package var bytes: [UInt8]
}

/// The answers that a session has got from the learner's computer.
///
/// **Invariants**
/// 1. Each new answer becomes an entry of the session's log. A replay reads the answers from that log.
/// 2. A question gets the same answer every time until the session's next input.
package final class RecordedAnswers: Sendable {
    private struct State {
        /// The latest logged answer to each question.
        var held: [String: [UInt8]] = [:]
        /// The recorded answers that precede a replay's next input, each with its recorded time.
        var expected: [String: (instant: SimulatedInstant, bytes: [UInt8])] = [:]
        var askedSinceInput: Set<String> = []
        var recordedBytes = 0
        var recordedCount = 0
    }

    private let simulation: Simulation
    private let log: SessionLog
    private let state: Confined<State>

    init(_ simulation: Simulation, log: SessionLog) {
        self.simulation = simulation
        self.log = log
        state = Confined(simulation, State())
    }

    /// Whether the session has no room for another answer.
    package var isFull: Bool {
        state.value.recordedBytes >= Defaults.answerBytes
            || state.value.recordedCount >= Defaults.answerCount
    }

    /// Returns the answer to `question`; nil if nothing answers, or the recording is full.
    ///
    /// - Parameters:
    ///   - mayChange: Whether to ask again after each input of the session. Otherwise the first
    ///     answer is reused. An unchanged answer is not logged again.
    ///   - ask: Gets the answer from the learner's computer. In a replay, `ask` must return nil.
    package func answer(to question: [UInt8], mayChange: Bool = false, ask: () -> [UInt8]?)
        -> [UInt8]?
    {
        let key = Self.key(of: question)
        let held = state.value.held[key]
        let isDue = mayChange ? state.value.askedSinceInput.insert(key).inserted : held == nil
        if let expected = state.value.expected[key], expected.instant <= simulation.now {
            state.value.expected[key] = nil
            return record(expected.bytes, for: key)
        }
        guard isDue, !isFull, let bytes = ask(), bytes != held else { return held }
        return record(bytes, for: key)
    }

    /// Returns the latest recorded answer to `question`, without asking.
    func lastAnswer(to question: [UInt8]) -> [UInt8]? {
        state.value.held[Self.key(of: question)]
    }

    func noteInput() { state.value.askedSinceInput = [] }

    /// Sets the recorded answers that a replay needs before its next input.
    func expect(_ entries: some Sequence<InputLogEntry>) {
        state.value.expected = [:]
        for entry in entries {
            guard case .answer(let answer) = entry.input else { continue }
            state.value.expected[answer.key] = (entry.instant, answer.bytes)
        }
    }

    /// Returns `value` as JSON with sorted keys, so that equal answers have equal bytes.
    static func bytes(of value: some Encodable) -> [UInt8]? {
        let encoder = JSONEncoder()
        encoder.outputFormatting = .sortedKeys
        return (try? encoder.encode(value)).map(Array.init)
    }

    private func record(_ bytes: [UInt8], for key: String) -> [UInt8] {
        state.value.held[key] = bytes
        state.value.recordedBytes += bytes.count
        state.value.recordedCount += 1
        log.append(.answer(RecordedAnswer(key: key, bytes: bytes)), terminal: "")
        return bytes
    }

    private static func key(of question: [UInt8]) -> String {
        String(Digest.sha256.hex(question).prefix(32))
    }
}
