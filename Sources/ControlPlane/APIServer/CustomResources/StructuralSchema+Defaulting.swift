import API

/// Defaulting: fills in omitted fields that have a default, in every nested object that exists.
///
/// The default of `spec.replicas` applies only if `spec` exists, or if `spec` has a default too.
///
/// Upstream: kubernetes apiextensions-apiserver/pkg/apiserver/schema/defaulting/algorithm.go.
extension StructuralSchema {
    /// Fills in defaults, then drops null fields that are not nullable and have no default.
    func setDefaults(_ object: inout Value) { object = defaulted(object) }

    private func defaulted(_ value: Value) -> Value {
        switch value {
        case .object(let object): return .object(defaulted(object))
        case .array(let items):
            guard let schema = self.items else { return value }
            return .array(
                items.map { item in
                    if item.isNull, !schema.isNullable, let fallback = schema.defaultValue {
                        return schema.defaulted(fallback)
                    }
                    return schema.defaulted(item)
                })
        default: return value
        }
    }

    private func defaulted(_ object: Object) -> Object {
        var result = object
        for (name, schema) in properties {
            guard let fallback = schema.defaultValue else { continue }
            let given = object[name]
            if given == nil || (given?.isNull == true && !schema.isNullable) {
                result[name] = fallback
            }
        }
        var members: [Object.Member] = []
        members.reserveCapacity(result.count)
        for (name, value) in result {
            guard let schema = member(name) else {
                members.append((name, value))
                continue
            }
            if value.isNull, !schema.isNullable {
                guard let fallback = schema.defaultValue else { continue }
                members.append((name, schema.defaulted(fallback)))
            } else {
                members.append((name, schema.defaulted(value)))
            }
        }
        return Object(uniqueMembers: members)
    }
}
