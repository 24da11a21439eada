package import API
import Simulation

/// Watches all objects of one resource, of any kind, as untyped values.
package struct ResourceMonitor: Sendable {
    private let client: KubeClient
    package let resource: APIResource

    package init(client: KubeClient, resource: APIResource) {
        self.client = client
        self.resource = resource
    }

    package enum Change: Sendable {
        case replace([Value])
        case put(Value)
        case remove(Value)
    }

    private var path: String {
        let root = resource.group.isEmpty ? "/api" : "/apis/\(resource.group)"
        return "\(root)/\(resource.version)/\(resource.name)"
    }

    /// Lists and watches until the task is cancelled. Retries if the resource is not served.
    package func run(_ apply: @escaping @Sendable (Change) -> Void) async {
        let deliver: RaceWatch.Delivery = { event in
            if event.type == .bookmark { return }
            Cause.$current.withValue(event.cause) {
                apply(event.type == .deleted ? .remove(event.object) : .put(event.object))
            }
        }
        let held = RaceActor.current?.watch(
            resource.groupVersionResource, isNamespaced: resource.isNamespaced, delivery: deliver)
        defer { if let held { RaceActor.current?.remove(held) } }
        var backoff = Backoff.reflector
        while !Task.isCancelled {
            do {
                let list = try await client.value("GET", path)
                let objects = (list["items"].array ?? []).filter { held?.hides($0) != true }
                held?.noteList(objects)
                apply(.replace(objects))
                backoff.reset()
                try await watch(from: list["metadata"]["resourceVersion"].string ?? "") { event in
                    if let held { held.receive(event) } else { deliver(event) }
                }
            } catch {
                do { try await client.simulation.sleep(for: backoff.next()) } catch { return }
            }
        }
    }

    private func watch(from start: String, _ receive: (WatchEvent) -> Void) async throws {
        var version = start
        while true {
            let response = try await client.send(
                client.request(
                    "GET", path,
                    query: [
                        ("watch", "true"), ("allowWatchBookmarks", "true"),
                        ("resourceVersion", version),
                    ]))
            guard case .watch(let stream) = response.body else { return }
            defer { stream.stop() }
            stream.isLevelBased = true
            while let event = try await stream.next() {
                if event.type == .error { throw Status(event.object) ?? .expired("watch failed") }
                version = event.object["metadata"]["resourceVersion"].string ?? version
                if event.type != .bookmark { receive(event) }
            }
            try await client.simulation.sleep(for: .milliseconds(100))
        }
    }
}
