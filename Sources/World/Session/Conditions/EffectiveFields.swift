package import API
package import Cluster
import Encoding

/// Adds computed fields to an object, so that one `Setting` accepts all equivalent ways to write a field.
///
/// | field | content |
/// | --- | --- |
/// | a container's `commandLine` | `command` and `args`, joined by blanks |
/// | a container's `env` | also one item for each key that `envFrom` brings |
/// | a container's `mounts` | each mount with the source of its volume; with `subPath`, also for the folder |
/// | a container's `resources.requests` | also each limit that has no request |
/// | a container's `securityContext` | also what the pod's sets; and the pod's also has what all containers set |
/// | `maxSurge`, `maxUnavailable` | a percentage, and also the number of pods that it means |
/// | a probe's `port` | the number, in place of a name |
/// | a pod's `requiredNodeLabels` | what `nodeSelector`, a required node affinity or `nodeName` demands |
/// | a toleration's `value` and `effect` | any value, if the toleration leaves the field open |
/// | a Secret's `data` | the decoded texts |
/// | a pod's `sources` | the `kind` and `name` of each ConfigMap and Secret that its containers use in any way |
package struct EffectiveFields {
    private let cluster: Cluster
    private let namespace: String
    private let object: Value

    /// A wildcard that matches any expected value.
    static let anyValue: Value = "(any)"

    package init(of object: Value, in cluster: Cluster) {
        self.cluster = cluster
        self.object = object
        namespace = object["metadata"]["namespace"].string ?? ""
    }

    /// The object with its effective fields.
    package var value: Value {
        var value = withPodSpecs(object)
        for (key, roundsUp) in [("maxSurge", true), ("maxUnavailable", false)] {
            guard let limit = object["spec"]["strategy"]["rollingUpdate"][key].string,
                let pods = IntOrString.string(limit).scaled(
                    to: object["spec"]["replicas"].int ?? 1, roundsUp: roundsUp)
            else { continue }
            value["spec"]?["strategy"]?["rollingUpdate"]?[key] = [
                .string(limit), Value(count: pods),
            ]
        }
        if object["type"] != nil, let data = object["data"].stringMap {
            value["data"] = Value(
                stringMap: data.mapValues {
                    String(decoding: Base64.decode($0) ?? [], as: UTF8.self)
                })
        }
        return value
    }

    private func withPodSpecs(_ value: Value) -> Value {
        if value["containers"] != nil { return podSpec(value) }
        var value = value
        for key in ["spec", "template", "jobTemplate"] { value[key] = value[key].map(withPodSpecs) }
        return value
    }

    private func podSpec(_ original: Value) -> Value {
        var spec = original
        for list in ["containers", "initContainers"] where spec[list] != nil {
            spec[list] = .array(original.list(list).map { container($0, of: original) })
        }
        let contexts = spec.list("containers").map { $0["securityContext"] }
        let common = (contexts.first?.object ?? Object()).keeping { key in
            contexts.allSatisfy { $0[key] == contexts[0][key] }
        }
        if !common.isEmpty {
            spec["securityContext"] = Value.object(common).overlaid(
                with: spec["securityContext"] ?? [:])
        }
        spec["sources"] = .array(
            (spec.list("containers") + spec.list("initContainers")).flatMap(Self.sources))
        spec["tolerations"] = .array(
            original.list("tolerations").map { toleration in
                var open: Value = ["effect": Self.anyValue]
                if toleration["operator"] == "Exists" { open["value"] = Self.anyValue }
                return open.overlaid(with: toleration)
            })
        let labels = requiredNodeLabels(of: original)
        if !labels.isEmpty { spec["requiredNodeLabels"] = Value(stringMap: labels) }
        return spec
    }

    private static func sources(of container: Value) -> [Value] {
        let uses = container.list("env").compactMap { $0["valueFrom"] } + container.list("mounts")
        return (uses + uses.flatMap { $0["projected"]?.list("sources") ?? [] }).flatMap { use in
            (use.object ?? Object()).compactMap { key, reference -> Value? in
                guard let name = reference["name"] ?? reference["secretName"],
                    name != "kube-root-ca.crt"
                else { return nil }
                return ["kind": key.hasPrefix("secret") ? "Secret" : "ConfigMap", "name": name]
            }
        }
    }

    private func requiredNodeLabels(of spec: Value) -> [String: String] {
        var labels = spec["nodeSelector"].stringMap ?? [:]
        let required = spec["affinity"]["nodeAffinity"][
            "requiredDuringSchedulingIgnoredDuringExecution"]
        if let terms = required["nodeSelectorTerms"].array, terms.count == 1 {
            for term in terms[0].list("matchExpressions")
            where term["operator"] == "In" && term.texts("values").count == 1 {
                labels[term.text("key")] = term.texts("values")[0]
            }
        }
        // Ignore a `nodeName` that the scheduler has set. Such a field has no entry in `managedFields`.
        let managers = object["metadata"]?.list("managedFields") ?? []
        let isWritten =
            object["spec"]["containers"] == nil
            || managers.contains { $0["fieldsV1"]["f:spec"]["f:nodeName"] != nil }
        if isWritten, let node = spec["nodeName"].string { labels["kubernetes.io/hostname"] = node }
        return labels
    }

    private func container(_ original: Value, of spec: Value) -> Value {
        var container = original
        let words = original.texts("command") + original.texts("args")
        if !words.isEmpty { container["commandLine"] = .string(words.joined(separator: " ")) }
        container["env"] = .array(
            original.list("env") + original.list("envFrom").flatMap(variables))
        container["mounts"] = .array(original.list("volumeMounts").flatMap { mounts($0, of: spec) })
        if let limits = original["resources"]["limits"] {
            container["resources"]?["requests"] = limits.overlaid(
                with: original["resources"]["requests"] ?? [:])
        }
        if let inherited = spec["securityContext"], inherited != [:] {
            container["securityContext"] = inherited.overlaid(
                with: original["securityContext"] ?? [:])
        }
        for probe in ["livenessProbe", "readinessProbe", "startupProbe"] {
            for action in ["httpGet", "tcpSocket"] {
                guard let name = original[probe][action]["port"].string else { continue }
                let declared = original["ports"]?.item(where: "name", is: name)
                container[probe]?[action]?["port"] = declared["containerPort"]
            }
        }
        return container
    }

    /// Returns the items of `env` that have the same effect as `source`, an item of `envFrom`.
    package func variables(from source: Value) -> [Value] {
        let kind = source["secretRef"] == nil ? "configMap" : "secret"
        let name = source[kind + "Ref"]["name"].string ?? ""
        let data = ResourceCatalog.shared.resource(called: kind.lowercased()).flatMap {
            cluster.cachedObject($0, namespace: namespace, name: name)
        }["data"]
        return (data.object?.names ?? []).map { key in
            var reference: Value = [:]
            reference[kind + "KeyRef"] = ["name": .string(name), "key": .string(key)]
            return ["name": .string(source.text("prefix") + key), "valueFrom": reference]
        }
    }

    /// Returns the items of `mounts` for `mount`, an item of `volumeMounts` in the pod with `spec`.
    package func mounts(_ mount: Value, of spec: Value) -> [Value] {
        // A StatefulSet's pod gets a volume for each of its claim templates.
        let volume =
            spec["volumes"]?.item(where: "name", is: mount.text("name"))
            ?? ["persistentVolumeClaim": [:]]
        var whole = mount.overlaid(with: volume)
        let path = mount.text("mountPath").droppingSuffix("/")
        whole["name"] = nil
        whole["mountPath"] = .string(path)
        var folder = whole
        folder["mountPath"] = .string(path.droppingSuffix("/" + mount.text("subPath")))
        return folder == whole ? [whole] : [whole, folder]
    }
}
