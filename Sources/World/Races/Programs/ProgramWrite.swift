import API
import Client
import Encoding
import Phrases

/// One write that a program asks for, such as `{"create": POD}`.
struct ProgramWrite: Sendable {
    enum Verb: String, CaseIterable { case create, update, patch, status, delete }

    /// The write as the program has printed it.
    let asPrinted: Value
    private var verb: Verb
    let resource: APIResource
    private var object: Value

    /// Parses a write. The object's namespace defaults to `namespace`, and its `apiVersion` is inferred from its kind.
    ///
    /// - Throws: If the write is not valid. `ProgramPlan` adds a prefix to the error's message.
    init(_ value: Value, namespace: String, catalog: ResourceCatalog) throws(ProgramProblem) {
        guard let members = value.object, members.count == 1,
            let verb = Verb(rawValue: members[0].name), members[0].value.object != nil
        else {
            let verbs = Verb.allCases.map(\.rawValue).joined(separator: ", ")
            throw ProgramProblem(
                Phrase(
                    "each write must be {\"VERB\": OBJECT}, with one of these verbs: \(verbs).",
                    "每个写入都必须是 {\"VERB\": OBJECT}，可用的动词有：\(verbs)。"))
        }
        var object = members[0].value
        let resource = catalog.resources.first {
            $0.kind == object.text("kind")
                && ["", $0.groupVersionResource.groupVersion.description].contains(
                    object.text("apiVersion"))
        }
        guard let resource else {
            throw ProgramProblem(
                Phrase(
                    "the object to \(verb.rawValue) needs a kind that the cluster has, such as \"kind\": \"Pod\".",
                    "\(verb.rawValue) 的对象需要一个集群中存在的 kind，例如 \"kind\": \"Pod\"。"))
        }
        let name = object["metadata"]["name"].string ?? ""
        guard !name.isEmpty || verb == .create && resource.kind != Binding.kind else {
            throw ProgramProblem(
                Phrase(
                    "the \(resource.kind) in \"\(verb.rawValue)\" needs metadata.name.",
                    "\"\(verb.rawValue)\" 中的 \(resource.kind) 缺少 metadata.name。"))
        }
        object["apiVersion"] = .string(resource.groupVersionResource.groupVersion.description)
        if resource.isNamespaced, object["metadata"]["namespace"].string == nil {
            object["metadata"]["namespace"] = .string(
                namespace.isEmpty ? Defaults.namespace : namespace)
        }
        asPrinted = value
        self.verb = verb
        self.resource = resource
        self.object = object
    }

    var isDeletion: Bool { verb == .delete }

    var isCreation: Bool { verb == .create && !isBinding }

    private var isBinding: Bool { verb == .create && resource.kind == Binding.kind }

    var name: NamespacedName { NamespacedName(of: object) }

    /// The plural name of the resource whose object the write changes.
    var changedResource: String { isBinding ? "pods" : resource.name }

    func request(of client: KubeClient) -> APIRequest {
        // The UID precondition prevents deleting a newer object with the same name.
        let options = object["metadata"]["uid"].map { uid -> Value in
            ["preconditions": ["uid": uid]]
        }
        let (method, path) =
            switch verb {
            case .create: ("POST", isBinding ? path(in: "pods") + "/binding" : path(isNamed: false))
            case .update: ("PUT", path())
            case .status: ("PUT", path() + "/status")
            case .patch: ("PATCH", path())
            case .delete: ("DELETE", path())
            }
        return client.request(
            method, path, body: isDeletion ? options : object,
            contentType: verb == .patch ? MediaType.mergePatch : MediaType.json)
    }

    func send(with client: KubeClient) async -> Result<Value, Status> {
        do { return .success(try await client.value(of: request(of: client))) } catch {
            return .failure(error)
        }
    }

    /// If `failure` is a denial of permission, returns a problem that says what `program` may write.
    func missingPermission(
        in failure: Status, of program: ControllerProgram, with client: KubeClient
    )
        async -> ProgramProblem?
    {
        guard failure.code == 403, await !isAllowed(verb, for: client) else { return nil }
        var allowed: [String] = []
        for verb in Verb.allCases where await isAllowed(verb, for: client) {
            allowed.append("\"\(verb.rawValue)\"")
        }
        let list = allowed.joined(separator: ", ")
        let advice =
            allowed.isEmpty
            ? Phrase("It may not write that kind at all.", "它完全不能写入这种对象。")
            : Phrase("For that kind, use: \(list).", "对这种对象请使用：\(list)。")
        return ProgramProblem(
            Phrase(
                "\(program.name) may not use \"\(verb.rawValue)\" for the kind \(resource.kind), because it has the permissions of the built-in {0}. ",
                "\(program.name) 不能对 \(resource.kind) 使用 \"\(verb.rawValue)\"，因为它只有内置的{0}的权限。",
                program.role.title) + advice)
    }

    private func isAllowed(_ verb: Verb, for client: KubeClient) async -> Bool {
        var write = self
        write.verb = verb
        let info = RequestInfo(write.request(of: client))
        let attributes = Value(stringMap: [
            "verb": info.verb, "group": info.group, "resource": info.resource,
            "subresource": info.subresource, "namespace": info.namespace,
        ])
        let review = try? await client.value(
            "POST", "/apis/authorization.k8s.io/v1/selfsubjectaccessreviews",
            body: [
                "apiVersion": "authorization.k8s.io/v1", "kind": "SelfSubjectAccessReview",
                "spec": ["resourceAttributes": attributes],
            ])
        return review["status"]["allowed"].bool != false
    }

    private func path(in otherResource: String? = nil, isNamed: Bool = true) -> String {
        let metadata = ObjectMeta(object["metadata"] ?? [:])
        var segments = resource.group.isEmpty ? ["api"] : ["apis", resource.group]
        segments.append(resource.version)
        if resource.isNamespaced { segments += ["namespaces", metadata.namespace] }
        segments.append(otherResource ?? resource.name)
        if isNamed { segments.append(metadata.name) }
        return "/" + segments.joined(separator: "/")
    }
}
