import API
import Client
import Cluster
import Encoding
import Machine
import Phrases
import Races
import Simulation
import Userland

/// `controller NAME FILE`: runs a learner's program in place of a built-in component, or as the controller of a kind.
///
/// Plain `controller` shows the last run of each program, and `--input` prints the input of that run.
struct ControllerWord: Applet {
    static let usage =
        "[NAME FILE [--watch KIND,...] | NAME --builtin | NAME --input], where NAME is scheduler or a kind, such as replicaset"
    /// How long the command waits for a program to list and sync, so that an initial failure is shown at once.
    private static let startTime = Duration.milliseconds(200)

    let cluster: Cluster
    let programs: LearnerPrograms
    let control: SessionControl

    func main(_ call: Call) async throws -> Int32 {
        // Editing a program triggers a new sync. Let that sync run before this command.
        try await call.sleep(.milliseconds(1))
        let options = try Options(call.arguments, table: "builtin input watch=")
        let words = options.operands
        let flags = ["builtin", "input"].filter { options.has($0) }
        if call.arguments.isEmpty { return try await describe(nil, call) }
        guard let word = words.first, words.count + flags.count <= 2,
            words.count == 2 || !word.contains(".") && !options.has("watch")
        else { throw AppletFailure("", status: 2, showsUsage: true) }
        guard
            let role = programs.installed(word)?.role
                ?? ProgramRole(named: word, in: cluster.catalog)
        else {
            throw unknownKind(word)
        }
        if let file = words.dropFirst().first {
            return try await install(
                file, as: try self.role(role, watching: options.all("watch")), call)
        }
        if options.has("input") { return try await printInput(of: role, call) }
        guard options.has("builtin") else { return try await describe(role, call) }
        programs.remove(role.name)
        return try await say(withoutProgram(role), call)
    }

    /// Returns `role`, set to watch the kinds in `lists`. If `lists` is empty, an installed program keeps its kinds.
    private func role(_ role: ProgramRole, watching lists: [String]) throws -> ProgramRole {
        if lists.isEmpty { return programs.installed(role.name)?.role ?? role }
        let resources = try lists.flatMap { $0.split(separator: ",") }.map { word in
            guard let resource = cluster.catalog.resource(called: word.lowercased()),
                resource.verbs.contains("watch")
            else { throw unknownKind(String(word)) }
            return resource
        }
        guard let watching = role.watching(resources) else {
            let cached = role.cached.map(\.name).joined(separator: ", ")
            throw failure(
                Phrase(
                    "a program in the place of the {0} always watches \(cached). Leave out --watch",
                    "接替{0}的程序总是监听 \(cached)。请去掉 --watch", role.title))
        }
        return watching
    }

    private func unknownKind(_ word: String) -> AppletFailure {
        failure(
            Phrase(
                "the API server has no kind \(word) to watch. Apply its CustomResourceDefinition first, or see: kubectl api-resources",
                "API 服务器没有可监听的类型 \(word)。请先应用它的 CustomResourceDefinition，或查看：kubectl api-resources")
        )
    }

    private func failure(_ sentence: Phrase) -> AppletFailure {
        AppletFailure(sentence.text(in: control.language))
    }

    private func withoutProgram(_ role: ProgramRole) -> Phrase {
        cluster.actors.hasBuiltIn(role.name)
            ? Phrase("The built-in {0} is at work.", "内置的{0}在工作。", role.title)
            : Phrase("No {0} of yours is at work.", "没有你的{0}在工作。", role.title)
    }

    private func install(_ file: String, as role: ProgramRole, _ call: Call) async throws -> Int32 {
        let path = call.process.resolve(file)
        let name = LearnerPrograms.name(of: path)
        guard LearnerPrograms.isScript(path) || programs.isLearnerTyping else {
            throw failure(
                Phrase(
                    "\(name) would run on your own computer, so only a command that you type can start it.",
                    "\(name) 需要在你自己的电脑上运行，因此只有你亲自输入的命令才能启动它。"))
        }
        let refusal = programs.install(path, on: call.process.machine, as: role)
        if let problem = refusal.flatMap({ ProgramProblem($0, of: name) }) {
            throw AppletFailure(problem.text[control.language])
        }
        let news =
            cluster.actors.hasBuiltIn(role.name)
            ? Phrase("\(name) has taken the place of the {0}.", "\(name) 已接替{0}。", role.title)
            : Phrase("\(name) is now the {0}.", "\(name) 现在是{0}。", role.title)
        _ = try await say(news, call)
        try await call.sleep(Self.startTime)
        guard let problem = programs.controller(in: role.name)?.problem else { return 0 }
        _ = programs.takeProblems()
        return try await call.fail(problem[control.language])
    }

    /// Describes the program of `role`, or all programs if `role` is nil.
    private func describe(_ role: ProgramRole?, _ call: Call) async throws -> Int32 {
        let lines = (role.map { [$0.name] } ?? programs.roles).flatMap(lines(about:))
        let none =
            (role.map(withoutProgram) ?? Phrase("No program of yours is at work.", "没有你的程序在工作。"))
            + Phrase(" To start your own, type: ", "要换上你自己的程序，请输入：")
            + "controller \(role?.name ?? "NAME") FILE"
        try await call.print((lines.isEmpty ? [none] : lines).map { $0.text(in: control.language) })
        return 0
    }

    private func lines(about role: String) -> [Phrase] {
        guard let name = programs.name(in: role) else { return [] }
        let heading = Phrase("\(role): \(name)")
        guard let run = programs.controller(in: role)?.notableRun else {
            return [heading, Phrase("  It has not run yet.", "  它还没有被调用过。")]
        }
        let answer = (try? JSONParser.parse(run.answer.output)).map { JSONWriter.compact($0) }
        let printed = answer.map { String(decoding: $0, as: UTF8.self) } ?? run.answer.output
        // A program that is not allowed has never run. Its "error output" is the command that would allow the program.
        let errorLabel =
            run.answer.failure == .notAllowed
            ? Phrase("         ", "      ") : Phrase("stderr   ", "报错  ")
        let writeLabel =
            run.failedWrite?.isRefusal == true
            ? Phrase("refused  ", "被拒  ") : Phrase("failed   ", "失败  ")
        let rows: [(label: Phrase, text: Phrase?)] =
            [
                (Phrase("about    ", "对象  "), Phrase(run.subject)),
                (Phrase("answer   ", "回答  "), Phrase(TextWidth.shortened(printed, to: 400))),
                (writeLabel, run.failedWrite.map { Phrase($0.message) }),
                (Phrase("problem  ", "问题  "), run.problem?.sentence),
            ] + run.answer.errorLines.map { (errorLabel, Phrase($0)) }
        return [heading]
            + rows.compactMap { row in
                guard let text = row.text, !text.isEmpty else { return nil }
                return Phrase("  ") + row.label + text
            }
    }

    private func printInput(of role: ProgramRole, _ call: Call) async throws -> Int32 {
        guard let run = programs.controller(in: role.name)?.notableRun,
            let input = try? JSONParser.parse(run.input.bytes)
        else {
            throw failure(
                Phrase(
                    "no program has run in the place of the \(role.title.english). Type controller \(role.name) FILE, and create an object for that program.",
                    "还没有程序接替\(role.title.chinese)并被调用过。请先换上一个程序，再为它创建一个对象。"))
        }
        // Ignore a broken pipe: the input is large, and a reader such as `head` may exit early.
        try? await call.write(JSONWriter.pretty(input, escapesHTML: false) + [UInt8(ascii: "\n")])
        return 0
    }

    private func say(_ sentence: Phrase, _ call: Call) async throws -> Int32 {
        try await call.succeed(sentence.text(in: control.language))
    }
}
