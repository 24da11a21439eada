import API
import Cluster
import Encoding
import Labs
import Session
import Simulation
import Transcript

/// A field of an object that a command has read, and whose value is in its output.
struct ShownValue {
    let subject: History.Subject
    /// As requests name it: `pods`.
    let resource: String
    private let field: ObjectField

    var reference: FieldReference {
        FieldReference(
            kind: subject.kind.lowercased(), name: subject.name,
            namespace: subject.namespace.isEmpty ? "default" : subject.namespace, path: field.path)
    }

    /// What a goal's name calls it.
    var word: String { words.first ?? field.key }

    /// How many objects of one list are looked at.
    private static let mostObjects = 20

    /// All fields in `lines` of the objects that `result` has asked the API server for, unless their names are generated.
    static func all(in lines: [String], of result: ConsoleResult, _ cluster: Cluster)
        -> [ShownValue]
    {
        var values: [ShownValue] = []
        for case .request(let request) in result.record.ownEffects.map(\.action)
        where ["get", "list"].contains(request.verb) && request.status == 200
            && request.resource != "events"
        {
            guard let resource = ResourceCatalog.shared.resource(called: request.resource) else {
                continue
            }
            let objects = cluster.cachedObjects(resource, namespace: request.namespace).filter {
                (request.name.isEmpty || $0.objectName == request.name)
                    && $0["metadata"]["labels"]["pod-template-hash"] == nil
            }
            for object in objects.prefix(mostObjects) {
                let subject = History.Subject(
                    kind: resource.kind, namespace: object.objectNamespace, name: object.objectName)
                let shown = ObjectField.all(in: object).filter { field in
                    let words = field.value.parts(between: " ", omittingEmpty: true)
                    return field.fitsInGoal && field.value != subject.name && !field.isCommandLine
                        && !field.path.contains("[?")
                        && lines.contains { Fact.shows($0, words) }
                }
                values += shown.map {
                    ShownValue(subject: subject, resource: resource.name, field: $0)
                }
            }
        }
        return values
    }

    /// What a comment may call the fields that learners are most often sent to find.
    private static let usualWords = [
        ".status.podIP": ["address", "ip", "地址"], ".spec.clusterIP": ["address", "ip", "地址"],
        ".spec.nodeName": ["node", "where", "节点"], ".status.phase": ["phase", "阶段"],
    ]

    private var words: [String] {
        // Most comments have these words without asking for them.
        let isCommon = ["name", "namespace", "kind", "type", "run", "app"].contains(field.key)
        return Self.usualWords[field.path] ?? (isCommon ? [] : [field.key])
    }

    /// The value that `comment` asks for; nil if it names none, or leaves the object open.
    static func named(in comment: Wording, among values: [ShownValue]) -> ShownValue? {
        let asked = values.filter { comment.hasAny(of: $0.words) }
        let own = asked.filter { comment.has($0.subject.name) }
        let candidates = own.isEmpty ? asked : own
        return candidates.allSatisfy { $0.subject == candidates[0].subject }
            ? candidates.first : nil
    }
}
