import API
import Encoding

/// Puts the members of `metadata` in the order in which upstream declares them.
///
/// The stages of a request add and remove fields in any order. The fields are sorted once before
/// the object is stored, so that clients see the same order as from a real server.
enum MetadataOrder {
    private static let names = [
        "name", "generateName", "namespace", "selfLink", "uid", "resourceVersion", "generation",
        "creationTimestamp", "deletionTimestamp", "deletionGracePeriodSeconds", "labels",
        "annotations", "ownerReferences", "finalizers", "managedFields",
    ]
    private static let positions = Dictionary(
        names.enumerated().map { ($1, $0) }, uniquingKeysWith: { first, _ in first })

    static func arranged(_ object: Value) -> Value {
        guard let members = object["metadata"].object else { return object }
        var cursor = 0
        let isInOrder = members.allSatisfy { member in
            while cursor < names.count, !names[cursor].hasSameBytes(as: member.name) { cursor += 1 }
            return cursor < names.count
        }
        if isInOrder { return object }
        let sorted = members.enumerated().sorted { left, right in
            let first = positions[left.element.name] ?? names.count
            let second = positions[right.element.name] ?? names.count
            return (first, left.offset) < (second, right.offset)
        }
        var object = object
        object["metadata"] = .object(Object(uniqueMembers: sorted.map(\.element)))
        return object
    }
}
