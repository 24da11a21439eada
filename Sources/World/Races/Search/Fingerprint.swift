import API

/// A hash of objects. It omits incidental details, so that two orders with the same effect get the same hash.
///
/// Timestamps, resourceVersions and `managedFields` are left out. UIDs are numbered in order of
/// first appearance, so a new object with an old object's name still differs from the old object.
///
/// The value differs from one run of Kubarium to the next, so it must never be shown or stored.
struct Fingerprint {
    private var hasher = Hasher()
    private var uids: [String: Int] = [:]

    private static let ignoredFields: Set<String> = [
        "resourceVersion", "managedFields", "containerID",
    ]

    var value: Int { hasher.finalize() }

    mutating func add(_ plain: some Hashable) { hasher.combine(plain) }

    mutating func add(objects: [Value]) { add(value: .array(objects)) }

    mutating func add(value: Value) {
        switch value {
        case .array(let items):
            hasher.combine(items.count)
            for item in items { add(value: item) }
        case .object(let members):
            for (name, member) in members where !Self.ignoredFields.contains(name) {
                hasher.combine(name)
                if name == "uid", let uid = member.string {
                    add(uid: uid)
                } else {
                    add(value: member)
                }
            }
        case .string(let text) where Self.isTimestamp(text): break
        default: hasher.combine(value)
        }
    }

    private mutating func add(uid: String) {
        let number = uids[uid] ?? uids.count
        uids[uid] = number
        hasher.combine(number)
    }

    /// Whether `text` looks like `2023-03-15T08:00:00Z`.
    private static func isTimestamp(_ text: String) -> Bool {
        text.utf8.count >= 20 && text.utf8.last == UInt8(ascii: "Z")
            && text.utf8.dropFirst(10).first == UInt8(ascii: "T")
    }
}
