/// A patch with the same shape as the object. Its members replace the object's members, a null removes a member, and a
/// list replaces the whole list.
///
/// Source: RFC 7386.
package enum MergePatch {
    package static func apply(_ patch: Value, to target: Value) -> Value {
        guard let patch = patch.object else { return patch }
        var result = ObjectEditor(target.object ?? Object(), changes: patch.count)
        for (name, change) in patch {
            result[name] = change.isNull ? nil : apply(change, to: result[name] ?? .null)
        }
        return .object(result.object)
    }

    /// The patch that turns `original` into `modified`; empty if they are equal.
    package static func create(from original: Object, to modified: Object) -> Object {
        let original = original.searchable
        let modified = modified.searchable
        var patch = ObjectEditor(Object(), changes: original.count + modified.count)
        for (name, old) in original {
            guard let new = modified[name] else {
                patch[name] = .null
                continue
            }
            if case .object(let old) = old, case .object(let new) = new {
                let inner = create(from: old, to: new)
                if !inner.isEmpty { patch[name] = .object(inner) }
            } else if old != new {
                patch[name] = new
            }
        }
        for (name, new) in modified where original[name] == nil { patch[name] = new }
        return patch.object.sorted
    }

    /// Creates the patch that `kubectl apply` sends for custom resources.
    ///
    /// The patch removes fields that were applied before and are now absent, and sets all desired
    /// fields. The rest of `current` stays.
    /// Upstream: kubernetes apimachinery/pkg/util/jsonmergepatch/patch.go.
    package static func createThreeWay(
        original: Object, modified: Object, current: Object
    ) -> Object {
        let changes = filtered(create(from: current, to: modified), keepsNulls: false)
        let deletions = filtered(create(from: original, to: modified), keepsNulls: true)
        return combined(deletions, changes)
    }

    private static func filtered(_ patch: Object, keepsNulls: Bool) -> Object {
        var result = ObjectEditor(Object(), changes: patch.count)
        for (name, value) in patch {
            if value.isNull {
                if keepsNulls { result[name] = .null }
            } else if case .object(let object) = value {
                let inner = filtered(object, keepsNulls: keepsNulls)
                if !inner.isEmpty || (!keepsNulls && object.isEmpty) {
                    result[name] = .object(inner)
                }
            } else if !keepsNulls {
                result[name] = value
            }
        }
        return result.object
    }

    /// Combines two patches into one, and keeps their nulls.
    private static func combined(_ first: Object, _ second: Object) -> Object {
        var result = ObjectEditor(first, changes: second.count)
        for (name, value) in second {
            if case .object(let new) = value, case .object(let old) = result[name] {
                result[name] = .object(combined(old, new))
            } else {
                result[name] = value
            }
        }
        return result.object.sorted
    }
}
