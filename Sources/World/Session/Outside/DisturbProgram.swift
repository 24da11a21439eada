import API
import APIServer
import Client
import Cluster
import Encoding
import Machine
import Simulation
import Userland

/// `disturb`: does to a controller what a real cluster does rarely.
struct DisturbProgram: Applet {
    static let usage = "watches KIND | conflict KIND/NAME [-n NAMESPACE]"
    /// What the other writer of a conflict sets.
    private static let annotation = "kubarium.io/disturbed"

    let cluster: Cluster

    func main(_ call: Call) async throws -> Int32 {
        let options = try Options(call.arguments, table: "n,namespace=")
        guard cluster.controlPlanes.count == 1 else {
            throw AppletFailure.unsupported("a disturbance in a cluster with several API servers")
        }
        guard let disturbances = cluster.apiServer?.disturbances else {
            throw AppletFailure("the API server does not run; see: why")
        }
        func resource(_ word: String) throws -> APIResource {
            guard let resource = disturbances.resource(called: word.lowercased()) else {
                throw AppletFailure("the server has no kind \(word); see: kubectl api-resources")
            }
            return resource
        }
        let words = options.operands
        if words.count == 2, words[0] == "watches", !options.has("n") {
            let resource = try resource(words[1])
            let count = disturbances.expireWatches(of: resource)
            try await call.print("watches of \(resource.name) ended with 410 Gone: \(count)")
        } else if words.count == 2, words[0] == "conflict",
            let (kind, name) = words[1].splitOnce("/")
        {
            let resource = try resource(kind)
            let namespace = resource.isNamespaced ? options["n"] ?? "default" : ""
            guard cluster.cachedObject(resource, namespace: namespace, name: name) != nil else {
                throw AppletFailure("there is no \(words[1]); see: kubectl get \(kind) -A")
            }
            disturbances.beforeNextWrite(
                to: resource, namespace: namespace, name: name,
                run: rival(at: resource.path(namespace: namespace, name: name)))
            try await call.print(
                "before the next write to \(words[1]), another client will annotate it")
        } else {
            throw AppletFailure("", status: 2, showsUsage: true)
        }
        return 0
    }

    private func rival(at path: String) -> Disturbances.Rival {
        { [cluster, cause = Cause.current] in
            let mark = Value.string(String(cluster.simulation.now.nanosecondsSinceEpoch))
            var patch: Value = ["metadata": ["annotations": [:]]]
            patch["metadata"]?["annotations"]?[Self.annotation] = mark
            await TypedWork.$current.withValue(nil) {
                await Cause.$current.withValue(cause) {
                    _ = try? await cluster.admin.value(
                        "PATCH", path, body: patch, contentType: MediaType.mergePatch)
                }
            }
        }
    }
}
