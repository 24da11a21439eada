package import API
import Simulation

/// Mirrors all objects of a kind: lists them, then watches from the list's resourceVersion.
///
/// ```
///   list ──▶ replace(all) ──▶ watch ──▶ event … event ──▶ stream ends ──▶ watch again
///    ▲                                                        │ 410 Gone
///    └────────────────────────────────────────────────────────┘
/// ```
/// Upstream: kubernetes client-go/tools/cache/reflector.go ListAndWatch.
package struct Reflector<Kind: APIObject>: Sendable {
    package let client: KubeClient
    package var namespace = ""
    package var labelSelector = ""
    package var fieldSelector = ""

    package init(client: KubeClient) { self.client = client }

    /// An update from the reflector: a full list or one watch event.
    package enum Delta: Sendable {
        /// All objects, after a list. The version is empty if the kind is not served.
        case replace([Kind], resourceVersion: String)
        case event(WatchEvent.Kind, Kind)
    }

    /// Lists and watches until the task is cancelled. Failures are retried with back-off.
    ///
    /// In a race, events wait for the actor's moves while `hasHandlers` returns true.
    package func run(
        hasHandlers: @escaping @Sendable () -> Bool = { true },
        _ apply: @escaping @Sendable (Delta) -> Void
    ) async {
        let deliver: RaceWatch.Delivery = { event in
            Cause.$current.withValue(event.cause) { apply(.event(event.type, Kind(event.object))) }
        }
        let held = RaceActor.current?.watch(
            Kind.resource, isNamespaced: Kind.isNamespaced, hasHandlers: hasHandlers,
            delivery: deliver)
        defer { if let held { RaceActor.current?.remove(held) } }
        var backoff = Backoff.reflector
        while !Task.isCancelled {
            do {
                await log(3, "Listing and watching")
                let list = try await client.list(
                    Kind.self, namespace: namespace, labelSelector: labelSelector,
                    fieldSelector: fieldSelector)
                let items =
                    held.map { held in list.items.filter { !held.hides($0.value) } } ?? list.items
                held?.noteList(items.map { $0.value })
                Cause.$current.withValue(.list) {
                    apply(.replace(items, resourceVersion: list.resourceVersion))
                }
                await log(2, "Caches populated")
                backoff.reset()
                try await watch(from: list.resourceVersion) { event in
                    if let held { held.receive(event) } else { deliver(event) }
                }
            } catch {
                if Task.isCancelled { return }
                // An unserved kind counts as an empty list, so that callers do not wait forever.
                let status = error as? Status
                if status?.reason == .notFound { apply(.replace([], resourceVersion: "")) }
                if let status, status.isDenial {
                    await Klog.failure(
                        status, Self.source, "Failed to watch",
                        ["err": "failed to list \(type): \(status.message)", "type": type])
                } else {
                    await log(2, "Failed to watch")
                }
                do { try await client.simulation.sleep(for: backoff.next()) } catch { return }
            }
        }
    }

    private static var source: String { "reflector.go:1" }
    private var type: String { "*\(Kind.resource.version).\(Kind.kind)" }

    private func log(_ level: Int, _ message: String) async {
        await Klog.info(level, Self.source, message, ["type": type])
    }

    /// Keeps reopening the watch until the server requires a relist.
    private func watch(from start: String, _ receive: (WatchEvent) -> Void) async throws {
        var version = start
        while true {
            let stream = try await client.watch(
                Kind.self, namespace: namespace, labelSelector: labelSelector,
                fieldSelector: fieldSelector, resourceVersion: version)
            defer { stream.stop() }
            stream.isLevelBased = true
            while let event = try await stream.next() {
                if event.type == .error {
                    throw Status(event.object)
                        ?? Status(code: 410, reason: .expired, message: "watch failed")
                }
                version = event.object["metadata"]["resourceVersion"].string ?? ""
                if event.type != .bookmark { receive(event) }
            }
            // The server may end a watch at any time. A short pause prevents a tight retry loop.
            try await client.simulation.sleep(for: .milliseconds(100))
        }
    }
}

/// Waiting times that double up to a limit.
package struct Backoff: Sendable {
    package let first: Duration
    package let limit: Duration
    private var current: Duration

    package init(first: Duration, limit: Duration) {
        self.first = first
        self.limit = limit
        current = first
    }

    /// Upstream: client-go reflector, 800 ms to 30 s.
    package static let reflector = Backoff(first: .milliseconds(800), limit: .seconds(30))

    package mutating func next() -> Duration {
        defer { current = min(current * 2, limit) }
        return current
    }

    package mutating func reset() { current = first }
}
