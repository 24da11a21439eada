package import Tutor
import Grading
import API
import Cluster
import Labs
import Session
import Simulation

/// Keeps a page up to date with a session, and takes its requests.
///
/// A message is `{type, value}` and is sent when the value changes. The parts of the picture also have
/// `at`, the cluster's time in milliseconds, so that the page can show any past moment. `forget` takes
/// back all parts after its `at`.
package final class PageFeed {
    /// What the page asks for.
    enum Request {
        case speed(Double), step, submit
        /// These replace the session, which can happen only between two lines.
        case rewind(SimulatedInstant), lab(String)
    }

    /// Whether the session belongs to a learner of a class, who must not reach the real machine.
    let isSeat: Bool
    private let link: PageLink
    private var sent: [String: Value] = [:]
    private var effects = CommandEffects()
    private weak var session: LearnerSession?
    private var lab: String?
    private var last = (wall: ContinuousClock.now, historyID: -1)
    /// The commands that failed in the open step.
    private var failures = (step: 0, count: 0, commands: 0)

    /// A feed into `link`.
    package init(_ link: PageLink, isSeat: Bool) { (self.link, self.isSeat) = (link, isSeat) }

    func nextRequest() -> Request? {
        guard let message = link.receive() else { return nil }
        let value = message["value"]
        return switch message.text("type") {
        case "speed": .speed(min(max(value?.real ?? 1, 0), 1))
        case "step": .step
        case "submit": .submit
        case "lab": .lab(String(value.int ?? 0))
        case "rewind":
            .rewind(
                SimulatedInstant(
                    nanosecondsSinceEpoch: Int64(min(max(value.int ?? 0, 0), 1 << 43)) * 1_000_000))
        default: nil
        }
    }

    /// Makes the next `publish` send everything, as after a return to a snapshot.
    func startOver() { session = nil }

    /// Sends what has changed: at once if `isUrgent`, else at most ten times a second.
    ///
    /// `speed` is nil where the page cannot control the clock.
    package func publish(_ labSession: LabSession, speed: Double?, isUrgent: Bool = false) {
        let current = labSession.session
        let historyID = current.simulation.history.nextID
        guard
            isUrgent
                || last.wall.duration(to: .now)
                    > .milliseconds(historyID == last.historyID ? 950 : 95)
        else { return }
        last = (.now, historyID)
        let now = current.simulation.now.milliseconds
        if session !== current {
            link.send(["type": "forget", "at": lab == labSession.progress.lab?.name ? now : 0])
            (session, lab, sent, effects, failures) = (
                current, labSession.progress.lab?.name, [:], CommandEffects(), (0, 0, 0)
            )
        }
        let cluster = current.cluster
        for (type, value) in [
            ("nodes", cluster.nodesPicture), ("traffic", cluster.trafficPicture),
            ("raft", cluster.raftPicture), ("request", effects.update(in: current)),
        ] { send(type, value, at: now) }
        send("task", task(labSession))
        send(
            "clock",
            [
                "start": current.origin.instant.milliseconds, "now": now,
                "zone": Value(count: cluster.topology.hostSecondsFromUTC),
                "speed": speed.map(Value.init(real:)) ?? .null,
                "canRewind": .bool(speed != nil && labSession.canRewind),
            ])
    }

    /// Tells the teacher about the command that has ended.
    func note(_ labSession: LabSession, status: Int32) {
        let commands = labSession.commands
        if failures.step != labSession.progress.stepIndex {
            failures = (labSession.progress.stepIndex, 0, failures.commands)
        }
        if commands.count > failures.commands, status != 0 { failures.count += 1 }
        failures.commands = commands.count
        send(
            "typed",
            [
                "command": .string(String(commands.last?.prefix(200) ?? "")),
                "failures": Value(count: failures.count),
            ])
    }

    /// How the session hands in to the class; nil unless `isSeat`.
    func seat(on workbench: LabWorkbench) -> ClassSeat? {
        guard isSeat else { return nil }
        return ClassSeat {
            FileJudge($1, workbench).verdict(ofProof: $0)
        } deliver: { [link] delivery in
            switch delivery {
            case .proof(let handIn, let isAsked):
                link.send([
                    "type": "proof", "lab": Value(count: handIn.lab.number),
                    "value": .string(handIn.text), "points": Value(count: handIn.points),
                    "of": Value(count: handIn.lab.points), "steps": Value(count: handIn.steps),
                    "isAsked": .bool(isAsked),
                ])
            case .nothing(let lab):
                link.send([
                    "type": "proof", "lab": lab.map { Value(count: $0.number) } ?? .null,
                    "value": .null, "isAsked": true,
                ])
            }
        }
    }

    private func task(_ labSession: LabSession) -> Value {
        let progress = labSession.progress
        guard let lab = progress.lab else { return .null }
        return [
            "lab": Value(count: lab.number), "title": .string(lab.title),
            "step": Value(count: progress.stepIndex), "steps": Value(count: lab.steps.count),
            "text": .string(progress.step?.task ?? ""),
        ]
    }

    private func send(_ type: String, _ value: Value, at instant: Value? = nil) {
        guard sent.updateValue(value, forKey: type) != value else { return }
        var message: Value = ["type": .string(type), "value": value]
        message["at"] = instant
        link.send(message)
    }
}

extension SimulatedInstant {
    fileprivate var milliseconds: Value { .int(nanosecondsSinceEpoch / 1_000_000) }
}
