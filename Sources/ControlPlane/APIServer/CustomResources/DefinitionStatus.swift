import API
import Encoding
import Simulation

/// Computes the next status of a CustomResourceDefinition: accepted names and conditions.
///
/// ```
///              names free                       next step
/// (created) ─────────────▶ NamesAccepted=True ───────────▶ Established=True: served
///      │    names taken    Established=False (Installing)
///      └─────────────────▶ NamesAccepted=False, Established=False (NotAccepted)
/// ```
/// An established definition stays established, even if it later requests a name that is already in use.
///
/// Upstream: naming_controller.go, establishing_controller.go, apiapproval_controller.go of
/// kubernetes apiextensions-apiserver/pkg/controller.
struct DefinitionStatus: Sendable {
    private(set) var value: Value
    private let timestamp: String

    /// The status after one more step. Once the final state is reached, the status no longer changes.
    static func next(
        _ definition: CustomDefinition, others: [CustomNames], now: SimulatedInstant
    ) -> Value {
        var status = DefinitionStatus(definition.value["status"], now)
        let acceptance = NameAcceptance(definition, others: others)
        status.value["acceptedNames"] = acceptance.names.value
        let wasAccepted = definition.condition("NamesAccepted") == "True"
        if let conflict = acceptance.conflict {
            status.set("NamesAccepted", "False", conflict.reason, conflict.message)
        } else {
            status.set("NamesAccepted", "True", "NoConflicts", "no conflicts found")
        }
        if !definition.isEstablished {
            status.setEstablished(
                isAccepted: acceptance.conflict == nil, wasAccepted: wasAccepted)
        }
        status.setApproval(definition)
        return status.value
    }

    /// The status with a condition about the deletion of the definition.
    static func terminating(
        _ status: Value?, isDone: Bool, _ reason: String, _ message: String, now: SimulatedInstant
    ) -> Value {
        var next = DefinitionStatus(status, now)
        next.set("Terminating", isDone ? "False" : "True", reason, message)
        return next.value
    }

    private init(_ status: Value?, _ now: SimulatedInstant) {
        value = status ?? .object(Object())
        timestamp = CivilTime(now).rfc3339
    }

    private mutating func setEstablished(isAccepted: Bool, wasAccepted: Bool) {
        let initial = "the initial names have been accepted"
        if !isAccepted {
            set("Established", "False", "NotAccepted", "not all names are accepted")
        } else if wasAccepted {
            set("Established", "True", "InitialNamesAccepted", initial)
        } else {
            set("Established", "False", "Installing", initial)
        }
    }

    private mutating func setApproval(_ definition: CustomDefinition) {
        guard DefinitionValidation.isProtected(group: definition.group) else { return }
        let approval =
            definition.value["metadata"]["annotations"][DefinitionValidation.approval]
            .string ?? ""
        if approval.hasPrefix("unapproved") {
            set(
                "KubernetesAPIApprovalPolicyConformant", "False", "UnapprovedAnnotation",
                "not approved: \(GoText.quoted(approval))")
        } else {
            set(
                "KubernetesAPIApprovalPolicyConformant", "True", "ApprovedAnnotation",
                "approved in \(approval)")
        }
    }

    /// Sets a condition. Its `lastTransitionTime` changes only if its status changes.
    private mutating func set(
        _ type: String, _ status: String, _ reason: String, _ message: String
    ) {
        var conditions = value["conditions"].array ?? []
        let index = conditions.firstIndex { $0["type"].string == type }
        let before = index.map { conditions[$0] }
        let isSame = before?["status"].string == status
        let time = isSame ? before?["lastTransitionTime"] : nil
        let condition: Value = [
            "type": .string(type), "status": .string(status),
            "lastTransitionTime": time ?? .string(timestamp), "reason": .string(reason),
            "message": .string(message),
        ]
        if let index { conditions[index] = condition } else { conditions.append(condition) }
        value["conditions"] = .array(conditions)
    }
}
