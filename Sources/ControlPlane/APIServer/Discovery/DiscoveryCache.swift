import API
import Simulation

/// Keeps the two aggregated discovery documents until the catalog changes; kubectl asks for both
/// in every command.
final class DiscoveryCache: Sendable {
    private struct Question: Hashable {
        var path: String
        var accept: String?
    }
    private let registry: Registry
    private let serverAddress: String
    private let kept: Confined<(generation: Int, answers: [Question: Discovery.Answer])>

    init(_ registry: Registry, serverAddress: String) {
        self.registry = registry
        self.serverAddress = serverAddress
        kept = Confined(registry.simulation, (registry.catalogGeneration, [:]))
    }

    /// The document at `path`, or nil if `path` is not a discovery path.
    func respond(path: String, accept: String?) -> Discovery.Answer? {
        // Limit the cache's size, because each client may send a different `Accept` header.
        if kept.value.generation != registry.catalogGeneration || kept.value.answers.count > 16 {
            kept.value = (registry.catalogGeneration, [:])
        }
        let question = Question(path: path, accept: accept)
        if let answer = kept.value.answers[question] { return answer }
        let answer = Discovery.respond(
            path: path, accept: accept, catalog: registry.catalog, serverAddress: serverAddress)
        if answer?.entityTag != nil { kept.value.answers[question] = answer }
        return answer
    }
}
