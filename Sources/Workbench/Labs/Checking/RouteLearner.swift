import Cluster
import Session
import Simulation
import Transcript

/// Types one route at the prompt of a lab.
final class RouteLearner {
    private let labSession: LabSession
    private let pauses: RoutePlayer.Pauses?
    /// What Kubarium has said since the last command.
    private let said = Locked("")
    private let screen = Locked("")
    private var random = SeededGenerator(seed: 0, stream: "")

    /// A learner on the cluster that `lab` starts on.
    init(
        _ workbench: LabWorkbench, clusterOf lab: Lab, pauses: RoutePlayer.Pauses?
    ) throws(ClusterError) {
        self.pauses = pauses
        labSession = try LabSession(
            workbench, recording: SessionRecording(seed: lab.seed, etcdMembers: lab.etcdMembers))
    }

    func shutDown() { labSession.shutDown() }

    func follow(_ route: LearnerRoute, through lab: Lab) -> CheckResult {
        if route.lines.first?.hasPrefix("lab") != true { _ = labSession.open(lab) }
        listen()
        random = SeededGenerator(seed: pauses?.seed ?? 0, stream: lab.name + route.name)
        var problems: [String] = []
        for line in route.lines {
            if line.hasPrefix("?? ") {
                let text = String(line.dropFirst(3))
                if !said.withLock({ $0.contains(text) }) {
                    problems.append("\(text) was not said; \(place)")
                }
            } else if line == "solve" || line.hasPrefix("solve ") {
                // A route may begin in another lab.
                let (end, lab) = (String(line.dropFirst(6)), labSession.progress.lab ?? lab)
                if !end.isEmpty, !lab.steps.contains(where: { $0.name == end }) {
                    problems.append("\(line): the lab has no such step")
                }
                solve(lab, until: end)
            } else {
                said.withLock { $0 = "" }
                type(line)
            }
        }
        let isDone = labSession.progress.lab?.name == lab.name && labSession.progress.step == nil
        guard pauses != nil else {
            return CheckResult(
                problems: problems + (isDone ? [] : ["the lab is not done; \(place)"]))
        }
        guard isDone, labSession.progress.spent.isEmpty else { return CheckResult() }
        return CheckResult(
            homework: .init(screen: screen.withLock { $0 }, proof: labSession.proof.rendered))
    }

    private func listen() {
        labSession.show { [said, screen] shown in
            switch shown {
            case .own(let text):
                said.withLock { $0 += text }
                screen.withLock { $0 += text }
            case .echo(let text, _): screen.withLock { $0 += text }
            case .output(let bytes):
                screen.withLock { $0 += String(decoding: bytes, as: UTF8.self) }
            }
        }
    }

    private var place: String {
        let progress = labSession.progress
        let (lab, step) = (progress.lab?.name ?? "no lab", progress.step?.name ?? "none")
        return "\(lab), step \(step); said: " + said.withLock { $0 }
    }

    /// Lets time pass as the prompt does, which announces a step as soon as it is done.
    private func think(_ pauses: RoutePlayer.Pauses) {
        var left = Double.random(in: 0.1...1, using: &random) * pauses.longest
        while left > 0 {
            labSession.session.advance(until: { false }, limit: .seconds(min(left, 1)))
            if labSession.isStepReached { labSession.glance() }
            left -= 1
        }
    }

    private func type(_ line: String) {
        let session = labSession.session
        let name = session.control.terminal
        let terminal = session.terminal(name)
        if let pauses, terminal.prompt != "> " {
            think(pauses)
        } else {
            session.advance(until: { false }, limit: Session.Defaults.typingPause)
        }
        labSession.type(.line(line), at: name)
        session.advance(
            until: { terminal.isWaiting || terminal.hasEnded }, limit: Session.Defaults.commandLimit
        )
        labSession.finished(at: name)
    }

    /// Types the solutions of the open steps, up to the one called `end`.
    private func solve(_ lab: Lab, until end: String) {
        while let step = labSession.progress.step, step.name != end {
            let index = labSession.progress.stepIndex
            for command in Solution(lab).commands(of: step) {
                if let pauses { think(pauses) }
                labSession.whilePlaying { labSession.play(command) }
            }
            wait(for: step, index)
            guard labSession.progress.stepIndex > index else { return }
        }
    }

    private func wait(for step: Lab.Step, _ index: Int) {
        let session = labSession.session
        let limit = step.waits.map(\.limit).max() ?? Session.Defaults.conditionLimit
        let end = session.simulation.now.advanced(by: limit)
        while labSession.progress.stepIndex == index, session.simulation.now < end {
            session.advance(until: { false }, limit: Session.Defaults.typingPause)
            labSession.feed(.told, to: "")
        }
    }
}
