import Drills
package import LabPrompt
package import Phrases
import Encoding
import Practice
import Races
import SavedWork
package import Scenes
import Diagnosis
package import Tutor
package import API
import Cluster
package import Labs
package import Session
import Simulation

/// Keeps a page up to date with a session, and answers read-only requests.
///
/// A message `{type, value}` is sent when its value changes. `page/messages.d.ts` lists all types.
/// `scene` and `printed` also have `at`, the cluster's time in milliseconds, so that the page can
/// show any past moment. `forget` tells the page to discard everything after the message's `at`.
package final class PageFeed {
    /// Whether the session belongs to a learner of a class, who must not reach the real machine.
    package let isSeat: Bool
    /// Whether the session runs in `kubarium web`.
    private let isAlone: Bool
    /// The scene of the demonstration's current step, for use while a presenter types commands
    /// outside the script. No lab is open during that time.
    package var sceneOfDetour: SceneName?
    /// A cache of the titles of an exam's tasks, by task name.
    private var reports: [String: String] = [:]
    private let post: (Value) -> Void
    private let clock: () -> ContinuousClock.Instant
    private var sent: [ToPage: Value] = [:]
    private var printed: [LabSession.Printed] = []
    private weak var session: LearnerSession?
    private var lab: String?
    /// The scene that the page has chosen in place of the lab's scene.
    private var chosen: SceneName?
    private var last: (wall: ContinuousClock.Instant, historyID: Int)
    /// When the scene was last built, and the id of the latest write or command at that time.
    private var drawn: (wall: ContinuousClock.Instant, change: Int?)
    private var sceneDue: ContinuousClock.Instant?
    /// Whether the lesson has changed since it was sent.
    private var hasNews = false
    /// `count` is the number of failed commands in `step`. `commands` is the total number of commands examined.
    private var failures = (step: 0, count: 0, commands: 0)

    /// Creates a feed that passes each message to `post`. `clock` returns the real time.
    package init(
        isSeat: Bool, isAlone: Bool, clock: @escaping () -> ContinuousClock.Instant,
        post: @escaping (Value) -> Void
    ) {
        self.isSeat = isSeat
        self.isAlone = isAlone
        self.clock = clock
        self.post = post
        last = (clock(), -1)
        drawn = (clock(), nil)
    }

    /// Publishes the state after a command of a solution. The timeline needs the scene after each
    /// command, even if one `skip` types several commands.
    package func publishPlayedCommand(in labSession: LabSession) {
        follow(labSession)
        publishPrinted(labSession)
        publishScene(labSession)
    }

    /// Keeps a piece of a terminal's output until it is published.
    package func take(_ piece: LabSession.Printed) {
        guard let last = printed.last, !last.isEcho, !piece.isEcho,
            last.terminal == piece.terminal, last.generation == piece.generation
        else { return printed.append(piece) }
        let index = printed.count - 1
        printed[index].bytes += piece.bytes
        if printed[index].bytes.count > 2 * Defaults.pagePrintedBytes {
            printed[index].bytes = printed[index].bytes.suffix(Defaults.pagePrintedBytes)
        }
    }

    /// Notes whether `events` change the lesson, and reports each failed command or wrong answer to the class.
    package func take(_ events: [TutorEvent]) {
        for event in events {
            switch event {
            case .stepDone, .goalsChanged, .hint, .question, .task, .pause, .labDone: hasNews = true
            case .stumble(let stumble) where isSeat && !isAlone:
                post(
                    ToClass.stumble.message(
                        .string(stumble.text),
                        [
                            "lab": stumble.lab.pageKey, "step": Value(count: stumble.step),
                            "kind": .string(stumble.kind.rawValue),
                        ]))
            default: break
            }
        }
    }

    /// Answers a read-only request.
    package func answer(_ look: PageRequest.Look, _ labSession: LabSession) {
        let texts = labSession.texts
        switch look {
        case .show(let words):
            var words = words.split(separator: " ").map(String.init)
            var namespace = labSession.progress.lab?.drill?.namespace
            if words.dropLast().last == "-n" {
                namespace = words.last
                words = words.dropLast(2)
            }
            chosen = (try? SceneName(words, namespace: namespace)) ?? (try? SceneName(words))
            if chosen != nil, let note = labSession.takeInsight() { tell(note) }
            publishScene(labSession)
        case .inspect(let id):
            if let refusal = labSession.session.control.refusalOfInsight { return tell(refusal) }
            if let note = labSession.takeInsight() { tell(note) }
            guard let found = Inspection(id, in: ClusterReader(labSession.session.cluster)) else {
                return tell(
                    Phrase("That is no object of the cluster now.", "它现在不是集群中的对象。")[texts.language])
            }
            reply(.inspection, found.value(in: texts.language))
        case .read(let name):
            guard let bytes = labSession.session.home.contents(of: name) else { return }
            guard bytes.count <= Defaults.pageTextBytes,
                let text = String(validating: bytes, as: UTF8.self)
            else {
                let limit = Defaults.pageTextBytes / 1000
                return tell(
                    Phrase(
                        "The editor opens UTF-8 text up to \(limit) kB. Use vi for \(name).",
                        "编辑器只能打开不超过 \(limit) kB 的 UTF-8 文本。请用 vi 编辑 \(name)。")[texts.language])
            }
            reply(.file, ["name": .string(name), "text": .string(text)])
        }
    }

    /// Sends a one-time message, which is not repeated for a browser that connects later.
    package func reply(_ type: ToPage, _ value: Value) {
        post(type.message(value, ["isReply": true]))
    }

    /// Shows `text` in the page's notice bar.
    package func tell(_ text: String) { reply(.notice, .string(text)) }

    /// The scene of the step at `place` of `lab`, for a demonstration's slides.
    package static func scene(
        of lab: Lab, at place: Int, in session: LearnerSession, _ language: Language
    ) -> Value {
        scene(lab.scene(at: place), or: nil, goals: [], in: session, language)
    }

    /// Makes the next `publish` send everything, as after a return to a snapshot.
    package func startOver() { session = nil }

    /// Sends what has changed. The lesson is sent at once if `isUrgent` is true, and otherwise at
    /// most four times a second.
    ///
    /// `speed` is nil if the page cannot control the clock. The scene is slow to build, so it is normally
    /// left to a later call. It is sent at once if `isUrgent` is true and `isBeforePrompt` is false.
    package func publish(
        _ labSession: LabSession, speed: Double?, isUrgent: Bool = false,
        isBeforePrompt: Bool = false
    ) {
        let current = labSession.session
        let isNew = follow(labSession)
        publishPrinted(labSession)
        let historyID = current.simulation.history.nextID
        let now = current.simulation.now
        if !isBeforePrompt, let sceneDue, sceneDue <= clock() { publishScene(labSession) }
        guard
            exchange(&hasNews, with: false) || isUrgent || isNew
                || last.wall.duration(to: clock())
                    > .milliseconds(historyID == last.historyID ? 950 : 240)
        else { return }
        last = (clock(), historyID)
        send(
            .clock,
            [
                "start": current.origin.instant.milliseconds, "now": now.milliseconds,
                "zone": Value(count: current.cluster.topology.hostSecondsFromUTC),
                "speed": speed.map(Value.init(real:)) ?? .null,
                "canRewind": .bool(speed != nil && labSession.canRewind),
            ])
        let oldLesson = sent[.lesson]
        send(.pictures, labSession.progress.lab?.pagePictures ?? [:])
        let lesson = Lesson(
            labSession.progress, isInReview: labSession.core.isInReview,
            board: current.control.board)
        send(.lesson, lesson?.value ?? .null)
        if isNew || isUrgent && !isBeforePrompt {
            publishScene(labSession)
        } else if isUrgent || sent[.lesson] != oldLesson || mayHaveChanged(current) {
            let due = clock() + (isUrgent ? Defaults.sceneDelay : Defaults.filmDelay)
            sceneDue = min(sceneDue ?? due, due)
        }
        guard isSeat else { return }
        send(.sitting, labSession.sitting(reports: &reports))
        send(.examReport, labSession.examReport)
        send(.review, labSession.examReview)
        if send(.task, task(labSession)) {
            send(.offers, labSession.offers)
            send(
                .progress,
                .object(
                    Object(
                        labSession.doneSteps.sorted { $0.key < $1.key }.map {
                            ($0, Value(count: $1))
                        })))
        }
        send(.sites, Value(texts: Site.all(in: ClusterReader(current.cluster)).map(\.label)))
        if isUrgent || isNew {
            send(.lastExam, labSession.lastExam)
            send(.files, Value(texts: current.home.visibleFiles(limit: Defaults.pageFiles)))
        }
    }

    /// Returns whether the session has been replaced since the last call. If so, the page is told
    /// to forget the part of the session that was reverted.
    @discardableResult
    private func follow(_ labSession: LabSession) -> Bool {
        let current = labSession.session
        let name = labSession.progress.lab?.name
        guard session !== current else { return false }
        let goesOn = lab == name
        let instant =
            goesOn ? current.simulation.now.advanced(by: .milliseconds(-1)).milliseconds : 0
        post(["type": .string(ToPage.forget.rawValue), "at": instant])
        if lab != name { chosen = nil }
        session = current
        lab = name
        sent = [:]
        failures = (0, 0, 0)
        return true
    }

    /// Whether the scene may be out of date. The cluster's diagram changes only after a write or a command, or when a
    /// component exits by itself; such an exit may be shown late. A zoomed scene may change at any time.
    private func mayHaveChanged(_ session: LearnerSession) -> Bool {
        ![.cluster, .overview].contains(SceneName.Kind(rawValue: sent[.scene]?.text("zoom") ?? ""))
            || session.control.traffic.generators.contains(where: \.isRunning)
            || session.cluster.etcdGroup?.names.count ?? 0 > 1
            || drawn.change != Self.lastChange(in: session)
            || drawn.wall.duration(to: clock()) > Defaults.restingMap
    }

    private static func lastChange(in session: LearnerSession) -> Int? {
        session.simulation.history.entries.last {
            $0.reconcile == nil && $0.write?.subject.kind != "Event"
        }?.id
    }

    /// Sends the scene, if it has changed.
    private func publishScene(_ labSession: LabSession) {
        follow(labSession)
        sceneDue = nil
        drawn = (clock(), Self.lastChange(in: labSession.session))
        var value = scene(labSession)
        value["isChosen"] = .bool(chosen != nil)
        send(.scene, value, at: labSession.session.simulation.now.milliseconds)
    }

    private func scene(_ labSession: LabSession) -> Value {
        let progress = labSession.progress
        let texts = labSession.texts
        func refusal(_ text: String) -> Value {
            ["zoom": .string(chosen?.kind.rawValue ?? ""), "refusal": .string(text)]
        }
        if let text = labSession.session.control.refusalOfInsight { return refusal(text) }
        if chosen == nil, progress.active.hasClues { return refusal(texts.sceneIsHint) }
        if progress.mapShowsAnswer {
            return refusal(
                Phrase(
                    "The map would show the answer. It comes back when you have made your prediction, or go on.",
                    "地图会泄露答案。给出预测或继续操作之后，它就会重新显示。")[texts.language])
        }
        return Self.scene(
            chosen == nil ? sceneOfDetour ?? progress.shownScene : nil, or: chosen,
            goals: progress.wantedObjects, in: labSession.session, texts.language)
    }

    /// Returns the scene `named`, or `standIn` if that scene has nothing to show yet. `standIn`
    /// defaults to the board during a race, and otherwise to the cluster's diagram.
    private static func scene(
        _ named: SceneName?, or standIn: SceneName?, goals: [ObjectName],
        in session: LearnerSession, _ language: Language
    ) -> Value {
        let board = session.control.board
        let standIn = standIn ?? (board == nil ? .cluster : .loop)
        let maker = SceneMaker(
            ClusterReader(session.cluster), board: board,
            raceEnd: session.control.race.historyIDAtEnd)
        let flows = session.control.traffic.flows
        if let named, let value = try? maker.page(named, goals: goals, flows: flows, in: language) {
            return value
        }
        do { return try maker.page(standIn, goals: goals, flows: flows, in: language) } catch {
            return [
                "zoom": .string(standIn.kind.rawValue),
                "refusal": .string(error.reason.text(in: language)),
            ]
        }
    }

    private func publishPrinted(_ labSession: LabSession) {
        for piece in exchange(&printed, with: []) where piece.generation == labSession.generation {
            let text = String(decoding: piece.bytes, as: UTF8.self)
            let line = piece.isEcho && !text.hasSuffix("\n") ? text + "\n" : text
            let value: Value = [
                "terminal": .string(piece.terminal), "text": .string(line.withoutTerminalCodes),
                "isEcho": .bool(piece.isEcho),
            ]
            post(ToPage.printed.message(value, ["at": .int(piece.at)]))
        }
    }

    /// Tells the teacher about the command that has ended.
    package func note(_ labSession: LabSession, status: Int32) {
        let commands = labSession.commands
        if failures.step != labSession.progress.stepIndex {
            failures = (labSession.progress.stepIndex, 0, failures.commands)
        }
        if commands.count > failures.commands, status != 0 { failures.count += 1 }
        failures.commands = commands.count
        send(
            .typed,
            [
                "command": .string(String(commands.last?.prefix(200) ?? "")),
                "failures": Value(count: failures.count),
            ])
    }

    /// The connection through which the session hands in work to the class; nil unless `isSeat` is true.
    package var seat: ClassSeat? {
        guard isSeat else { return nil }
        if isAlone { return ClassSeat(deliver: nil) }
        return ClassSeat { [post] delivery in
            switch delivery {
            case .proof(let handIn, let isAsked):
                let members: Value = [
                    "lab": handIn.lab.pageKey, "points": Value(count: handIn.points),
                    "of": Value(count: handIn.lab.points), "steps": Value(count: handIn.steps),
                    "isAsked": .bool(isAsked),
                ]
                post(ToClass.proof.message(.string(handIn.text), members))
            case .nothing(let lab):
                post(
                    ToClass.proof.message(.null, ["lab": lab?.pageKey ?? .null, "isAsked": true]))
            }
        }
    }

    private func task(_ labSession: LabSession) -> Value {
        let progress = labSession.progress
        guard let lab = progress.lab else { return .null }
        return [
            "lab": lab.pageKey, "title": .string(lab.title),
            "step": Value(count: progress.stepIndex), "steps": Value(count: lab.steps.count),
            "text": .string(progress.step?.task ?? ""),
        ]
    }

    /// Sends `value` if it differs from the last value of its type. Returns whether it was sent.
    @discardableResult
    package func send(_ type: ToPage, _ value: Value, at instant: Value? = nil) -> Bool {
        guard sent.updateValue(value, forKey: type) != value else { return false }
        var message = type.message(value)
        message["at"] = instant
        post(message)
        return true
    }
}

extension SimulatedInstant {
    fileprivate var milliseconds: Value { .int(nanosecondsSinceEpoch / 1_000_000) }
}
