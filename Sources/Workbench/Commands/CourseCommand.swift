import Session
import ArgumentParser
import Encoding
import Foundation
import Labs
import Tutor
import UserFiles
import REPL

/// `kubarium course`: a teacher's own labs, beside ours.
struct CourseCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "course", abstract: "Make, add, list or remove courses.",
        discussion:
            "A course is a folder of labs and of Killercoda scenarios. Its lab 2 is called COURSE/2.",
        subcommands: [New.self, Add.self, List.self, Remove.self], defaultSubcommand: List.self)

    private static func shelf() throws(Failure) -> CourseShelf {
        guard let shelf = CourseShelf(environment: ProcessInfo.processInfo.environment) else {
            throw Failure(
                "there is no place where courses are kept; set KUBARIUM_STATE to a folder")
        }
        return shelf
    }

    /// Lists the labs of `course`, and names the faulty ones on standard error.
    private static func show(_ course: Course, of library: LabLibrary) {
        let (labs, faults) = library.readableLabs(of: course)
        let rows = labs.map { ["\(course.name)/\($0.number)", String($0.points), $0.title] }
        print(TextTable.text([["LAB", "POINTS", "TITLE"]] + rows), terminator: "")
        fflush(nil)
        for fault in faults { StandardError.write("kubarium: \(fault.error)\n") }
    }

    private static func inTrash(_ entries: String, _ texts: Texts) -> String {
        texts.pick(
            "the earlier files are in the trash; to get them back: kubarium restore \(entries)",
            "原有文件已放入回收站；如需恢复：kubarium restore \(entries)")
    }

    struct New: ParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Make a folder with an example course.")

        @Argument(help: "The new folder; its name is the course's.")
        var folder: String
        @OptionGroup var language: LanguageOptions

        func run() throws {
            let name = URL(fileURLWithPath: folder).standardized.lastPathComponent
            guard Course.isName(name) else {
                throw Failure(
                    "\(Course.nameRule); try: kubarium course new \(Course.slug(name, most: 40))")
            }
            guard !FileManager.default.fileExists(atPath: folder) else {
                throw Failure("\(folder) is there already; name a new folder", code: 1)
            }
            let example = try language.library().home + "/labs/example-course"
            var keeper = FileKeeper(cause: "kubarium course new")
            do {
                let files = try CourseSource(path: example).files
                try FileManager.default.createDirectory(
                    atPath: folder, withIntermediateDirectories: true)
                guard let target = SafeFolder(path: folder) else {
                    throw FileProblem.system(EACCES)
                }
                for file in files {
                    let head = Array("name: \"\(name)\"\ntitle: My course\n".utf8)
                    try keeper.write(
                        file.path == Course.headFile ? head : file.bytes,
                        to: target.place(file.path, creating: true))
                }
            } catch { throw Failure("\(folder) cannot be made: \(error)", code: 1) }
            print(
                language.texts.pick(
                    "made \(folder); its README.md says what to do next",
                    "已创建 \(folder)；接下来的步骤见其中的 README.md"))
        }
    }

    struct Add: ParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Copy a course into Kubarium.",
            discussion: "Nothing of it runs on this machine.")

        @Argument(help: "A folder, a .zip, .tar or .tar.gz, or the URL of a git repository.")
        var source: String
        @Option(help: "Its name, if it has no course.yaml; by default that of the source.")
        var name: String?
        @Flag(
            help:
                "Replace a course of the same name, whose files go to the trash. Progress and attempts stay."
        )
        var replace = false
        @OptionGroup var language: LanguageOptions

        func validate() throws {
            if let name, !Course.isName(name) { throw ValidationError(Course.nameRule) }
        }

        func run() throws {
            let (library, shelf) = (try language.library(), try CourseCommand.shelf())
            let added: CourseShelf.Added
            do throws(LabError) {
                let read =
                    if let git = GitSource(source) { try git.files() } else {
                        try CourseSource(path: source)
                    }
                if name != nil, read.files.contains(where: { $0.path == Course.headFile }) {
                    throw LabError(
                        "its \(Course.headFile) names it, and proofs have that name; leave out --name"
                    )
                }
                for omission in read.omissions {
                    StandardError.write(
                        "kubarium: left out: \(omission.withoutControlCharacters)\n")
                }
                added = try shelf.add(read.files, as: name ?? nameOfSource, replaces: replace) {
                    old, new throws(LabError) in
                    try approve(
                        CourseUpdate(from: old, to: new, in: library, book: Self.book), of: old.name
                    )
                }
            } catch { throw Failure("\(source): \(error)", code: 1) }
            let course = added.course
            for path in course.unlistedScenarios {
                StandardError.write(
                    "kubarium: left out: no structure.json lists the scenario \(path.withoutControlCharacters)\n"
                )
            }
            if let entries = added.trashed { print(CourseCommand.inTrash(entries, language.texts)) }
            CourseCommand.show(course, of: library)
            let first = "\(course.name)/\(course.contents.entries[0].number)"
            print(
                language.texts.pick(
                    "added \(course.name); start with: kubarium run \(first)",
                    "已添加 \(course.name)；开始：kubarium run \(first)"))
        }

        private static var book: ProgressBook {
            StateFolder.path(environment: ProcessInfo.processInfo.environment).map {
                ProgressStore(folder: $0).book
            }
                ?? ProgressBook()
        }

        /// **Throws** if the update has a fault, or the user does not want it. Without a terminal nobody is asked.
        private func approve(_ update: CourseUpdate, of course: String) throws(LabError) {
            let texts = language.texts
            for fault in update.faults { StandardError.write("kubarium: \(fault)\n") }
            let stays = texts.pick("the course \(course) stays as it was", "课程 \(course) 保持不变")
            guard update.faults.isEmpty else {
                throw LabError(texts.pick("it has a faulty lab, so ", "其中有实验存在错误，因此") + stays)
            }
            guard !update.vanishing.isEmpty else { return }
            let head = texts.pick(
                "the new version lacks these, so your points for them would no longer count:",
                "新版本中没有以下内容，你在其中的得分将不再计入：")
            StandardError.write(
                "kubarium: \(head)\n" + update.vanishing.map { "  \($0)\n" }.joined())
            let question = texts.pick("Replace the course all the same? [y/N] ", "仍要替换课程吗？[y/N] ")
            guard isatty(STDIN_FILENO) != 1 || Question.isYes(question, texts, byDefault: false)
            else {
                throw LabError(stays)
            }
        }

        /// A repository and the archives that its host makes of it give one name.
        private var nameOfSource: String {
            let last =
                (LabFolder.real(source) ?? source).split { $0 == "/" || $0 == ":" }.last.map(
                    String.init) ?? ""
            let stem = [".git", ".zip", ".tgz", ".gz", ".tar", "-main", "-master"].reduce(last) {
                $0.droppingSuffix($1)
            }
            return Course.slug(stem, most: 40)
        }
    }

    struct List: ParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "List the courses, or the labs of one.")

        @Argument(help: "A course's name or folder.")
        var course: String?
        @OptionGroup var language: LanguageOptions

        func run() throws {
            if let course {
                let (library, names, _) = try language.labs(course)
                guard
                    let found = library.courses.all.first(where: {
                        names[0].hasPrefix($0.name + ".")
                    })
                else {
                    throw Failure(
                        "there is no course \(course); `kubarium course list` lists them", code: 1)
                }
                return CourseCommand.show(found, of: library)
            }
            let (courses, problems) = try language.library().courses
            for problem in problems { StandardError.write("kubarium: \(problem)\n") }
            guard !courses.isEmpty else {
                return print(
                    language.texts.pick(
                        "there is no course yet; add one with: kubarium course add",
                        "还没有课程；可用 kubarium course add 添加"))
            }
            let rows = courses.map {
                [$0.name, String($0.contents.entries.count), $0.title, $0.folder.path]
            }
            print(TextTable.text([["COURSE", "LABS", "TITLE", "FOLDER"]] + rows), terminator: "")
        }
    }

    struct Remove: ParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Move Kubarium's copy of a course to the trash. Progress and attempts stay.")

        @Argument(help: "The course's name.")
        var course: String
        @OptionGroup var language: LanguageOptions

        func run() throws {
            let shelf = try CourseCommand.shelf()
            let entries: String?
            do { entries = try shelf.remove(course) } catch {
                throw Failure(error.description, code: 1)
            }
            if let entries { print(CourseCommand.inTrash(entries, language.texts)) }
            print(language.texts.pick("removed \(course)", "已移除 \(course)"))
        }
    }
}
