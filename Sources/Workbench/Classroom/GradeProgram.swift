import API
import Encoding
import Foundation
import Grading
import Labs
import Phrases
import UserFiles

/// Runs `kubarium grade`, with the options and formats that the manual describes.
///
/// The server has several threads, so it cannot fork a judge with limits itself. Each call blocks, and uses
/// one processor so that the class has the others.
struct GradeProgram: Sendable {
    /// What `kubarium grade` gives one file.
    struct FileResult: Sendable {
        let score: Score
        /// The first reason for lost points, or the reason why the file cannot be judged.
        let reason: String?
    }

    let settings: ClassSettings
    var seedWord: String?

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

    /// Judges a file that the teacher has added to the class, whichever seed it has.
    ///
    /// - Returns: Nil if `grade` gives no result, as for an unknown lab.
    /// - Throws: If the folder for temporary files cannot take the proof, or `grade` does not start.
    func result(for proof: [UInt8], lab: LabKey, of learner: String) throws -> FileResult? {
        let temporary = PrivateFolder(NSTemporaryDirectory()).folder(
            "kubarium-judging-" + ClassLogin.newKey())
        defer { temporary.removeWhole() }
        // Use a subfolder, because `grade` also reads files in the parent of the graded folder.
        let folder = temporary.folder("hand-ins")
        let name = "0-\(learner).txt"
        do { try folder.write(proof, to: name) } catch {
            throw Refusal("cannot write to \(NSTemporaryDirectory()): \(error)")
        }
        let output = try run(
            [folder.path, "--lab", lab.description, "--format", "json", "--accept", name]
                + (seedWord.map { ["--seed-per-learner=" + $0] } ?? []))
        guard
            let entry = (try? JSONDecoder().decode(GradeJSON.self, from: Data(output)))?.submissions
                .first
        else { return nil }
        let score = Score(
            points: entry.points ?? 0, most: entry.of, steps: entry.steps.count(where: \.done),
            understood: entry.understood ?? 0)
        return FileResult(score: score, reason: entry.feedback.first ?? entry.decision)
    }

    private func run(_ arguments: [String]) throws -> [UInt8] {
        try settings.output(of: settings.command("grade", "--jobs", "1") + arguments)
    }
}

extension ClassSettings {
    /// Runs `words` with the class's labs, and waits for its end. `state` is its `KUBARIUM_STATE`.
    func output(of words: [String], state: String? = nil, showsErrors: Bool = false) throws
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
        if showsErrors { process.standardError = pipe }
        try process.run()
        return Array(pipe.fileHandleForReading.readDataToEndOfFile())
    }
}
