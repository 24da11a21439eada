import API
import Encoding

/// Caches the `managedFields` of a resource's most recently created objects.
///
/// The creator owns every field that is set, regardless of its value. So objects that differ only
/// in string values, such as Events or the pods of a ReplicaSet, have the same set of managed fields.
struct CreatedFields {
    /// Several entries are needed, because Events from the scheduler, kubelets and controllers alternate.
    private static let capacity = 4
    private var recent: [(object: Value, manager: String, entry: Value?)] = []

    /// Has the same effect as `FieldTracking.record` for a new object.
    mutating func record(
        _ object: inout Value, options: WriteOptions, resource: ServedResource, now: String
    ) {
        let sent = object
        guard let manager = options.fieldManager, !options.isApply,
            sent["metadata"]["managedFields"] == nil
        else {
            return FieldTracking.record(
                &object, old: nil, options: options, resource: resource, now: now)
        }
        if let index = recent.lastIndex(where: {
            $0.manager == manager && Self.areAlike($0.object, sent)
        }) {
            recent[index].entry?["time"] = .string(now)
            if let entry = recent[index].entry { object["metadata"]["managedFields"] = [entry] }
            return
        }
        FieldTracking.record(&object, old: nil, options: options, resource: resource, now: now)
        if recent.count == Self.capacity { recent.removeFirst() }
        recent.append((sent, manager, object["metadata"]["managedFields"].array?.first))
    }

    /// Whether both values are sure to get the same `managedFields`. Lists must be equal, because `managedFields`
    /// contain the keys of their items.
    private static func areAlike(_ left: Value, _ right: Value) -> Bool {
        if left.isIdentical(to: right) { return true }
        switch (left, right) {
        case (.string(let left), .string(let right)): return !isZero(left) && !isZero(right)
        case (.object(let left), .object(let right)):
            return left.count == right.count
                && left.elementsEqual(right) {
                    $0.name.hasSameBytes(as: $1.name) && areAlike($0.value, $1.value)
                }
        default: return left == right
        }
    }

    /// Whether `text` is the zero value of a string or a quantity. A field with such a value may have no manager.
    private static func isZero(_ text: String) -> Bool {
        text.isEmpty || text.hasSameBytes(as: "0")
    }
}
