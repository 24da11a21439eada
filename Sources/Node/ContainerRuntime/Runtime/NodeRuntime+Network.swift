import PodNetwork

/// Sandbox networking: the runtime creates the namespace, and the CNI plugin configures it.
extension NodeRuntime {
    func setUpNetwork(_ id: String, _ config: CRI.PodSandboxConfig) async throws(CRI.Failure)
        -> NetworkNamespace
    {
        let host = configuration.host
        let namespace = host.network.makeNamespace("cni-" + id.prefix(13), on: host)
        do throws(CRI.Failure) {
            try await configuration.plugin.attach(attachment(namespace, id, config))
            if namespace.addresses.isEmpty {
                throw CRI.Failure(.unknown, "failed to find network info for sandbox \"\(id)\"")
            }
            return namespace
        } catch {
            await tearDown(namespace, id, config)
            throw CRI.Failure(
                .unknown, "failed to setup network for sandbox \"\(id)\": \(error.message)")
        }
    }

    func tearDown(_ namespace: NetworkNamespace, _ id: String, _ config: CRI.PodSandboxConfig) async
    {
        guard namespace.host != nil else { return }
        await configuration.plugin.detach(attachment(namespace, id, config))
        namespace.network.remove(namespace)
    }

    private func attachment(
        _ namespace: NetworkNamespace, _ id: String, _ config: CRI.PodSandboxConfig
    ) -> PodAttachment {
        var attachment = PodAttachment(
            sandboxID: id, podName: config.name, podNamespace: config.namespace, network: namespace)
        attachment.portMappings = config.portMappings
        return attachment
    }
}
