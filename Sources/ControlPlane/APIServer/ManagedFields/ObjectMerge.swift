import API

/// Merges an applied value into a live one: applied fields win, all others are kept.
///
/// Upstream: sigs.k8s.io/structured-merge-diff typed/merge.go.
enum ObjectMerge {
    static func merged(_ live: Value?, _ applied: Value, _ shape: MergeShape) -> Value {
        guard let live, shape.isContainer(live) else { return applied }
        // A null in place of a map or a list changes nothing.
        if applied.isNull { return live }
        guard shape.isContainer(applied) else { return applied }
        if let items = applied.array {
            var merge = ListMerge(live.array ?? [], items, shape)
            return .array(merge.merged())
        }
        var result = ObjectEditor(live.object ?? Object(), changes: applied.object?.count ?? 0)
        for (name, value) in applied.object ?? Object() {
            result[name] = merged(result[name], value, shape.member(name)?.shape ?? .untyped)
        }
        return .object(result.object)
    }
}

/// Merges lists whose items have names.
///
/// The result has the order of the applied list. An item that is only in the live list stays in
/// front of its original successor.
///
/// ```
///   live a b c d      applied d x a       merged b c d x a
/// ```
private struct ListMerge {
    private let live: Side
    private let applied: Side
    private let item: MergeShape
    /// The names that are in both lists, in the order in which they will be merged.
    private var shared: ArraySlice<String>
    private var done: Set<String> = []
    private var result: [Value] = []

    init(_ live: [Value], _ applied: [Value], _ shape: MergeShape) {
        let present = Side(live, shape)
        self.live = present
        self.applied = Side(applied, shape)
        item = shape.item
        shared = self.applied.names.compactMap { $0 }.filter { present.byName[$0] != nil }[...]
    }

    /// One of the two lists.
    private struct Side {
        var items: [Value]
        var names: [String?]
        /// The items by name. If a name is repeated, the first item is used.
        var byName: [String: Value] = [:]

        init(_ items: [Value], _ shape: MergeShape) {
            self.items = items
            names = shape.itemNames(items)
            for (name, item) in zip(names, items) {
                if let name, byName[name] == nil { byName[name] = item }
            }
        }
    }

    mutating func merged() -> [Value] {
        var left = 0
        var right = 0
        while left < live.items.count || right < applied.items.count {
            if left < live.items.count {
                let name = live.names[left]
                guard let name, applied.byName[name] != nil else {
                    // This item is only in the live list.
                    result.append(live.items[left])
                    left += 1
                    continue
                }
                let isNext = right < applied.items.count && applied.names[right] == name
                if done.contains(name) || !isNext && shared.first != name {
                    // This item was already merged, or will be merged later.
                    left += 1
                    continue
                }
                if isNext { left += 1 }
            }
            take(right)
            right += 1
        }
        return result
    }

    /// Appends an applied item, merged with the live item of the same name.
    private mutating func take(_ index: Int) {
        guard let name = applied.names[index] else { return result.append(applied.items[index]) }
        done.insert(name)
        result.append(
            ObjectMerge.merged(
                live.byName[name], applied.byName[name] ?? applied.items[index], item))
        if shared.first == name { shared.removeFirst() }
    }
}
