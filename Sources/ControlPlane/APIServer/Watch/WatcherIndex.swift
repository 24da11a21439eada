import API

/// Finds the watchers that a change may concern, so that a pod's event is not offered to every kubelet.
///
/// Upstream: apiserver pkg/storage/cacher `indexedWatchers`.
struct WatcherIndex {
    /// **Shape**: the path of a field, then its value. Watchers without an exact field have both empty.
    private var watchers: [[String]: [String: [Watcher]]] = [:]

    mutating func add(_ watcher: Watcher) {
        let (path, value) = watcher.selection.exactField ?? ([], "")
        watchers[path, default: [:]][value, default: []].append(watcher)
    }

    mutating func remove(_ watcher: Watcher) {
        let (path, value) = watcher.selection.exactField ?? ([], "")
        watchers[path]?[value]?.removeAll { $0 === watcher }
        if watchers[path]?[value]?.isEmpty == true { watchers[path]?[value] = nil }
    }

    /// **Order**: as they came.
    func candidates(for change: CacheEvent) -> [Watcher] {
        var found: [Watcher] = []
        for (path, byValue) in watchers {
            func text(in object: Value?) -> String { path.reduce(object) { $0[$1] }.string ?? "" }
            let (new, old) = (text(in: change.object), text(in: change.previous ?? change.object))
            found += byValue[new] ?? []
            if old != new { found += byValue[old] ?? [] }
        }
        return found.sorted { $0.id < $1.id }
    }
}
