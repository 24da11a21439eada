import API
import Encoding
import Simulation

/// An index of a watch cache's objects by a string value, such as pods by their node.
final class CacheIndex: Sendable {
    private let cache: WatchCache?
    private let texts: @Sendable (Value) -> [String]
    /// For each indexed value, the cache keys of its objects. It changes only when an indexed value changes.
    private let keys: Confined<NameTable<Set<String>>>

    /// Indexes each object under every string that `texts` returns. Call it after `resource` is registered.
    init(
        _ resource: GroupVersionResource, in registry: Registry,
        by texts: @escaping @Sendable (Value) -> [String]
    ) {
        cache = registry.store(resource)?.cache
        self.texts = texts
        keys = Confined(registry.simulation, NameTable())
        rebuild()
        cache?.onChange { [weak self] change in
            guard let self else { return }
            guard let change else { return rebuild() }
            move(change.key, from: change.previous, to: change.isDeletion ? nil : change.object)
        }
    }

    func contains(_ text: String, where condition: (Value) -> Bool) -> Bool {
        keys.value[text]?.contains { object(at: $0).map(condition) ?? false } ?? false
    }

    /// The object indexed under `text`. If there are several, returns the one whose key sorts last.
    func last(_ text: String) -> Value? { keys.value[text]?.max().flatMap(object) }

    private func object(at key: String) -> Value? { cache?.entry(for: key)?.object }

    private func rebuild() {
        keys.value = NameTable()
        for entry in cache?.entries(prefix: "") ?? [] {
            move(entry.key, from: nil, to: entry.object)
        }
    }

    private func move(_ key: String, from old: Value?, to new: Value?) {
        let old = old.map(texts) ?? []
        let new = new.map(texts) ?? []
        if old == new { return }
        for text in old {
            keys.value[text]?.remove(key)
            if keys.value[text]?.isEmpty == true { keys.value[text] = nil }
        }
        for text in new where keys.value[text]?.insert(key) == nil { keys.value[text] = [key] }
    }
}
