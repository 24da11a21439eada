import API
import Cluster
import ContainerRuntime
import Encoding
import Kinds
import Phrases
import Scheduler

/// Faults of a pod, from scheduling to probes.
extension Examiner {
    func examine(pod: Item) -> Conclusion {
        let printed = Pod(pod.value).printedStatus
        let node = pod.spec.text("nodeName")
        if pod.status.text("phase") == "Succeeded" {
            return Conclusion(fine: Phrase("\(pod.title) has completed.", "\(pod.title) 已正常结束。"))
        }
        let state = Phrase("\(pod.title) is \(printed).", "\(pod.title) 处于 \(printed) 状态。")
        if node.isEmpty { return schedulingFault(of: pod).explaining(state) }
        if pod.status.text("phase") == "Failed", let message = pod.status["message"].string {
            return Conclusion(
                Phrase(
                    "The kubelet on \(node) has given up \(pod.title): \(message)",
                    "\(node) 上的 kubelet 放弃了 \(pod.title)：\(message)")
            ).explaining(state)
        }
        let unready =
            printed == "Running"
            ? Phrase("\(pod.title) runs, but is not ready.", "\(pod.title) 在运行，但未就绪。") : state
        let statuses =
            pod.status.list("initContainerStatuses") + pod.status.list("containerStatuses")
        if !Pod(pod.value).isTerminal, let fault = nodeFault(of: pod) {
            let failed = statuses.filter(Self.hasFailedByItself)
            if let own = failed.lazy.compactMap({ containerFault($0, in: pod) }).first {
                return own.explaining(unready)
            }
            return fault.explaining(
                Pod(pod.value).isReady
                    ? Phrase(
                        "\(pod.title) was ready at its last report.", "\(pod.title) 上次报告时是就绪的。")
                    : unready)
        }
        // A server that was denied a capability can keep running without answering requests.
        if let fault = statuses.lazy.compactMap({
            denialFault(of: $0.text("name"), in: pod, .running)
        }).first {
            return fault.explaining(state)
        }
        if Pod(pod.value).isReady {
            let ready = Phrase("\(pod.title) is ready on \(node).", "\(pod.title) 已在 \(node) 上就绪。")
            guard let restarted = statuses.first(where: { $0["restartCount"].int ?? 0 > 0 }),
                let end = restarted["lastState"]["terminated"],
                let cause = self.end(end, of: restarted.text("name"), in: pod).cause
            else { return Conclusion(fine: ready) }
            return Conclusion(fine: ready + Phrase(" It has been restarted. ", "它曾被重启。") + cause)
        }
        let fault = statuses.lazy.compactMap { containerFault($0, in: pod) }.first
        return (fault ?? setUpFault(of: pod) ?? underWay(pod)).explaining(unready)
    }

    // MARK: - Before the node

    private func schedulingFault(of pod: Item) -> Conclusion {
        if let gate = pod.spec.list("schedulingGates").first?.text("name") {
            return Conclusion(
                Phrase(
                    "\(pod.title) waits for the removal of the scheduling gate \(gate).",
                    "\(pod.title) 在等待调度门控 \(gate) 被移除。"))
        }
        let scheduler = pod.spec.text("schedulerName")
        if scheduler == "default-scheduler",
            let fault = stopped(.scheduler) ?? programFault(of: pod)
        {
            return fault
        }
        for name in pod.claimNames {
            guard let claim = reader.item(.claim, name, in: pod.namespace) else {
                return Conclusion(
                    Phrase(
                        "\(pod.title) mounts pvc/\(name), which does not exist.",
                        "\(pod.title) 挂载的 pvc/\(name) 不存在。"))
            }
            if !waitsForConsumer(claim), let fault = examine(claim).fault { return fault }
        }
        guard let message = pod.condition("PodScheduled")?["message"].string else {
            if scheduler == "default-scheduler" {
                let claims = pod.claimNames.compactMap {
                    reader.item(.claim, $0, in: pod.namespace)
                }
                return claims.lazy.compactMap { examine($0).fault }.first ?? underWay(pod)
            }
            return Conclusion(
                Phrase(
                    "\(pod.title) names the scheduler \(scheduler), and no such scheduler has looked at it.",
                    "\(pod.title) 指定了调度器 \(scheduler)，但没有这样的调度器处理过它。"))
        }
        let reasons = rejections(of: pod)
        let noNode = Phrase("No node fits. ", "没有合适的节点。")
        return Conclusion(
            noNode + (reasons.isEmpty ? Phrase(message) : .list(reasons)),
            see: "draw scheduler \(pod.argument)")
    }

    /// Returns each reason why nodes rejected `pod`, with the names of those nodes. The
    /// control-plane taint is listed only if there is no other reason.
    private func rejections(of pod: Item) -> [Phrase] {
        var groups: [(reason: String, detail: String, nodes: [String])] = []
        for case (let node, .rejected(let rejection)) in reader.schedulingReport(of: pod)?.outcomes
            ?? []
        {
            let reason = rejection.reasons.joined(separator: ", ")
            let detail = rejection.details.first ?? ""
            // Nodes that lack the same resource form one group, which shows the first node's amounts.
            let same = groups.firstIndex {
                $0.reason == reason && (rejection.isResolvable || $0.detail == detail)
            }
            if let same {
                groups[same].nodes.append(node)
            } else {
                groups.append((reason, detail, [node]))
            }
        }
        let others = groups.filter { !$0.detail.contains("node-role.kubernetes.io/control-plane") }
        return (others.isEmpty ? groups : others).map { group in
            let nodes =
                group.nodes.count > 2
                ? Phrase("\(group.nodes.count) nodes", "\(group.nodes.count) 个节点")
                : Phrase(group.nodes.joined(separator: ", "))
            return nodes
                + Phrase(
                    ": " + group.reason.replacing("node(s) ", with: "")
                        + (group.detail.isEmpty ? "" : " (\(group.detail))"))
        }
    }

    // MARK: - On the node

    private func setUpFault(of pod: Item) -> Conclusion? {
        if pod.status.text("phase") == "Pending",
            let event = reader.event(
                about: pod, "FailedMount", "FailedAttachVolume", "FailedCreatePodSandBox",
                "NetworkNotReady", "Pulling", "Pulled"),
            event.text("type") == "Warning"
        {
            // The mount event does not say why the volume is not attached, but the attach event does.
            let attachment =
                event.text("message").contains("to attach volume")
                ? reader.event(about: pod, "FailedAttachVolume") : nil
            let message = (attachment ?? event).text("message").parts(between: "\n").filter {
                !$0.hasPrefix("Mounting ")
            }.joined(separator: " ")
            return Conclusion(
                Phrase(
                    "The kubelet cannot set up \(pod.title): \(message)",
                    "kubelet 无法准备 \(pod.title)：\(message)"), see: "kubectl describe \(pod.argument)"
            )
        }
        let gate = pod.spec.list("readinessGates").map { $0.text("conditionType") }.first {
            !pod.holds($0)
        }
        return gate.map {
            Conclusion(
                Phrase(
                    "Nobody has set the condition of its readiness gate \($0).",
                    "就绪门控 \($0) 对应的状况还没有被设置。"))
        }
    }

    /// Whether the container failed for a reason unrelated to its node. An exit by signal is
    /// excluded, because the node may have stopped the container.
    private static func hasFailedByItself(_ status: Value) -> Bool {
        let reason = status["state"]["waiting"]?.text("reason") ?? ""
        let end =
            reason == "CrashLoopBackOff"
            ? status["lastState"]["terminated"] : status["state"]["terminated"]
        guard let end else {
            return reason.contains("Image") || reason == "CreateContainerConfigError"
        }
        return (1..<128).contains(end["exitCode"].int ?? 0)
            || ["OOMKilled", "StartError"].contains(end.text("reason"))
    }

    /// Whether the `restartPolicy` of `container`, or else that of its pod, is `Always`.
    private static func alwaysRestarts(_ container: Value, in pod: Item) -> Bool {
        (container["restartPolicy"].string ?? pod.spec.text("restartPolicy")) == "Always"
    }

    private func containerFault(_ status: Value, in pod: Item) -> Conclusion? {
        let name = status.text("name")
        let state = status["state"]
        let spec = pod.containers.first { $0.text("name") == name } ?? [:]
        let describe = "kubectl describe \(pod.argument)"
        if let end = state["terminated"] {
            let isDone =
                end["exitCode"] == 0
                && (!Self.alwaysRestarts(spec, in: pod)
                    || !pod.spec.list("containers").contains(spec))
            return isDone ? nil : self.end(end, of: name, in: pod)
        }
        guard let waiting = state["waiting"] else {
            guard status["ready"] != true else { return nil }
            if pod.spec.list("initContainers").contains(spec),
                spec.text("restartPolicy") != "Always"
            {
                return Conclusion(
                    Phrase(
                        "The init container \(name) still runs; the others start when it has ended.",
                        "init 容器 \(name) 仍在运行；它结束后其他容器才会启动。"),
                    see: "kubectl logs \(pod.argument) -c \(name)")
            }
            // A container that has just restarted is not ready yet, so report why its last run ended.
            let lastEnd = status["lastState"]["terminated"]
            return probeFault(status["started"] == true ? .readiness : .startup, of: spec, in: pod)
                ?? lastEnd.map { self.end($0, of: name, in: pod) }
        }
        switch waiting.text("reason") {
        case "ContainerCreating", "PodInitializing": return nil
        case "ErrImagePull", "ImagePullBackOff", "InvalidImageName", "ErrImageNeverPull":
            // Extract the registry's message, which the kubelet and the runtime have wrapped in their own text.
            let parts = waiting.text("message").parts(between: ": ")
            let answer = parts.first { $0.contains("does not exist") } ?? parts.last ?? ""
            return Conclusion(
                Phrase(
                    "The node cannot pull the image \(spec.text("image")): \(answer)",
                    "节点无法拉取镜像 \(spec.text("image"))：\(answer)"), see: describe)
        default:
            if waiting.text("reason") == "CrashLoopBackOff",
                let end = status["lastState"]["terminated"]
            {
                return self.end(end, of: name, in: pod)
            }
            let message = waiting.text("message")
            return Conclusion(
                Phrase(
                    "The container \(name) cannot start: \(message)", "容器 \(name) 无法启动：\(message)"),
                see: describe)
        }
    }

    /// Explains the terminated state `end` of the container `name`.
    private func end(_ end: Value, of name: String, in pod: Item) -> Conclusion {
        let spec = pod.containers.first { $0.text("name") == name } ?? [:]
        let code = end["exitCode"].int ?? 0
        if end.text("reason") == "OOMKilled" {
            let own = spec["resources"]["limits"]["memory"].string
            if own == nil, let shared = pod.value["spec"]["resources"]["limits"]["memory"].string {
                return Conclusion(
                    Phrase(
                        "The container \(name) was killed for its use of memory (OOMKilled, limit \(shared) for the whole pod).",
                        "容器 \(name) 因占用内存过多被终止（OOMKilled，整个 Pod 的上限 \(shared)）。"))
            }
            let limit = own ?? "none"
            return Conclusion(
                Phrase(
                    "The container \(name) was killed for its use of memory (OOMKilled, limit \(limit)).",
                    "容器 \(name) 因占用内存过多被终止（OOMKilled，上限 \(limit)）。"))
        }
        if end.text("reason") == "StartError" {
            let answer = end.text("message").splitOnce("exec: ")?.1 ?? end.text("message")
            return Conclusion(
                Phrase(
                    "The command of the container \(name) cannot start: \(answer)",
                    "容器 \(name) 的命令无法启动：\(answer)"))
        }
        if let fault = denialFault(of: name, in: pod, .exited) { return fault }
        let killing = reader.event(about: pod, "Killing")?.text("message") ?? ""
        for probe in [Probe.liveness, .startup]
        where killing.contains("\(name) failed \(probe.rawValue) probe") {
            if let fault = probeFault(probe, of: spec, in: pod) { return fault }
        }
        let words = reader.lastLogLine(
            of: reader.containers(of: pod).filter { $0.name == name },
            on: cluster.node(pod.spec.text("nodeName")))
        let logs = "kubectl logs \(pod.argument)" + (pod.containers.count > 1 ? " -c \(name)" : "")
        if code == 0, Self.alwaysRestarts(spec, in: pod) {
            return Conclusion(
                Phrase(
                    "The container \(name) ends with code 0, and restartPolicy Always starts it again. It needs a command that keeps running.",
                    "容器 \(name) 以代码 0 结束，restartPolicy Always 又会重启它。它需要一个持续运行的命令。"), see: logs)
        }
        return Conclusion(
            Phrase("The container \(name) ended with code \(code).", "容器 \(name) 以代码 \(code) 退出。")
                + (words.map { Phrase(" Its last words: \($0)", "最后的日志：\($0)") } ?? ""), see: logs)
    }

    private enum Probe: String { case readiness, liveness, startup }

    /// Explains a failing probe; nil if the container has no such probe.
    private func probeFault(_ probe: Probe, of container: Value, in pod: Item) -> Conclusion? {
        guard let spec = container[probe.rawValue + "Probe"] else { return nil }
        let name = container.text("name")
        let port =
            (spec["httpGet"] ?? spec["tcpSocket"] ?? spec["grpc"])["port"].map(JSONPath.text) ?? ""
        let test =
            spec["exec"]?.texts("command").joined(separator: " ") ?? spec["httpGet"].map {
                "GET :\(port)\($0.text("path"))"
            } ?? "port \(port)"
        let failures = reader.items(.event, in: pod.namespace).map(\.value).filter {
            $0["involvedObject"]?.text("uid") == pod.metadata.uid
                && $0.text("message").lowercased().hasPrefix(probe.rawValue + " probe ")
                && $0["involvedObject"]?.text("fieldPath").hasSuffix("{\(name)}") != false
        }
        guard
            let message = failures.max(by: { $0.text("lastTimestamp") < $1.text("lastTimestamp") })?
                .text("message")
        else { return nil }
        let answer = message.splitOnce(": ")?.1.trimmed ?? ""
        return Conclusion(
            Phrase(
                "The \(probe.rawValue) probe of \(name) (\(test)) fails",
                "\(name) 的 \(probe.rawValue) 探针（\(test)）失败")
                + (answer.isEmpty ? Phrase(".", "。") : Phrase(": \(answer)", "：\(answer)")),
            see: "kubectl describe \(pod.argument)")
    }
}
