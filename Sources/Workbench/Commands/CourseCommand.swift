import Authoring
import HostTerminal
import Phrases
import SavedWork
import Session
import ArgumentParser
import Encoding
import Foundation
import Labs
import Migration
import Tutor
import UserFiles
import REPL

/// `kubarium course`: manages a teacher's own labs, which appear next to the built-in labs.
struct CourseCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "course", abstract: "Make, add, hand out, list or remove courses.",
        discussion:
            "A course is a folder of labs and of Killercoda scenarios. Its lab 2 is called COURSE/2.",
        subcommands: [New.self, Add.self, HandOut.self, List.self, Remove.self],
        defaultSubcommand: List.self)

    private static func shelf() throws(Failure) -> CourseShelf {
        guard let shelf = CourseShelf(environment: ProcessInfo.processInfo.environment) else {
            throw Failure(
                "there is no place where courses are kept; set KUBARIUM_STATE to a folder")
        }
        return shelf
    }

    /// Lists the labs of `course`, and prints errors to standard error. With `texts`, also test-runs each lab.
    private static func show(_ course: Course, of library: LabLibrary, trying texts: Texts? = nil) {
        let (labs, faults) = library.readableLabs(of: course)
        var rows =
            [["LAB", "POINTS", "TITLE"]]
            + labs.map { ["\(course.name)/\($0.number)", String($0.points), $0.title] }
        if let texts {
            fflush(nil)
            let bar = ProgressBar("try")
            let results = CourseSurvey(texts).results(of: labs, onProgress: bar.show)
            bar.clear()
            let cells = ["STATUS"] + zip(results, labs).map { texts.cell($0, of: $1.label) }
            rows = zip(rows, cells).map { $0 + [$1] }
        }
        print(TextTable.text(rows), terminator: "")
        fflush(nil)
        for fault in faults { StandardError.write("kubarium: \(fault.error)\n") }
    }

    private static func inTrash(_ entries: String, _ texts: Texts) -> String {
        Phrase(
            "the earlier files are in the trash; to get them back: kubarium restore \(entries)",
            "原有文件已放入回收站；如需恢复：kubarium restore \(entries)")[texts.language]
    }

    struct New: ParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Make the folder of a course, into which you record labs.")

        @Argument(help: "The new folder; its name is the course's.", completion: .directory)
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
            var keeper = FileKeeper(cause: "kubarium course new")
            do {
                try FileManager.default.createDirectory(
                    atPath: folder + "/labs", withIntermediateDirectories: true)
                guard let target = SafeFolder(path: folder) else {
                    throw FileProblem.denied()
                }
                for (file, text) in [
                    (Course.headFile, "name: \"\(name)\"\ntitle: \"\(name)\"\n"),
                    ("README.md", language.texts.courseReadme(name)),
                ] {
                    try keeper.write(Array(text.utf8), to: target.place(file, creating: true))
                }
            } catch { throw Failure("\(folder) cannot be made: \(error)", code: 1) }
            let record = "kubarium record " + LabLibrary.quoted(folder)
            print(
                Phrase(
                    "made \(folder); record its first lab with: \(record)",
                    "已创建 \(folder)；录制第一个实验：\(record)")[language.language])
        }
    }

    struct Add: ParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Copy a course into Kubarium, and say which of its labs work here.",
            discussion: "Its solutions and scripts run only in a simulated cluster.")

        @Argument(
            help: "A folder, a .zip, .tar or .tar.gz, or the URL of a git repository.",
            completion: .file())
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
            let library = try language.library()
            let shelf = try CourseCommand.shelf()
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
                added = try shelf.add(
                    read.files, as: name ?? nameOfSource, replaces: replace, formats: Migrator(),
                    validate: library.requireUTF8
                ) {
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
            CourseCommand.show(course, of: library, trying: language.texts)
            let first = "\(course.name)/\(course.contents.entries[0].number)"
            print(
                Phrase(
                    "added \(course.name); start with: kubarium run \(first)",
                    "已添加 \(course.name)；开始：kubarium run \(first)")[language.language])
        }

        private static var book: ProgressBook {
            StateFolder.path(environment: ProcessInfo.processInfo.environment).map {
                ProgressStore.book(in: PrivateFolder($0))
            }
                ?? ProgressBook()
        }

        /// Throws if the update has errors, or if the user does not accept a loss of points. Asks the user only if
        /// there is a terminal.
        private func approve(_ update: CourseUpdate, of course: String) throws(LabError) {
            let texts = language.texts
            for fault in update.faults { StandardError.write("kubarium: \(fault)\n") }
            let stays = Phrase(
                "the course \(course) stays as it was", "课程 \(course) 保持不变")[texts.language]
            guard update.faults.isEmpty else {
                throw LabError(
                    Phrase("it has a faulty lab, so ", "其中有实验存在错误，因此")[texts.language] + stays)
            }
            guard !update.vanishing.isEmpty else { return }
            let head = Phrase(
                "the new version lacks these, so your points for them would no longer count:",
                "新版本中没有以下内容，你在其中的得分将不再计入：")[texts.language]
            StandardError.write(
                "kubarium: \(head)\n" + update.vanishing.map { "  \($0)\n" }.joined())
            let question = Phrase(
                "Replace the course all the same? [y/N] ", "仍要替换课程吗？[y/N] ")[texts.language]
            guard isatty(STDIN_FILENO) != 1 || Question.isYes(question, texts, byDefault: false)
            else {
                throw LabError(stays)
            }
        }

        /// The course's name, derived from `source`. A repository and its archives give the same name.
        private var nameOfSource: String {
            let last =
                (RealFile(source).realPath ?? source).split { $0 == "/" || $0 == ":" }.last.map(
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
                    Phrase(
                        "there is no course yet; add one with: kubarium course add",
                        "还没有课程；可用 kubarium course add 添加")[language.language])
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
            print(Phrase("removed \(course)", "已移除 \(course)")[language.language])
        }
    }
}

extension Texts {
    fileprivate func courseReadme(_ name: String) -> String {
        Phrase(
            """
            # \(name): a course for Kubarium

            Teachers, in the folder above this one:

            ```sh
            kubarium record \(name)                 # adds a lab: type "# A task", do the task, and so on; then exit
            kubarium course add --replace \(name)   # tries all labs, and lets you run and grade them
            kubarium grade homework                 # grades the proofs in the folder homework
            ```

            This folder has the solutions. Give learners only the folder that `kubarium course handout \(name)`
            writes, or a zip of it. They type:

            ```sh
            kubarium course add \(name)-handout
            kubarium run \(name)/1
            kubarium submit \(name)/1 --name 'Ann Lee'
            ```

            Keep the name in `course.yaml` once learners have begun, because their proofs carry it.
            The page `teach/README.md` of Kubarium's manual shows the whole way.

            """,
            """
            # \(name)：Kubarium 课程

            教师在上一级文件夹中运行：

            ```sh
            kubarium record \(name)                 # 添加实验：输入“# 任务”，把任务做一遍，如此继续；最后输入 exit
            kubarium course add --replace \(name)   # 试做所有实验，之后即可运行和评分
            kubarium grade homework                 # 给 homework 文件夹中的证明评分
            ```

            这个文件夹里有解答。请只把 `kubarium course handout \(name)` 写出的文件夹或它的 zip 包发给学员。学员输入：

            ```sh
            kubarium course add \(name)-handout
            kubarium run \(name)/1
            kubarium submit \(name)/1 --name 'Ann Lee'
            ```

            学员开始之后，请不要修改 `course.yaml` 中的名称，因为他们的证明中记有该名称。
            完整流程见 Kubarium 手册的 `teach/README.md`。

            """)[language]
    }
}
