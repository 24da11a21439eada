import API

/// One object of a kustomization, with the names that it has had.
struct KustomizeResource {
    var value: Value
    /// Patches may still call it by one of these.
    private(set) var formerNames: [String] = []
    /// Whether a hash of its data is appended to its name at the end.
    var needsHash = false

    init(_ value: Value) { self.value = value }

    var kind: String { value.text("kind") }
    var type: GroupVersionKind {
        GroupVersionKind(apiVersion: value.text("apiVersion"), kind: kind)
    }
    var namespace: String { value["metadata"]["namespace"].string ?? "" }
    var id: String { "\(kind)/\(name).\(namespace.isEmpty ? "[noNs]" : namespace)" }
    var names: [String] { formerNames + [name] }

    var name: String {
        get { value["metadata"]["name"].string ?? "" }
        set { (formerNames, value["metadata"]["name"]) = (names, .string(newValue)) }
    }

    /// Whether `other`, a patch or a generated object, stands for this one.
    func isNamed(by other: KustomizeResource) -> Bool {
        kind == other.kind && names.contains(other.name)
            && (other.namespace.isEmpty || ["", other.namespace].contains(namespace))
    }

    /// Whether the `target` of a patch selects it.
    func isSelected(by target: Value) -> Bool {
        let fields = [
            "group": [type.group], "version": [type.version], "kind": [kind], "name": names,
            "namespace": [namespace.isEmpty ? "default" : namespace],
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

    /// Applies one entry of `images`.
    mutating func setImage(_ rule: Value) {
        value.editObjects { key, container in
            let (image, name) = (container.text("image"), rule.text("name"))
            guard ["containers", "initContainers"].contains(key),
                [name + ":", name + "@"].contains(where: (image + ":").hasPrefix)
            else { return }
            let version = [(":", rule.text("newTag")), ("@", rule.text("digest"))].filter {
                !$1.isEmpty
            }.map(+).joined()
            container["image"] = .string(
                (rule["newName"].string ?? name)
                    + (version.isEmpty ? String(image.dropFirst(name.count)) : version))
        }
    }
}

extension Value {
    /// Calls `body` for each object in the tree, with the name of the member that holds it or its list.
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
