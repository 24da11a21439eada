import API
import Diagnosis
import Phrases
import Simulation

extension Plot.Actor {
    /// The controller's name on its chip, such as `Deployment` for `deployment-controller`.
    var shortName: String {
        switch self {
        case .controller(let name), .other(let name):
            let stem =
                name.hasSuffix("-controller") ? String(name.dropLast("-controller".count)) : name
            return ResourceCatalog.shared.resource(called: stem)?.kind
                ?? stem.replacing("-", with: " ")
        case .user, .scheduler, .kubelet: return ""
        }
    }
}

/// The captions and labels of a step.
extension Plot.Step {
    /// Names the objects of `entries`, as in `pod web-…-xh2zp` or `3 pods`.
    static func name(of entries: [History.Entry]) -> Phrase {
        let writes = entries.compactMap(\.write)
        guard let first = writes.first else { return "" }
        let kind = first.subject.kind
        let count = Set(writes.map(\.subject)).count
        guard writes.allSatisfy({ $0.subject.kind == kind }) else {
            return Phrase("\(count) objects", "\(count) 个对象")
        }
        let isMirror = areMirrorPods(entries)
        let noun = isMirror ? "mirror pod" : kind == Pod.kind ? "pod" : kind
        let chineseNoun = isMirror ? "镜像 Pod" : noun
        if count > 1 {
            let ending = noun.hasSuffix("s") ? "es" : "s"
            let plural = noun.hasSuffix("cy") ? noun.dropLast() + "ies" : noun + ending
            return Phrase("\(count) \(plural)", "\(count) 个 \(chineseNoun)")
        }
        let item = Item((first.new ?? first.old) as? Value ?? [:], kind: kind)
        let name =
            switch item.kind {
            case .pod: PodMark(item).label
            case .endpointSlice: item.metadata.controller.map { $0.name + "-…" } ?? item.name
            // The start of the hash is enough to tell the ReplicaSets of a Deployment apart.
            case .replicaSet:
                item.metadata.controller.map { item.name.prefix($0.name.count + 4) + "…" }
                    ?? item.name
            default: item.name
            }
        return Phrase("\(noun) \(name)", "\(chineseNoun) \(name)")
    }

    /// Whether `entries` write only mirror pods. Creating or removing a mirror pod does not affect its containers.
    private static func areMirrorPods(_ entries: [History.Entry]) -> Bool {
        entries.compactMap(\.write).allSatisfy { write in
            write.subject.kind == Pod.kind
                && PodMark.isMirror(Item((write.new ?? write.old) as? Value ?? [:], kind: Pod.kind))
        }
    }

    var objects: Phrase { Self.name(of: entries) }

    /// The nodes of the step's pods, sorted by name.
    var nodes: [String] { Set(entries.map(Self.node)).sorted() }

    /// Returns the node of the pod that `entry` wrote, or else the node of the kubelet that made the write.
    static func node(of entry: History.Entry) -> String {
        guard let write = entry.write else { return "" }
        return ((write.new ?? write.old) as? Value)["spec"]["nodeName"].string
            ?? write.user.replacing("system:node:", with: "")
    }

    /// The actor, as the subject of a caption.
    private var who: Phrase {
        switch actor {
        case .user: Phrase("Your command", "你的命令")
        case .controller(let name) where name.hasSuffix("-controller"):
            Phrase("The \(actor.shortName) controller", "\(actor.shortName) 控制器")
        case .controller: Phrase("The \(actor.shortName)", "\(actor.shortName) ")
        case .scheduler: Phrase("The scheduler", "调度器")
        case .kubelet:
            nodes.count == 1
                ? Phrase("The kubelet on \(nodes[0])", "\(nodes[0]) 上的 kubelet ")
                : Phrase("Each of \(nodes.count) kubelets", "\(nodes.count) 个 kubelet 分别")
        case .other(let name): Phrase(name, name + " ")
        }
    }

    /// The verb on the token, before the names of the objects.
    var verb: Phrase {
        switch deed {
        case .creates: Phrase("create", "创建")
        case .changes: Phrase("change", "修改")
        case .binds: Phrase("bind", "绑定")
        case .marks: Phrase("delete", "删除")
        case .removes:
            actor == .kubelet && !Self.areMirrorPods(entries)
                ? Phrase("stopped", "已停止") : Phrase("delete", "删除")
        case .starts: Phrase("start", "启动")
        case .isRefused: Phrase("refused", "被拒绝")
        case .reports(.ready): Phrase("ready", "就绪")
        case .reports(.failing): Phrase("failing", "出错")
        case .reports(.done): Phrase("finished", "已完成")
        case .reports(.unschedulable): Phrase("no node", "无节点")
        case .reports: Phrase("not ready", "未就绪")
        }
    }

    var state: Shape.State {
        switch deed {
        case .reports(.ready), .reports(.done): .good
        case .reports(.failing): .bad
        case .reports, .starts: .busy
        default: .plain
        }
    }

    /// The caption of the hop in which the actor gets the watch events of `triggers`.
    var watchCaption: Phrase {
        let heard = Self.name(of: triggers)
        return switch (actor, deed) {
        case (.scheduler, _) where triggers.allSatisfy({ $0.write?.subject.kind == Pod.kind }):
            Phrase(
                "The scheduler's watch reports {0} without a node.", "调度器通过监听得知 {0} 还没有节点。",
                heard)
        case (.kubelet, .starts):
            Phrase(
                "{0} learns from its watch that it has to run a pod.", "{0}通过监听得知有 Pod 要运行。",
                who)
        case (.kubelet, .removes) where !Self.areMirrorPods(entries):
            Phrase("{0} learns of the deletion, and stops the containers.", "{0}得知删除请求，并停止容器。", who)
        // One reconcile can stand for several events, so the number of events is not known.
        case _ where triggers.count > 1:
            Phrase(
                "{0} gets watch events, the first about {1}.", "{0}收到多个监听事件，第一个是关于 {1} 的。",
                who, Self.name(of: [triggers[0]]))
        default: Phrase("{0} gets a watch event about {1}.", "{0}收到关于 {1} 的监听事件。", who, heard)
        }
    }

    /// The caption of the hop in which the actor writes.
    var caption: Phrase { caption(by: who) }

    /// `caption` without the names of components.
    var plainCaption: Phrase {
        switch actor {
        case .user, .other: caption
        case .controller, .scheduler: caption(by: Phrase("Kubernetes", "Kubernetes "))
        case .kubelet:
            caption(
                by: nodes.count == 1
                    ? Phrase("The node \(nodes[0])", "节点 \(nodes[0]) ")
                    : Phrase("Each node", "各节点分别"))
        }
    }

    private func caption(by who: Phrase) -> Phrase {
        let (english, chinese) =
            switch deed {
            case .isRefused: ("{0} is refused: {2}", "{0}的请求被拒绝：{2}")
            case .creates: ("{0} creates {1}.", "{0}创建 {1}。")
            case .changes: ("{0} changes {1}{2}.", "{0}修改 {1}{2}。")
            case .binds: ("{0} assigns {1} to {2}.", "{0}把 {1} 分配到 {2}。")
            case .marks: ("{0} marks {1} for deletion.", "{0}把 {1} 标记为待删除。")
            case .removes: ("{0} removes {1}.", "{0}删除 {1}。")
            case .starts: ("{0} asks the runtime to start the containers.", "{0}让容器运行时启动容器。")
            case .reports(.ready): ("{0} reports {1} as ready.", "{0}报告 {1} 已就绪。")
            case .reports(.failing): ("{0} reports {2} for {1}.", "{0}报告 {1} 的状态为 {2}。")
            case .reports(.done): ("{0} reports {1} as finished.", "{0}报告 {1} 已完成。")
            case .reports(.unschedulable): ("{0} finds no node for {1}.", "{0}没有为 {1} 找到节点。")
            case .reports: ("{0} reports {1} as not ready.", "{0}报告 {1} 未就绪。")
            }
        let own =
            entries.count > nodes.count
            ? Phrase("its pods", "自己的 Pod") : Phrase("its pod", "自己的 Pod")
        let isShared =
            actor == .kubelet && nodes.count > 1 && kind == Pod.kind && !Self.areMirrorPods(entries)
        return Phrase(english, chinese, who, isShared ? own : objects, particulars)
    }

    /// The node, the error or the change that the caption names.
    private var particulars: Phrase {
        if let failure = entries[0].reconcile?.failure {
            return Phrase(
                TextWidth.shortened(failure.replacing(/^.*? is forbidden:\s/, with: ""), to: 90))
        }
        guard let write = writes.last, let new = write.after.map({ Item($0, kind: kind) }) else {
            return ""
        }
        switch deed {
        case .binds:
            return nodes.count > 2
                ? Phrase("\(nodes.count) nodes", "\(nodes.count) 个节点")
                : Phrase(nodes.joined(separator: " and "), nodes.joined(separator: " 和 "))
        case .reports(.failing): return Phrase(PodMark(new).status)
        case .changes where new.kind == .endpointSlice && Set(writes.map(\.subject)).count == 1:
            let count = new.value.list("endpoints").count { $0.isReadyEndpoint }
            return Phrase(". Ready endpoints: \(count)", "：现有 \(count) 个就绪的端点")
        case .changes where entries.count == 1:
            let old = Item(write.old as? Value ?? [:], kind: kind)
            if let before = old.spec["replicas"].int, let after = new.spec["replicas"].int,
                before != after
            {
                return Phrase(
                    ": replicas from \(before) to \(after)", "：副本数从 \(before) 变为 \(after)")
            }
            if new.kind == .node, old.holds("Ready") != new.holds("Ready") {
                return new.holds("Ready")
                    ? Phrase(": it is ready", "：已就绪") : Phrase(": it is not ready", "：未就绪")
            }
            if new.kind == .node, old.spec["taints"] != new.spec["taints"] {
                return Phrase(": its taints", " 的污点")
            }
            return ""
        default: return ""
        }
    }

    /// Lists the writes in `entries`. For the first write, also lists the changed fields.
    static func details(of entries: [History.Entry]) -> [String] {
        let writes = entries.compactMap(\.write)
        return writes.prefix(4).enumerated().flatMap { index, write in
            ["\(write.subject) \(write.verb) by \(write.user) (revision \(write.revision))"]
                + (index > 0
                    ? []
                    : write.changes().prefix(6).map { "  " + TextWidth.shortened($0, to: 160) })
        } + (writes.count > 4 ? ["and \(writes.count - 4) more"] : [])
    }

    /// The details of the step's writes, and the findings of its first reconcile.
    var details: [String] {
        Self.details(of: entries)
            + (reconciles.first?.reconcile?.findings.prefix(4) ?? []).map {
                "found: " + TextWidth.shortened($0, to: 160)
            }
    }
}
