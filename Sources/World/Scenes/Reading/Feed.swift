import API
import Diagnosis
import Encoding
import Machine
import Phrases
import Simulation

/// A variable, a file or a mount of a container, together with the source from which the kubelet gets it.
struct Feed {
    /// What the container gets.
    enum Target: Hashable {
        case variable
        case file(folder: String)
        case mount
    }

    static let accountPath = "/var/run/secrets/kubernetes.io/serviceaccount"

    /// A field of the pod, as the manifest names it, or another object.
    let source: String
    let target: Target
    let name: String
    /// Whether `source` is a field of the pod.
    var isField = true
    /// The value in the running container, line by line. Nil if the container is not running, or for a Secret.
    var lines: [String]?
    /// Whether the field's value has changed since the container received it.
    var isStale = false

    /// The name, which for a file includes its folder.
    var path: String { if case .file(let folder) = target { folder + "/" + name } else { name } }

    /// Returns the container's variables that have a source, then its Downward API files, then its other mounts.
    static func all(of container: Value, _ process: Process?, _ pod: Item) -> [Feed] {
        let mounts = container.list("volumeMounts").filter { $0.text("mountPath") != accountPath }
            .compactMap { mount in
                pod.spec["volumes"]?.item(where: "name", is: mount.text("name")).map { volume in
                    let items = ([volume] + (volume["projected"]?.list("sources") ?? [])).flatMap {
                        $0["downwardAPI"]?.list("items") ?? []
                    }
                    return (path: mount.text("mountPath"), volume: volume, items: items)
                }
            }
        return container.list("env").compactMap { variable($0, of: container, process, pod) }
            + mounts.flatMap { mount in mount.items.map { file($0, in: mount.path, process, pod) } }
            + mounts.filter(\.items.isEmpty).map { path, volume, _ in
                let type = volume.object?.names.first { $0 != "name" } ?? ""
                let name = ["claimName", "secretName", "name", "path"].lazy.compactMap {
                    volume[type][$0].string
                }.first
                return Feed(
                    source: "\(type) \(name ?? volume.text("name"))", target: .mount, name: path,
                    isField: false)
            }
    }

    /// The variables that `envFrom` takes from ConfigMaps and Secrets. A missing object is listed as `*`.
    static func imported(
        by container: Value, _ process: Process?, _ pod: Item, _ reader: ClusterReader
    ) -> [Feed] {
        container.list("envFrom").flatMap { source in
            let isSecret = source["secretRef"] != nil
            let subject = History.Subject(
                kind: isSecret ? Secret.kind : ConfigMap.kind, namespace: pod.namespace,
                name: (source["secretRef"] ?? source["configMapRef"])?.text("name") ?? "")
            return (reader.item(subject)?.value["data"].stringMap?.keys.sorted() ?? ["*"]).map {
                key in
                let name = source.text("prefix") + key
                return Feed(
                    source: "\(subject): \(key)", target: .variable, name: name, isField: false,
                    lines: isSecret ? nil : process?.environment[name].map { [$0] })
            }
        }
    }

    /// If `source` names a single label or annotation, returns its value in `pod`. Otherwise returns nil.
    func single(in pod: Item) -> String? {
        source.wholeMatch(of: /metadata\.(labels|annotations)\['(.*)'\]/).map {
            pod.metadata.value[String($0.1)][String($0.2)].string ?? ""
        }
    }

    /// The field's value in `pod`, as the kubelet would write it; nil for a resource or another object.
    func wanted(in pod: Item) -> [String]? {
        if let single = single(in: pod) { return [single] }
        let field = source.parts(between: ".").reduce(Optional(pod.value)) { $0[$1] }
        return field.string.map { [$0] }
            ?? field.stringMap.map {
                Self.ordered($0.map { "\($0)=\(GoText.quoted($1))" }.sorted())
            }
    }

    /// Sorts prefixed keys last, because those keys are usually added by the cluster.
    private static func ordered(_ lines: [String]) -> [String] {
        let isAdded = { (line: String) in line.prefix { $0 != "=" }.contains("/") }
        return lines.filter { !isAdded($0) } + lines.filter(isAdded)
    }

    /// Returns the field from which a variable or a file takes its value.
    private static func field(of reference: Value, in pod: Item, container: String?) -> String? {
        if let path = reference["fieldRef"]?.text("fieldPath") { return path }
        guard let resource = reference["resourceFieldRef"] else { return nil }
        let owner = resource["containerName"].string ?? container ?? ""
        let amount = resource.text("resource").splitOnce(".").flatMap { group, name in
            pod.containers.first { $0.text("name") == owner }["resources"][group][name].string
        }
        let divisor =
            resource["divisor"].string.flatMap { $0 == "0" || $0 == "1" ? nil : " / " + $0 } ?? ""
        return (container == owner ? "" : owner + ": ") + resource.text("resource")
            + (amount.map { " " + $0 } ?? "") + divisor
    }

    private static func variable(
        _ variable: Value, of container: Value, _ process: Process?, _ pod: Item
    ) -> Feed? {
        guard let source = variable["valueFrom"] else { return nil }
        let name = variable.text("name")
        let lines = process?.environment[name].map { [$0] }
        if let key = source["secretKeyRef"] {
            return Feed(
                source: "secret/\(key.text("name")): \(key.text("key"))", target: .variable,
                name: name, isField: false)
        }
        if let key = source["configMapKeyRef"] {
            return Feed(
                source: "configmap/\(key.text("name")): \(key.text("key"))", target: .variable,
                name: name, isField: false, lines: lines)
        }
        guard let field = field(of: source, in: pod, container: container.text("name")) else {
            return nil
        }
        var feed = Feed(source: field, target: .variable, name: name, lines: lines)
        if let now = feed.single(in: pod), let lines { feed.isStale = [now] != lines }
        return feed
    }

    private static func file(_ item: Value, in folder: String, _ process: Process?, _ pod: Item)
        -> Feed
    {
        var feed = Feed(
            source: field(of: item, in: pod, container: nil) ?? "", target: .file(folder: folder),
            name: item.text("path"))
        guard let text = process?.files.text(folder + "/" + feed.name) else { return feed }
        let lines = ordered(text.parts(between: "\n"))
        let isMap = ["metadata.labels", "metadata.annotations"].contains(feed.source)
        feed.lines = lines
        feed.isStale =
            feed.single(in: pod).map { $0 != text }
            ?? (isMap && feed.wanted(in: pod)?.allSatisfy(lines.contains) == false)
        return feed
    }
}
