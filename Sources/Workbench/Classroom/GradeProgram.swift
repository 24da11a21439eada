import API
import Foundation
import Grading
import Labs
import Phrases
import UserFiles

/// Runs `kubarium grade` on the class's hand-ins, with the options and formats that the manual describes.
///
/// Each call blocks, and uses only one processor, which leaves the others free for the class.
struct GradeProgram: Sendable {
    let settings: ClassSettings

    /// Returns the JSON report of all hand-ins, with an entry for each learner who has none.
    func report() throws -> Value {
        guard !handIns.names.allSatisfy({ $0.hasPrefix(".") }) else {
            return ["submissions": [], "exams": []]
        }
        guard let report = try? JSONParser.parse(run([handIns.path, "--format", "json"])) else {
            throw Refusal("`kubarium grade` has failed; the terminal of the class shows why")
        }
        return report
    }

    /// Returns the gradebook as CSV for a spreadsheet. It is empty if nothing has been handed in.
    func gradebook() throws -> String {
        guard handIns.names.contains(where: { !handIns.folder($0).names.isEmpty }) else {
            return ""
        }
        return String(
            decoding: try run([handIns.path, "--gradebook", "--format", "excel"]), as: UTF8.self)
    }

    private var handIns: PrivateFolder { PrivateFolder(settings.path("hand-ins")) }

    private func run(_ arguments: [String]) throws -> [UInt8] {
        try settings.output(of: settings.command("grade", "--jobs", "1") + arguments)
    }
}

extension ClassSettings {
    /// Asks `kubarium judge`, and waits for the reply. `learner` names the state folder that the request is about.
    ///
    /// - Returns: Nil if the command gives no reply, as for an unknown lab.
    /// - Throws: If the command does not start.
    func askJudge(_ request: JudgeRequest, inFolderOf learner: String? = nil) throws -> JudgeReply?
    {
        let output = try output(
            of: command("judge"), state: learner.map { path("learners/" + $0) },
            input: JSONEncoder().encode(request))
        return try? JSONDecoder().decode(JudgeReply.self, from: Data(output))
    }

    /// Runs the command `words` with the class's labs, and waits until it exits. `state` sets `KUBARIUM_STATE`.
    func output(of words: [String], state: String? = nil, input: Data = Data()) throws
        -> [UInt8]
    {
        let process = Foundation.Process()
        let pipe = Pipe()
        process.executableURL = URL(fileURLWithPath: words[0])
        process.arguments = Array(words.dropFirst())
        var environment = ProcessInfo.processInfo.environment.merging(libraryVariables) { $1 }
        if let state { environment["KUBARIUM_STATE"] = state }
        process.environment = environment
        process.standardOutput = pipe
        let inputPipe = Pipe()
        process.standardInput = inputPipe
        try process.run()
        // The write fails if the process has ended early, and the output is then empty.
        try? inputPipe.fileHandleForWriting.write(contentsOf: input)
        try inputPipe.fileHandleForWriting.close()
        return Array(pipe.fileHandleForReading.readDataToEndOfFile())
    }
}
