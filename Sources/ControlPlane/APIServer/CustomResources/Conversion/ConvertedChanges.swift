import API
import Simulation

/// Passes the events of a watch through a conversion webhook.
///
/// ```
/// WatchCache ─▶ Watcher ─▶ waiting ─▶ webhook ─▶ selector ─▶ the client's stream
/// ```
/// The cache holds objects in their stored version and cannot wait for a webhook, so events queue
/// here in order. The selector may use a field that only the served version has, so it is applied
/// to the converted old and new objects.
final class ConvertedChanges: Sendable {
    /// Converts stored objects to the version that is being watched.
    typealias Conversion = @Sendable ([Value]) async throws(Status) -> [Value]

    private enum Item: Sendable {
        case change(CacheEvent)
        case event(WatchEvent)
    }
    private let waiting: Mailbox<Item>
    private let simulation: Simulation
    private let convert: Conversion

    init(_ simulation: Simulation, _ convert: @escaping Conversion) {
        self.simulation = simulation
        self.convert = convert
        waiting = Mailbox(simulation)
    }

    var count: Int { waiting.count }

    func take(_ change: CacheEvent) { waiting.send(.change(change)) }
    func take(_ event: WatchEvent) { waiting.send(.event(event)) }
    func end() { waiting.finish() }

    /// Forwards the converted events to `watcher` until the watch ends. A failure is sent as the last event.
    func start(for watcher: Watcher) {
        simulation.spawn("conversion of a watch") { [self] in
            while let item = try? await waiting.next() {
                do throws(Status) {
                    switch item {
                    case .event(let event): watcher.stream.send(event)
                    case .change(let change): watcher.tell(try await converted(change))
                    }
                } catch {
                    watcher.stream.send(WatchEvent(type: .error, object: error.value))
                    watcher.stream.end()
                    return
                }
            }
        }
    }

    private func converted(_ change: CacheEvent) async throws(Status) -> CacheEvent {
        let objects = try await convert([change.object] + (change.previous.map { [$0] } ?? []))
        var change = change
        change.object = objects[0]
        if objects.count > 1 { change.previous = objects[1] }
        return change
    }
}
