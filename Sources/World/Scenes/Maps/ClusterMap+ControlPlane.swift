import Cluster
import Diagnosis
import Etcd
import Phrases

/// The components in the map `cluster`.
extension ClusterMap {
    /// The four components, with the gates, the controllers, and the pods that are `waiting` for a node.
    func componentBoxes(at moment: Moment, waiting: [Shape]) -> Shape {
        let isServing = components.runs(.apiServer)
        let isManaged = components.runs(.controllerManager)
        let gates = Self.gates.enumerated().map { index, label in
            let state = moment.gates.dropFirst(index).first ?? (isServing ? .plain : .off)
            return Shape(.chip, "gate \(index)", Floor.gate(index), label, state: state)
        }
        let other = moment.controller.flatMap {
            Self.usualControllers.contains($0) ? nil : Phrase($0)
        }
        let names = Self.usualControllers.map { Phrase($0) } + [other ?? Phrase("others", "其他")]
        let controllers = names.enumerated().map { index, label in
            Shape(
                .chip, "controller \(index)", Floor.controller(index), label,
                state: isManaged ? .plain : .off)
        }
        let revision = moment.revision.map {
            [Shape(.tag, "revision", Rect(360, 182, 74, 14), Phrase("rev \($0)", "修订 \($0)"))]
        }
        let idle = Shape.line(Phrase("no pod is waiting", "没有等待中的 Pod"), .faint)
        let contents: [(Examiner.Component, [Shape])] = [
            (.apiServer, isServing ? gates : [.pageOnly(gates)]), (.etcd, revision ?? []),
            (.controllerManager, isManaged ? controllers : [.pageOnly(controllers)]),
            (.scheduler, [waiting.isEmpty ? idle : .atMost(Self.terminalLimits.pods, of: waiting)]),
        ]
        return .box(
            "control plane", Phrase("control plane", "控制平面"), .plain,
            [.columns(contents.compactMap { panels[$0]?.holding($1) })])
    }

    func panel(of component: Examiner.Component, in box: Rect) -> Shape {
        let runs = components.runs(component)
        let title = component.label + components.place(of: component)
        return component.shape(.panel, box, isRunning: runs).with { $0.label = title }
            .inTerminal(runs ? title : nil, tone: components.lacksLeader(component) ? .bad : nil)
    }

    /// The workloads that wait for a stopped controller manager.
    func backlog() -> [Shape] {
        let work = components.runs(.controllerManager) ? [] : components.controllerBacklog
        guard let first = work.first else { return [] }
        return [
            Self.pile("controllers' work", work.count, at: Point(80, 160), thing: first.argument)
                .inTerminal(as: .group(limit: 3)).holding(
                    work.map { .line(Phrase("waiting: \($0.title)", "待处理：\($0.title)")) })
        ]
    }

    func controlPlane(on machines: [String]) -> [Shape] {
        // Each additional control-plane node appears as an offset frame behind the first.
        let frames = (0..<min(max(machines.count, 1), 3)).reversed().map { depth in
            let box = Floor.controlPlane
            return Shape(
                .frame, "control plane \(depth)",
                Rect(box.x + 2 * depth, box.y - 3 * depth, box.width, box.height))
        }
        let title = Phrase(
            "control plane: {0}", "控制平面：{0}", Phrase(machines.joined(separator: ", ")))
        var shapes =
            frames + [
                Shape(
                    .text, "control plane", Rect(18, 12, 350, 18), title,
                    thing: machines.first.map { "node/" + $0 } ?? "",
                    names: machines + ["control plane", "控制平面"]),

                Shape(.band, "tray", Floor.tray),
                Shape(wire: "entrance", Floor.entrance), Shape(wire: "store", Floor.toStore),
            ]
        for (ofScheduler, isWrite) in [(false, false), (false, true), (true, false), (true, true)] {
            let runs = components.runs(ofScheduler ? .scheduler : .controllerManager)
            shapes.append(
                Shape(
                    wire: "way \(ofScheduler) \(isWrite)",
                    Floor.way(ofScheduler: ofScheduler, isWrite: isWrite), runs ? .plain : .off))
        }
        return shapes
    }

    static func pile(_ id: String, _ count: Int, at centre: Point, thing: String = "") -> Shape {
        Shape(
            .pile, id, Rect(around: centre, 26, 22), Phrase("waiting", "待处理"), state: .busy,
            thing: thing
        )
        .with { $0.count = count }
    }

    func store() -> Shape {
        let etcd = Examiner.Component.etcd
        guard let sides = EtcdSides(maker.cluster),
            let state = maker.cluster.etcdGroup?.presentState
        else {
            return etcd.shape(.store, Floor.etcd, isRunning: components.runs(.etcd)).inTerminal(
                as: .box
            )
            .holding([.line(Phrase("stores every object", "保存所有对象"))])
        }
        let centre = Point(396, 234)
        let members = sides.voters.enumerated().map { index, name in
            let place = RaftMap.place(
                index, of: sides.voters.count, in: Rect(around: centre, 48, 52))
            let hasQuorum = sides.sides.contains {
                $0.contains(name) && $0.count >= sides.quorum
            }
            let role = state.members[name]?.standing.role
            return Shape(
                .member, "etcd/\(name)", Rect(around: place, 22, 22),
                Phrase(name.filter(\.isNumber)),
                state: role == nil
                    ? .off : !hasQuorum ? .bad : role == .leader ? .good : .plain,
                thing: "etcd/\(name)", names: [name]

            ).with { $0.member = name }.inTerminal(
                as: .item, Phrase(name),
                value: role == nil
                    ? Phrase("stopped", "已停止")
                    : hasQuorum
                        ? ""
                        : sides.hasQuorum
                            ? Phrase("cut off", "被隔开") : Phrase("no quorum", "不足法定人数"),
                tone: hasQuorum ? .plain : .bad)
        }
        let count = "\(sides.voters.count - sides.down.count)/\(sides.voters.count)"
        return Shape(.tag, etcd.id, Rect(366, 274, 62, 14), "etcd", names: ["etcd"])
            .inTerminal(as: .box, tone: sides.hasQuorum ? .plain : .bad)
            .holding([.line(Phrase("members that run: \(count)", "运行中的成员：\(count)"))] + members)
    }
}
