import Foundation
import Session
import Simulation
import Synchronization
import Testing
import Transcript

@testable import Labs

/// What a learner types in a lab, from a file of `routes`.
///
/// ```
/// == looks around first
/// kubectl get nodes
/// kubectl apply -f dow.yaml
/// solve
///
/// == the name of the file is wrong
/// kubectl create -f down.yaml
/// ?? there is no file
/// kubectl create -f dow.yaml
/// solve
/// ```
/// `solve` types the solution of what is open, `solve STEP` up to that step. `?? TEXT` stands for
/// something that Kubarium must have said since the last command. A route that begins with `lab`
/// opens the lab itself, in a session that was used before. Every route ends with the lab done, and
/// none of them needs `reset`.
struct LearnerRoute: Sendable {
    var lab: String
    var name: String
    var lines: [String]

    private static let folder = URL(fileURLWithPath: RealLab.root + "/Tests/LabsTests/routes")

    /// All routes, in the order of the files.
    static let all: [LearnerRoute] = {
        let files = (try? FileManager.default.contentsOfDirectory(atPath: folder.path)) ?? []
        return files.filter { RealLab.chosen.contains(String($0.dropLast(4))) }.sorted().flatMap {
            file in
            let path = folder.appendingPathComponent(file).path
            let text = (try? String(contentsOfFile: path, encoding: .utf8)) ?? ""
            return parse(text, lab: String(file.dropLast(4)))
        }
    }()

    private static func parse(_ text: String, lab: String) -> [LearnerRoute] {
        var routes: [LearnerRoute] = []
        for line in text.split(separator: "\n", omittingEmptySubsequences: false) {
            if line.hasPrefix("== ") {
                routes.append(LearnerRoute(lab: lab, name: String(line.dropFirst(3)), lines: []))
            } else if !line.isEmpty, !line.hasPrefix("# "), !routes.isEmpty {
                routes[routes.count - 1].lines.append(String(line))
            }
        }
        return routes
    }
}

/// Where the routes' screens and proofs are saved, and how slowly they are typed then.
///
/// `Scripts/homework.sh` sets the variables, and verifies the files.
private struct Homework {
    var folder: String
    /// The longest pause before a command. **Unit**: seconds.
    var longestPause: Double
    var seed: UInt64

    static let wanted: Homework? = {
        let variables = ProcessInfo.processInfo.environment
        return variables["HOMEWORK"].map {
            Homework(
                folder: $0, longestPause: variables["PAUSE"].flatMap(Double.init) ?? 20,
                seed: variables["SEED"].flatMap(UInt64.init) ?? 1)
        }
    }()
}

/// Text that a session has shown.
private final class Sayings: Sendable {
    private let text = Mutex("")

    var all: String { text.withLock(\.self) }
    func add(_ more: String) { text.withLock { $0 += more } }
    func clear() { text.withLock { $0 = "" } }
}

/// A learner at the prompt of a lab, typed by a test.
private final class Learner {
    private let labSession: LabSession
    /// What Kubarium has said since the last command.
    private let said = Sayings()
    private let screen = Sayings()
    private var pauses = SeededGenerator(seed: 0, stream: "")
    /// What was expected and did not happen.
    private(set) var problems: [String] = []

    /// A learner on the cluster that `lab` starts on.
    init(_ library: LabLibrary, clusterOf lab: Lab) throws {
        labSession = try LabSession(
            LabWorkbench(library: library, texts: Texts(.english)),
            recording: SessionRecording(seed: lab.seed, etcdMembers: lab.etcdMembers))
    }

    private var progress: String {
        let lab = labSession.progress.lab?.name ?? "no lab"
        return
            "\(lab), step \(labSession.progress.step?.name ?? "none"); said: \(said.all)"
    }

    func follow(_ route: LearnerRoute, through lab: Lab) {
        if route.lines.first?.hasPrefix("lab") != true { _ = labSession.open(lab) }
        labSession.show { [said, screen] shown in
            switch shown {
            case .own(let text):
                said.add(text)
                screen.add(text)
            case .echo(let text, _): screen.add(text)
            case .output(let bytes): screen.add(String(decoding: bytes, as: UTF8.self))
            }
        }
        pauses = SeededGenerator(seed: Homework.wanted?.seed ?? 0, stream: route.lab + route.name)
        for line in route.lines {
            if line.hasPrefix("?? ") {
                let text = String(line.dropFirst(3))
                if !said.all.contains(text) { problems.append("\(text) was not said; \(progress)") }
            } else if line == "solve" || line.hasPrefix("solve ") {
                solve(lab, until: String(line.dropFirst(6)))
            } else {
                said.clear()
                type(line)
            }
        }
        if labSession.progress.lab?.name != lab.name || labSession.progress.step != nil {
            problems.append("the lab is not done; \(progress)")
        }
    }

    /// Saves the screen and the proof, if the lab was done without `solution` and `skip`.
    func handIn(as name: String, to homework: Homework) throws {
        guard let lab = labSession.progress.lab, labSession.progress.spent.isEmpty,
            labSession.progress.step == nil
        else { return }
        let path = "\(homework.folder)/\(lab.name.prefix(2))-\(name)"
        try screen.all.write(toFile: path + ".txt", atomically: false, encoding: .utf8)
        try labSession.proof.rendered.write(
            toFile: path + ".proof", atomically: false, encoding: .utf8)
    }

    /// Lets time pass as the prompt does, which announces a step as soon as it is done.
    private func think(_ homework: Homework) {
        var left = Double.random(in: 0.1...1, using: &pauses) * homework.longestPause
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
        if let homework = Homework.wanted, terminal.prompt != "> " {
            think(homework)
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
                Homework.wanted.map(think)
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

@Suite("Routes of learners")
struct LearnerRouteTests {
    /// The routes fork from one started cluster, which is safe only in a process where no other
    /// test runs.
    @Test("every route ends with the lab done")
    func reaches() async {
        await #expect(processExitsWith: .success) { try Self.followAll() }
    }

    private static func followAll() throws {
        let library = LabLibrary(root: RealLab.root, language: .english)
        let routes = LearnerRoute.all
        let labs = try Dictionary(grouping: routes, by: \.lab).mapValues {
            try library.lab($0[0].lab)
        }
        let starts = Dictionary(grouping: labs) { "\($1.seed) \($1.etcdMembers)" }
        let pool = ForkPool(
            limits: ForkPool.Limits(seconds: 600),
            width: ProcessInfo.processInfo.activeProcessorCount)
        var followed = 0
        for (_, alike) in starts.sorted(by: { $0.key < $1.key }) {
            let learner = try Learner(library, clusterOf: alike[0].value)
            let jobs = alike.flatMap { name, lab in
                routes.filter { $0.lab == name }.map { (route: $0, lab: lab) }
            }
            pool.run(jobs.count) { job in
                let (route, lab) = jobs[job]
                learner.follow(route, through: lab)
                var problems = learner.problems
                // With other pauses a route may meet other states, and other things are said.
                if let homework = Homework.wanted {
                    problems = []
                    do { try learner.handIn(as: "\(job)", to: homework) } catch {
                        problems = ["\(error)"]
                    }
                }
                return Array((["ended"] + problems).joined(separator: "\n").utf8)
            } finished: { job, answer in
                followed += 1
                let report =
                    if case .bytes(let bytes) = answer {
                        String(decoding: bytes, as: UTF8.self)
                    } else { "\(answer)" }
                let route = jobs[job].route
                if report != "ended" { Issue.record("\(route.lab): \(route.name): \(report)") }
            }
        }
        #expect(followed == routes.count)
    }
}
