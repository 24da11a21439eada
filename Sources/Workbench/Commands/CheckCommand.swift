import Phrases
import Tutor
import Authoring
import ArgumentParser
import Cluster
import Foundation
import Labs
import Transcript
import UserFiles

/// `kubarium check PATH...`: plays routes and exercises from files, which can change without a rebuild.
struct CheckCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "check",
        abstract: "Play routes through labs, and exercises, and say which fail.",
        discussion: """
            A file whose first line that is no comment begins with "== " holds routes; its name, \
            such as 03-downward-env.txt, names their lab. Any other file holds exercises. \
            Kubarium speaks English to routes unless --lang is given. Exit code 1 if one fails.
            """)

    @Argument(help: "Files, or folders whose .txt files are played.", completion: .file())
    var paths: [String]
    @Option(
        help: "The lab of all routes: its number, or a file that `record` wrote.", completion: .labs
    )
    var lab: String?
    @Option(
        help: ArgumentHelp(
            "Type the routes with a person's pauses, which turn off their ?? and !! lines, and save each screen and proof here.",
            valueName: "folder"), completion: .directory)
    var homework: String?
    @Option(
        help: ArgumentHelp(
            "With --homework, the longest pause. 0 adds none, and checks the routes' ?? and !! lines. (default: 20)",
            valueName: "seconds"))
    var pause: UInt16?
    @Flag(
        help: """
            Spell the commands in other ways, and check that the proof and the copied screen earn \
            what the prompt gave.
            """)
    var rewrite = false
    @Option(help: "The seed of the pauses and of the spellings. (default: 1)")
    var seed: UInt64?
    @OptionGroup var language: LanguageOptions

    /// One checked file, and its problems.
    private struct Report {
        let path: String
        var summary = ""
        /// The problems, by the route's index in the file. A file of exercises uses only index 0.
        var problems: [Int: [String]] = [:]
    }

    func validate() throws {
        if homework == nil, pause != nil { throw ValidationError("--pause needs --homework") }
        if homework == nil, !rewrite, seed != nil {
            throw ValidationError("--seed needs --homework or --rewrite")
        }
    }

    func run() throws {
        var reports = try paths.flatMap(Self.files).map { Report(path: $0) }
        var routes: [Route] = []
        var exercises: [(file: Int, content: Exercises)] = []
        // Read all files first, so that a mistake in any file is reported at once.
        for (file, path) in reports.map(\.path).enumerated() {
            let text = try UserFile.text(path)
            if let parsed = LearnerRoute.parse(text) {
                let (library, lab) = try chosenLanguage.lab(
                    chosenLanguage.authored(lab ?? Self.labName(of: path), around: path))
                routes += parsed.enumerated().map {
                    Route(file: file, place: $0, route: $1, lab: lab, library: library)
                }
                reports[file].summary = Self.counted(parsed.count, "route")
            } else {
                let content = try self.exercises(text, at: path)
                exercises.append((file, content))
                reports[file].summary = Self.counted(content.count, "exercise")
            }
        }
        let bar = ProgressBar("check")
        let total = routes.count + exercises.count
        var done = 0
        func note(_ problems: [String], file: Int, place: Int) {
            if !problems.isEmpty { reports[file].problems[place] = problems }
            done += 1
            bar.show(done, of: total)
        }
        try play(routes) { note($1, file: $0.file, place: $0.place) }
        Exercises.play(exercises.map(\.content)) {
            note($1.problems, file: exercises[$0].file, place: 0)
        }
        for report in reports {
            for problem in report.problems.sorted(by: { $0.key < $1.key }).flatMap(\.value) {
                print("\(report.path): \(problem)")
            }
            print(
                "\(report.path): \(report.problems.isEmpty ? "passed" : "failed") (\(report.summary))"
            )
        }
        if reports.contains(where: { !$0.problems.isEmpty }) { throw ExitCode(1) }
    }

    private static func counted(_ count: Int, _ noun: String) -> String {
        "\(count) \(noun)\(count == 1 ? "" : "s")"
    }

    private static func files(at path: String) throws(Failure) -> [String] {
        guard let names = try? FileManager.default.contentsOfDirectory(atPath: path) else {
            return [path]
        }
        let folder = path.hasSuffix("/") ? path : path + "/"
        let files = names.filter { $0.hasSuffix(".txt") }.sorted().map { folder + $0 }
        if files.isEmpty {
            throw Failure("\(path) has no .txt file; name a file of routes or exercises")
        }
        return files
    }

    private func exercises(_ text: String, at path: String) throws(Failure) -> Exercises {
        let advice = "a route begins with \"== NAME\", and an exercise with \"$ COMMAND\""
        guard text.hasPrefix("$ ") || text.contains("\n$ ") || text.contains("\r$ ") else {
            throw Failure("\(path) has nothing to play; \(advice)")
        }
        if lab != nil || homework != nil || rewrite || language.lang != nil {
            throw Failure(
                "\(path) holds exercises; --lab, --lang, --homework and --rewrite are for routes")
        }
        let beside = URL(fileURLWithPath: path).deletingLastPathComponent().path + "/helpers.sh"
        let helpers =
            FileManager.default.fileExists(atPath: beside) ? try UserFile.text(beside) : nil
        do { return try Exercises(text, helpers: helpers) } catch {
            throw Failure("\(path), line \(error.line): it belongs to no command; \(advice)")
        }
    }
}

// MARK: - Routes

extension CheckCommand {
    private struct Route {
        let file: Int
        let place: Int
        let route: LearnerRoute
        let lab: Lab
        let library: LabLibrary
    }

    /// English unless `--lang` is given, because a route's expected messages must not depend on the locale.
    private var chosenLanguage: LanguageOptions {
        var options = language
        options.lang = options.lang ?? .english
        return options
    }

    private static func labName(of path: String) -> String {
        URL(fileURLWithPath: path).deletingPathExtension().lastPathComponent
    }

    private func play(_ routes: [Route], finished: (Route, [String]) -> Void) throws(Failure) {
        guard let library = routes.first?.library else { return }
        let hasPauses = homework != nil && pause != 0
        let player = RoutePlayer(
            LabWorkbench(library: library, texts: chosenLanguage.texts),
            pauses: hasPauses ? .init(longest: Double(pause ?? 20), seed: seed ?? 1) : nil,
            rewriteSeed: rewrite ? seed ?? 1 : nil, keepsHomework: homework != nil)
        do {
            try player.play(routes.map { ($0.route, $0.lab) }) { index, result in
                let route = routes[index]
                let problems = result.problems + (result.homework.map { save($0, of: route) } ?? [])
                finished(route, problems.map { "\(route.route.name): \($0)" })
            }
        } catch { throw Failure(error.description, code: 1) }
    }

    /// Saves `work`, and returns any problems.
    private func save(_ work: CheckResult.Homework, of route: Route) -> [String] {
        guard let homework else { return [] }
        try? FileManager.default.createDirectory(
            atPath: homework, withIntermediateDirectories: true)
        return [("txt", work.screen), ("proof", work.proof)].compactMap { kind, text in
            let path = "\(homework)/\(route.lab.name)-\(route.file + 1)-\(route.place + 1).\(kind)"
            do {
                try FileKeeper.write(
                    Array(text.utf8), toPath: path, mode: nil, cause: "kubarium check")
                return nil
            } catch { return "\(path) cannot be written: \(error)" }
        }
    }
}
