import API
import Diagnosis
import Kinds
import Phrases
import Simulation

/// What a map shows of a pod.
struct PodMark {
    /// The stage of a pod's life cycle. More urgent stages come first.
    enum Stage: Hashable, Comparable {
        /// Its container still runs, although the API server no longer has the pod.
        case forgotten
        case failing
        /// The scheduler has found no node for it.
        case unschedulable
        case waiting
        /// The pod has a node, but that node's kubelet has not reported on the pod yet.
        case bound
        case starting, leaving, ready, done
    }

    let subject: History.Subject
    /// The pod's name with an ellipsis in place of the template hash, such as `web-…-xh2zp`.
    let label: String
    /// Empty while the pod has no node.
    let node: String
    let stage: Stage
    /// The pod's status as `kubectl get pods` prints it.
    let status: String
    /// The name of its controller; empty for a pod without one.
    let owner: String
    /// `owner` without the hash of the template: `web`.
    let family: String
    let created: String
    /// Empty while the pod has no address, or if it uses the host's network.
    let address: String
    private(set) var isComponent = false
    /// Whether it has neither ended nor been deleted.
    private(set) var isActive = false

    private static let startingStatuses = [
        "Pending", "ContainerCreating", "PodInitializing", "Running",
    ]

    init(_ item: Item) {
        let pod = Pod(item.value)
        let metadata = item.metadata
        let hash = metadata.label("pod-template-hash").map { "-" + $0 }
        func short(_ name: String, _ mark: String) -> String {
            hash.map { name.replacing($0, with: mark) } ?? name
        }
        subject = item.subject
        isComponent = Self.isComponent(item)
        isActive = pod.isActive
        node = item.spec.text("nodeName")
        status = pod.printedStatus
        owner = metadata.controller?.name ?? ""
        label = short(item.name, "-…")
        family = short(owner, "")
        address = item.spec["hostNetwork"] == true ? "" : item.status.text("podIP")
        created = metadata.value.text("creationTimestamp")
        // Match a status such as `Init:1/2`.
        let isInitializing = status.hasPrefix("Init:") && status.contains("/")
        stage =
            if metadata.isBeingDeleted {
                .leaving
            } else if node.isEmpty {
                item.condition("PodScheduled")?.text("status") == "False"
                    ? .unschedulable : .waiting
            } else if status == "Pending", item.status["startTime"] == nil {
                .bound
            } else if status == "Completed" {
                .done
            } else if pod.isReady {
                .ready
            } else {
                isInitializing || Self.startingStatuses.contains(status) ? .starting : .failing
            }
    }

    init(_ pod: ForgottenPod) {
        subject = pod.subject
        label = pod.subject.name
        node = pod.node
        stage = .forgotten
        status = ""
        owner = ""
        family = ""
        created = ""
        address = ""
    }

    /// Whether `pod` is a static pod of the control plane, which the map shows as a component.
    static func isComponent(_ pod: Item) -> Bool {
        pod.namespace == "kube-system" && pod.metadata.label("tier") == "control-plane"
            && isMirror(pod)
    }

    /// Whether `pod` is a mirror pod, which is the API server's copy of a static pod.
    static func isMirror(_ pod: Item) -> Bool {
        pod.metadata.annotation("kubernetes.io/config.mirror") != nil
    }

    var name: String { subject.name }
    /// The pod's ID. A forgotten pod gets a prefix, because it may have the same name as an existing pod.
    var id: String { (stage == .forgotten ? "forgotten on \(node): " : "") + subject.argument }
    /// What a click inspects. For a forgotten pod, that is its node.
    var thing: String { stage == .forgotten ? "node/\(node)" : id }
    /// Identifies its owner across namespaces.
    var ownerKey: String { "\(subject.namespace)/\(owner)" }
    var isOfSystem: Bool { subject.namespace == "kube-system" }

    var state: Shape.State {
        switch stage {
        case .forgotten: .untrue
        case .failing: .bad
        case .waiting, .unschedulable, .bound: .open
        case .starting: .busy
        case .leaving: .leaving
        case .ready: .good
        case .done: .done
        }
    }

    /// Its name, and its status as `kubectl get pods` prints it. A ready pod has only its name.
    var summary: Phrase {
        stage == .forgotten || status == "Running" && stage != .ready
            ? plainSummary : Phrase(stage == .ready ? name : "\(name) \(status)")
    }

    /// Its name and its `note`, for readers who do not know the statuses yet.
    var plainSummary: Phrase {
        switch stage {
        case .forgotten:
            Phrase("\(name) still runs here, unknown to the API", "\(name) 仍在这里运行，但 API 不知道")
        case .failing: "\(name) \(status)"
        default: Phrase(name) + (note.isEmpty ? "" : " " + note)
        }
    }

    /// The text below its name: its problem, or else its namespace if that is not `default`.
    var note: Phrase {
        switch stage {
        case .forgotten: Phrase("still runs", "仍在运行")
        case .failing where status.contains("Image"): Phrase("no image", "没有镜像")
        case .failing where status.hasSuffix("CrashLoopBackOff"): Phrase("crashing", "反复崩溃")
        case .failing: Phrase(status)
        case .unschedulable: status == "Pending" ? Phrase("fits nowhere", "无处可放") : Phrase(status)
        case .starting: status == "Running" ? Phrase("not ready", "未就绪") : Phrase("starting", "启动中")
        case .leaving: Phrase("stopping", "停止中")
        case .bound: Phrase("assigned", "已分配")
        case .waiting, .ready, .done:
            subject.namespace == "default"
                ? "" : Phrase("in \(subject.namespace)", "属于 \(subject.namespace)")
        }
    }
}

extension History.Subject {
    /// Its name for kubectl, such as `pod/web -n shop`. It is also the id of its shape.
    var argument: String {
        description + (["", "default"].contains(namespace) ? "" : " -n \(namespace)")
    }
}

/// A shape, and the pods that it stands for.
typealias PodsShape = (shape: Shape, pods: [PodMark])

/// Gives the pods of each owner a colour, and draws pods.
struct Palette {
    static let count = 6

    /// The hue of each `NAMESPACE/OWNER`.
    private var hues: [String: Int] = [:]

    /// Derives each owner's colour from its name, and avoids the colours of older owners. Pass `pods` oldest first.
    init(_ pods: some Sequence<PodMark>) {
        for pod in pods where !pod.owner.isEmpty && !pod.isOfSystem && hues[pod.ownerKey] == nil {
            let first = pod.owner.utf8.reduce(0) { ($0 * 31 + Int($1)) % 9973 }
            let taken = hues.count < Self.count ? Array(hues.values) : []
            hues[pod.ownerKey] = (first..<first + Self.count).map { $0 % Self.count }.first {
                !taken.contains($0)
            }
        }
    }

    func hue(of pod: PodMark) -> Int? { hues[pod.ownerKey] }
    func hue(of owner: Item) -> Int? { hues["\(owner.namespace)/\(owner.name)"] }

    /// Returns the unused colour at `index`; nil if too few colours are unused.
    func spareHue(_ index: Int) -> Int? {
        (0..<Self.count).filter { !hues.values.contains($0) }.dropFirst(index).first
    }

    func shape(of pod: PodMark, in box: Rect) -> Shape {
        let isStuck =
            pod.stage == .unschedulable || pod.stage == .starting && pod.status == "Running"
        return Shape(
            .pod, pod.id, box, Phrase(pod.label), note: pod.note, state: pod.state,
            hue: hues[pod.ownerKey], thing: pod.thing,
            names: [pod.name] + (pod.family.isEmpty ? [] : [pod.family])
        ).inTerminal(pod.summary, tone: isStuck ? .bad : nil)
    }

    /// Returns at most `capacity` shapes for `pods`. If there are more pods, pods with the same owner and stage share
    /// one shape, which shows their count. `place` makes that shape's ID unique. `text` formats a pod for the terminal.
    func shapes(
        of pods: [PodMark], at place: String, capacity: Int, text: (PodMark) -> Phrase,
        box: (_ index: Int, _ count: Int) -> Rect
    ) -> [PodsShape] {
        let groups = Self.groups(of: pods, capacity: capacity)
        return groups.enumerated().map { index, group in
            let first = group[0]
            if group.count == 1 {
                let shape = shape(of: first, in: box(index, groups.count)).inTerminal(text(first))
                return (Self.wrapped(shape, of: first), group)
            }
            let isFamily =
                !first.owner.isEmpty && group.allSatisfy { $0.ownerKey == first.ownerKey }
            let isAlike = group.allSatisfy { $0.stage == first.stage }
            var shape = Shape(
                .pod, "group \(place) \(first.id)", box(index, groups.count),
                isFamily ? Phrase(first.family + "-…") : Phrase("pods", "多个 Pod"),
                note: isAlike ? first.note : "", state: isAlike ? first.state : .faint,
                hue: isFamily ? hues[first.ownerKey] : nil, thing: first.thing,
                names: isFamily ? [first.family] : [])
            shape.count = group.count
            shape.parts = group.map { self.shape(of: $0, in: .zero).inTerminal(text($0)) }
            return (shape.inTerminal(as: .group(limit: .max)), group)
        }
    }

    /// Moves the node-name suffix of a static pod's name to the second line, if that line is free.
    private static func wrapped(_ shape: Shape, of pod: PodMark) -> Shape {
        shape.with {
            guard $0.note.isEmpty, pod.label.hasSuffix("-" + pod.node) else { return }
            $0.label = Phrase(String(pod.label.dropLast(pod.node.count)))
            $0.note = Phrase(pod.node)
        }
    }

    private static func groups(of pods: [PodMark], capacity: Int) -> [[PodMark]] {
        if pods.count <= capacity { return pods.map { [$0] } }
        func grouped(_ owner: (PodMark) -> String) -> [[PodMark]] {
            Dictionary(grouping: pods.enumerated()) { "\(owner($1)) \($1.stage)" }.values
                .sorted { $0[0].offset < $1[0].offset }.map { $0.map(\.element) }
        }
        let families = grouped(\.ownerKey)
        if families.count <= capacity { return families }
        let stages = grouped { _ in "" }.sorted { $0[0].stage < $1[0].stage }
        guard stages.count > capacity else { return stages }
        return stages.prefix(capacity - 1) + [Array(stages.dropFirst(capacity - 1).joined())]
    }
}
