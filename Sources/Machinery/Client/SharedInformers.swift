import API
import Simulation

/// The informers of one component, which are started and synced together.
///
/// ```swift
/// let informers = SharedInformers(client)
/// let pods: Informer<Pod> = informers.make()
/// informers.run(in: &group)
/// try await informers.waitUntilSynced()
/// ```
/// Upstream: client-go informers/factory.go SharedInformerFactory.
package struct SharedInformers: Sendable {
    private let client: KubeClient
    private let members: Confined<[any AnyInformer]>

    /// An empty set whose informers list and watch through `client`.
    package init(_ client: KubeClient) {
        self.client = client
        members = Confined(client.simulation, [])
    }

    /// Adds an informer for the objects that the arguments select. Call this before `run`.
    package func make<Kind>(
        namespace: String = "", labelSelector: String = "", fieldSelector: String = ""
    ) -> Informer<Kind> {
        let informer = Informer<Kind>(
            client: client, namespace: namespace, labelSelector: labelSelector,
            fieldSelector: fieldSelector)
        members.value.append(informer)
        return informer
    }

    /// Starts each informer as a task of `group`, in the order in which they were made.
    package func run(in group: inout TaskGroup<Void>) {
        for member in members.value { group.addTask { await member.run() } }
    }

    /// Runs all informers until the task is cancelled.
    package func run() async { await withTaskGroup(of: Void.self) { run(in: &$0) } }

    /// Whether every informer has read its first list.
    package var hasSynced: Bool { members.value.allSatisfy { $0.hasSynced } }

    /// Waits until every informer has read its first list.
    package func waitUntilSynced() async throws(CancellationError) {
        for member in members.value { try await member.waitUntilSynced() }
    }
}

/// An informer of any kind.
private protocol AnyInformer: Sendable {
    var hasSynced: Bool { get }
    func run() async
    func waitUntilSynced() async throws(CancellationError)
}

extension Informer: AnyInformer {}
