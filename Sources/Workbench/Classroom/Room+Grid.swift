import API
import Dispatch
import Encoding
import Grading
import NIOCore
import PageData
import Phrases

/// Shows the teacher's grid, replays a cell of the grid, and implements "give everybody this moment".
extension Room {
    /// Sends each teacher the grid of the chosen lab, if it has changed.
    func showGrids() {
        for teacher in teachers {
            guard let lab = teacher.gridLab.flatMap({ menu[$0] }),
                case let new = grid.value(of: lab, seats: record.seats), new != teacher.grid
            else { continue }
            teacher.grid = new
            teacher.send(.grid, new)
        }
    }

    /// Answers `{name, lab, step}` with the same fields, plus that step's commands from `AttemptReplay`.
    func replay(_ request: Value?, for teacher: Visitor) {
        guard let name = record[request["name"].string ?? ""]?.name,
            let lab = LabKey(request["lab"]).flatMap({ menu[$0] }),
            let step = request["step"].int, lab.steps.indices.contains(step)
        else {
            return teacher.tell(Phrase("There is no such cell. Reload the page.", "没有这个格子。请刷新页面。"))
        }
        guard !exchange(&isReplaying, with: true) else {
            return teacher.tell(Self.isBusy)
        }
        let question = JudgeRequest.replay(lab: lab.name, step: step)
        DispatchQueue.global().asyncWithFuture(eventLoop: loop) { [settings] in
            try? settings.askJudge(question, inFolderOf: name)
        }.assumeIsolated().whenSuccess { [self] reply in
            isReplaying = false
            guard case .replay(let json) = reply,
                var replay = try? JSONParser.parse(Array(json.utf8))
            else {
                return teacher.tell(
                    Phrase("The attempt of \(name) cannot be replayed.", "无法重放 \(name) 的尝试。"))
            }
            replay["name"] = .string(name)
            replay["lab"] = lab.key.value
            replay["step"] = Value(count: step)
            teacher.send(.replay, replay)
        }
    }

    /// Turns the moment that `request` names into a lab, and opens that lab for all learners.
    ///
    /// `{name, lab, attempt, entries, step}` selects a replayed command. `{name}` alone selects that learner's current
    /// position. `{task, check}` define an exercise that replaces the open step.
    func giveMoment(_ request: Value?, by teacher: Visitor) {
        guard let seat = record[request["name"].string ?? ""] else {
            return teacher.tell(Phrase("There is no such learner.", "没有这位学员。"))
        }
        let isPast = request["attempt"] != nil
        let source = MomentMaker.Source(
            learner: seat.name, lab: isPast ? LabKey(request["lab"]) : seat.place?.lab,
            step: (isPast ? request["step"].int : seat.place?.step) ?? 0,
            attempt: request["attempt"].int, entries: request["entries"].int)
        let task = (request["task"].string ?? "").trimmed
        let check = (request["check"].string ?? "").trimmed
        guard !exchange(&isReplaying, with: true) else {
            return teacher.tell(Self.isBusy)
        }
        teacher.tell(Phrase("Trying the moment…", "正在试运行这个时刻…"))
        DispatchQueue.global().asyncWithFuture(eventLoop: loop) { [settings] in
            Result { () throws(Refusal) in
                (
                    try MomentMaker(settings: settings).make(of: source, task: task, check: check),
                    LabMenu(settings.library)
                )
            }
        }.assumeIsolated().whenSuccess { [self] result in
            isReplaying = false
            switch result {
            case .failure(let refusal): teacher.tell(refusal.phrase)
            case .success(let (lab, labs)):
                menu = labs
                for visitor in teachers + seats.values.flatMap(\.visitors) {
                    visitor.send(.labs, menu.value)
                }
                showWithheldSolutions(to: teachers)
                openForAll(lab)
                teacher.send(.given, lab.value)
            }
        }
    }

    private static let isBusy = Phrase(
        "Another attempt is being replayed. Try again in a moment.", "正在重放另一次尝试。请稍后再试。")
}
