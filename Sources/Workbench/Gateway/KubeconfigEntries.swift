import API

/// The clusters, contexts and users of a kubeconfig. Adds and removes Kubarium's own entries.
struct KubeconfigEntries {
    enum Kind: String, CaseIterable {
        case cluster, context, user

        var list: String { rawValue + "s" }

        /// The fields that Kubarium writes, and the fields that conflict with them.
        fileprivate var ownFields: Set<String> {
            switch self {
            case .cluster:
                [
                    "server", "certificate-authority-data", "certificate-authority",
                    "insecure-skip-tls-verify",
                ]
            case .context: ["cluster", "user"]
            case .user:
                ["client-certificate-data", "client-key-data", "client-certificate", "client-key"]
            }
        }
    }

    private(set) var value: Value

    /// The name of the kubeconfig extension that records the previous context. kubectl preserves extensions.
    private static let note = "kubarium"
    /// The extension's field with the name of the earlier context.
    private static let earlierField = "previous-context"

    init(_ value: Value) { self.value = value }

    /// Merges the entries of `own`, a kubeconfig with one context, and makes that context current.
    mutating func merge(_ own: Value) {
        let context = own.text("current-context")
        let current = value.text("current-context")
        let earlier = current == context ? earlierContext(of: context) : current
        for name in ["apiVersion", "kind"] where value[name] == nil { value[name] = own[name] }
        for kind in Kind.allCases {
            for entry in own.list(kind.list) {
                var fields = entry[kind.rawValue] ?? [:]
                for (field, set) in self[kind, entry.text("name")]?.object ?? Object() {
                    let isOtherUser =
                        kind == .context && field == "user" && self[.user, set.string ?? ""] != nil
                    if isOtherUser || !kind.ownFields.contains(field) { fields[field] = set }
                }
                self[kind, entry.text("name")] = fields
            }
        }
        setEarlierContext(earlier, of: context)
        value["current-context"] = .string(context)
    }

    /// See `KubeconfigFile.withdraw`.
    mutating func withdraw(_ context: String, isDead: Bool) {
        guard let fields = self[.context, context] else { return }
        let earlier = earlierContext(of: context)
        setEarlierContext("", of: context)
        // Update the contexts of later runs, so that those runs do not restore this context when they exit.
        for other in value.list("contexts").map({ $0.text("name") })
        where earlierContext(of: other) == context {
            setEarlierContext(earlier, of: other)
        }
        if value.text("current-context") == context, isDead || !earlier.isEmpty {
            value["current-context"] = .string(self[.context, earlier] == nil ? "" : earlier)
        }
        // Kubarium uses the same name for a session's cluster, user and context entries.
        let users = value.list("contexts").count {
            $0["context"]["cluster"].string == context || $0["context"]["user"].string == context
        }
        let isUntouched = Kind.allCases.allSatisfy { kind in
            self[kind, context]?.object?.names.allSatisfy(kind.ownFields.contains) ?? true
        }
        guard isDead, users == 1, isUntouched, fields.text("user") == context else { return }
        for kind in Kind.allCases { self[kind, context] = nil }
    }

    /// The fields of an entry.
    private subscript(kind: Kind, name: String) -> Value? {
        get { value.list(kind.list).first { $0.text("name") == name }?[kind.rawValue] }
        set {
            var entries = value.list(kind.list)
            let place = entries.firstIndex { $0.text("name") == name }
            let entry: [Value] =
                newValue.map { [.object(Object([(kind.rawValue, $0), ("name", .string(name))]))] }
                ?? []
            entries.replaceSubrange(
                place.map { $0..<$0 + 1 } ?? entries.count..<entries.count, with: entry)
            value[kind.list] = .array(entries)
        }
    }

    /// The context that was current before `context`; empty if none is recorded.
    private func earlierContext(of context: String) -> String {
        let note = self[.context, context]?.list("extensions").first {
            $0.text("name") == Self.note
        }
        return note?["extension"]?.text(Self.earlierField) ?? ""
    }

    private mutating func setEarlierContext(_ earlier: String, of context: String) {
        guard var fields = self[.context, context], earlier != earlierContext(of: context) else {
            return
        }
        var extensions = fields.list("extensions").filter { $0.text("name") != Self.note }
        if !earlier.isEmpty {
            extensions.append([
                "extension": [Self.earlierField: .string(earlier)], "name": .string(Self.note),
            ])
        }
        fields["extensions"] = extensions.isEmpty ? nil : .array(extensions)
        self[.context, context] = fields
    }
}
