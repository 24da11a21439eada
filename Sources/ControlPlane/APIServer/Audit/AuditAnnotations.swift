import Simulation

/// Collects the annotations that admission plugins add to a request's audit event.
final class AuditAnnotations: Sendable {
    private let entries: Confined<[String: [String]]>

    init(_ simulation: Simulation) { entries = Confined(simulation, [:]) }

    /// The annotation key for failed validations. Its value is one JSON list with the failures of all policies.
    static let validationFailure = "validation.policy.admission.k8s.io/validation_failure"

    /// Adds `value` to the values of `key`. A duplicate value is ignored.
    func add(_ value: String, for key: String) {
        if entries.value[key]?.contains(value) == true { return }
        entries.value[key, default: []].append(value)
    }

    /// All annotations, sorted by key. The values of each key are joined.
    var all: [(key: String, value: String)] {
        entries.value.sorted { $0.key < $1.key }.map { key, values in
            key == Self.validationFailure
                ? (key, "[\(values.joined(separator: ","))]")
                : (key, values.joined(separator: ", "))
        }
    }
}
