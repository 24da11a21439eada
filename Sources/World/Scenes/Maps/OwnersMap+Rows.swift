import API
import Diagnosis
import Encoding
import Phrases
import Simulation

/// The rows of the scene `owners`: one for each workload, Service, claim or volume.
extension OwnersMap {
    static func card(
        _ item: Item, _ form: Shape.Form = .card, in box: Rect, note: Phrase,
        state: Shape.State = .plain, hue: Int? = nil
    ) -> Shape {
        let kind = [.claim: "PVC", .volume: "PV"][item.kind] ?? item.kindName
        return Shape(
            form, item.subject.argument, box, Phrase(kind), note: Phrase(item.name),
            state: item.metadata.isBeingDeleted ? .leaving : state, hue: hue,
            thing: item.argument, names: [item.name]
        ).with { $0.remark = note }
    }

    static func wire(
        from: Rect, to id: String, at end: Point, _ state: Shape.State = .plain
    ) -> Shape {
        Shape(wire: "to \(id)", Path(from: from.right, to: end), state)
    }

    /// Places pods in the rest of the row, with a wire from `owner` to the first pod.
    func row(
        of pods: [PodMark], after owner: Rect?, of id: String, on sheet: Sheet,
        withNodes: Bool = true
    ) -> [Shape] {
        let left = owner.map { $0.maxX + 14 } ?? sheet.box(0).x
        func text(of pod: PodMark) -> Phrase {
            pod.summary
                + (withNodes && !pod.node.isEmpty
                    ? Phrase(" on \(pod.node)", "，位于 \(pod.node)") : "")
        }
        let shapes = palette.shapes(of: pods, at: id, capacity: (948 - left) / 68, text: text) {
            index, count in
            let width = min(110, (948 - left) / count)
            return Rect(
                around: Point(left + width * index + width / 2, sheet.middle - 14), width - 2,
                pitch < 72 ? 28 : 36)
        }.map(\.shape)
        guard let end = shapes.first?.box.centre.moved(x: -20) else {
            return [.line(Phrase("no pods", "没有 Pod"), .faint)]
        }
        return [.atMost(Self.terminalLimits.pods, of: shapes)]
            + (owner.map { [Self.wire(from: $0, to: "pods of \(id)", at: end)] } ?? [])
    }

    /// A chip in the pods' colour that refers to `pods`. A pod itself is drawn only once, in its owner's row.
    private func chip(for pods: [PodMark], id: String, in box: Rect) -> Shape {
        let first = pods[0]
        let label =
            pods.count == 1
            ? Phrase("pod \(first.label)")
            : first.owner.isEmpty
                ? Phrase("\(pods.count) pods", "\(pods.count) 个 Pod")
                : Phrase(
                    "\(pods.count) pods of \(first.owner)", "\(first.owner) 的 \(pods.count) 个 Pod")
        return Shape(.chip, id, box, label, hue: palette.hue(of: first))
    }

    /// The pods to which a Service sends traffic, with a chip for each owner.
    private func backends(_ pods: [PodMark], of service: Item, after card: Rect, on sheet: Sheet)
        -> [Shape]
    {
        let groups = Dictionary(grouping: pods, by: \.owner).sorted { $0.key < $1.key }.map(\.value)
        let columns = max(groups.count, 2)
        let room = Rect(card.maxX + 40, sheet.middle - 15, 902 - card.maxX, 30)
        let chips = groups.enumerated().map { index, group in
            let box = room.cell(index, columns: columns, height: room.height, gap: 6)
            return chip(for: group, id: "backends \(service.name) \(group[0].owner)", in: box)
        }
        return chips.isEmpty
            ? []
            : chips + [
                Self.wire(from: card, to: "pods of \(service.subject.argument)", at: room.left)
            ]
    }

    /// A box with a link for each rule of `ingress`. The page has room only for one rule per Service.
    static func rules(of ingress: Item, _ services: [String: Item]) -> Shape {
        let links = ingress.backends.map { route, name, port -> Shape in
            let fault: Phrase? =
                services[name].map {
                    $0.has(port: port)
                        ? nil
                        : Phrase(
                            "service/\(name) has no port \(port)", "service/\(name) 没有端口 \(port)")
                } ?? Phrase("service/\(name) does not exist", "service/\(name) 不存在")
            return .link(
                Phrase(route), fault ?? "service/\(name):\(port)", fault == nil ? .plain : .bad)
        }
        return .box(
            ingress.title, Phrase(ingress.title), .plain, [.atMost(terminalLimits.pods, of: links)])
    }

    func family(_ root: Item, _ children: [Item], _ pods: [PodMark], on sheet: inout Sheet)
        -> [Shape]
    {
        func wants(_ item: Item, after prefix: Phrase = "") -> Phrase {
            item.spec["replicas"].int.map { prefix + Phrase("wants \($0)", "需要 \($0) 个") } ?? ""
        }
        let first = sheet.box(0)
        let byOwner = Dictionary(grouping: pods, by: \.owner)
        func isIdle(_ child: Item) -> Bool {
            byOwner[child.name] == nil && child.spec["replicas"].int == 0
        }
        let inUse = children.filter { !isIdle($0) || $0.revision == root.revision }.map(\.name)
        let listed = inUse.suffix(Self.terminalLimits.children)
        var cards: [Shape] = []
        for (index, child) in children.enumerated() {
            let box = sheet.box(1)
            let images =
                child.spec["template"]["spec"]?.list("containers").map { $0.text("image") } ?? []
            let image =
                child.kind == .replicaSet
                ? images.first?.parts(between: "/").last.map { Phrase($0 + " · ") } : nil
            let name =
                child.kind == .replicaSet && children.count > 1
                ? Phrase("revision \(child.revision)", "修订版本 \(child.revision)")
                : Phrase(child.kindName)
            let card = Self.card(
                child, in: box, note: (image ?? "") + wants(child),
                state: isIdle(child) ? .faint : .plain, hue: palette.hue(of: child)
            )
            .inTerminal(
                as: listed.contains(child.name) ? .box : .hidden,
                name + wants(child, after: " "), tone: .plain
            )
            .holding(
                [
                    .line(Phrase(([child.title] + images).joined(separator: ", ")), .faint),
                    Self.wire(from: first, to: child.subject.argument, at: box.left),
                ]
                    + row(
                        of: byOwner[child.name] ?? [], after: box, of: child.subject.argument,
                        on: sheet, withNodes: inUse.count == 1 || child.kind == .job))
            let hasRoom = index >= children.count - Self.childrenMax
            cards += hasRoom ? [card] : [card].terminalOnly
            if hasRoom { sheet.y += pitch }
        }
        var parts = sheet.count(children.count - Self.childrenMax, beside: root, in: 1)
        if root.kind == .deployment, children.count > 1 {
            parts += limits(
                of: root, children.flatMap { byOwner[$0.name] ?? [] },
                in: Rect(16, first.y + pitch, 294, first.height))
        }
        parts.append(.columns(cards))
        if inUse.count > listed.count {
            parts.append(.line(.more(inUse.count - listed.count), .faint))
        }
        let idle = children.filter { !inUse.contains($0.name) }.map { String($0.revision) }.joined(
            separator: ", ")
        if !idle.isEmpty {
            parts.append(
                .line(
                    Phrase(
                        "Empty ReplicaSets, kept for a rollback: revision \(idle)",
                        "为回滚保留的空 ReplicaSet：修订版本 \(idle)"), .faint))
        }
        if children.isEmpty {
            let own = root.kind == .deployment ? [] : byOwner[root.name] ?? []
            parts += row(of: own, after: first, of: root.subject.argument, on: sheet)
            sheet.y += pitch
        }
        let owner = root.metadata.value.list("ownerReferences").first.map {
            Phrase(" of {0}", "（属于 {0}）", "\($0.text("kind").lowercased())/\($0.text("name"))")
        }
        let title =
            Phrase(root.title) + (owner ?? "") + wants(root, after: " ")
            + (root.metadata.isBeingDeleted ? Phrase(", being deleted", "，正在删除") : "")
        return [
            Self.card(root, in: first, note: wants(root), hue: palette.hue(of: root)).inTerminal(
                as: .box, title, tone: .plain
            ).holding(parts)
        ]
    }

    /// Shows a Deployment's pod counts and its strategy's limits. The page shows these numbers only during a rollout.
    private func limits(of item: Item, _ pods: [PodMark], in box: Rect) -> [Shape] {
        let deployment = Deployment(item.value)
        guard deployment.isRolling else { return [] }
        let active = pods.filter(\.isActive)
        let wanted = deployment.spec.replicas
        let most = wanted + deployment.maxSurge
        let least = wanted - deployment.maxUnavailable
        let ready = active.count { $0.stage == .ready }
        let available = item.count("availableReplicas")
        // If the strategy changed during the rollout, there can be more pods than the strategy allows.
        let sign = active.count > most ? ">" : "≤"
        let rows = [
            Shape(
                .row, "surge \(item.name)", box.cell(0, columns: 2, height: 42, gap: 6), "maxSurge",
                note: Phrase(
                    "\(active.count) pods \(sign) \(most)", "现有 \(active.count) \(sign) \(most)"),
                names: ["maxSurge"]
            ).inTerminal(
                as: .gauge(part: active.count, whole: most), Phrase("pods", "现有"),
                value: Phrase("\(active.count); at most", "\(active.count) 个；最多")
                    + " \(most) = \(wanted) + maxSurge \(deployment.maxSurge)"),
            Shape(
                .row, "floor \(item.name)", box.cell(1, columns: 2, height: 42, gap: 6),
                "maxUnavailable",
                note: Phrase(
                    "\(ready) ready \(ready < least ? "<" : "≥") \(least)",
                    "就绪 \(ready) \(ready < least ? "<" : "≥") \(least)"), names: ["maxUnavailable"]
            ).inTerminal(
                as: .gauge(part: available, whole: most), Phrase("available", "可用"),
                value: Phrase("\(available); at least", "\(available) 个；至少")
                    + " \(least) = \(wanted) - maxUnavailable \(deployment.maxUnavailable)"),
        ]
        return Set(active.map(\.owner)).count > 1 ? rows : rows.terminalOnly
    }

    func traffic(
        _ service: Item, from entrances: [Item], _ census: Census, on sheet: inout Sheet
    ) -> [Shape] {
        let box = sheet.box(entrances.isEmpty ? 0 : 1)
        var around = backends(census.backends(of: service), of: service, after: box, on: sheet)
        if let ingress = entrances.first {
            let route = ingress.backends.first { $0.service == service.name }?.route ?? ""
            around += [
                Self.card(ingress, in: sheet.box(0), note: Phrase(route)).with {
                    $0.id += " " + service.name
                },
                Self.wire(from: sheet.box(0), to: service.subject.argument, at: box.left),
            ]
        }
        if let reading = flows.reading(of: service, in: census) {
            let id = "traffic \(service.name)"
            let start = Point(16, sheet.middle + 8)
            let end = Point(sheet.box(0).x - 2, start.y)
            around += [
                Shape(
                    wire: id, Path(start, end), reading.isFailing ? .bad : .good,
                    head: reading.isAnswered ? .arrow : .cross
                ).with { $0.pulses = true },
                Shape(
                    .text, "failed " + id, Rect(16, start.y + 5, 116, 16), reading.label,
                    state: reading.state),
            ]
        }
        sheet.y += pitch
        let endpoints = census.endpoints(of: service).map { endpoint -> Shape in
            let address = endpoint.texts("addresses").first ?? ""
            let warning =
                endpoint.isReadyEndpoint ? "" : Phrase(", not ready: gets no traffic", "，未就绪：不接收流量")
            return .link(
                Phrase("endpoint \(address)", "端点 \(address)"),
                Phrase(endpoint["targetRef"]["name"].string ?? address) + warning,
                warning.isEmpty ? .good : .bad)
        }
        let isEmpty = endpoints.isEmpty && service.spec["externalName"] == nil
        let none = Phrase("no endpoints", "没有端点")
        let labels = service.selector.selectorText
        let ports = service.spec.list("ports").prefix(3).map {
            "\($0["port"].int ?? 0) → \($0["targetPort"].map(JSONPath.text) ?? "")"
        }.joined(separator: ", ")
        let facts =
            [
                labels.isEmpty
                    ? Phrase("no selector", "没有选择器") : Phrase("selector \(labels)", "选择器 \(labels)")
            ]
            + (ports.isEmpty ? [] : [Phrase("port \(ports)", "端口 \(ports)")])
        let card = Self.card(
            service, in: box, note: isEmpty ? none : Phrase(labels), state: isEmpty ? .open : .plain
        )
        .inTerminal(as: .box, "\(service.title) \(service.spec.text("clusterIP"))")
        .holding([
            .line(.list(facts)),
            isEmpty ? .line(none, .bad) : .atMost(Self.terminalLimits.pods, of: endpoints),
        ])
        return [card, .pageOnly(around)] + sheet.count(entrances.count - 1, beside: service, in: 0)
    }

    /// Draws a storage row. In the terminal, the row is a single link from the claim to its volume and its pods.
    func storage(
        _ claim: Item?, _ volume: Item?, usedBy users: [String], _ pods: [PodMark],
        on sheet: inout Sheet
    )
        -> [Shape]
    {
        defer { sheet.y += pitch }
        let middle = sheet.box(1)
        let right = Rect(around: sheet.box(2).centre.moved(x: 40), 256, min(72, pitch - 4))
        var around: [Shape] = []
        var target: Phrase = ""
        if let volume {
            let typed = PersistentVolume(volume.value)
            let phase = volume.status.text("phase")
            let card = Self.card(
                volume, .store, in: right, note: "\(typed.storage) \(phase)",
                state: claim == nil ? .faint : .plain)
            target = "\(volume.title) (\(typed.storage), \(typed.reclaimPolicy))"
            if claim == nil {
                return [
                    card.inTerminal(
                        as: .link, Phrase("no claim", "没有声明"), value: target + " \(phase)")
                ]
            }
            around = [card, Self.wire(from: middle, to: volume.subject.argument, at: right.left)]
        }
        guard let claim else { return [] }
        if let user = pods.first(where: { users.contains($0.name) }) {
            let box = Rect(around: sheet.box(0).centre, 176, 30)
            around += [
                chip(for: [user], id: "user of \(claim.name)", in: box),
                Self.wire(from: box, to: claim.subject.argument, at: middle.left),
            ]
        }
        let phase = claim.status.text("phase")
        let size = PersistentVolumeClaim(claim.value).requested
        let isBound = phase == "Bound" && volume != nil
        let use =
            users.isEmpty
            ? Phrase("no pod mounts it", "没有 Pod 挂载")
            : Phrase("in ", "挂载于 ") + .list(Phrase.first(2, of: users.map { Phrase($0) }))
        let card = Self.card(
            claim, in: middle, note: "\(size) \(phase)", state: phase == "Bound" ? .plain : .open)
        let value = Phrase.list([
            isBound ? target : Phrase("\(phase): no volume", "\(phase)：没有卷"), use,
        ])
        return [
            card.inTerminal(
                as: .link, "\(claim.title) (\(size))", value: value, tone: isBound ? .good : .bad),
            .pageOnly(around),
        ]
    }
}

extension ClusterReader {
    /// Returns the pods that `item` owns, the pods to which `item` sends traffic, or the pods that use `item`.
    func pods(of item: Item, in namespace: String) -> [Item] {
        switch item.kind {
        case .pod: [item]
        case .service: pods(behind: item)
        case .ingress:
            item.backends.compactMap { self.item(.service, $0.service, in: namespace) }.flatMap(
                self.pods(behind:))
        case .deployment:
            items(.replicaSet, ownedBy: item).flatMap { items(.pod, ownedBy: $0) }
        case .cronJob: items(.job, ownedBy: item).flatMap { items(.pod, ownedBy: $0) }
        case .claim: items(.pod, in: namespace).filter { $0.claimNames.contains(item.name) }
        case .volume:
            items(.pod, in: namespace).filter {
                $0.claimNames.contains(item.spec["claimRef"]?.text("name") ?? "")
            }
        case .node:
            items(.pod, in: namespace).filter { $0.spec.text("nodeName") == item.name }
        default: items(.pod, ownedBy: item)
        }
    }

}
