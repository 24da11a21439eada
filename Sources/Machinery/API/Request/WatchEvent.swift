package import Simulation

/// One change delivered to a watcher.
package struct WatchEvent: Hashable, Sendable {
    package enum Kind: String, Hashable, Sendable {
        case added = "ADDED"
        case modified = "MODIFIED"
        case deleted = "DELETED"
        case bookmark = "BOOKMARK"
        case error = "ERROR"
    }
    package var type: Kind
    /// The object, or a `Status`. For `deleted`, the object's last state with the version of the deletion.
    package var object: Value

    package init(type: Kind, object: Value) {
        self.type = type
        self.object = object
    }
}

/// The events of one watch, in order, until the server ends it.
package final class WatchStream: Sendable {
    private let events: Mailbox<WatchEvent>
    private let onStop: @Sendable () -> Void
    /// A level-based reader uses a bookmark only to start its next watch, so the stream keeps only the last bookmark.
    private let reader: Confined<(isLevelBased: Bool, heldBookmark: WatchEvent?)>

    private let connection: Confined<(@Sendable () -> Bool)?>

    /// `onStop` is called when the watcher leaves, so that the server forgets it.
    package init(_ simulation: Simulation, onStop: @escaping @Sendable () -> Void = {}) {
        events = Mailbox(simulation)
        self.onStop = onStop
        reader = Confined(simulation, (false, nil))
        connection = Confined(simulation, nil)
    }

    /// Once `isConnected` returns false, the stream ends instead of delivering the next event.
    package func depend(on isConnected: @escaping @Sendable () -> Bool) {
        connection.value = isConnected
    }

    /// Whether the reader keeps only the latest state. The stream then holds bookmarks back.
    package var isLevelBased: Bool {
        get { reader.value.isLevelBased }
        set { reader.value.isLevelBased = newValue }
    }

    /// The next event, or nil when the server has ended the watch.
    package func next() async throws(CancellationError) -> WatchEvent? { try await events.next() }

    /// Returns the next event without waiting; nil if there is none yet.
    package func nextNow() -> WatchEvent? { events.nextNow() }

    /// How many events the watcher has not read yet.
    package var backlog: Int { events.count }

    /// Adds an event to the stream, for the watcher to read.
    package func send(_ event: WatchEvent) {
        if connection.value?() == false { return end() }
        let isHeld = event.type == .bookmark && isLevelBased
        reader.value.heldBookmark = isHeld ? event : nil
        if !isHeld { events.send(event) }
    }

    /// Ends the stream from the server's side. A watcher calls `stop` instead.
    package func end() {
        if let bookmark = reader.value.heldBookmark.take() { events.send(bookmark) }
        events.finish()
    }

    /// Ends the stream, and calls `onStop` so that the server stops the watch.
    package func stop() {
        end()
        onStop()
    }
}

extension WatchEvent {
    /// This event as a `Cause`, to which the receiver's actions are attributed.
    package var cause: Cause {
        .event(
            type: type.rawValue, resourceVersion: object["metadata"]["resourceVersion"].string ?? ""
        )
    }
}

extension History.Subject {
    /// The object of `kind` that is called `name`.
    package init(_ kind: String, _ name: NamespacedName) {
        self.init(kind: kind, namespace: name.namespace, name: name.name)
    }
}
