import API
import Diagnosis
import Phrases
import Simulation
import Userland

/// The events that can happen to a running application.
extension Trial {
    /// The terminal in which the events' commands run. It is not the main terminal, which must be
    /// free when the user inspects the cluster with `--open`.
    private static let terminal = "event"
    private static let badImage = "bad-release:never-listens"

    /// A problem that has kept an event from finishing safely for one Service or workload.
    private struct Obstacle {
        let target: String
        let problem: Problem
        let diagnosis: String?
        let moment: SimulatedInstant
    }

    /// The nodes to power off, one per simulation. For each Service, the list has the node that
    /// runs the most of its pods.
    var nodesToLose: [String] {
        var chosen: [String] = []
        for target in targets where target.port != nil {
            let nodes = self.nodes(of: target)
            let busiest = (chosen + setup.workers).max { first, second in
                nodes.count { $0 == first } < nodes.count { $0 == second }
            }
            if let busiest, !chosen.contains(busiest) { chosen.append(busiest) }
        }
        return chosen
    }

    /// Runs `event` and returns its impact on each target. Call this only once for each trial.
    /// - Parameter node: The node to power off for `nodeLoss`.
    func play(_ event: TrialEvent, node: String?) -> [Impact] {
        let packed = targets.filter { nodes(of: $0).count > 1 && Set(nodes(of: $0)).count == 1 }
        var obstacles: [Obstacle] = []
        switch event {
        case .rollout: obstacles = rollOut()
        case .badRelease: releaseBadly()
        case .podLoss: deletePods()
        case .drain:
            obstacles = setup.workers.flatMap(drain)
            wait(until: isSettled)
        case .nodeLoss: lose(node ?? "")
        }
        stage.wait(startTime + Defaults.calm + .seconds(1))
        let affected = targets.filter {
            !event.isRelease || $0.workloads.contains(where: \.canRollOut)
        }
        return affected.map { target in
            var impact = measure(target, in: event)
            if let obstacle = obstacles.first(where: { $0.target == target.name }) {
                impact.obstacle = obstacle.problem
                impact.diagnosis = obstacle.diagnosis
                impact.moment = obstacle.moment
            }
            impact.isPacked = packed.contains { $0.name == target.name }
            impact.restriction = target.reasonToAcceptOutage(in: event)
            impact.node = node
            return impact
        }
    }

    private func rollOut() -> [Obstacle] {
        let workloads = targets.flatMap(\.workloads).filter(\.canRollOut)
        for argument in Set(workloads.map(\.item.argument)).sorted() {
            stage.run("kubectl rollout restart \(argument)", at: Self.terminal)
        }
        let whileBothRun = stage.now.advanced(by: startTime)
        wait(until: isSettled)
        return targets.compactMap { target in
            if let conflict = target.workloads.lazy.compactMap(\.volumeConflict).first {
                let volume = Phrase("The volume is \(conflict.volume).", "这个卷是 \(conflict.volume)。")
                return Obstacle(
                    target: target.name, problem: conflict.problem,
                    diagnosis: volume.text(in: setup.language), moment: whileBothRun)
            }
            return target.workloads.first { !$0.isSettled(in: reader) }.map {
                Obstacle(
                    target: target.name, problem: .stuckRollout, diagnosis: diagnosis(of: $0.item),
                    moment: stage.now)
            }
        }
    }

    private func releaseBadly() {
        var neverListening = StandInHabits()
        neverListening.start = nil
        stage.addStandIn(Self.badImage, habits: neverListening)
        for target in targets {
            for workload in target.workloads where workload.canRollOut {
                guard let port = target.podPort(of: workload) else { continue }
                let container = workload.server(at: port).text("name")
                stage.run(
                    "kubectl set image \(workload.item.argument) \(container)=\(Self.badImage)",
                    at: Self.terminal)
            }
        }
        // Allow extra time for init containers. They run one after another, and each takes
        // `startTime`.
        let initCounts = targets.flatMap(\.workloads).map {
            $0.podSpec.list("initContainers").count
        }
        stage.wait(Defaults.badReleaseTime + startTime * (initCounts.max() ?? 0))
    }

    private func deletePods() {
        let pods = targets.filter { $0.port != nil }.compactMap {
            reader.pods(behind: $0.item).first
        }
        for argument in Set(pods.map(\.argument)).sorted() {
            stage.run("kubectl delete \(argument) --wait=false", at: Self.terminal)
        }
        wait(until: isSettled)
    }

    /// Drains `node`, and uncordons it a minute later. Like a typical cluster upgrade, this does
    /// not wait for the replacement pods to become ready.
    private func drain(_ node: String) -> [Obstacle] {
        stage.begin(
            "kubectl drain \(node) --ignore-daemonsets --delete-emptydir-data --force",
            at: Self.terminal)
        wait { stage.isAtPrompt(Self.terminal) }
        let obstacles = targets.flatMap { target in
            target.workloads.filter { workload in
                workload.item.kind != .daemonSet && !workload.budgets.isEmpty
                    && workload.pods(in: reader).contains { $0.spec.text("nodeName") == node }
            }.map {
                Obstacle(
                    target: target.name, problem: .blockedDrain,
                    diagnosis: diagnosis(of: $0.budgets),
                    moment: stage.now)
            }
        }
        stage.end(at: Self.terminal, within: .zero)
        stage.wait(Defaults.maintenanceTime)
        stage.run("kubectl uncordon \(node)", at: Self.terminal)
        return obstacles
    }

    private func lose(_ node: String) {
        stage.run("power off \(node)", at: Self.terminal)
        stage.wait(Defaults.nodeLossTime)
        wait { !targets.contains { measure($0, in: .nodeLoss).isLasting } }
    }

    /// The node of each pod behind the target's Service.
    private func nodes(of target: Target) -> [String] {
        target.port == nil ? [] : reader.pods(behind: target.item).map { $0.spec.text("nodeName") }
    }

    /// Returns a sentence that explains why `budgets` block an eviction. All of them must select
    /// the same pod.
    private func diagnosis(of budgets: [Item]) -> String? {
        if budgets.count == 1 { return diagnosis(of: budgets[0]) }
        let names = budgets.map(\.name).joined(separator: ", ")
        return Phrase(
            "Its pods have more than one PodDisruptionBudget: \(names). The API server evicts no such pod.",
            "它的 Pod 有不止一个 PodDisruptionBudget：\(names)。API 服务器不会驱逐这样的 Pod。"
        ).text(in: setup.language)
    }
}
