import API

/// One resource that the server serves, as reported by discovery.
struct ResourceMapping: Hashable, Sendable {
    var resource: GroupVersionResource
    var kind: String
    var singular: String
    var isNamespaced: Bool
    var shortNames: [String]
    var categories: [String]
    var verbs: [String]
    var subresources: [String]

    var groupVersionKind: GroupVersionKind {
        GroupVersionKind(resource.groupVersion, kind: kind)
    }

    /// `pods` or `deployments.apps`, as errors name it.
    var resourceName: String { resource.groupResource.description }

    /// `pod` or `deployment.apps`, as results name it.
    var kindName: String {
        resource.group.isEmpty ? kind.lowercased() : "\(kind.lowercased()).\(resource.group)"
    }

    func path(namespace: String, name: String = "", subresource: String = "") -> String {
        ResourcePath(
            resource, namespace: isNamespaced ? namespace : "", name: name,
            subresource: subresource
        ).description
    }

    /// Whether `word`, in lower case, is one of this resource's names.
    func isCalled(_ word: String) -> Bool {
        word == resource.resource || word == singular || shortNames.contains(word)
            || word.utf8.count == kind.utf8.count && word == kind.lowercased()
    }
}

extension ResourceMapping {
    /// Guesses a mapping without discovery. It is enough to print an object of `kind`, but not to send one.
    init(withoutServer kind: GroupVersionKind, isNamespaced: Bool) {
        let singular = kind.kind.lowercased()
        self.init(
            resource: GroupVersionResource(
                group: kind.group, version: kind.version, resource: singular + "s"),
            kind: kind.kind, singular: singular, isNamespaced: isNamespaced, shortNames: [],
            categories: [], verbs: [],
            subresources: [])
    }
}
