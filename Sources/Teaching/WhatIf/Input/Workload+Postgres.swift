import API
import ContainerRuntime
import Diagnosis

extension Workload {
    /// Whether a container runs the official image of PostgreSQL 18 or later, with a volume at the
    /// data path of earlier versions. `items` are all objects of the application.
    ///
    /// Upstream: docker-library/postgres docker-entrypoint.sh docker_setup_env.
    func hasRefusedPostgresVolume(among items: [Item]) -> Bool {
        servers.contains { container in
            guard let image = ImageReference(container.text("image")),
                image.repository.hasSuffix("/library/postgres"), container["command"] == nil
            else { return false }
            let major = Int(image.tag.prefix(while: \.isNumber))
            // Assume that a tag such as `latest` or `alpine` means the newest release, unless a digest pins the image.
            let isNew = major.map { $0 >= 18 } ?? (image.digest == nil)
            let hasOldMount = container.list("volumeMounts").contains {
                $0.text("mountPath").split(separator: "/") == ["var", "lib", "postgresql", "data"]
            }
            return isNew && hasOldMount && !variables(of: container, items).contains("PGDATA")
        }
    }

    /// Returns the names of the environment variables that the manifests give to `container`.
    private func variables(of container: Value, _ items: [Item]) -> [String] {
        let sources = items.filter { source in
            let field = source.kind == .secret ? "secretRef" : "configMapRef"
            return source.namespace == item.namespace
                && container.list("envFrom").contains { $0[field]["name"].string == source.name }
        }
        let keys = sources.flatMap { source in
            ["data", "stringData"].flatMap { source.value[$0].object?.map(\.name) ?? [] }
        }
        return container.list("env").map { $0.text("name") } + keys
    }
}
