import API
import Dispatch
import Foundation
import NIOCore
import PageData
import Phrases
import SavedWork
import UserFiles

/// What the teacher sees and can do.
extension Room {
    /// A learner's state in the table.
    private enum Presence: String {
        case here, away, ended, free, removed
    }

    func obey(_ message: Value, of teacher: Visitor) {
        let name = record[message.text("value")]?.name
        switch FromPage(of: message) {
        case .watch:
            guard let name else { return }
            seat(name).add(teacher)
            seat(name).obey(FromPage.hand.message(false))
        case .announce:
            record.announcement = String(message.text("value").prefix(500))
            for visitor in seats.values.flatMap(\.visitors) {
                visitor.send(.announcement, .string(record.announcement))
            }
        case .tell:
            let learner = record[message["value"]["name"].string ?? ""]?.name
            guard let seat = learner.flatMap({ seats[$0] }), seat.hasLearner else {
                return teacher.tell(
                    Phrase(
                        "That learner is away, so the line was not delivered.", "这位学员不在线，所以留言没有送达。")
                )
            }
            let text = String((message["value"]["text"].string ?? "").prefix(500))
            for visitor in seat.visitors where !visitor.isTeacher {
                visitor.send(.remark, .string(text))
            }
        case .lab:
            guard let lab = lab(in: message, from: teacher) else { return }
            openForAll(lab)
        case .present: present(message["value"], by: teacher)
        case .demo: for projector in projectors { projector.send(.demo, message["value"] ?? .null) }
        case .grid:
            teacher.gridLab = LabKey(message["value"])
            teacher.grid = .null
        case .replay: replay(message["value"], for: teacher)
        case .moment: giveMoment(message["value"], by: teacher)
        case .exam: setExam(message["value"], by: teacher)
        case .endExam: endExam()
        case .moreTime: giveMoreTime(message["value"], by: teacher)
        case .closeHandIns: if let lab = lab(in: message, from: teacher) { closeHandIns(of: lab) }
        case .openHandIns: if let lab = LabKey(message["value"]) { openHandIns(of: lab) }
        case .showSolutions, .withholdSolutions:
            guard let lab = lab(in: message, from: teacher) else { return }
            setSolutions(of: lab, areShown: FromPage(of: message) == .showSolutions)
        case .part: teacher.upload.add(message.text("value"))
        case .addProof:
            let file = teacher.upload.finish(with: "")
            if let name { addProof(file, of: name, by: teacher) }
        case .free: if let name { signOut(name, leaving: .firstClaimant) }
        case .freeAbsent:
            for entry in record.seats where presence(of: entry) == .away {
                signOut(entry.name, leaving: .firstClaimant)
            }
        case .remove:
            guard let name else { return }
            signOut(name, leaving: .removed)
            seats[name]?.end(Phrase("The teacher has ended this session.", "老师结束了这个会话。"))
        case .grade: grade(as: .grades) { try $0.report() }
        case .gradebook: grade(as: .gradebook) { .string(try $0.gradebook()) }
        default: break
        }
    }

    func openForAll(_ lab: LabKey) {
        record.openForAll(lab)
        if presentation?.poll != nil, presentation?.deck["lab"] != lab.value { endPresentation() }
        for teacher in teachers { teacher.send(.opened, lab.value) }
        for seat in seats.values { open(lab, at: seat, isForAll: true) }
    }

    private var shownSolutions: ShownSolutions {
        ShownSolutions(classFolder: settings.folder ?? ".")
    }

    private func setSolutions(of lab: LabKey, areShown: Bool) {
        do { try shownSolutions.set(menu[lab]?.name ?? "", isShown: areShown) } catch {
            tellTeachers(Phrase("The setting was not saved: \(error).", "设置没有保存：\(error)。"))
        }
        showWithheldSolutions(to: teachers)
    }

    /// Tells `visitors`, for each of the teacher's own labs, whether learners may see its solution.
    func showWithheldSolutions(to visitors: [Visitor]) {
        let shown = shownSolutions.labs
        let labs = menu.ofCourses.map { entry -> Value in
            ["lab": entry.key.value, "isShown": .bool(shown.contains(entry.name))]
        }
        for visitor in visitors { visitor.send(.solutions, .array(labs)) }
    }

    /// Sends the table if it has changed.
    func showTable() {
        guard !teachers.isEmpty, case let new = Value.array(record.seats.map(row)), new != table
        else { return }
        table = new
        for teacher in teachers { teacher.send(.learners, new) }
    }

    /// Shows a problem on the teacher's pages and in the teacher's terminal.
    func tellTeachers(_ problem: Phrase) {
        for teacher in teachers { teacher.tell(problem) }
        let text = problem.text(in: settings.language)
        try? FileHandle.standardError.write(contentsOf: Data("kubarium: \(text)\n".utf8))
    }

    private func signOut(_ name: String, leaving owner: SeatRecord.Owner) {
        record.change(name) {
            $0.owner = owner
            $0.personalCode = nil
        }
        signOutBrowsers(of: name, saying: Phrase("Your teacher has signed you out.", "老师已将你登出。"))
    }

    /// Collects the seats' work, runs `kubarium grade`, and sends the teachers its result as a message of `type`.
    private func grade(as type: ToPage, _ run: @escaping @Sendable (GradeProgram) throws -> Value) {
        guard !exchange(&isGrading, with: true) else {
            for teacher in teachers {
                teacher.tell(
                    Phrase(
                        "The hand-ins are being graded. Try again when that is done.",
                        "正在给提交评分。请等评分结束后再试。"))
            }
            return
        }
        let program = GradeProgram(settings: settings)
        collect { [self] in
            // Without the class word, `kubarium grade` would give no points for correct work.
            do throws(Refusal) { try folder?.prepareHandIns(for: record) } catch {
                return finishGrading(.failure(error), as: type)
            }
            DispatchQueue.global().asyncWithFuture(eventLoop: loop) { try run(program) }
                .assumeIsolated().whenComplete { [self] in finishGrading($0, as: type) }
        }
    }

    private func finishGrading(_ result: Result<Value, any Error>, as type: ToPage) {
        isGrading = false
        switch result {
        case .success(let value):
            for teacher in teachers { teacher.send(type, value) }
            if let warning = collector.unsavedWarning { tellTeachers(warning) }
        case .failure(let error):
            tellTeachers(Phrase("The hand-ins were not graded: \(error).", "没有给提交评分：\(error)。"))
        }
    }

    private func row(_ entry: SeatRecord) -> Value {
        let place = entry.place.map { place -> Value in
            [
                "lab": place.lab.value, "step": Value(count: place.step),
                "steps": Value(count: place.steps),
            ]
        }
        return [
            "name": .string(entry.name), "place": place ?? .null,
            "presence": .string(presence(of: entry).rawValue),
            "activity": seats[entry.name]?.activity ?? [:],
            "points": collector.points(of: entry.name),
            "unsaved": .array(collector.unsavedLabs(of: entry.name).map(\.value)),
            "extraMinutes": extraMinutes(of: entry.name).map(Value.init(count:)) ?? .null,
        ]
    }

    /// Returns the learner's extra minutes in the exam, or nil if no more time can be given.
    private func extraMinutes(of name: String) -> Int? {
        guard let exam = record.exam, time(nil) < exam.reportTime else { return nil }
        return (exam.end(of: name) - exam.end + 30) / 60
    }

    private func presence(of entry: SeatRecord) -> Presence {
        switch entry.owner {
        case .firstClaimant: return .free
        case .removed: return .removed
        case .browser:
            guard let seat = seats[entry.name], seat.hasLearner else { return .away }
            return seat.isRunning ? .here : .ended
        }
    }
}
