import API
import Client
import Phrases

/// Describes an actor's write in two ways: before the write is sent, and after.
struct WriteWording {
    /// The write before it is sent, such as "create a pod".
    let intent: Phrase
    /// The write after it is sent, such as "has created pod/web-7x9p6".
    let deed: Phrase

    /// - Parameters:
    ///   - write: The request.
    ///   - cached: The object as the actor's cache has it.
    ///   - answer: The object that the API server has returned; it has a generated name.
    ///   - isKubelet: Whether the actor is a kubelet, which deletes a pod only after stopping it.
    init(_ write: RaceActor.Write, cached: Value?, answer: Value?, isKubelet: Bool) {
        let info = write.info
        let body = write.body
        let kind = info.groupVersionResource.singular(of: body)
        let name = write.name.name
        let object = "\(kind)/\(name)"
        let replicas = body["spec"]["replicas"].int
        if info.resource == "leases", body["spec"]["holderIdentity"].string != nil {
            let isTaken = body["spec"]["acquireTime"] == body["spec"]["renewTime"]
            self =
                isTaken
                ? Self("take", "taken", "the Lease", "取得", " Lease")
                : Self("renew", "renewed", "its Lease", "续约", " Lease")
        } else if info.subresource == "binding" || info.resource == "bindings" {
            let node = body["target"]["name"].string ?? ""
            self.init("bind", "bound", "pod/\(name) to \(node)", "把 pod/\(name) 绑定到", " \(node)")
        } else if info.subresource == "status" {
            self.init("write", "written", "the status of \(name)", "写入", " \(name) 的状态")
        } else if info.verb == "create", name.isEmpty {
            let created = "\(kind)/" + (answer["metadata"]["name"].string ?? "")
            let article = kind.first.map { "aeiou".contains($0) } == true ? "an" : "a"
            let chineseKind =
                ResourceCatalog.shared.resource(info.groupVersionResource)?.kind ?? kind
            self.init(
                intent: Phrase("create \(article) \(kind)", "创建一个 \(chineseKind)"),
                deed: Phrase("has created \(created)", "已创建 \(created)"))
        } else if info.verb == "create" {
            self.init("create", "created", object, "创建", " \(object)")
        } else if info.verb == "deletecollection" {
            self.init("delete", "deleted", "all \(info.resource)", "删除", "所有 \(info.resource)")
        } else if info.verb == "delete", body["gracePeriodSeconds"].int == 0, !isKubelet {
            self.init("delete", "deleted", "\(object) by force", "强制删除", " \(object)")
        } else if info.verb == "delete" {
            self.init("delete", "deleted", object, "删除", " \(object)")
        } else if let replicas, replicas != cached["spec"]["replicas"].int {
            self.init(
                "scale", "scaled", "\(name) to \(replicas)", "把 \(name) 的副本数改为", " \(replicas)")
        } else if let sets = Self.setsFinalizer(write, cached: cached) {
            self =
                sets
                ? Self("set", "set", "a finalizer on \(name)", "给 \(name) 设置", "终结器")
                : Self("remove", "removed", "a finalizer from \(name)", "移除", " \(name) 的终结器")
        } else {
            self.init("update", "updated", object, "更新", " \(object)")
        }
    }

    /// Returns true if `write` adds a finalizer, false if it removes one, and nil if it does not change finalizers.
    private static func setsFinalizer(_ write: RaceActor.Write, cached: Value?) -> Bool? {
        let metadata = write.body["metadata"]
        let after = metadata["finalizers"].array?.count ?? 0
        let before = cached["metadata"]["finalizers"].array?.count ?? 0
        if write.info.verb == "update" {
            return cached == nil || after == before ? nil : after > before
        }
        let isNamed = metadata.object?.names.contains { $0.hasSuffix("finalizers") } == true
        return isNamed ? after > 0 : nil
    }

    private init(intent: Phrase, deed: Phrase) {
        self.intent = intent
        self.deed = deed
    }

    /// Builds both phrases from an English verb, the verb's past participle, the verb's object, and the Chinese verb
    /// and object.
    private init(
        _ verb: String, _ participle: String, _ object: String, _ chineseVerb: String,
        _ chineseObject: String
    ) {
        self.init(
            intent: Phrase("\(verb) \(object)", chineseVerb + chineseObject),
            deed: Phrase("has \(participle) \(object)", "已" + chineseVerb + chineseObject))
    }
}

extension GroupVersionResource {
    /// The singular name, such as `pod` for `pods`. A custom resource keeps its plural, which kubectl also accepts.
    var singular: String { ResourceCatalog.shared.resource(self)?.kind.lowercased() ?? resource }

    /// Like ``singular``, but a custom resource gets the kind of `object`.
    func singular(of object: Value?) -> String {
        singular == resource ? object["kind"].string?.lowercased() ?? resource : singular
    }
}
