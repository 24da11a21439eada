import Transcript
import Encoding
import FoundationEssentials
import Session
import UserFiles

/// An exercise that starts from a point in a learner's session. A teacher chooses and saves that point.
///
/// Each attempt first replays the saved session, which restores the cluster. The exercise's folder
/// has `moment.json`, and the session in `moment.session`.
package struct Moment: Codable, Sendable {
    /// The task that the learner must solve.
    package enum Task: Codable, Sendable {
        /// The step that the learner was working on when the session was saved.
        case step(lab: String, name: String)
        /// A task that the teacher has written, and a command whose exit code says whether the task
        /// is done.
        case own(text: String, check: String)
    }

    package let title: String
    package let task: Task

    package static let file = "moment.json"
    package static let sessionFile = "moment.session"

    /// The subfolder of a class's folder in which these exercises are saved. The subfolder is read
    /// as a course.
    package static let courseFolder = "moments"

    package init(title: String, task: Task) {
        self.title = title
        self.task = task
    }

    /// Reads the exercise at `path` in `folder`, and returns the exercise as a lab with one step.
    static func lab(_ path: String, in folder: LabFolder, _ library: LabLibrary) throws(LabError)
        -> Lab
    {
        let bytes = try folder.bytes(path + "/" + file)
        let text = try folder.text(path + "/" + sessionFile)
        guard let moment = try? JSONDecoder().decode(Moment.self, from: Data(bytes)),
            let recording = try? library.formats.recording(text)
        else { throw LabError("\(folder.path(of: path)) is damaged; delete it") }
        var lab = Lab(
            number: 0, name: "", title: moment.title, section: "", seed: recording.seed, points: 10,
            etcdMembers: recording.etcdMembers, profile: recording.profile, blocks: [],
            transcript: .init(), files: [:])
        lab.prelude = recording
        lab.file = folder.path(of: path + "/" + file)
        switch moment.task {
        case .own(let words, let check):
            var step = Lab.Step(name: "task", line: 1)
            step.task = words
            step.checker = .script(HostScript(file: "check", text: check))
            lab.blocks = [.step(step)]
            lab.setVersion(texts: [text, check])
        case .step(let name, let stepName):
            // The step must come from a lab outside this folder. Otherwise a damaged file that
            // refers to itself would cause endless recursion.
            var library = library
            library.coursePaths.removeAll { RealFile($0).realPath == folder.path }
            let source = try library.lab(name)
            guard let index = source.steps.firstIndex(where: { $0.name == stepName }) else {
                throw LabError("\(lab.file): the lab \(name) has no step \(stepName) any more")
            }
            var step = source.steps[index]
            lab.source = source.name
            step.setUp = nil
            step.pages = []
            step.points = nil
            step.scene = source.scene(at: index)
            lab.pictures = source.pictures
            lab.transcript = source.transcript
            lab.blocks = [.prose(source.lead(of: index)), .step(step)]
            lab.setVersion(texts: [text, stepName, source.version.description])
        }
        return lab
    }
}
