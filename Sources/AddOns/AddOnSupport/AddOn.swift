package import API

/// A component that a cluster gets from others: a manifest, and the images that it names.
package struct AddOn: Sendable {
    /// As `addons` and `--addons` call it.
    package let name: String
    /// Where the simulated Internet serves the manifest.
    package let url: String
    /// The images that it brings to the registry.
    package let images: [AddOnImage]
    /// YAML; written only when somebody asks for it.
    package let manifest: @Sendable () -> String

    /// An add-on with these parts.
    package init(
        _ name: String, url: String, images: [AddOnImage],
        manifest: @escaping @autoclosure @Sendable () -> String
    ) {
        (self.name, self.url, self.images, self.manifest) = (name, url, images, manifest)
    }

    /// The YAML of a ServiceAccount with a ClusterRole. Each rule is `VERBS RESOURCES [GROUP]`, with
    /// commas within the lists.
    package static func account(_ name: String, in namespace: String, _ rules: String...) -> String
    {
        let entries = rules.map { rule in
            let parts = rule.split(separator: " ").map { $0.replacing(",", with: ", ") }
            return
                "- apiGroups: [\"\(parts.count > 2 ? parts[2] : "")\"]\n  resources: [\(parts[1])]\n  verbs: [\(parts[0])]"
        }
        return """
            apiVersion: v1
            kind: ServiceAccount
            metadata: {name: \(name), namespace: \(namespace)}
            ---
            apiVersion: rbac.authorization.k8s.io/v1
            kind: ClusterRole
            metadata: {name: \(name)}
            rules:
            \(entries.joined(separator: "\n"))
            ---
            apiVersion: rbac.authorization.k8s.io/v1
            kind: ClusterRoleBinding
            metadata: {name: \(name)}
            roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: \(name)}
            subjects:
            - {kind: ServiceAccount, name: \(name), namespace: \(namespace)}
            """
    }

    /// The YAML of a CustomResourceDefinition that accepts any fields. `columns` are titles and JSONPaths.
    package static func definition<Kind: APIObject>(
        of _: Kind.Type, columns: KeyValuePairs<String, String>
    ) -> String {
        let resource = Kind.resource
        let lines = columns.map { "    - {name: \($0), type: string, jsonPath: \($1)}" }
        return """
            apiVersion: apiextensions.k8s.io/v1
            kind: CustomResourceDefinition
            metadata:
              name: \(resource.resource).\(resource.group)
              annotations: {api-approved.kubernetes.io: unapproved}
            spec:
              group: \(resource.group)
              scope: \(Kind.isNamespaced ? "Namespaced" : "Cluster")
              names: {kind: \(Kind.kind), plural: \(resource.resource)}
              versions:
              - name: \(resource.version)
                served: true
                storage: true
                subresources: {status: {}}
                schema:
                  openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}
                additionalPrinterColumns:
            \(lines.joined(separator: "\n"))
            """
    }
}

/// An image with a shell and an add-on's programs.
package struct AddOnImage: Sendable {
    /// Runs until the task is cancelled. **Throws** what the program prints before it exits with 1.
    package typealias Body = @Sendable (AddOnContainer) async throws -> Void

    /// The repository and its tag.
    package let reference: String
    /// The size to pull.
    package let megabytes: Int
    /// The first one is the entrypoint.
    package let programs: [(name: String, body: Body)]

    /// An image with these parts.
    package init(_ reference: String, megabytes: Int, _ programs: KeyValuePairs<String, Body>) {
        (self.reference, self.megabytes, self.programs) = (
            reference, megabytes, programs.map { ($0, $1) }
        )
    }
}
