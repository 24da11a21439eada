import Encoding

/// Creates the strategic merge patches that `kubectl apply`, `label` and `edit` send.
///
/// Upstream: kubernetes apimachinery/pkg/util/strategicpatch/patch.go CreateTwoWayMergePatch,
/// CreateThreeWayMergePatch.
package struct StrategicDiff<Schema: SchemaLookup> {
    private let merger: StrategicMergePatch<Schema>

    package init(schema: Schema) { merger = StrategicMergePatch(schema: schema) }

    /// Which kinds of difference the patch includes.
    private struct Options {
        var ignoresDeletions = false
        var ignoresChanges = false
        var buildsRetainKeys = false
    }

    /// The patch that turns `original` into `modified`; empty if they are equal.
    package func create(
        from original: Object, to modified: Object, type: TypeSchema?
    ) throws(Status) -> Object {
        Self.sorted(try diff(original, modified, type, Options()))
    }

    /// Creates the patch that `kubectl apply` sends.
    ///
    /// `original` is the last applied object, `modified` the desired one, and `current` the live one. The patch deletes
    /// what was in `original` and is no longer in `modified`, and sets what differs between `current` and `modified`.
    /// The patch keeps fields that were set only by other clients.
    package func createThreeWay(
        original: Object, modified: Object, current: Object, type: TypeSchema?
    ) throws(Status) -> Object {
        let changes = try diff(current, modified, type, Options(ignoresDeletions: true))
        let deletions = try diff(original, modified, type, Options(ignoresChanges: true))
        return Self.sorted(try merger.merge(deletions, changes, type, .joining))
    }

    private func diff(
        _ original: Object, _ modified: Object, _ type: TypeSchema?, _ options: Options
    ) throws(Status) -> Object {
        let original = original.searchable
        let modified = modified.searchable
        var patch = ObjectEditor(Object(), changes: original.count + modified.count)
        for (name, old) in original {
            guard let new = modified[name] else {
                if !options.ignoresDeletions { patch[name] = .null }
                continue
            }
            let field = type?.field(named: name)
            var inner = options
            inner.buildsRetainKeys = field?.patch?.retainsKeys ?? false
            switch (old, new) {
            case (.object, .object) where field?.patch?.replaces ?? false:
                // Upstream does not check whether the value changed.
                if !options.ignoresChanges { patch[name] = new }
            case (.object(let old), .object(let new)):
                let changes = try diff(old, new, merger.itemType(of: field), inner)
                if !changes.isEmpty { patch[name] = .object(changes) }
            case (.array(let old), .array(let new)) where field?.patch?.merges ?? false:
                try diffLists(old, new, name, field, inner, &patch)
            default:
                if !options.ignoresChanges, old != new { patch[name] = new }
            }
        }
        if !options.ignoresChanges {
            for (name, new) in modified where original[name] == nil { patch[name] = new }
        }
        let hasMore = original.contains { modified[$0.name] == nil }
        if options.buildsRetainKeys, !modified.isEmpty, !patch.object.isEmpty || hasMore {
            patch[Directive.retainKeys] = .array(modified.names.sorted().map(Value.string))
        }
        return patch.object
    }

    /// Adds the list `name`, its deletions and its order to `patch`, each only if needed.
    private func diffLists(
        _ original: [Value], _ modified: [Value], _ name: String, _ field: FieldSchema?,
        _ options: Options, _ patch: inout ObjectEditor
    ) throws(Status) {
        guard !original.isEmpty else {
            if !modified.isEmpty, !options.ignoresChanges { patch[name] = .array(modified) }
            return
        }
        let isObjects = try StrategicMergePatch<Schema>.holdsObjects(original + modified) ?? false
        guard isObjects, let key = field?.patch?.mergeKey else {
            diffScalars(original, modified, name, options, &patch)
            return
        }
        let changes = try diffItems(original, modified, key, merger.itemType(of: field), options)
        let newOrder = modified.compactMap { $0[key] }
        let isOrderSame = original.compactMap { $0[key] } == newOrder
        if !changes.isEmpty { patch[name] = .array(changes) }
        if !changes.isEmpty || (!options.ignoresChanges && !isOrderSame) {
            patch[Directive.orderPrefix + name] = .array(
                newOrder.map { .object(Object([(key, $0)])) })
        }
    }

    /// Returns the new or changed items of a list in the order of `modified`, followed by one
    /// `{"name": "x", "$patch": "delete"}` for each removed item, sorted by key.
    ///
    /// If a key occurs twice in `original` and once in `modified`, the patch gets a delete directive for that key. The
    /// server then removes both occurrences.
    private func diffItems(
        _ original: [Value], _ modified: [Value], _ key: String, _ type: TypeSchema?,
        _ options: Options
    ) throws(Status) -> [Value] {
        for item in original + modified where item[key] == nil { throw missingKey(item, key) }
        var changes: [(place: Int, item: Value)] = []
        var deletions: [Value] = []
        let pairs = Self.paired(original.map { $0[key] ?? "" }, modified.map { $0[key] ?? "" })
        for (old, new) in pairs {
            if let old, let new {
                var change = try diff(
                    original[old].object ?? Object(), modified[new].object ?? Object(), type,
                    options)
                if change.isEmpty { continue }
                change[key] = modified[new][key]
                changes.append((new, .object(change)))
            } else if let new, !options.ignoresChanges {
                changes.append((new, modified[new]))
            } else if let old, !options.ignoresDeletions {
                deletions.append([Directive.patch: "delete", key: original[old][key] ?? ""])
            }
        }
        return changes.sorted { $0.place < $1.place }.map(\.item) + deletions
    }

    private func diffScalars(
        _ original: [Value], _ modified: [Value], _ name: String, _ options: Options,
        _ patch: inout ObjectEditor
    ) {
        let pairs = Self.paired(original, modified)
        let added = pairs.filter { $0.old == nil }.compactMap(\.new).sorted()
        let gone = pairs.filter { $0.new == nil }.compactMap(\.old)
        if !added.isEmpty, !options.ignoresChanges {
            patch[name] = .array(added.map { modified[$0] })
        }
        let hasDeletions = !gone.isEmpty && !options.ignoresDeletions
        if hasDeletions {
            patch[Directive.deletionPrefix + name] = .array(
                StrategicMergePatch<Schema>.unique(gone.map { original[$0] }))
        }
        if hasDeletions || (!options.ignoresChanges && original != modified) {
            patch[Directive.orderPrefix + name] = .array(modified)
        }
    }

    /// Matches the values of two lists, each of which may hold a value several times.
    ///
    /// Returns pairs of positions, sorted by the values' text: `b a b` and `b c` give
    /// `(1, nil) (0, 0) (2, nil) (nil, 1)`.
    private static func paired(
        _ original: [Value], _ modified: [Value]
    ) -> [(old: Int?, new: Int?)] {
        func sorted(_ values: [Value]) -> ArraySlice<(text: String, place: Int)> {
            values.enumerated().map { (text: GoText.plain($0.element), place: $0.offset) }
                .sorted { ($0.text, $0.place) < ($1.text, $1.place) }[...]
        }
        var old = sorted(original)
        var new = sorted(modified)
        var pairs: [(old: Int?, new: Int?)] = []
        while let text = [old.first?.text, new.first?.text].compactMap({ $0 }).min() {
            pairs.append(
                (
                    old: old.first?.text == text ? old.popFirst()?.place : nil,
                    new: new.first?.text == text ? new.popFirst()?.place : nil
                ))
        }
        return pairs
    }

    private func missingKey(_ item: Value, _ key: String) -> Status {
        .plainInternal(
            "map: \(GoText.plain(item)) does not contain declared merge key: \(key)")
    }

    /// Sorts the members by name at every level, as Go does when it writes maps.
    private static func sorted(_ object: Object) -> Object {
        var result: [Object.Member] = []
        for (name, value) in object.sorted { result.append((name, sorted(value))) }
        return Object(uniqueMembers: result)
    }

    private static func sorted(_ value: Value) -> Value {
        switch value {
        case .object(let object): .object(sorted(object))
        case .array(let items): .array(items.map { sorted($0) })
        default: value
        }
    }
}
