import API
import Encoding
import Machine
import Phrases
import Races
import Simulation
import Userland

/// `controller NAME FILE`: puts a learner's program in the place of a built-in component.
///
/// Plain `controller` shows the last run of each program, and `--input` prints the input of that run.
struct ControllerWord: Applet {
    static let usage =
        "[NAME FILE | NAME --builtin | NAME --input], where NAME is one of: "
        + ProgramRole.allCases.map(\.rawValue).joined(separator: ", ")
    /// How long a program gets to list and sync, so that its first failure is shown at once.
    private static let startTime = Duration.milliseconds(200)

    let programs: LearnerPrograms
    let control: SessionControl

    func main(_ call: Call) async throws -> Int32 {
        // An edit of a program makes it sync again. That sync comes first.
        try await call.sleep(.milliseconds(1))
        let options = try Options(call.arguments, table: "builtin input")
        let words = options.operands
        let flags = ["builtin", "input"].filter { options.has($0) }
        if words.isEmpty, flags.isEmpty { return try await describe(ProgramRole.allCases, call) }
        guard let role = words.first.flatMap({ ProgramRole(rawValue: $0) }),
            words.count + flags.count <= 2
        else { throw AppletFailure("", status: 2, showsUsage: true) }
        if let file = words.dropFirst().first { return try await install(file, as: role, call) }
        if options.has("input") { return try await printInput(of: role, call) }
        guard options.has("builtin") else { return try await describe([role], call) }
        programs.remove(role)
        return try await say(Self.atWork(role), call)
    }

    private static func atWork(_ role: ProgramRole) -> Phrase {
        Phrase(
            "The built-in \(role.title.english) is at work.", "内置的\(role.title.chinese)在工作。")
    }

    private func install(_ file: String, as role: ProgramRole, _ call: Call) async throws -> Int32 {
        let path = call.process.resolve(file)
        let name = LearnerPrograms.name(of: path)
        guard LearnerPrograms.isScript(path) || programs.isLearnerTyping else {
            return try await fail(
                Phrase(
                    "\(name) would run on your own computer, so only a command that you type can start it.",
                    "\(name) 需要在你自己的电脑上运行，因此只有你亲自输入的命令才能启动它。"), call)
        }
        let refusal = programs.install(path, on: call.process.machine, as: role)
        if let problem = refusal.flatMap({ ProgramProblem($0, of: name) }) {
            return try await call.fail("controller: " + problem.text[control.language])
        }
        _ = try await say(
            Phrase(
                "\(name) has taken the place of the \(role.title.english).",
                "\(name) 已接替\(role.title.chinese)。"), call)
        try await call.sleep(Self.startTime)
        guard let problem = programs.controller(in: role)?.problem else { return 0 }
        _ = programs.takeProblems()
        return try await call.fail(problem[control.language])
    }

    private func describe(_ roles: [ProgramRole], _ call: Call) async throws -> Int32 {
        let lines = roles.flatMap(lines(about:))
        let builtIn =
            roles.count == 1
            ? Self.atWork(roles[0]) : Phrase("No program of yours is at work.", "没有你的程序在工作。")
        let none =
            builtIn
            + Phrase(" To start your own, type: ", "要换上你自己的程序，请输入：")
            + "controller \(roles.count == 1 ? roles[0].rawValue : "NAME") FILE"
        try await call.print((lines.isEmpty ? [none] : lines).map { $0.text(in: control.language) })
        return 0
    }

    private func lines(about role: ProgramRole) -> [Phrase] {
        guard let name = programs.name(in: role) else { return [] }
        let heading = Phrase("\(role.rawValue): \(name)")
        guard let run = programs.controller(in: role)?.notableRun else {
            return [heading, Phrase("  It has not run yet.", "  它还没有被调用过。")]
        }
        let answer = (try? JSONParser.parse(run.answer.output)).map { JSONWriter.compact($0) }
        let printed = answer.map { String(decoding: $0, as: UTF8.self) } ?? run.answer.output
        // A program that was not allowed has not run. Its lines are the command that allows it.
        let errorLabel =
            run.answer.failure == .notAllowed
            ? Phrase("         ", "      ") : Phrase("stderr   ", "报错  ")
        let writeLabel =
            run.failedWrite.map(ProgramController.isRefusal) == true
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
        guard let run = programs.controller(in: role)?.notableRun,
            let input = try? JSONParser.parse(run.input)
        else {
            return try await fail(
                Phrase(
                    "no program has run in the place of the \(role.title.english). Type controller \(role.rawValue) FILE, and create an object for that program.",
                    "还没有程序接替\(role.title.chinese)并被调用过。请先换上一个程序，再为它创建一个对象。"), call)
        }
        try await call.write(JSONWriter.pretty(input, escapesHTML: false) + [UInt8(ascii: "\n")])
        return 0
    }

    private func say(_ sentence: Phrase, _ call: Call) async throws -> Int32 {
        try await call.succeed(sentence.text(in: control.language))
    }

    private func fail(_ sentence: Phrase, _ call: Call) async throws -> Int32 {
        try await call.fail("controller: " + sentence.text(in: control.language))
    }
}
