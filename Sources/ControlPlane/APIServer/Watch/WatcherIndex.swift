import API
import Encoding

/// Finds the watchers that a change may concern, so that a pod's event is not offered to every kubelet.
///
/// Upstream: apiserver pkg/storage/cacher `indexedWatchers`.
struct WatcherIndex {
    /// The watchers by their `indexKey`, each list oldest first.
    private var groups: [(path: [String], byValue: NameTable<[Watcher]>)] = []

    mutating func add(_ watcher: Watcher) {
        let (path, value) = watcher.indexKey
        let group = groups.firstIndex { $0.path == path } ?? groups.count
        if group == groups.count { groups.append((path, NameTable())) }
        if groups[group].byValue[value] == nil { groups[group].byValue[value] = [] }
        groups[group].byValue[value]?.append(watcher)
    }

    mutating func remove(_ watcher: Watcher) {
        let (path, value) = watcher.indexKey
        guard let group = groups.firstIndex(where: { $0.path == path }) else { return }
        groups[group].byValue[value]?.removeAll { $0 === watcher }
        if groups[group].byValue[value]?.isEmpty == true { groups[group].byValue[value] = nil }
        if groups[group].byValue.isEmpty { groups.remove(at: group) }
    }

    /// The watchers that may select an object before or after a change, oldest first.
    func candidates(for object: Value?, _ previous: Value?) -> [Watcher] {
        var lists: [[Watcher]] = []
        for (path, byValue) in groups {
            func text(in object: Value) -> String {
                path.reduce(Optional(object)) { $0[$1] }.string ?? ""
            }
            let new = object.map(text)
            let old = previous.map(text)
            if let new, let watchers = byValue[new] { lists.append(watchers) }
            if let old, old != new, let watchers = byValue[old] { lists.append(watchers) }
        }
        return lists.count == 1 ? lists[0] : lists.joined().sorted { $0.id < $1.id }
    }
}
