import API
import APIServer
import Client
import Cluster
import Encoding
import Machine
import Phrases
import Simulation
import Userland

/// `disturb`: causes faults that are rare in a real cluster, to test a learner's controller.
struct DisturbProgram: Applet {
    static let usage =
        "watches KIND | conflict KIND/NAME [-n NAMESPACE] | delay KIND DURATION [--client AGENT] "
        + "| lose KIND [--client AGENT]"
    /// The annotation that the other client sets to cause a conflict.
    private static let annotation = "kubarium.io/disturbed"

    let cluster: Cluster
    let clientFaults: ClientFaults
    let control: SessionControl

    func main(_ call: Call) async throws -> Int32 {
        let options = try Options(call.arguments, table: "n,namespace= client=")
        let operands = Array(options.operands.dropFirst())
        let report: Phrase
        switch (options.operands.first, operands.count) {
        case ("watches", 1) where !options.has("n") && !options.has("client"):
            report = try endWatches(of: operands[0])
        case ("conflict", 1) where !options.has("client"):
            report = try arrangeConflict(on: operands[0], in: options["n"] ?? "default")
        case ("delay", 2) where !options.has("n"):
            report = try delayEvents(of: operands[0], by: operands[1], for: options["client"])
        case ("lose", 1) where !options.has("n"):
            report = try loseAnswer(about: operands[0], for: options["client"])
        default: throw AppletFailure("", status: 2, showsUsage: true)
        }
        try await call.print(report[control.language])
        return 0
    }

    private func failure(_ english: String, _ chinese: String) -> AppletFailure {
        AppletFailure(Phrase(english, chinese)[control.language])
    }

    // MARK: - All clients

    private func endWatches(of kind: String) throws -> Phrase {
        let resource = try resource(called: kind)
        let count = try disturbances().expireWatches(of: resource)
        return Phrase(
            "watches of \(resource.name) ended with 410 Gone: \(count)",
            "已用 410 Gone 结束对 \(resource.name) 的 \(count) 个监听")
    }

    private func arrangeConflict(on object: String, in namespace: String) throws -> Phrase {
        guard let (kind, name) = object.splitOnce("/") else {
            throw AppletFailure("", status: 2, showsUsage: true)
        }
        let resource = try resource(called: kind)
        let namespace = resource.isNamespaced ? namespace : ""
        guard cluster.cachedObject(resource, namespace: namespace, name: name) != nil else {
            throw failure(
                "there is no \(object); see: kubectl get \(kind) -A",
                "\(object) 不存在；请查看：kubectl get \(kind) -A")
        }
        try disturbances().beforeNextWrite(
            to: resource, namespace: namespace, name: name,
            run: rival(at: resource.path(namespace: namespace, name: name)))
        return Phrase(
            "before the next write to \(object), another client will annotate it",
            "下一次写入 \(object) 之前，另一个客户端会抢先给它加一条注解")
    }

    private func rival(at path: String) -> Disturbances.Rival {
        { [cluster, cause = Cause.current] in
            let mark = Value.string(String(cluster.simulation.now.nanosecondsSinceEpoch))
            var patch: Value = ["metadata": ["annotations": [:]]]
            patch["metadata"]?["annotations"]?[Self.annotation] = mark
            await TypedWork.$current.withValue(nil) {
                await Cause.$current.withValue(cause) {
                    _ = try? await cluster.admin.value(
                        "PATCH", path, body: patch, contentType: MediaType.mergePatch)
                }
            }
        }
    }

    // MARK: - Clients outside

    private func delayEvents(of kind: String, by text: String, for client: String?) throws -> Phrase
    {
        guard let delay = GoDuration.parse(text), delay >= .zero,
            delay <= Defaults.longestEventDelay
        else {
            throw failure(
                "the delay must be a duration from 0s to 1h, such as 300ms or 5s",
                "延迟应在 0s 到 1h 之间，例如 300ms 或 5s")
        }
        let target = try target(kind, client)
        clientFaults.delayEvents(of: target, by: delay)
        let when: Phrase =
            delay == .zero ? Phrase("at once", "立即") : Phrase("after \(text)", "延迟 \(text) ")
        let name = target.resource.resource
        return Phrase(
            "events of \(name) now reach {0} {1}", "\(name) 的事件现在会{1}到达{0}", clients(of: target),
            when)
            + warning(about: target)
    }

    private func loseAnswer(about kind: String, for client: String?) throws -> Phrase {
        let target = try target(kind, client)
        clientFaults.loseNextAnswer(to: target)
        let name = target.resource.resource
        return Phrase(
            "the next write of \(name) by {0} will be stored, but answered with 504 Timeout",
            "{0}下一次写入 \(name) 时，写入会成功，但得到的响应是 504 Timeout", clients(of: target))
            + warning(about: target)
    }

    private func target(_ kind: String, _ client: String?) throws -> ClientFaults.Target {
        let resource = try resource(called: kind)
        return ClientFaults.Target(
            resource: GroupResource(group: resource.group, resource: resource.name),
            client: client ?? "")
    }

    /// A warning line if no client that has connected so far matches `target`; otherwise empty.
    private func warning(about target: ClientFaults.Target) -> Phrase {
        let known = clientFaults.userAgents
        if known.contains(where: { $0.hasPrefix(target.client) }) { return "" }
        if known.isEmpty {
            return Phrase(
                "\nNo client outside has connected yet; such a client needs Kubarium's option --kubeconfig. "
                    + "To disturb a built-in component, see: help race",
                "\n还没有外部客户端连接过；外部客户端需要 Kubarium 的 --kubeconfig 选项。要干扰内置的组件，请查看：help race")
        }
        return Phrase("\nNo such client has connected yet. These have: ", "\n这个客户端还没有连接过。连接过的有：")
            + Phrase(known.map(GoText.quoted).joined(separator: ", "))
    }

    private func clients(of target: ClientFaults.Target) -> Phrase {
        target.client.isEmpty
            ? Phrase("any client outside", "外部客户端")
            : Phrase("the client \(target.client)", "客户端“\(target.client)”")
    }

    // MARK: - The API server

    private func disturbances() throws -> Disturbances {
        guard cluster.controlPlanes.count == 1 else {
            throw AppletFailure.unsupported("a disturbance in a cluster with several API servers")
        }
        guard let server = cluster.apiServer else {
            throw failure("the API server does not run; see: why", "API 服务器没有运行；请查看：why")
        }
        return server.disturbances
    }

    private func resource(called word: String) throws -> APIResource {
        guard let resource = try disturbances().resource(called: word.lowercased()) else {
            throw failure(
                "the server has no kind \(word); see: kubectl api-resources",
                "API 服务器没有 \(word) 这种类型；请查看：kubectl api-resources")
        }
        return resource
    }
}
