import API
import Encoding
import Session
import Simulation

/// A way in which a learner's work may differ from the teacher's solution, such as another number of replicas.
///
/// If a step's goals do not detect a mistake, the teacher decides whether such work deserves full points.
struct Mistake {
    /// How the step's task refers to what the mistake changes.
    enum Mention: Comparable {
        case none
        /// The task names the field, but not its value.
        case name
        /// The task states the required value. The mistake costs the points unless the teacher allows it.
        case value
    }

    /// A change to one object of the solution.
    struct Edit {
        let subject: History.Subject
        /// The edit applies only while this field has its original value, so the edit is never applied twice.
        let anchor: ObjectField
        /// Each pair has a JSON pointer and the new value at that location. A nil value removes the member.
        let changes: [(pointer: String, value: Value?)]
        /// A state that no longer holds once the change has been made.
        let original: StateCondition
    }

    /// What happens if the solution is typed with a mistake's edit.
    enum Outcome: String {
        case caught
        case passes
        /// Only one later step fails. No goal is added, because a goal would also reject other values that work.
        case caughtLater
        case breaksLaterSteps
        /// The API server has refused the edit, or has put a default in place of a removed field.
        case hasNoEffect
    }

    /// A sentence, such as "Deployment web lacks readinessProbe".
    var text: String
    var mention: Mention
    /// The goals that are added to the step if the teacher decides that the mistake does not deserve full points.
    var demands: [DraftGoal]
    /// The change that reproduces the mistake; nil if the mistake cannot be reproduced.
    var edit: Edit?
    /// Whether to ask the teacher about the mistake without trying the edit first, because other values may work.
    var isAlwaysAsked = false
    /// Identifies the part of an object that the mistake concerns, such as a probe.
    var part = ""
    /// Whether the mistake leaves out the whole part.
    var isOmission = false
    /// If the mistake is to give an object a different name, this is the object.
    var renamed: History.Subject?
    var outcome = Outcome.passes
}

extension Mistake.Edit {
    /// A script that makes the API server apply the edit to all later writes. The solution can then
    /// be typed as it is, whether it uses manifests, flags or patches.
    var script: String {
        func operation(_ verb: String, _ pointer: String, _ value: Value?) -> String {
            let json = { String(decoding: JSONWriter.compact($0), as: UTF8.self) }
            return "JSONPatch{op: '\(verb)', path: \(json(.string(pointer)))"
                + (value.map { ", value: " + json($0) } ?? "") + "}"
        }
        let operations =
            [operation("test", anchor.links.pointer, anchor.value)]
            + changes.map { pointer, value in
                operation(value == nil ? "remove" : "replace", pointer, value)
            }
        let isSubject =
            "request.kind.kind == '\(subject.kind)' && object.metadata.name == '\(subject.name)'"
        let rule: Value = [
            "apiGroups": ["*"], "apiVersions": ["*"], "resources": ["*"],
            "operations": ["CREATE", "UPDATE"],
        ]
        let mutation: Value = [
            "patchType": "JSONPatch",
            "jsonPatch": ["expression": .string("[\(operations.joined(separator: ", "))]")],
        ]
        let policy: Value = [
            "failurePolicy": "Ignore", "reinvocationPolicy": "Never",
            "matchConstraints": ["resourceRules": [rule]], "mutations": [mutation],
            "matchConditions": [["name": "subject", "expression": .string(isSubject)]],
        ]
        let objects = [("Policy", policy), ("PolicyBinding", ["policyName": "mistake"])].map {
            JSONWriter.text([
                "apiVersion": "admissionregistration.k8s.io/v1", "metadata": ["name": "mistake"],
                "kind": .string("MutatingAdmission" + $0), "spec": $1,
            ])
        }
        return objects.map { "kubectl create -f - <<'EOF'\n\($0)\nEOF\n" }.joined() + "sleep 2"
    }

    /// Whether the object exists with the edit.
    func hasEffect(in view: any ClusterView) -> Bool {
        let field = StateCondition.Test.sets(Setting(anchor.links.pattern()))
        return view.holds(subject.state(changes[0].value == nil ? .exists : field)) == .holds
            && view.holds(original) != .holds
    }
}
