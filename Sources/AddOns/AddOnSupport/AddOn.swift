import API
import Encoding

/// A third-party cluster component. It consists of a manifest and the programs that its images run.
package struct AddOn: Sendable {
    /// Runs until the task is cancelled.
    ///
    /// - Throws: An error that the program prints before it exits with code 1.
    package typealias Body = @Sendable (AddOnContainer) async throws -> Void

    /// The name used by the command `addons` and the flag `--addons`.
    package let name: String
    /// The URL at which the simulated Internet serves the manifest.
    package let url: String
    /// The programs, keyed by the program names that the rows of `ImageCatalog` use.
    package let programs: KeyValuePairs<String, Body>
    /// The flags that the programs read, without dashes. Any other flag is reported as not simulated. Nil if the
    /// programs report unknown flags themselves.
    package let flags: [String]?
    /// The add-on that defines the kinds used by this add-on. Both are installed if a cluster starts with this add-on.
    package let needs: String?
    /// Generates the YAML manifest on demand.
    private var source: @Sendable () -> String

    /// Creates an add-on.
    package init(
        _ name: String, url: String, programs: KeyValuePairs<String, Body> = [:],
        flags: [String]? = [], needs: String? = nil,
        manifest: @escaping @autoclosure @Sendable () -> String
    ) {
        self.name = name
        self.url = url
        self.programs = programs
        source = manifest
        self.flags = flags
        self.needs = needs
    }

    /// The YAML of the add-on's objects.
    package func manifest() -> String { source() }

    /// Returns a copy of the add-on with another manifest.
    package func with(manifest: String) -> AddOn {
        var copy = self
        copy.source = { manifest }
        return copy
    }

    /// Generates CustomResourceDefinitions without schemas. Each entry is a kind and its short names.
    package static func kinds(of group: String, _ namespaced: [String], global: String...) -> String
    {
        (namespaced + global).reduce("# Only the kinds: Kubarium has no controller for them.\n") {
            text, entry in
            let words = entry.split(separator: " ").map(String.init)
            let resource = GroupVersionResource(
                group: group, version: "v1",
                resource: words[0].lowercased() + (words[0].hasSuffix("s") ? "es" : "s"))
            return text + "---\n"
                + definition(
                    words[0], resource, isNamespaced: namespaced.contains(entry),
                    shortNames: Array(words.dropFirst()))
        }
    }

    /// The YAML of a CustomResourceDefinition that accepts any fields.
    private static func definition(
        _ kind: String, _ resource: GroupVersionResource, isNamespaced: Bool,
        shortNames: [String]
    ) -> String {
        """
        apiVersion: apiextensions.k8s.io/v1
        kind: CustomResourceDefinition
        metadata:
          name: \(resource.resource).\(resource.group)
          annotations: {api-approved.kubernetes.io: unapproved}
        spec:
          group: \(resource.group)
          scope: \(isNamespaced ? "Namespaced" : "Cluster")
          names: {kind: \(kind), plural: \(resource.resource), shortNames: \(shortNames)}
          versions:
          - name: \(resource.version)
            served: true
            storage: true
            subresources: {status: {}}
            schema:
              openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}
            additionalPrinterColumns:

        """
    }
}
