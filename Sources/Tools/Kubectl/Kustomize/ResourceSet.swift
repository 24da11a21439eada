import API

/// The objects of a kustomization, and the changes that concern several of them.
struct ResourceSet {
    private(set) var resources: [KustomizeResource] = []

    /// The references by parent field name. Each gives a field that names an object, and that object's kind.
    private static let references: [String: [(field: String, kind: String)]] = {
        var table = [
            "secret": [("secretName", "Secret"), ("name", "Secret")],
            "tls": [("secretName", "Secret")],
            "persistentVolumeClaim": [("claimName", "PersistentVolumeClaim")],
            "service": [("name", "Service")],
            "spec": [
                ("serviceAccountName", "ServiceAccount"), ("serviceName", "Service"),
                ("volumeName", "PersistentVolume"), ("storageClassName", "StorageClass"),
                ("priorityClassName", "PriorityClass"),
            ],
        ]
        for key in ["configMap", "configMapRef", "configMapKeyRef"] {
            table[key] = [("name", "ConfigMap")]
        }
        for key in ["secretRef", "secretKeyRef", "imagePullSecrets"] {
            table[key] = [("name", "Secret")]
        }
        // These references have their own `kind` field.
        for key in ["roleRef", "subjects", "scaleTargetRef"] { table[key] = [("name", "")] }
        return table
    }()

    /// Kinds that others depend on come first.
    private static let order = [
        "Namespace", "ResourceQuota", "StorageClass", "CustomResourceDefinition", "ServiceAccount",
        "Role", "ClusterRole", "RoleBinding", "ClusterRoleBinding", "ConfigMap", "Secret",
        "Endpoints", "Service", "LimitRange", "PriorityClass", "PersistentVolume",
        "PersistentVolumeClaim", "Deployment", "StatefulSet", "CronJob", "PodDisruptionBudget",
    ]

    mutating func add(_ more: [KustomizeResource]) throws(KubectlError) {
        var known = Set(resources.map(\.id))
        for resource in more {
            guard !resource.kind.isEmpty, !resource.name.isEmpty else {
                throw .message("missing kind or metadata.name in object \(resource.id)")
            }
            guard known.insert(resource.id).inserted else {
                throw .message("may not add resource with an already registered id: \(resource.id)")
            }
        }
        resources += more
    }

    /// Merges generated data into the existing object of the same name. If `keepsData` is false, replaces the data.
    mutating func absorb(_ generated: KustomizeResource, keepsData: Bool) throws(KubectlError) {
        guard let index = resources.firstIndex(where: { $0.isNamed(by: generated) }) else {
            throw .message("id \(generated.id) does not exist; cannot merge or replace")
        }
        var change = generated.value
        change["metadata"]["name"] = nil
        if !keepsData { resources[index].value["data"] = nil }
        resources[index].value = resources[index].value.overlaid(with: change)
        if !generated.needsHash { resources[index].needsHash = false }
    }

    /// Applies a JSON patch or a strategic merge patch. The latter may name its own target.
    mutating func apply(_ patch: Value, to target: Value?) throws(KubectlError) {
        let named = KustomizeResource(patch)
        let chosen = resources.indices.filter {
            target.map(resources[$0].isSelected) ?? resources[$0].isNamed(by: named)
        }
        guard target != nil || chosen.count == 1 else {
            throw .message(
                patch.array == nil
                    ? "no resource matches strategic merge patch \"\(named.id)\"; failed to find unique target for patch \(named.id)"
                    : "must specify a target for JSON patch")
        }
        var body = patch
        if body.object != nil {
            body["apiVersion"] = nil
            body["kind"] = nil
            body["metadata"]["name"] = nil
            body["metadata"]["namespace"] = nil
        }
        for index in chosen.reversed() {
            if patch["$patch"] == "delete" {
                resources.remove(at: index)
                continue
            }
            let type = Schema.shared.type(of: resources[index].type)
            let form =
                patch.array != nil
                ? MediaType.jsonPatch
                : type == nil ? MediaType.mergePatch : MediaType.strategicMergePatch
            if form == MediaType.strategicMergePatch {
                try Self.checkLists(of: resources[index].value, in: body)
            }
            do {
                resources[index].value = try Patch(mediaType: form, body: body).apply(
                    to: resources[index].value, type: type, in: Schema.shared)
                if form == MediaType.strategicMergePatch {
                    resources[index].value = Self.ordered(resources[index].value, as: body)
                }
            } catch { throw .message("cannot patch \(resources[index].id): \(error.message)") }
        }
    }

    /// - Throws: If `patch` has an object where `value` has a list. This happens if a list item's dash is missing.
    private static func checkLists(of value: Value, in patch: Value) throws(KubectlError) {
        for (name, part) in patch.object ?? Object() where part.object != nil {
            guard value[name].array == nil else {
                throw .message(
                    "wrong node kind: expected SequenceNode but got MappingNode: \(name) is a list")
            }
            try checkLists(of: value[name] ?? [:], in: part)
        }
    }

    /// Kustomize moves the items that a patch names to the front of their list.
    private static func ordered(_ value: Value, as patch: Value) -> Value {
        var result = value
        if var rest = value.array {
            let named = (patch.array ?? []).compactMap { item -> Value? in
                guard
                    let key = ["mountPath", "containerPort", "port", "name"].first(where: {
                        item[$0] != nil
                    }), let index = rest.firstIndex(where: { $0[key] == item[key] })
                else { return nil }
                return ordered(rest.remove(at: index), as: item)
            }
            return .array(named + rest)
        }
        for (name, part) in patch.object ?? Object() where value.object != nil {
            result[name] = value[name].map { ordered($0, as: part) }
        }
        return result
    }

    /// Applies the fields of a kustomization that change all its objects.
    mutating func transform(as file: Value) throws(KubectlError) {
        if let namespace = file["namespace"].string, !namespace.isEmpty { move(to: namespace) }
        rename {
            ["Namespace", "CustomResourceDefinition", "APIService"].contains($0.kind)
                ? $0.name : file.text("namePrefix") + $0.name + file.text("nameSuffix")
        }
        for index in resources.indices {
            for entry in file.list("labels") {
                resources[index].add(
                    entry["pairs"], as: "labels", toTemplates: entry["includeTemplates"] == true,
                    toSelectors: entry["includeSelectors"] == true)
            }
            resources[index].add(
                file["commonLabels"], as: "labels", toTemplates: true, toSelectors: true)
            resources[index].add(file["commonAnnotations"], as: "annotations", toTemplates: true)
            for rule in file.list("images") { resources[index].setImage(rule) }
        }
        for entry in file.list("replicas") {
            let kinds = ["Deployment", "ReplicaSet", "ReplicationController", "StatefulSet"]
            let chosen = resources.indices.filter {
                kinds.contains(resources[$0].kind)
                    && resources[$0].names.contains(entry.text("name"))
            }
            if chosen.isEmpty {
                throw .message("replicas: there is no workload named \(entry.text("name"))")
            }
            for index in chosen { resources[index].value["spec"]["replicas"] = entry["count"] ?? 0 }
        }
    }

    var finished: [Value] {
        var set = self
        set.rename { $0.needsHash ? "\($0.name)-\(DataHash.hash($0.value, ""))" : $0.name }
        func key(_ resource: KustomizeResource) -> (Int, String, String, String, String) {
            let rank =
                Self.order.firstIndex(of: resource.kind)
                ?? (resource.kind.hasSuffix("WebhookConfiguration") ? .max : Self.order.count)
            return (
                rank, resource.type.group.isEmpty ? "~" : resource.type.group, resource.kind,
                resource.namespace, resource.name
            )
        }
        return set.resources.sorted { key($0) < key($1) }.map(\.value)
    }

    private mutating func move(to namespace: String) {
        let accounts =
            resources.filter { $0.kind == "ServiceAccount" }.flatMap(\.names) + ["default"]
        for index in resources.indices {
            if resources[index].kind == "Namespace" { resources[index].name = namespace }
            if resources[index].isNamespaced { resources[index].namespace = namespace }
            resources[index].value.editObjects { key, subject in
                if key == "subjects", subject["kind"] == "ServiceAccount",
                    accounts.contains(subject.text("name"))
                {
                    subject["namespace"] = .string(namespace)
                }
            }
        }
    }

    /// Renames objects, and updates the references to their current or former names.
    private mutating func rename(_ newName: (KustomizeResource) -> String) {
        var renamed: [[String]: String] = [:]
        for (index, old) in resources.enumerated() {
            let new = newName(old)
            for namespace in [old.namespace, ""] {
                for name in old.names
                where name == old.name || renamed[[old.kind, namespace, name]] == nil {
                    renamed[[old.kind, namespace, name]] = new
                }
            }
            if new != old.name { resources[index].name = new }
        }
        for (index, holder) in resources.enumerated() {
            func current(_ name: String, _ kinds: [String]) -> Value? {
                kinds.flatMap { kind in
                    [holder.namespace, ""].compactMap { renamed[[kind, $0, name]] }
                }.first.map(Value.string)
            }
            resources[index].value.editObjects { key, reference in
                for (field, kind) in Self.references[key] ?? [] {
                    let kinds = [kind.isEmpty ? reference.text("kind") : kind]
                    if let name = current(reference.text(field), kinds) {
                        reference[field] = name
                    }
                }
                if key == "rules", reference["resourceNames"] != nil {
                    reference["resourceNames"] = .array(
                        reference.texts("resourceNames").map {
                            current($0, ["ConfigMap", "Secret"]) ?? .string($0)
                        })
                }
            }
        }
    }
}
