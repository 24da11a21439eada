import Encoding
import Foundation
import Grading
import Labs
import SavedWork
import Session
import Simulation
import Tutor
import UserFiles

/// Saves a moment (a lab made from a learner's session) in the class's course of moments.
struct MomentMaker {
    /// Identifies a moment: the learner, the lab, and the position in an attempt.
    struct Source {
        let learner: String
        /// The lab, or nil for the learner's own cluster.
        let lab: LabKey?
        /// The index of the step that was open when the moment was captured.
        let step: Int
        /// If `attempt` is nil, the latest attempt is used. If `entries` is nil, all entries are used.
        let attempt: Int?
        let entries: Int?
    }

    let settings: ClassSettings

    /// Creates and tests the lab, and returns its key. This call blocks. `check` judges the optional exercise `task`.
    func make(of source: Source, task: String, check: String) throws(Refusal) -> LabKey {
        let lab: Lab?
        do {
            lab = try source.lab.map { key throws(LabError) in
                try settings.library.lab(key.description)
            }
        } catch {
            throw Refusal(error.description)
        }
        guard lab?.isExam != true else {
            throw Refusal("A task of an exam cannot be given to everybody.", "考试题不能发给所有人。")
        }
        let course = PrivateFolder(settings.path(Moment.courseFolder))
        let number =
            (course.folder("labs").names.compactMap { Int($0.prefix(while: \.isNumber)) }.max() ?? 0)
            + 1
        let moment = Moment(
            title: "Moment \(number)" + (lab.map { ": " + $0.title } ?? ""),
            task: try self.task(task, check: check, in: lab, step: source.step))
        let name = padded(number, 2) + "-moment"
        let text = RecordingText(try recording(of: source, at: lab)).rendered
        let encoder = JSONEncoder()
        encoder.outputFormatting = [.prettyPrinted, .sortedKeys]
        do {
            try course.write(
                Array("name: \(Moment.courseFolder)\ntitle: Moments\n".utf8), to: Course.headFile)
            // Write `Moment.file` last, because that file marks the folder as a moment.
            try course.folder("labs").folder(name).write(Array(text.utf8), to: Moment.sessionFile)
            try course.folder("labs").folder(name).write(
                Array(encoder.encode(moment)), to: Moment.file)
        } catch {
            throw Refusal(
                "The moment cannot be saved in \(course.path): \(error).",
                "无法把这个时刻保存到 \(course.path)：\(error)。")
        }
        let whole = Moment.courseFolder + "." + name
        let reply = try? settings.askJudge(.moment(whole))
        guard case .problems([]) = reply else {
            course.folder("labs").folder(name).removeWhole()
            if case .problems(let lines) = reply { throw Refusal(lines.joined(separator: " ")) }
            throw Refusal("This moment cannot be replayed.", "这个时刻无法重放。")
        }
        return .name(whole)
    }

    private func task(_ text: String, check: String, in lab: Lab?, step: Int) throws(Refusal)
        -> Moment.Task
    {
        if !text.isEmpty, !check.isEmpty {
            return .own(text: text.withoutControlCharacters, check: check)
        }
        guard text.isEmpty, check.isEmpty, let lab, lab.prelude == nil, step >= 0,
            let open = lab.step(at: step)
        else {
            throw Refusal(
                "This moment needs a task, and a command that succeeds when the task is done.",
                "这个时刻需要一个任务，以及一条在任务完成时会成功的命令。")
        }
        return .step(lab: lab.name, name: open.name)
    }

    /// Returns the attempt's recording up to the last command that had finished at the position in `source`.
    private func recording(of source: Source, at lab: Lab?) throws(Refusal) -> SessionRecording {
        let attempts = ProgressStore(
            folder: settings.path("learners/" + source.learner), formats: settings.library.formats
        ).attempts(
            at: lab)
        guard let number = source.attempt ?? attempts.latest,
            var recording = try? attempts.session(number).recording,
            let last = recording.entries.prefix(max(0, source.entries ?? .max)).lastIndex(where: {
                $0.input == .commandFinished
            })
        else {
            throw Refusal(
                "\(source.learner) has typed nothing here yet.", "\(source.learner) 在这里还没有输入过任何内容。")
        }
        recording.entries = Array(recording.entries[...last])
        recording.spent = []
        return recording
    }
}
