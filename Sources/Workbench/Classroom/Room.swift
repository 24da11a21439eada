import API
import Dispatch
import Foundation
import Labs
import PageData
import Phrases
import NIOCore
import Encoding

/// Manages the seats of a class, and decides who may join. The teacher's actions are in `Room+Teacher.swift`.
///
/// **Invariants**
/// 1. One message identifies a connection as a learner, the teacher or a projector. That role never changes.
/// 2. A learner's messages go to that learner's seat. No message can name another seat.
/// 3. The teacher can watch a seat but cannot type into it.
/// 4. Every change to `record` is saved before a browser is told about it, so the process may be
///    killed at any moment. If saving fails, the teacher is told, and `retrySaving` tries again.
final class Room {
    /// The single seat that is used with `--page` or `kubarium web`. A browser opens it with the teacher's key.
    var ownSeat: Seat?
    /// The number of open connections, by client address.
    var connections: [String: Int] = [:]
    let settings: ClassSettings
    let loop: any EventLoop
    var record: ClassRecord { didSet { if record != oldValue { save() } } }
    var collector: HandInCollector
    /// The seats that have been used since the server started, by the learner's name.
    var seats: [String: Seat] = [:]
    var teachers: [Visitor] = []
    var projectors: [Visitor] = []
    var presentation: Presentation?
    /// The teacher's request for a deck, while the projectors are waiting for that deck.
    var wantedOrder: Value?
    /// The table that was last sent to the teachers.
    var table: Value = []
    var isGrading = false
    var isJudging = false
    var isReplaying = false
    /// Judges exams and uploaded proofs one at a time, which leaves the other processors free for the class.
    let background = DispatchQueue(label: "judge")
    /// When `retrySaving` last tried to save, and the time up to which the exam's deadlines have
    /// been handled. Both are in seconds since 1970.
    private var lastRetry = 0
    var examFollowedUntil = time(nil)
    let folder: ClassFolder?
    var menu: LabMenu
    var grid: StepGrid
    private var login = ClassLogin()
    /// Why the last save failed.
    private var unsaved: Refusal?
    /// The learners for whom saving the exam's times failed.
    var unscheduled: Set<String> = []

    /// Without `folder` nothing is saved.
    init(
        _ settings: ClassSettings, _ record: ClassRecord, in folder: ClassFolder?,
        on loop: any EventLoop
    ) {
        self.settings = settings
        self.record = record
        self.folder = folder
        self.loop = loop
        menu = LabMenu(settings.library)
        grid = StepGrid(classFolder: settings.path(""))
        collector = HandInCollector(
            classFolder: settings.path(""), learners: record.seats.map(\.name),
            library: settings.library)
        rescheduleSeats()
        collect()
    }

    func tick() {
        for seat in seats.values { seat.tick() }
        ownSeat?.tick()
        followExam()
        retrySaving()
        judgeNext()
        showTable()
        showGrids()
        showSpread()
    }

    func receive(_ message: Value, from visitor: Visitor) {
        if visitor.isTeacher { return obey(message, of: visitor) }
        if visitor.isProjector { return FromPage(of: message) == .ask ? ask(message["value"]) : () }
        guard let seat = visitor.seat else {
            do { try admit(visitor, message) } catch {
                if let seat = error.namesake { visitor.send(.namesake, .string(seat)) }
                visitor.refuse(error.phrase)
            }
            return
        }
        switch FromPage(of: message) {
        case .lab where startsSessions:
            guard let lab = lab(in: message, from: visitor) else { return }
            record.change(seat.name) { $0.dueLab = lab }
            open(lab, at: seat)
        case .leave where ownSeat == nil:
            record.renewToken(of: seat.name)
            signOutBrowsers(of: seat.name, saying: Phrase("You have left your seat.", "你已离开座位。"))
        case .vote: vote(message.text("value"), at: seat)
        case .part: visitor.paste.add(message.text("value"))
        case .keys, .line:
            var message = message
            let text = visitor.paste.finish(with: message["value"]["text"].string ?? "")
            message["value"]["text"] = .string(String(decoding: text, as: UTF8.self))
            if seat.isRunning || !startsSessions { return seat.obey(message) }
            start(seat)
        default: seat.obey(message)
        }
    }

    func leave(_ visitor: Visitor) {
        visitor.seat?.remove(visitor)
        teachers.removeAll { $0 === visitor }
        if visitor.isProjector { removeProjector(visitor) }
    }

    // MARK: - Coming in

    private func admit(_ visitor: Visitor, _ message: Value) throws(Refusal) {
        let code = settings.address == nil ? nil : record.code
        var welcome: Value = [
            "labs": menu.value, "topics": menu.topics, "competencies": menu.competencies,
            "curricula": menu.curricula, "now": Value(count: time(nil)), "paths": menu.paths,
        ]
        guard ownSeat == nil, message["key"] == nil else {
            try login.check(message.text("key"), is: .key(record.key), from: visitor.address)
            welcome["code"] = .string(code ?? "")
            visitor.send(.welcome, welcome)
            if let ownSeat {
                ownSeat.add(visitor)
                return startsSessions ? start(ownSeat) : ()
            }
            if message["isProjector"] == true {
                return addProjector(visitor, order: message["order"])
            }
            visitor.isTeacher = true
            teachers.append(visitor)
            visitor.send(.announcement, .string(record.announcement))
            if let lab = record.lab { visitor.send(.opened, lab.value) }
            showExam(to: visitor)
            showClosedLabs(to: [visitor])
            showWithheldSolutions(to: [visitor])
            if let unsaved { warn(unsaved) }
            return table = .null
        }
        var changed = record
        var tokens = Array(message.texts("tokens").prefix(Defaults.tokens))
        let entry: SeatRecord
        if let name = message["name"].string {
            if let code {
                try login.check(message.text("code"), is: .code(code), from: visitor.address)
            }
            let name = try ClassLogin.name(name)
            let given = message.text("personalCode").trimmed
            if !given.isEmpty {
                // A code opens only an occupied seat, so a mistyped name cannot create a new seat.
                guard let known = record.seat(called: name), known.token != nil,
                    let own = known.personalCode
                else {
                    throw Refusal(
                        "No seat has that name and a personal code. Check the name, or leave the code out.",
                        "没有哪个座位使用这个名字并且有个人码。请检查名字，或不填个人码。"
                    )
                }
                try login.check(given, is: .personalCode(own), from: visitor.address)
                tokens = [changed.renewToken(of: known.name)]
            }
            entry = try changed.claim(name, tokens: tokens, isNew: message["isNew"] == true)
        } else {
            guard let known = record.seat(for: tokens) else {
                throw Refusal("Please join again.", "请重新加入。")
            }
            entry = known
        }
        try checkRoom(for: entry.name)
        let personalCode = entry.personalCode ?? ClassLogin.newPersonalCode()
        changed.change(entry.name) { $0.personalCode = personalCode }
        let hasMoved = entry.token != record[entry.name]?.token
        record = changed
        if hasMoved {
            signOutBrowsers(
                of: entry.name,
                saying: Phrase("Your seat was opened in another browser.", "你的座位已在另一个浏览器中打开。"))
        }
        let seat = seat(entry.name)
        welcome["token"] = .string(entry.token ?? "")
        welcome["personalCode"] = .string(personalCode)
        welcome["isCodeNew"] = .bool(entry.personalCode == nil)
        visitor.send(.welcome, welcome)
        seat.add(visitor)
        showPoll(at: seat)
        visitor.send(.announcement, .string(record.announcement))
        visitor.send(.points, collector.points(of: entry.name))
        showClosedLabs(to: [visitor])
        start(seat)
    }

    /// Disconnects the learner's browsers from a seat whose token has changed.
    func signOutBrowsers(of name: String, saying reason: Phrase) {
        for visitor in seats[name]?.visitors ?? [] where !visitor.isTeacher {
            visitor.refuse(reason)
        }
    }

    /// Throws if the class is full. The limit protects this machine's resources, so it applies only to active seats.
    private func checkRoom(for name: String) throws(Refusal) {
        let others = seats.values.count { $0.name != name && ($0.isRunning || $0.hasLearner) }
        guard others < settings.limits.learners else {
            throw Refusal(
                "The class is full: it has room for \(settings.limits.learners). Ask your teacher to make room.",
                "课堂已满，最多容纳 \(settings.limits.learners) 人。请老师腾出位置。"
            )
        }
    }

    // MARK: - Seats

    /// Whether the server starts sessions. False for `--page`, where the session started the server.
    private var startsSessions: Bool { ownSeat == nil || settings.ownState != nil }

    /// The seat of a learner in `record`. Its session starts only when the learner connects.
    func seat(_ name: String) -> Seat {
        if let seat = seats[name] { return seat }
        let seat = Seat(name, settings, on: loop)
        seat.onPlace = { [weak self] in
            self?.record.note($0, of: name)
            self?.grid.forgetProgress(of: name)
        }
        seat.onStumble = { [weak self] in self?.grid.note(stumble: $0, of: name) }
        seat.onProof = { [weak self] in self?.handIn($0, of: name) }
        seats[name] = seat
        return seat
    }

    /// The lab that `message` names. If there is no such lab, `visitor` is told so.
    func lab(in message: Value, from visitor: Visitor) -> LabKey? {
        if let lab = LabKey(message["value"]), menu[lab] != nil { return lab }
        visitor.tell(Self.noSuchLab)
        return nil
    }

    static let noSuchLab = Phrase(
        "This class has no such lab. Reload the page, and choose again.", "这个课堂没有该实验。请刷新页面后重新选择。")

    /// Opens `lab` in the seat's session. If the learner is away, the lab opens when the learner returns.
    func open(_ lab: LabKey, at seat: Seat, isForAll: Bool = false) {
        guard seat.isRunning else { return seat.hasLearner ? start(seat) : () }
        seat.write(FromPage.lab.message(lab.value, ["isForAll": .bool(isForAll)]))
        // Record the current place again, because a session that is already in this lab might not report it.
        if let place = record[seat.name]?.place { record.note(place, of: seat.name) }
    }

    private func start(_ seat: Seat) {
        if seat.isRunning { return }
        seat.start(
            lab: record[seat.name]?.dueLab.flatMap { menu[$0]?.key }, seedWord: record.seedWord)
        offerExam(at: seat)
    }

    // MARK: - Saving

    /// Retries all failed saves, and forwards the collector's messages to the teacher.
    private func retrySaving() {
        // The absolute distance keeps the retries running after the clock is set back.
        if abs(time(nil) - lastRetry) >= Defaults.retrySeconds {
            lastRetry = time(nil)
            if unsaved != nil { save() }
            if !unscheduled.isEmpty { rescheduleSeats() }
            retryHandIns()
        }
        collector.takeNews().forEach(tellTeachers)
    }

    private func save() {
        do {
            try folder?.save(record)
            try folder?.prepareHandIns(for: record)
            if unsaved != nil {
                tellTeachers(Phrase("The seats and settings are saved now.", "座位和设置现已保存。"))
            }
            unsaved = nil
        } catch {
            if unsaved == nil { warn(error) }
            unsaved = error
        }
    }

    private func warn(_ problem: Refusal) {
        tellTeachers(
            Phrase(
                "A restart would lose the latest seats and settings: \(problem). The class keeps trying.",
                "重启会丢失最新的座位和设置：\(problem)。课堂会继续重试。"))
    }
}
