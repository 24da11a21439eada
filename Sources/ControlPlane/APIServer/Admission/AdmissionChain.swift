package import API
import Encoding
import Kinds
package import Simulation

/// Runs the admission plugins in order: first to mutate the object, and then to validate it.
///
/// The plugins are set once, after their dependencies have been created. All resource stores share one chain.
package final class AdmissionChain: Sendable {
    private let list: Confined<[any AdmissionPlugin]>
    /// Caches the list of applicable plugins for each resource that has been requested.
    private let byResource: Confined<NameTable<[any AdmissionPlugin]>>

    package init(_ simulation: Simulation) {
        list = Confined(simulation, [])
        byResource = Confined(simulation, NameTable())
    }

    package var plugins: [any AdmissionPlugin] {
        get { list.value }
        set {
            list.value = newValue
            byResource.value = NameTable()
        }
    }

    private func plugins(for request: AdmissionRequest) -> [any AdmissionPlugin] {
        let resource = request.resource.resource
        if let known = byResource.value[resource] { return known }
        let found = plugins.filter { $0.resources?.contains(resource) ?? true }
        byResource.value[resource] = found
        return found
    }

    /// Admits a request whose body is not stored, that is, an eviction, a binding, a token request,
    /// a stream or a review. Returns the body as mutated by webhooks and policies.
    ///
    /// - Throws: 400 if the body and the path name different namespaces, or an admission plugin's rejection.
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
        let plugins = plugins(for: request).filter(\.seesParts)
        for plugin in plugins where plugin.handles(request, in: .mutating) {
            try await plugin.mutate(&request)
        }
        for plugin in plugins where plugin.handles(request, in: .validating) {
            try await plugin.validate(&request)
        }
        return request.object ?? .null
    }

    package func mutate(_ request: inout AdmissionRequest) async throws(Status) {
        try await run(.mutating, on: &request)
    }

    package func validate(_ request: inout AdmissionRequest) async throws(Status) {
        try await run(.validating, on: &request)
    }

    private func run(_ phase: AdmissionPhase, on request: inout AdmissionRequest)
        async throws(Status)
    {
        var observer = Observer(request)
        for plugin in plugins(for: request) where plugin.handles(request, in: phase) {
            do throws(Status) {
                switch phase {
                case .mutating: try await plugin.mutate(&request)
                case .validating: try await plugin.validate(&request)
                }
            } catch {
                request.trace?.refused(by: plugin.name, error)
                throw error
            }
            observer?.note(request, after: plugin)
        }
    }

    /// Records each plugin's changes and warnings in the request's trace.
    private struct Observer {
        private let trace: RequestTrace
        private var object: Value?
        private var warningCount: Int

        /// Nil for a request without a trace.
        init?(_ request: AdmissionRequest) {
            guard let trace = request.trace else { return nil }
            self.trace = trace
            object = request.object
            warningCount = request.warnings?.texts.count ?? 0
        }

        mutating func note(_ request: AdmissionRequest, after plugin: any AdmissionPlugin) {
            let warnings = request.warnings?.texts ?? []
            guard warnings.count > warningCount || request.object != object else { return }
            trace.passed(
                plugin.name, from: object, to: request.object,
                warnings: warnings.dropFirst(warningCount))
            object = request.object
            warningCount = warnings.count
        }
    }
}
