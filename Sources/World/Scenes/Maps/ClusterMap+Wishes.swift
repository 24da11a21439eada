import API
import Diagnosis
import Phrases
import Simulation

/// The top of the map `cluster`: a card for each object that a user has created.
extension ClusterMap {
    /// The kinds that get cards, in left-to-right order.
    static let wishedKinds: [Item.Kind] = [
        .deployment, .statefulSet, .daemonSet, .replicaSet, .replicationController, .cronJob, .job,
        .service, .ingress, .configMap, .secret, .claim,
    ]

    /// Returns the objects that have no controller and are not part of the cluster's own infrastructure.
    static func wishes(in census: Census) -> [Item] {
        wishedKinds.flatMap(census.items).filter {
            $0.metadata.controller == nil && !$0.namespace.hasPrefix("kube-")
                && !["service/kubernetes", "configmap/kube-root-ca.crt"].contains($0.title)
        }
    }

    /// Returns the frame with as many cards as fit. Goals come first, then the objects last written by commands.
    func band(of census: Census) -> Shape {
        let frame = floor.wishes
        let pitch = 6
        let loose = census.pods.filter { $0.owner.isEmpty && !$0.isOfSystem }
        // Computing a card's note reads all pods, so create only the cards that may fit.
        var cards: [(rank: Int, make: () -> Shape)] = []
        for item in Self.wishes(in: census) {
            cards.append((rank(item.subject), { card(of: item, census) }))
        }
        for pod in loose { cards.append((rank(pod.subject), { card(of: pod) })) }
        for goal in goals { cards.append((Int.max, { ghost(of: goal) })) }
        var free = frame.width - 16 + pitch
        var shown: [(index: Int, card: Shape)] = []
        for index in Self.order(byRanks: cards.map(\.rank)) {
            let card = cards[index].make()
            let width = Self.width(of: card) + pitch
            if width > free { break }
            free -= width
            shown.append((index, card))
        }
        // A wide font needs more than the estimated width, so distribute the remaining space among the cards.
        let extra: Int = min(20, free / max(1, shown.count))
        var x = frame.x + 8
        let placed = shown.sorted { $0.index < $1.index }.map { _, card in
            card.with {
                $0.box = Rect(x, frame.y + 26, Self.width(of: $0) + extra, frame.height - 33)
                x = $0.box.maxX + pitch
            }
        }
        let title = Phrase("What you asked for", "你要求的对象")
        let hidden = cards.count - shown.count
        return Shape(
            .frame, "wishes", frame,
            hidden > 0 ? title + Phrase(" (\(hidden) not shown)", "（另有 \(hidden) 个）") : title
        ).holding(placed).inTerminal(as: placed.isEmpty ? .hidden : .box)
    }

    /// Estimates the card's width. Only the page can measure text exactly.
    private static func width(of card: Shape) -> Int {
        let columns = Language.allCases.flatMap {
            [
                TextWidth.columns(card.label.text(in: $0)) * 15 / 2,
                TextWidth.columns(card.note.text(in: $0)) * 6 + 15 * (card.count ?? 0),
            ]
        }
        return min(250, (columns.max() ?? 0) + 24)
    }

    private static func title(_ kind: String, _ subject: History.Subject) -> Phrase {
        "\(kind) \(subject.namespace == "default" ? "" : subject.namespace + "/")\(subject.name)"
    }

    private func ghost(of goal: ObjectName) -> Shape {
        Shape(
            .wish, "goal \(goal)", Rect.zero, Phrase(goal.description), note: Phrase("goal", "目标"),
            state: .goal, names: [goal.name])
    }

    private func card(of pod: PodMark) -> Shape {
        Shape(
            .wish, "wish \(pod.id)", Rect.zero, Self.title("Pod", pod.subject),
            note: Phrase("no owner", "没有属主"), thing: pod.id)
    }

    private func card(of item: Item, _ census: Census) -> Shape {
        var card = Shape(
            .wish, "wish \(item.subject.argument)", Rect.zero,
            Self.title(item.kind == .claim ? "PVC" : item.kindName, item.subject),
            state: item.metadata.isBeingDeleted ? .leaving : .plain, thing: item.argument,
            names: [item.name])
        let pods = census.pods.filter {
            $0.family == item.name && $0.subject.namespace == item.namespace
        }
        switch item.kind {
        case .service:
            let labels = item.selector.selectorText
            card.note =
                labels.isEmpty
                ? Phrase("no selector", "没有选择器")
                : Phrase("pods with \(labels)", "带 \(labels) 的 Pod")
            card.hue = census.backends(of: item).last.flatMap(palette.hue)
        case .ingress:
            card.note = item.backends.first.map { "\($0.route) → \($0.service)" } ?? ""
        case .configMap, .secret:
            let count = item.value["data"].stringMap?.count ?? 0
            card.note = Phrase(count == 1 ? "1 key" : "\(count) keys", "\(count) 个键")
        case .claim:
            card.note =
                "\(PersistentVolumeClaim(item.value).requested) \(item.status.text("phase"))"
        case .cronJob: card.note = Phrase(item.spec.text("schedule"))
        case .job:
            let done = pods.count { $0.stage == .done }
            let wanted = item.spec["completions"].int ?? 1
            let count = max(done, item.count("succeeded"))
            card.note = Phrase("\(count) of \(wanted) done", "已完成 \(count)/\(wanted)")
            card.hue = pods.last.flatMap(palette.hue)
        default:
            let wanted = item.spec["replicas"].int ?? item.count("desiredNumberScheduled")
            let active = pods.filter { $0.stage != .leaving && $0.stage != .done }
            let ready = active.count { $0.stage == .ready }
            card.note =
                Phrase(
                    "wants \(wanted), has \(active.count)", "需要 \(wanted) 个，现有 \(active.count) 个")
                + (ready < active.count ? Phrase(" (\(ready) ready)", "（\(ready) 个就绪）") : "")
            card.hue = pods.last.flatMap(palette.hue)
            if floor.isFolded, (1...5).contains(wanted) {
                card.count = wanted
                card.share = 100 * min(ready, wanted) / wanted
            }
        }
        return card
    }
}
