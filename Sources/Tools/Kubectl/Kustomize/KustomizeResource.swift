import API

/// One object of a kustomization, together with its earlier names.
struct KustomizeResource {
    var value: Value
    /// The object's earlier names, by which patches may still refer to it.
    private(set) var formerNames: [String] = []
    private var formerNamespaces: [String] = []
    /// Whether the last build step appends a hash of the object's data to its name.
    var needsHash = false

    init(_ value: Value) { self.value = value }

    var kind: String { value.text("kind") }
    var type: GroupVersionKind {
        GroupVersionKind(apiVersion: value.text("apiVersion"), kind: kind)
    }
    var namespace: String {
        get { value["metadata"]["namespace"].string ?? "" }
        set {
            formerNamespaces = namespaces
            value["metadata"]["namespace"] = .string(newValue)
        }
    }
    var isNamespaced: Bool { ResourceCatalog.shared.resource(of: type)?.isNamespaced != false }

    /// The ID as Kustomize's messages show it: `Deployment.v1.apps/web.[noNs]`.
    var id: String {
        let version = type.version.isEmpty ? "[noVer]" : type.version
        let group = type.group.isEmpty ? "[noGrp]" : type.group
        return "\(kind).\(version).\(group)/\(name).\(namespace.isEmpty ? "[noNs]" : namespace)"
    }
    private var namespaces: [String] {
        formerNamespaces + [namespace.isEmpty ? "default" : namespace]
    }
    var names: [String] { formerNames + [name] }

    var name: String {
        get { value["metadata"]["name"].string ?? "" }
        set {
            formerNames = names
            value["metadata"]["name"] = .string(newValue)
        }
    }

    /// Whether `other`, a patch or a generated object, refers to this object.
    func isNamed(by other: KustomizeResource) -> Bool {
        type == other.type && names.contains(other.name)
            && (!isNamespaced || other.namespaces.contains(where: namespaces.contains))
    }

    /// Whether the `target` of a patch selects it.
    func isSelected(by target: Value) -> Bool {
        let fields = [
            "group": [type.group], "version": [type.version], "kind": [kind], "name": names,
            "namespace": namespaces,
        ]
        return fields.allSatisfy { field, own in
            target.text(field).isEmpty
                || (try? LinearPattern(whole: target.text(field))).map {
                    own.contains(where: $0.matches)
                } == true
        }
            && ["label", "annotation"].allSatisfy {
                (try? Selector(parsing: target.text($0 + "Selector")))?.matches(
                    value["metadata"][$0 + "s"].stringMap ?? [:]) == true
            }
    }

    /// Adds labels or annotations, as `field` says.
    mutating func add(
        _ pairs: Value?, as field: String, toTemplates: Bool, toSelectors: Bool = false
    ) {
        guard let pairs, pairs.object?.isEmpty == false else { return }
        func add(to map: inout Value?) { map = map?.overlaid(with: pairs) ?? pairs }
        add(to: &value["metadata"][field])
        guard toTemplates || toSelectors, Schema.shared.type(of: type) != nil else { return }
        value.editObjects { key, object in
            if ["template", "jobTemplate"].contains(key)
                || key == "volumeClaimTemplates" && field == "labels"
            {
                add(to: &object["metadata"][field])
            }
            if toSelectors, ["selector", "podSelector", "labelSelector"].contains(key),
                object["matchLabels"] != nil
            {
                add(to: &object["matchLabels"])
            }
        }
        guard toSelectors else { return }
        if ["Service", "ReplicationController"].contains(kind) {
            add(to: &value["spec"]["selector"])
        }
        if type.group == "apps" { add(to: &value["spec"]["selector"]["matchLabels"]) }
    }

    /// Applies one entry of `images`, whose `name` is a regular expression.
    mutating func setImage(_ rule: Value) {
        let pattern = try? LinearPattern(whole: rule.text("name") + "(:[^@/]*)?(@sha256:.*)?")
        let version = [(":", rule.text("newTag")), ("@", rule.text("digest"))].filter {
            !$1.isEmpty
        }.map(+).joined()
        value.editObjects { key, container in
            let image = container.text("image")
            guard ["containers", "initContainers"].contains(key), pattern?.matches(image) == true
            else { return }
            // A colon before the last slash belongs to the registry's port.
            let start = image.lastIndex(of: "/") ?? image.startIndex
            let end = image[start...].firstIndex { ":@".contains($0) } ?? image.endIndex
            container["image"] = .string(
                (rule["newName"].string ?? String(image[..<end]))
                    + (version.isEmpty ? String(image[end...]) : version))
        }
    }
}

extension Value {
    /// Calls `body` for each object in the tree. `key` names the field that holds the object or the list it is in.
    mutating func editObjects(under key: String = "", _ body: (_ key: String, inout Value) -> Void)
    {
        if var items = array {
            for index in items.indices { items[index].editObjects(under: key, body) }
            self = .array(items)
        } else if let object {
            for var member in object where member.value.string == nil {
                member.value.editObjects(under: member.name, body)
                self[member.name] = member.value
            }
            body(key, &self)
        }
    }
}
