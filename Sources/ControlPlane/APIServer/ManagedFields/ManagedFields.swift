import API
import Encoding

/// The parsed `metadata.managedFields`: the managers of an object and the fields that each owns.
///
/// A manager is identified by its name, its operation (Apply or Update), its subresource and, for
/// Update, its API version.
///
/// Upstream: kubernetes apimachinery/pkg/util/managedfields/internal/managedfields.go.
struct ManagedFields: Equatable {
    /// The maximum number of Update entries. The oldest are merged to stay within this limit.
    /// Upstream: capmanagers.go.
    static let updatersMax = 10

    var entries: [Entry] = []

    init() {}

    /// Returns nil if an entry is malformed, so that callers can ignore an invalid list.
    init?(_ value: Value?) {
        for item in value.array ?? [] {
            guard let entry = Entry(item) else { return nil }
            // If a manager appears twice, the later entry is used.
            _ = remove(entry)
            entries.append(entry)
        }
    }

    var isEmpty: Bool { entries.isEmpty }

    /// The initial entries for a write. They come from the request or, if it sets none, from the live object.
    ///
    /// A client clears the list by sending one empty entry. A write to a subresource cannot set the list.
    static func beforeChange(_ sent: Value?, live: Value?, isSubresource: Bool) -> ManagedFields {
        let present = ManagedFields(live) ?? ManagedFields()
        if isSubresource || sent == live { return present }
        if let items = sent.array, items.count == 1, items[0].object?.isEmpty == true {
            return ManagedFields()
        }
        guard let fields = ManagedFields(sent), !fields.isEmpty else { return present }
        return fields
    }

    /// Removes and returns the entry that has the same manager as `other`.
    mutating func remove(_ other: Entry) -> Entry? {
        guard let place = entries.firstIndex(where: { $0.isSameManager(as: other) }) else {
            return nil
        }
        return entries.remove(at: place)
    }

    /// If there are too many Update entries, merges the oldest ones into one entry per API version.
    mutating func capUpdaters() {
        guard entries.count > Self.updatersMax else { return }
        let updaters = entries.enumerated().filter { !$0.element.isApply }
        let excess = updaters.count - Self.updatersMax
        guard excess > 0 else { return }
        // Take one extra entry, because the merged entry also counts toward the limit.
        let oldest = updaters.sorted { $0.element.precedes($1.element) }.prefix(excess + 1)
        entries = entries.enumerated()
            .filter { place, _ in !oldest.contains { $0.offset == place } }.map(\.element)
        for (_, entry) in oldest {
            var joined = Entry(
                manager: "ancient-changes", operation: "Update", apiVersion: entry.apiVersion,
                time: entry.time, subresource: "", fields: entry.fields)
            if let before = remove(joined) {
                joined.fields.formUnion(before.fields)
                joined.time = max(joined.time, before.time)
            }
            entries.append(joined)
        }
    }

    /// The value of `managedFields`; nil if no field has an owner.
    var value: Value? {
        let order = entries.indices.sorted { entries[$0].precedes(entries[$1]) }
        return entries.isEmpty ? nil : .array(order.map { entries[$0].value })
    }

    /// The entry of one manager.
    struct Entry: Equatable {
        var manager: String
        var operation: String
        var apiVersion: String
        var time: String
        var subresource: String
        /// The entry's original value in the object; nil after the entry has been changed.
        private var source: Value?
        /// The unparsed `fieldsV1`. It is parsed only on demand, because most updates change no manager's fields.
        private var writtenFields: Value

        var fields: FieldSet {
            get { .root(writtenFields) }
            set {
                if newValue != fields {
                    writtenFields = newValue.value
                    source = nil
                }
            }
        }

        init(
            manager: String, operation: String, apiVersion: String, time: String,
            subresource: String, fields: FieldSet
        ) {
            self.manager = manager
            self.operation = operation
            self.apiVersion = apiVersion
            self.time = time
            self.subresource = subresource
            writtenFields = fields.value
        }

        /// Creates the entry that records the current write by `manager`. `resource` is the resource being written.
        init(
            _ manager: String, _ operation: String, _ resource: ServedResource,
            subresource: String, now: String, _ fields: FieldSet
        ) {
            self.init(
                manager: manager, operation: operation,
                apiVersion: resource.resource.groupVersion.description,
                // Upstream records no time for a write through `scale`.
                time: subresource == "scale" ? "" : now, subresource: subresource, fields: fields)
        }

        init?(_ value: Value) {
            let operation = value["operation"].string ?? ""
            guard operation == "Apply" || operation == "Update",
                value["fieldsType"].string ?? "FieldsV1" == "FieldsV1"
            else { return nil }
            self.init(
                manager: value["manager"].string ?? "", operation: operation,
                apiVersion: value["apiVersion"].string ?? "", time: value["time"].string ?? "",
                subresource: value["subresource"].string ?? "",
                fields: FieldSet())
            source = value
            writtenFields = value["fieldsV1"] ?? writtenFields
        }

        var isEmpty: Bool { writtenFields.object?.allSatisfy { $0.name == "." } ?? true }

        /// Takes two sets of fields from this manager: `changed`, and `removed` together with its descendants.
        mutating func lose(changed: FieldSet, removed: FieldSet) {
            guard changed.mayOverlap(writtenFields) || removed.mayOverlap(writtenFields) else {
                return
            }
            let before = fields
            var rest = before.subtracting(changed)
            rest.subtractWhole(removed)
            if rest != before {
                writtenFields = rest.value(like: writtenFields)
                source = nil
            }
        }

        /// The entry after its manager has written `changed` at `time`.
        func writing(_ changed: FieldSet, at time: String) -> Entry {
            var entry = self
            entry.time = time
            entry.source = nil
            if changed.isSubset(of: writtenFields) { return entry }
            var all = fields
            all.formUnion(changed)
            entry.writtenFields = all.value(like: writtenFields)
            return entry
        }

        var isApply: Bool { operation == "Apply" }

        /// The API group: `apps` for `apps/v1`, and empty for `v1`.
        var group: Substring {
            apiVersion.utf8.lastIndex(of: UInt8(ascii: "/")).map { apiVersion[..<$0] } ?? ""
        }

        /// Whether both entries have the same manager. For Apply entries, the API version is ignored.
        func isSameManager(as other: Entry) -> Bool {
            (manager, operation, subresource) == (other.manager, other.operation, other.subresource)
                && (isApply || apiVersion == other.apiVersion)
        }

        /// The sort order: Apply before Update, then by time, then by name.
        func precedes(_ other: Entry) -> Bool {
            // Comparing tuples is slow, and the time nearly always decides.
            if operation == other.operation, time != other.time { return time < other.time }
            return (operation, time, manager, apiVersion, subresource)
                < (other.operation, other.time, other.manager, other.apiVersion, other.subresource)
        }

        /// Describes the manager in messages, as in `"kubectl" with subresource "scale" using apps/v1`.
        var text: String {
            var text = GoText.quoted(manager)
            if !subresource.isEmpty { text += " with subresource \(GoText.quoted(subresource))" }
            return isApply ? text : text + " using \(apiVersion)"
        }

        var value: Value {
            if let source { return source }
            var members: [Object.Member] = []
            members.reserveCapacity(7)
            members.append(("manager", .string(manager)))
            members.append(("operation", .string(operation)))
            members.append(("apiVersion", .string(apiVersion)))
            if !time.isEmpty { members.append(("time", .string(time))) }
            members.append(("fieldsType", "FieldsV1"))
            members.append(("fieldsV1", writtenFields))
            if !subresource.isEmpty { members.append(("subresource", .string(subresource))) }
            return .object(Object(uniqueMembers: members))
        }

        static func == (left: Entry, right: Entry) -> Bool {
            left.isSameManager(as: right) && left.apiVersion == right.apiVersion
                && left.time == right.time && left.fields == right.fields
        }
    }
}

extension ManagedFields {
    /// Whether two lists are equal apart from their timestamps.
    static func areSame(_ left: Value?, _ right: Value?) -> Bool {
        if left == right { return true }
        guard let left = left.array, let right = right.array, left.count == right.count else {
            return false
        }
        return zip(left, right).allSatisfy { first, second in
            var first = first
            var second = second
            first["time"] = nil
            second["time"] = nil
            return first == second
        }
    }
}
