import Encoding
import API

/// A component that a cluster gets from others: a manifest, and the programs of its images.
package struct AddOn: Sendable {
    /// Runs until the task is cancelled. **Throws** what the program prints before it exits with 1.
    package typealias Body = @Sendable (AddOnContainer) async throws -> Void

    /// As `addons` and `--addons` call it.
    package let name: String
    /// Where the simulated Internet serves the manifest.
    package let url: String
    /// By the names that the rows of `ImageCatalog` use.
    package let programs: KeyValuePairs<String, Body>
    /// The flags that its programs read, without dashes; any other is announced as not simulated.
    package let flags: [String]
    /// The add-on that defines the kinds of its objects; a cluster that starts with this one gets that, too.
    package let needs: String?
    /// YAML; written only when somebody asks for it.
    private let source: @Sendable () -> String
    private var isOfRelease2 = false

    /// An add-on with these parts.
    package init(
        _ name: String, url: String, programs: KeyValuePairs<String, Body> = [:],
        flags: [String] = [], needs: String? = nil,
        manifest: @escaping @autoclosure @Sendable () -> String
    ) {
        (self.name, self.url, self.programs, source) = (name, url, programs, manifest)
        (self.flags, self.needs) = (flags, needs)
    }

    /// The YAML of its objects.
    package func manifest() -> String { Self.lines(of: source(), asOfRelease2: isOfRelease2) }

    /// The same with the manifest of releases 1 and 2, whose pods' names their sessions have.
    package var asOfRelease2: AddOn {
        var copy = self
        copy.isOfRelease2 = true
        return copy
    }

    /// A manifest's source marks the lines that release 3 has added with ` #+` at their end, and those
    /// that it has dropped with ` #-`. Returns one of the two texts, without marks.
    package static func lines(of source: String, asOfRelease2: Bool) -> String {
        let (kept, dropped) = asOfRelease2 ? (" #-", " #+") : (" #+", " #-")
        return source.parts(between: "\n").filter { !$0.hasSuffix(dropped) }
            .map { $0.hasSuffix(kept) ? String($0.dropLast(kept.count)) : $0 }
            .joined(separator: "\n")
    }

    /// The source of a manifest that was `old` in releases 1 and 2.
    package static func replacing(_ old: String, with new: String) -> String {
        (old.parts(between: "\n").map { $0 + " #-" } + new.parts(between: "\n").map { $0 + " #+" })
            .joined(separator: "\n")
    }

    /// The definitions of kinds without schemas. Each entry is a kind and its short names.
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
