import API
import Encoding
import Kinds

/// The strategy for custom resources, derived from their definition.
///
/// Upstream: kubernetes apiextensions-apiserver/pkg/registry/customresource/strategy.go,
/// validator.go.
struct CustomStrategy: Strategy {
    let kind: CustomKind

    var hasStatus: Bool { kind.hasStatus }
    var allowsPlainFinalizers: Bool { true }
    var allowsUnconditionalUpdate: Bool { false }
    var selectableFields: [String] { kind.selectableFields }
    var metadataKeptByStatus: [String] { Metadata.ofClients }
    /// Every custom resource has a generation, even if it has no field `spec`.
    var generationMembers: [String] { ["spec"] }

    /// Any change outside `metadata` increases the generation. The exception is a change to
    /// `status` when the resource has a status subresource.
    func makesNewGeneration(_ object: Value, old: Value) -> Bool {
        func counted(_ object: Value) -> Value {
            var object = object
            object["metadata"] = nil
            if kind.hasStatus { object["status"] = nil }
            return object
        }
        return counted(object) != counted(old)
    }

    func setDefaults(_ object: inout Value) { kind.schema.setDefaults(&object) }

    func validate(_ object: Value, _ context: StrategyContext) -> [FieldError] {
        problems(object, old: nil, context)
    }

    func validateUpdate(
        _ object: Value, old: Value, _ context: StrategyContext
    ) -> [FieldError] { problems(object, old: old, context) }

    /// Warns about each new finalizer that would be rejected on a built-in kind.
    func warnings(for object: Value, old: Value?, _ context: StrategyContext) -> [String] {
        let known = old["metadata"]["finalizers"].array ?? []
        let added = (object["metadata"]["finalizers"].array ?? []).filter {
            !known.contains($0) && !Field($0).isQualifiedFinalizer
        }
        return Set(added.compactMap(\.string)).sorted().map { name in
            let path = name.contains(".") ? " including a path (/)" : ""
            return
                "metadata.finalizers: \(GoText.quoted(name)): prefer a domain-qualified finalizer "
                + "name\(path) to avoid accidental conflicts with other finalizer writers"
        }
    }

    private func problems(
        _ object: Value, old: Value?, _ context: StrategyContext
    ) -> [FieldError] {
        var errors: [FieldError] = []
        if object["kind"].string != kind.kind {
            errors.append(.invalid("kind", object["kind"] ?? "", "must be \(kind.kind)"))
        }
        errors += SchemaValidator.problems(object, kind.schema, old: old)
        if let paths = kind.scale {
            for path in [paths.specReplicas, paths.statusReplicas] {
                guard let number = ScalePaths.find(path, in: object) else { continue }
                let place = FieldPath("." + path.joined(separator: "."))
                switch number {
                case .int(0...Int64(Int32.max)): break
                case .int(0...):
                    errors.append(
                        .invalid(place, number, "should be less than or equal to \(Int32.max)"))
                case .int:
                    errors.append(.invalid(place, number, "should be a non-negative integer"))
                default:
                    errors.append(
                        .invalid(
                            place, 0,
                            "\(place) accessor error: \(GoText.plain(number)) is of the type "
                                + "\(GoText.typeName(of: number)), expected int64"))
                }
            }
        }
        if let rules = kind.rules {
            errors +=
                errors.contains(where: RuleValidator.blocks)
                ? [RuleValidator.unchecked]
                : RuleValidator.problems(object, rules, old: old, warning: context.warnings)
        }
        return errors
    }
}
