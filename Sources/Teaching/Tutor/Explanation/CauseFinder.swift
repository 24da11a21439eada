import Cluster
import Diagnosis
import Labs
import Phrases
import Session
import Simulation

/// Supplies `check` with the diagnosis that `why` would give for an unmet goal.
///
/// The finder sends no requests and uses no simulated time, so it does not affect the session.
struct CauseFinder {
    /// What `why` knows about an open goal.
    struct Cause {
        let lines: [String]
        /// True if the cause concerns the goal's own object. The lab's fixed advice is then left out.
        let replacesAdvice: Bool
    }

    let session: LearnerSession
    /// The learner's last command in the open step.
    let last: EndedCommand?
    let texts: Texts

    private var examiner: Examiner { Examiner(ClusterReader(session.cluster)) }

    /// Returns the cause of `gap`, which is the first open goal of `checklist`. Returns nil if `why` knows no cause.
    func cause(of gap: Checklist.Gap, in checklist: Checklist) -> Cause? {
        guard session.cluster.real == nil, session.control.refusalOfInsight == nil else {
            return nil
        }
        if let lines = fault(behind: gap) { return Cause(lines: lines, replacesAdvice: true) }
        if let line = refusal { return Cause(lines: [line], replacesAdvice: false) }
        // A goal that expects a command names no object, so examine the step's other unmet goals.
        guard gap.topic == .command else { return nil }
        return checklist.items.lazy.compactMap(\.gap).compactMap(fault).first.map {
            Cause(lines: $0, replacesAdvice: false)
        }
    }

    /// Returns why the object of `gap` is unhealthy. Nil if no cause is known, or for other kinds of goal.
    private func fault(behind gap: Checklist.Gap) -> [String]? {
        guard gap.topic == .health, let object = gap.subject?.object else { return nil }
        let subject = History.Subject(
            kind: object.kind, namespace: object.namespace, name: object.name)
        guard ClusterReader(session.cluster).item(subject) != nil,
            let cause = sentence(examiner.conclusion(about: subject))
        else { return nil }
        let command = "why \(object.kind.lowercased())/\(object.name)\(object.namespaceFlag)"
        return [
            cause, Phrase("For more, type: \(command)", "要了解详情，请输入：\(command)")[texts.language],
        ]
    }

    /// Why the API server refused a request of the last command. Reads are considered only if they got status 403.
    private var refusal: String? {
        guard let effects = last?.result.record.ownEffects,
            let exchange = Exchange.lastFailed(in: session.simulation),
            case .request(let request)? = exchange.failure,
            request.isWrite || request.effect.status == 403,
            // Skip 404 and 409, because `CommandAdvice` has already explained those errors after the command.
            ![404, 409].contains(request.effect.status),
            effects.contains(where: { effect in
                if case .request(let sent) = effect.action { sent == request.effect } else { false }
            }),
            let cause = examiner.conclusion(about: exchange).flatMap(sentence)
        else { return nil }
        let status = request.effect.status
        return Phrase("Your last command got \(status): ", "你的上一条命令得到了 \(status)：")[texts.language]
            + cause
    }

    private func sentence(_ conclusion: Conclusion) -> String? {
        conclusion.namesCause ? conclusion.cause?.text(in: texts.language) : nil
    }
}
