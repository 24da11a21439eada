import APIServer
import Cluster
import FoundationEssentials
import Simulation

/// Lets a session's API server call webhooks on the learner's computer, and records their replies for a replay.
///
/// The cluster is paused during a call, so that its later state depends on the reply and not on real time.
struct SessionWebhooks: WebhookTransport {
    /// The result of one call, as the recording stores it.
    private enum Reply: Codable {
        case body(String)
        case failure(WebhookFailure)
    }

    private static let noBridge = WebhookFailure(
        "to call a webhook by its url, start Kubarium with --kubeconfig FILE; "
            + "or run the webhook in the cluster, and name its service")
    private static let recordingIsFull = WebhookFailure(
        "the session's recording has no room for more replies; at the prompt, "
            + "type: reset lab, or: reset cluster")
    private static let calledByGoal = WebhookFailure(
        "the check of a goal cannot call a webhook by its url")

    let answers: RecordedAnswers
    let calls: OutsideCalls

    func post(_ body: [UInt8], to target: WebhookTarget) async throws(WebhookFailure) -> [UInt8] {
        switch Peek.current {
        case nil: return try postAndRecord(body, to: target)
        // A goal check records nothing, so a replay that repeats the check would have no reply. Refuse the call.
        case .recorded?: throw Self.calledByGoal
        // A replay skips this work (such as a repeated read that needs a conversion), so record no reply.
        case .unrecorded?:
            guard let bridge = calls.bridge else { throw Self.noBridge }
            return try bridge.askWebhook(body, at: target).get()
        }
    }

    private func postAndRecord(_ body: [UInt8], to target: WebhookTarget) throws(WebhookFailure)
        -> [UInt8]
    {
        let question = Array("webhook \(target.url)\n".utf8) + body
        let recorded = answers.answer(to: question) { ask(body, at: target) }
        switch recorded.flatMap({ try? JSONDecoder().decode(Reply.self, from: Data($0)) }) {
        case .body(let text): return Array(text.utf8)
        case .failure(let failure): throw failure
        case nil: throw answers.isFull ? Self.recordingIsFull : Self.noBridge
        }
    }

    /// Returns the encoded `Reply`; nil in a replay, and in a session without `--kubeconfig`.
    private func ask(_ body: [UInt8], at target: WebhookTarget) -> [UInt8]? {
        guard let bridge = calls.bridge else { return nil }
        let reply: Reply =
            switch bridge.askWebhook(body, at: target) {
            case .success(let bytes): .body(String(decoding: bytes, as: UTF8.self))
            case .failure(let failure): .failure(failure)
            }
        return RecordedAnswers.bytes(of: reply)
    }
}
