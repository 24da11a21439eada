import API
import Client
import Cluster
import JQ
import Phrases
import Simulation

/// The objects of a closed puzzle on a whole cluster, in a namespace of their own.
///
/// While they exist, all components except the actor are paused, and other objects are hidden.
struct Enclosure: Sendable {
    private let cluster: Cluster
    private let resources: [APIResource]
    /// The objects that the cluster had before.
    let hiddenUIDs: Set<String>

    /// Stops the components, and creates the puzzle's objects.
    init(for puzzle: Puzzle, on cluster: Cluster) async throws(PuzzleError) {
        let simulation = cluster.simulation
        if let failure = await puzzle.defineKinds(with: cluster.admin) { throw failure }
        await TypedWork.$current.withValue(nil) {
            let namespace: Value = [
                "apiVersion": "v1", "kind": "Namespace",
                "metadata": ["name": .string(Defaults.enclosureNamespace)],
            ]
            // The next order reuses the namespace, because a new namespace needs time to get its ServiceAccount.
            _ = try? await cluster.admin.value("POST", "/api/v1/namespaces", body: namespace)
            try? await simulation.sleep(for: .seconds(1))
        }
        let resources = try puzzle.resources(in: cluster.catalog)
        self.cluster = cluster
        self.resources = resources
        simulation.reconciles.setLocked(true, in: simulation)
        try? await simulation.sleep(for: Race.quietTime)
        hiddenUIDs = Set(
            resources.flatMap { cluster.cachedObjects($0) }.compactMap {
                $0["metadata"]["uid"].string
            })
        do throws(PuzzleError) {
            for expression in puzzle.start {
                if let failure = try await send(expression) {
                    throw PuzzleError(failedStart: failure)
                }
            }
        } catch {
            await remove()
            throw error
        }
    }

    /// The puzzle's objects, by the plural name of their kind.
    var objects: Object {
        Object(resources.map { ($0.name, .array(visibleObjects(of: $0))) })
    }

    func writes(of expression: Rule.Expression) throws(PuzzleError) -> [ProgramWrite] {
        try expression.writes(
            for: JQValue(object: .object(objects)), namespace: Defaults.enclosureNamespace,
            catalog: cluster.catalog)
    }

    /// Sends the writes of `expression` until one fails, and returns the message of that failure.
    func send(_ expression: Rule.Expression) async throws(PuzzleError) -> String? {
        let writes = try writes(of: expression)
        return await TypedWork.$current.withValue(nil) {
            for write in writes {
                if case .failure(let status) = await write.send(with: cluster.admin) {
                    return status.message
                }
            }
            // Let the API server's cache catch up, because the next expression reads it.
            try? await cluster.simulation.sleep(for: Race.quietTime)
            return nil
        }
    }

    /// Deletes the puzzle's objects, and resumes the components.
    func remove() async {
        await TypedWork.$current.withValue(nil) {
            for resource in resources {
                for object in visibleObjects(of: resource) {
                    await cluster.deleteByForce(NamespacedName(of: object), of: resource)
                }
            }
        }
        cluster.simulation.reconciles.setLocked(false, in: cluster.simulation)
    }

    private func visibleObjects(of resource: APIResource) -> [Value] {
        cluster.cachedObjects(resource).filter {
            [Defaults.enclosureNamespace, "kube-system", ""].contains(
                NamespacedName(of: $0).namespace)
                && !hiddenUIDs.contains($0["metadata"]["uid"].string ?? "")
        }
    }
}

extension Puzzle {
    /// Creates the puzzle's `kinds` that the API server lacks, and waits until the server serves them.
    func defineKinds(with client: KubeClient) async -> PuzzleError? {
        await TypedWork.$current.withValue(nil) {
            for kind in kinds {
                do throws(Status) {
                    _ = try await client.value(
                        "POST", "/apis/apiextensions.k8s.io/v1/customresourcedefinitions",
                        body: kind)
                    try? await client.simulation.sleep(for: .seconds(1))
                } catch {
                    if error.reason != .alreadyExists {
                        return PuzzleError(failedStart: error.message)
                    }
                }
            }
            return nil
        }
    }

    func resources(in catalog: ResourceCatalog) throws(PuzzleError) -> [APIResource] {
        try resources.map { name throws(PuzzleError) in
            guard let resource = catalog.resource(called: name) else {
                throw PuzzleError(RaceError.unknownResource(name).text)
            }
            return resource
        }
    }
}

extension PuzzleError {
    init(failedStart message: String) {
        self.init(
            Phrase("the puzzle's start has failed: \(message)", "谜题的 start 执行失败：\(message)"))
    }
}
