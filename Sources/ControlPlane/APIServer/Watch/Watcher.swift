import API
import Simulation

/// One open watch: what it selects, and where its events go.
///
/// ```
///            selected before   selected now    the watcher is told
///   put           no               yes         ADDED     the new object
///   put           yes              yes         MODIFIED  the new object
///   put           yes              no          DELETED   the old object with the new version
///   put           no               no          nothing
///   delete        yes              -           DELETED   the last object with the new version
/// ```
final class Watcher: Sendable {
    let id: Int
    let selection: ListSelection
    /// The revision up to which the client already knows all changes. The cache may not have reached it yet.
    let start: Int64
    let wantsBookmarks: Bool
    /// The watching client, for traces: `system:kube-scheduler (kube-scheduler/v1.36.2)`.
    let client: String
    let stream: WatchStream
    /// Turns an object into what the client accepts (a Table, or metadata only); nil to send it unchanged.
    let transform: (@Sendable (Value) -> Value)?
    /// The converter for events if the resource has a conversion webhook.
    private let conversion: ConvertedChanges?

    init(
        id: Int, selection: ListSelection, start: Int64, wantsBookmarks: Bool,
        client: String, stream: WatchStream, transform: (@Sendable (Value) -> Value)?,
        conversion: ConvertedChanges? = nil
    ) {
        self.id = id
        self.selection = selection
        self.start = start
        self.wantsBookmarks = wantsBookmarks
        self.client = client
        self.stream = stream
        self.transform = transform
        self.conversion = conversion
        conversion?.start(for: self)
    }

    /// The field, label or namespace that this watch requires; empty if it requires none.
    var indexKey: (path: [String], value: String) {
        // A conversion webhook may change labels, so a watch with conversion is not indexed by label.
        selection.exactField ?? (conversion == nil ? selection.exactLabel : nil)
            ?? (selection.namespace.isEmpty ? [] : ["metadata", "namespace"], selection.namespace)
    }

    /// Passes `event` to this watcher. Returns false if the watcher is too far behind.
    func offer(_ event: CacheEvent) -> Bool {
        guard event.revision > start, event.key.hasPrefix(selection.keyPrefix) else {
            return true
        }
        guard stream.backlog + (conversion?.count ?? 0) < APIServerDefaults.watcherBacklogMax else {
            return translate(event) == nil
        }
        if let conversion { conversion.take(event) } else { tell(event) }
        return true
    }

    /// Sends an object that already exists when the watch begins.
    func begin(with entry: CachedObjects.Entry, now: SimulatedInstant) {
        let event = CacheEvent(
            revision: entry.revision, key: entry.key, object: entry.object, previous: nil,
            isDeletion: false, instant: now)
        if let conversion { conversion.take(event) } else { tell(event) }
    }

    /// Sends the watch event that results from `event`, whose objects are already in the watched version.
    func tell(_ event: CacheEvent) {
        guard let told = translate(event) else { return }
        stream.send(transformed(told))
    }

    /// Sends a bookmark after all earlier events.
    func send(_ event: WatchEvent) {
        if let conversion {
            conversion.take(transformed(event))
        } else {
            stream.send(transformed(event))
        }
    }

    func end() {
        conversion?.end()
        stream.end()
    }

    private func transformed(_ event: WatchEvent) -> WatchEvent {
        event.transformed(by: transform)
    }

    private func translate(_ event: CacheEvent) -> WatchEvent? {
        if selection.selectsAll {
            if event.isDeletion { return WatchEvent(type: .deleted, object: event.object) }
            return WatchEvent(
                type: event.previous == nil ? .added : .modified, object: event.object)
        }
        let was = event.previous.map(selection.matches) ?? false
        if event.isDeletion {
            return was ? WatchEvent(type: .deleted, object: event.object) : nil
        }
        switch (was, selection.matches(event.object)) {
        case (false, true): return WatchEvent(type: .added, object: event.object)
        case (true, true): return WatchEvent(type: .modified, object: event.object)
        case (true, false):
            guard let previous = event.previous else { return nil }
            return WatchEvent(
                type: .deleted,
                object: StoredObject.served(previous, revision: event.revision))
        case (false, false): return nil
        }
    }
}

extension WatchEvent {
    /// The event with its object as the client accepts it; errors stay as they are.
    func transformed(by transform: (@Sendable (Value) -> Value)?) -> WatchEvent {
        guard let transform, type != .error else { return self }
        return WatchEvent(type: type, object: transform(object))
    }
}
