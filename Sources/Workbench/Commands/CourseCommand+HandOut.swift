import ArgumentParser
import Authoring
import Encoding
import Foundation
import Labs
import Phrases
import UserFiles

extension CourseCommand {
    /// `kubarium course handout FOLDER`: the course as learners get it.
    struct HandOut: ParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "handout",
            abstract:
                "Write a copy of a course for learners, without solutions, transcripts or routes.")

        /// The file that marks a folder as a handout, which the next run may replace.
        private static let mark = ".handout"

        @Argument(help: "The course's folder.", completion: .directory)
        var folder: String
        @Argument(help: "The folder to write; by default FOLDER-handout.", completion: .directory)
        var target: String?
        @OptionGroup var language: LanguageOptions

        func run() throws {
            let source = URL(fileURLWithPath: folder).standardized.path
            guard FileManager.default.fileExists(atPath: source + "/" + Course.headFile) else {
                throw Failure("\(folder) has no \(Course.headFile); name the folder of a course")
            }
            let plain = folder.droppingSuffix("/")
            let target = target ?? (plain.hasSuffix(".") ? source : plain) + "-handout"
            let course: Course
            let handout: Handout
            do throws(LabError) {
                course = try Course(path: source)
                if let fault = try? language.library().readableLabs(of: course).faults.first {
                    throw fault.error
                }
                handout = try Handout(of: course, CourseSource(path: source).files)
            } catch { throw Failure("\(folder): \(error)", code: 1) }
            try write(handout, to: target)
            for entry in course.contents.entries where entry.kind == .scenario {
                StandardError.write(
                    "kubarium: \(course.name)/\(entry.number) is a scenario, whose text has its solution\n"
                )
            }
            let add =
                "kubarium course add "
                + LabLibrary.quoted(URL(fileURLWithPath: target).lastPathComponent)
            print(
                Phrase(
                    "wrote \(target); give learners that folder or a zip of it. They type: \(add)",
                    "已写出 \(target)；请把这个文件夹或它的 zip 包发给学员。学员输入：\(add)")[language.language])
        }

        private func write(_ handout: Handout, to path: String) throws(Failure) {
            let manager = FileManager.default
            guard
                !manager.fileExists(atPath: path)
                    || manager.fileExists(atPath: path + "/" + Self.mark)
            else {
                throw Failure(
                    "\(path) is there already, and is not a handout; name a new folder", code: 1)
            }
            var keeper = FileKeeper(cause: "kubarium course handout")
            do {
                // A lab that the teacher has removed or renamed must not stay in the handout.
                let names = handout.files.map(\.path) + [Self.mark]
                let earlier = manager.contents(atPath: path + "/" + Self.mark).map {
                    TextFile.lossyText(Array($0))
                }
                try manager.createDirectory(atPath: path, withIntermediateDirectories: true)
                guard let target = SafeFolder(path: path) else { throw FileProblem.denied() }
                for name in (earlier ?? "").parts(between: "\n", omittingEmpty: true)
                where !names.contains(name) {
                    try keeper.remove(target.place(name, creating: true))
                }
                let list = (Self.mark, Array(names.joined(separator: "\n").utf8))
                for (name, bytes) in [list] + handout.files {
                    try keeper.write(bytes, to: target.place(name, creating: true))
                }
            } catch { throw Failure("\(path) cannot be written: \(error)", code: 1) }
        }
    }
}
