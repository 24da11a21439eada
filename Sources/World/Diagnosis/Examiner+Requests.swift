import API
import APIServer
import Encoding
package import Phrases
package import Simulation

extension Effect.Station {
    /// The name that the labs use for this stage of the API server.
    package var name: Phrase {
        switch self {
        case .authentication: Phrase("authentication", "认证")
        case .authorization: Phrase("authorization", "授权")
        case .admission: Phrase("admission", "准入控制")
        case .validation: Phrase("validation", "校验")
        case .storage: Phrase("storage", "存储")
        }
    }
}

/// Requests that the API server has refused.
extension Examiner {
    func examine(_ request: Exchange.Request) -> Conclusion {
        let effect = request.effect
        let what =
            effect.resource.isEmpty
            ? "\(effect.method) \(effect.path)" : "\(effect.verb) \(effect.resource)"
        let stage: Phrase =
            effect.refusedBy.map { Phrase(" in the {0} stage", "在{0}阶段", $0.name) } ?? ""
        let symptom = Phrase(
            "The request \"\(what)\" got \(effect.status){0}.",
            "请求“\(what)”{0}返回了 \(effect.status)。",
            stage)
        if effect.status >= 500, let outage { return outage }
        if effect.status >= 500, let cut = minority { return cut.explaining(symptom) }
        if effect.status == 429, let budget = budget(keeping: effect) {
            return budget.explaining(symptom)
        }
        let reason =
            switch effect.refusedBy {
            case .authentication:
                Conclusion(
                    Phrase(
                        "The server knows no user with these credentials: the token or certificate is wrong or has expired.",
                        "服务器不认识这份凭据：令牌或证书有误，或已过期。"))
            case .authorization: missingRole(for: effect, what)
            case .admission: refusal(request.error, in: effect.namespace)
            case .validation, .storage, nil:
                conflict(of: request) ?? absence(of: effect) ?? Conclusion(Phrase(request.error))
            }
        return reason.explaining(symptom)
    }

    /// Explains a PodDisruptionBudget that blocks `eviction`; nil if there is none.
    private func budget(keeping eviction: Effect.Request) -> Conclusion? {
        guard let pod = reader.item(.pod, eviction.name, in: eviction.namespace) else { return nil }
        return reader.items(.budget, in: pod.namespace).lazy.filter { Self.selects($0, pod) }
            .compactMap { examine($0).fault }.first
    }

    func examine(binding: Item) -> Conclusion {
        let reference = binding.value["roleRef"] ?? [:]
        let role = Self.role(of: binding)
        let state = Phrase(
            "\(binding.title) grants the rules of \(role).", "\(binding.title) 授予 \(role) 的规则。")
        if reader.item(role) != nil { return Conclusion(fine: state) }
        return Conclusion(
            Phrase(
                "\(role) does not exist, so the binding allows nothing.",
                "\(role) 不存在，所以这个绑定不允许任何操作。"),
            see: "kubectl get \(reference.text("kind").lowercased())s"
        ).explaining(state)
    }

    private static func role(of binding: Item) -> History.Subject {
        let reference = binding.value["roleRef"] ?? [:]
        let kind = reference.text("kind")
        return History.Subject(
            kind: kind, namespace: kind == "Role" ? binding.namespace : "",
            name: reference.text("name"))
    }

    /// For a user without bindings, names a bound subject that has the same name but a different kind or namespace.
    private func namesake(of user: String) -> Phrase? {
        let short = user.parts(between: ":").last ?? user
        for binding in reader.items(.roleBinding) + reader.items(.clusterRoleBinding)
        where !binding.namespace.hasPrefix("kube-") {
            guard
                let subject = binding.value.list("subjects").first(where: {
                    $0.text("name") == short
                })
            else { continue }
            let other =
                "\(subject.text("kind")) " + (subject["namespace"].string.map { $0 + "/" } ?? "")
                + short
            return Phrase(
                " \(binding.title) names the \(other), which is someone else.",
                "\(binding.title) 提到的是 \(other)，那是另一个身份。")
        }
        return nil
    }

    /// Extracts the cause from an admission plugin's `message`.
    func refusal(_ message: String, in namespace: String) -> Conclusion {
        if let quota = message.firstMatch(
            of: /exceeded quota: (\S+), requested: (\S+), used: (\S+), limited: (\S+)/)
        {
            return Conclusion(
                Phrase(
                    "The ResourceQuota \(quota.1) allows \(quota.4). In use: \(quota.3); asked for: \(quota.2).",
                    "ResourceQuota \(quota.1) 只允许 \(quota.4)。已使用：\(quota.3)；本次请求：\(quota.2)。"),
                see: "kubectl describe quota \(quota.1) -n \(namespace)")
        }
        let reason = message.splitOnce("is forbidden: ")?.1 ?? message
        return Conclusion(Phrase("Admission control refuses: \(reason)", "准入控制拒绝：\(reason)"))
    }

    private func missingRole(for request: Effect.Request, _ what: String) -> Conclusion {
        let user = request.user
        if user == "system:anonymous" {
            return Conclusion(
                Phrase(
                    "The request has no token or certificate, and no role lets system:anonymous \(what).",
                    "请求没有带令牌或证书，而没有角色允许 system:anonymous \(what)。"))
        }
        let bindings = (reader.items(.roleBinding) + reader.items(.clusterRoleBinding)).filter {
            binding in
            binding.value.list("subjects").contains { subject in
                let namespace = subject["namespace"].string ?? binding.namespace
                let account = "system:serviceaccount:\(namespace):\(subject.text("name"))"
                return (subject.text("kind") == "ServiceAccount" ? account : subject.text("name"))
                    == user
            }
        }
        let place =
            request.namespace.isEmpty
            ? Phrase("for the whole cluster", "在整个集群中")
            : Phrase("in \(request.namespace)", "在 \(request.namespace) 中")
        let lack =
            Phrase("No role lets \(user) \(what) ", "没有角色允许 \(user) ") + place
            + Phrase(".", " \(what)。")
        let see = "kubectl auth can-i --list --as=\(user)"
        guard
            let binding = bindings.first(where: { ["", request.namespace].contains($0.namespace) })
        else {
            return Conclusion(
                lack
                    + (bindings.first.map {
                        Phrase(
                            " \($0.title) counts only in \($0.namespace).",
                            "\($0.title) 只在 \($0.namespace) 中有效。")
                    }
                        ?? namesake(of: user)
                        ?? Phrase(" No binding names this user.", "没有任何绑定提到这个用户。")),
                see: see)
        }
        let subject = Self.role(of: binding)
        guard let role = reader.item(subject) else {
            return Conclusion(
                lack
                    + Phrase(
                        " \(binding.title) names \(subject), which does not exist.",
                        "\(binding.title) 引用的 \(subject) 不存在。"))
        }
        return Conclusion(
            lack
                + Phrase(
                    " \(role.title) of \(binding.title) has no rule for it.",
                    "\(binding.title) 的 \(role.title) 中没有相应的规则。"),
            see: "kubectl describe \(role.argument)")
    }

    private func conflict(of request: Exchange.Request) -> Conclusion? {
        guard let (offered, stored) = request.trace?.versions, offered != stored else { return nil }
        return Conclusion(
            Phrase(
                "The write was made from resourceVersion \(offered), but another write had made it \(stored). Read the object again, and repeat the change.",
                "这次写入基于 resourceVersion \(offered)，但另一次写入已把它变成 \(stored)。请重新读取对象，再做一次修改。"),
            see: "draw versions")
    }

    /// Explains a request that failed with 404 because the object was not found.
    private func absence(of request: Effect.Request) -> Conclusion? {
        guard request.status == 404, !request.name.isEmpty,
            let resource = ResourceCatalog.shared.resource(
                called: String(request.resource.prefix { $0 != "/" })),
            let other = reader.items(resource).first(where: {
                $0.name == request.name && $0.namespace != request.namespace
            })
        else { return nil }
        return Conclusion(
            Phrase(
                "\(other.title) is in the namespace \(other.namespace), not in \(request.namespace).",
                "\(other.title) 在命名空间 \(other.namespace) 中，不在 \(request.namespace) 中。"),
            see: "kubectl get \(other.title) -n \(other.namespace)")
    }
}
