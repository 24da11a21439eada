import API
import Cluster
import Encoding
import Labs
import Session
import Simulation
import Transcript

/// A field of an object that a command has read, and whose value is in its output.
struct ShownValue: Equatable {
    let reference: FieldReference
    /// As requests name it: `pods`.
    let resource: String

    /// How many objects of one list are looked at.
    private static let mostObjects = 20

    /// All such fields of the objects that `result` has asked the API server for.
    static func all(in result: ConsoleResult, of cluster: Cluster) -> [ShownValue] {
        var values: [ShownValue] = []
        for case .request(let request) in result.record.ownEffects.map(\.action)
        where ["get", "list"].contains(request.verb) && request.status == 200
            && request.resource != "events"
        {
            guard let resource = ResourceCatalog.shared.resource(called: request.resource) else {
                continue
            }
            let objects = cluster.cachedObjects(resource, namespace: request.namespace).filter {
                request.name.isEmpty || $0["metadata"]?.text("name") == request.name
            }
            for object in objects.prefix(mostObjects) {
                let (name, namespace) = (
                    object["metadata"]?.text("name") ?? "", object["metadata"]["namespace"].string
                )
                let shown = ChangedFields.fields(of: object, at: "").filter { field in
                    field.value != name && !field.path.hasPrefix(".metadata.managedFields")
                        && result.output.contains {
                            Fact.shows($0, field.value.parts(between: " ", omittingEmpty: true))
                        }
                }
                values += shown.map {
                    ShownValue(
                        reference: FieldReference(
                            kind: resource.kind.lowercased(), name: name,
                            namespace: namespace ?? "default", path: $0.path),
                        resource: resource.name)
                }
            }
        }
        return values
    }

    /// What a task may call the fields that learners are most often sent to find, the likeliest first.
    private static let usualFields: [(path: String, words: Set<String>)] = [
        (".status.podIP", ["address", "ip", "地址"]), (".spec.clusterIP", ["address", "ip", "地址"]),
        (".spec.nodeName", ["node", "where", "节点"]),
        (".status.phase", ["phase", "status", "state", "状态", "阶段"]),
    ]

    /// The value that `task` asks for. It is a guess if the task names none of `values`, or several.
    static func choose(among values: [ShownValue], for task: String) -> (
        value: ShownValue, isGuess: Bool
    )? {
        let words = Set(
            task.lowercased().matches(of: /[a-z0-9]+(?:-[a-z0-9]+)*/).map { String($0.output) })
        let own = values.filter { words.contains($0.reference.name) }
        let values = own.isEmpty ? values : own
        let usual = usualFields.flatMap { field in
            values.filter { $0.reference.path == field.path }.map { value in
                (
                    value: value,
                    isNamed: field.words.contains {
                        $0.allSatisfy(\.isASCII) ? words.contains($0) : task.contains($0)
                    }
                )
            }
        }
        let byKey = values.filter { value in
            let key = value.reference.path.split(separator: ".").last?.lowercased() ?? ""
            // Most tasks have these words without asking for them.
            return words.contains(key) && !["name", "namespace", "kind", "type"].contains(key)
                && !usual.contains { $0.isNamed && $0.value == value }
        }
        let named = usual.filter(\.isNamed).map(\.value) + byKey
        if let first = named.first {
            return (first, named.contains { $0.reference.name != first.reference.name })
        }
        return (values.first { $0.reference.path.hasPrefix(".data.") } ?? usual.first?.value).map {
            ($0, true)
        }
    }
}
