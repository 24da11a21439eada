import API
package import Simulation

/// An object as a user names it: `deploy/web`, or `deployment web`.
package struct ObjectName: Hashable, Sendable, CustomStringConvertible {
    /// The kind in lower case, such as `replicaset`.
    package let kind: String
    package let name: String
    private let namespace: String?

    /// Parses a kind and a name; nil if that fails. If `usual` is given, the kind may be omitted.
    package init?(_ words: [String], namespace: String?, usual: Item.Kind? = nil) {
        var parts = words.flatMap { $0.split(separator: "/") }.map(String.init)
        if let usual, parts.count == 1 { parts.insert(usual.rawValue, at: 0) }
        guard parts.count == 2 else { return nil }
        let word = parts[0].prefix { $0 != "." }.lowercased()
        kind = ResourceCatalog.shared.resource(called: word)?.kind.lowercased() ?? word
        name = parts[1]
        self.namespace = namespace
    }

    package var description: String { "\(kind)/\(name)" }

    /// Finds the object, which may have been deleted recently. An existing object is preferred to a deleted one. If no
    /// namespace is given, an object in `default` is preferred to objects in other namespaces.
    package func subject(in reader: ClusterReader) -> History.Subject? {
        let kinds = [kind] + customKinds(in: reader)
        func fits(_ subject: History.Subject) -> Bool {
            subject.name == name && kinds.contains(subject.kind.lowercased())
                && (namespace == nil || subject.namespace == namespace || subject.namespace.isEmpty)
        }
        let existing = present(in: reader).filter(fits)
        return existing.first { $0.namespace == "default" } ?? existing.first
            ?? reader.history.entries.lazy.compactMap(\.write?.subject).last(where: fits)
    }

    /// Whether this name exists in several namespaces, and the user has not specified a namespace.
    package func isAmbiguous(in reader: ClusterReader) -> Bool {
        namespace == nil && present(in: reader).count { $0.name == name } > 1
    }

    private func present(in reader: ClusterReader) -> [History.Subject] {
        ResourceCatalog.shared.resource(called: kind).map { reader.items($0).map(\.subject) } ?? []
    }

    /// Whether the object exists now.
    package func exists(in reader: ClusterReader) -> Bool {
        subject(in: reader).flatMap(reader.item) != nil
    }

    /// Returns the kinds that match the user's plural or short name. For example, `cert` gives `certificate`.
    private func customKinds(in reader: ClusterReader) -> [String] {
        let definitions = ResourceCatalog.shared.resource(called: "customresourcedefinitions")
        return (definitions.map { reader.items($0) } ?? []).compactMap { $0.spec["names"] }
            .filter { ([$0.text("plural")] + $0.texts("shortNames")).contains(kind) }
            .map { $0.text("kind").lowercased() }
    }
}
