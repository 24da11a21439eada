import API
import Machine

/// Builds a container's environment variables from its spec.
///
/// Upstream: kubernetes pkg/kubelet/kubelet_pods.go makeEnvironmentVariables.
struct ContainerEnvironment: Sendable {
    let source: DownwardSource
    let services: Environment
    let objects: ObjectCache
    /// The pod's volumes, which hold the files that a `fileKeyRef` reads.
    let volumes: PodVolumes

    /// The variables in order: first from `envFrom`, then from `env`, then the Service variables.
    ///
    /// - Throws: An error that leaves the container waiting with `CreateContainerConfigError`.
    func variables(of container: Container) async throws(KubeletFailure) -> Environment {
        var result = Environment()
        let namespace = source.pod.metadata.namespace
        for reference in container.envFrom {
            for (key, value) in try await values(of: reference, in: namespace) {
                result[reference.prefix + key] = value
            }
        }
        for variable in container.env {
            let value = try await value(of: variable, container, namespace) { name in
                result[name] ?? services[name]
            }
            if let value { result[variable.name] = value }
        }
        if result.isEmpty { return services }
        for (name, value) in services where result[name] == nil { result[name] = value }
        return result
    }

    private func values(
        of reference: EnvFromSource, in namespace: String
    ) async throws(KubeletFailure) -> [(String, String)] {
        if let map = reference.configMapRef {
            guard let found = try await objects.configMap(namespace, map.name) else {
                if map.optional { return [] }
                throw .missing("configmap", map.name)
            }
            return found.data.sorted { $0.key < $1.key }.map { ($0.key, $0.value) }
        }
        if let secret = reference.secretRef {
            guard let found = try await objects.secret(namespace, secret.name) else {
                if secret.optional { return [] }
                throw .missing("secret", secret.name)
            }
            return found.data.keys.sorted().map { key in
                (key, String(decoding: found.bytes(key) ?? [], as: UTF8.self))
            }
        }
        return []
    }

    /// The value of a `fileKeyRef`: a variable in a file that an init container wrote.
    private func value(of reference: Value) throws(KubeletFailure) -> String? {
        let path = reference["path"].string ?? ""
        let key = reference["key"].string ?? ""
        let bytes = volumes.read(path, in: reference["volumeName"].string ?? "")
        let variables = try bytes.map { (bytes) throws(KubeletFailure) in
            try EnvFile.parse(String(decoding: bytes, as: UTF8.self))
        }
        if let value = variables?[key] { return value }
        if reference["optional"].bool ?? false { return nil }
        throw .config(
            variables == nil
                ? "couldn't parse env file: open \(path): no such file or directory"
                : "environment variable key \"\(key)\" not found in file \"\(path)\"")
    }

    private func value(
        of variable: EnvVar, _ container: Container, _ namespace: String,
        known: (String) -> String?
    ) async throws(KubeletFailure) -> String? {
        guard let origin = variable.valueFrom else {
            return VariableExpansion.expand(variable.literal ?? "", known)
        }
        if let field = origin.fieldRef {
            guard let text = source.field(field.fieldPath) else {
                throw .config("unsupported fieldPath: \(field.fieldPath)")
            }
            return text
        }
        if let resource = origin.resourceFieldRef {
            return try source.resource(resource, ownContainer: container)
        }
        if let key = origin.configMapKeyRef {
            guard let map = try await objects.configMap(namespace, key.name) else {
                if key.optional { return nil }
                throw .missing("configmap", key.name)
            }
            if let text = map.value["data"][key.key].string { return text }
            if key.optional { return nil }
            throw .config("couldn't find key \(key.key) in ConfigMap \(namespace)/\(key.name)")
        }
        if let key = origin.secretKeyRef {
            guard let secret = try await objects.secret(namespace, key.name) else {
                if key.optional { return nil }
                throw .missing("secret", key.name)
            }
            if let bytes = secret.bytes(key.key) { return String(decoding: bytes, as: UTF8.self) }
            if key.optional { return nil }
            throw .config("couldn't find key \(key.key) in Secret \(namespace)/\(key.name)")
        }
        if let key = origin.value["fileKeyRef"] { return try self.value(of: key) }
        throw .config("env variable \(variable.name) has an unsupported source")
    }
}
