package import API
import Kinds
package import Simulation

/// Runs the admission plugins in order: first all mutate the object, then all validate it.
///
/// The plugins are set once, when their dependencies exist; every resource's store shares the
/// chain.
package final class AdmissionChain: Sendable {
    private let list: Confined<[any AdmissionPlugin]>

    package init(_ simulation: Simulation) { list = Confined(simulation, []) }

    package var plugins: [any AdmissionPlugin] {
        get { list.value }
        set { list.value = newValue }
    }

    /// Admits a request whose body is not stored: an eviction, a binding, a token, a stream, a
    /// review. Returns the body as mutated by webhooks and policies.
    ///
    /// **Throws** 400 if it names another namespace than the path, and what admission refuses.
    ///
    /// Differs: evictions, bindings, token requests, streams and reviews are seen only by webhooks,
    /// policies, `NamespaceLifecycle` and `PodTopologyLabels`, not by other admission plugins.
    @discardableResult
    func admitPart(_ request: AdmissionRequest) async throws(Status) -> Value {
        var request = request
        if request.isNamespaced, let metadata = request.object["metadata"] {
            try MetadataRules.requireNamespace(
                metadata["namespace"].string ?? "", is: request.namespace)
            request.object["metadata"]["namespace"] = .string(request.namespace)
        }
        let plugins = plugins.filter(\.seesParts)
        for plugin in plugins { try await plugin.mutate(&request) }
        for plugin in plugins { try await plugin.validate(&request) }
        return request.object ?? .null
    }

    package func mutate(_ request: inout AdmissionRequest) async throws(Status) {
        for plugin in plugins {
            guard let trace = request.trace else {
                try await plugin.mutate(&request)
                continue
            }
            try await observe(plugin, &request, in: trace) { request async throws(Status) in
                try await plugin.mutate(&request)
            }
        }
    }

    package func validate(_ request: inout AdmissionRequest) async throws(Status) {
        for plugin in plugins {
            guard let trace = request.trace else {
                try await plugin.validate(&request)
                continue
            }
            try await observe(plugin, &request, in: trace) { request async throws(Status) in
                try await plugin.validate(&request)
            }
        }
    }

    /// Runs one step of a plugin, and notes in `trace` what it did.
    private func observe(
        _ plugin: any AdmissionPlugin, _ request: inout AdmissionRequest, in trace: RequestTrace,
        _ step: (inout AdmissionRequest) async throws(Status) -> Void
    ) async throws(Status) {
        let (object, warned) = (request.object, request.warnings?.texts.count ?? 0)
        do throws(Status) { try await step(&request) } catch {
            trace.refused(by: plugin.name, error)
            throw error
        }
        trace.passed(
            plugin.name, from: object, to: request.object,
            warnings: request.warnings?.texts.dropFirst(warned) ?? [])
    }
}
