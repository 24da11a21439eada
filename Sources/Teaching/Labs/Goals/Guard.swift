package import Session
package import Transcript

/// A field that the learner must not change during a step, or an effect that the learner must not
/// cause.
///
/// A condition on the cluster that must stay true is a `StateCondition` instead.
package enum Guard: Hashable, Sendable {
    /// At the end of the step, the field must have the same value as when the step opened.
    case unchanged(FieldReference)
    /// No command may have this effect. After such a command, the learner must use `undo` or
    /// `reset`.
    case never(EffectPattern)

    /// The rule as written in the lab.
    package var text: String {
        switch self {
        case .unchanged(let reference): "${\(reference.source)}"
        case .never(let pattern): "never \(pattern)"
        }
    }
}

/// Detects whether the learner changes a protected field or causes a forbidden effect during the
/// open step.
struct GuardWatch {
    private let guards: [Guard]
    /// The value of each guarded field when the step opened; an empty string if the field had no
    /// value.
    private var values: [FieldReference: String] = [:]
    /// For each forbidden effect that has occurred, the first line of the first command that caused
    /// it.
    private var offences: [EffectPattern: String] = [:]

    init(_ guards: [Guard]) { self.guards = guards }

    mutating func begin(in view: any ClusterView) {
        for case .unchanged(let field) in guards { values[field] = view.guardedValue(of: field) }
    }

    mutating func see(_ execution: CommandExecution, in view: any ClusterView) {
        for case .never(let pattern) in guards
        where offences[pattern] == nil && pattern.isMet(by: execution.record, in: view) {
            offences[pattern] = execution.input.first ?? ""
        }
    }

    /// Returns how the learner has broken the rule `watched`; nil if the rule is not broken.
    func breach(of watched: Guard, in view: any ClusterView, _ texts: Texts) -> Checklist.Gap? {
        switch watched {
        case .never(let pattern):
            return offences[pattern].map {
                Checklist.Gap(
                    expected: texts.noEffect(pattern), found: texts.forbidden($0),
                    remedy: texts.mayUndo, instead: texts.broken(by: $0))
            }
        case .unchanged(let field):
            guard let before = values[field] else { return nil }
            let now = view.guardedValue(of: field)
            return now == before
                ? nil
                : Checklist.Gap(
                    expected: texts.field(field, being: before), found: texts.spelled(now),
                    remedy: texts.mayUndo, instead: texts.field(field, having: now),
                    subject: NamedObject(field).map { .object($0) })
        }
    }
}

extension ClusterView {
    /// Returns the value that `keep: ${REFERENCE}` protects, or an empty string. The name `*` selects all objects.
    package func guardedValue(of field: FieldReference) -> String {
        (field.name == "*" ? cachedValues(of: field)?.joined(separator: " ") : value(of: field))
            ?? ""
    }
}
