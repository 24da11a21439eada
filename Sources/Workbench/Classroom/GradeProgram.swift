import API
import Foundation
import Labs
import UserFiles

/// Runs `kubarium grade`. Each call blocks, and uses one processor so that the class has the others.
struct GradeProgram: Sendable {
    let settings: ClassSettings

    /// The table of all hand-ins.
    func table() -> String {
        let folder = settings.path("hand-ins")
        guard FileManager.default.fileExists(atPath: folder) else {
            return "Nothing has been handed in yet."
        }
        do { return String(decoding: try run([folder], showsErrors: true), as: UTF8.self) } catch {
            return "kubarium grade did not start: \(error.localizedDescription)"
        }
    }

    /// What `proof` gets for `lab`; nil if `grade` gives no verdict, as for an unknown lab.
    ///
    /// **Order**: one call at a time, because all use the same folder.
    func score(_ proof: [UInt8], lab: LabKey) -> Score? {
        let (folder, name) = (PrivateFolder(settings.path("judging")), "hand-in.txt")
        defer {
            var keeper = FileKeeper(cause: "kubarium class")
            try? keeper.remove(folder.place(name), superseding: proof)
            try? keeper.removeEmptyFolder(PrivateFolder(settings.path("")).place("judging"))
        }
        guard (try? folder.write(proof, to: name)) != nil,
            let output = try? run([folder.path, "--lab", lab.description, "--format", "json"]),
            let verdict = (try? JSONParser.parse(output))?.list("submissions").first,
            let points = verdict["points"].int, let most = verdict["of"].int
        else { return nil }
        let steps = verdict.list("steps").count { $0["done"].bool == true }
        return Score(
            points: points, most: most, steps: steps, understood: verdict["understood"].int ?? 0)
    }

    private func run(_ arguments: [String], showsErrors: Bool = false) throws -> [UInt8] {
        let (process, pipe) = (Foundation.Process(), Pipe())
        let words = settings.command("grade", "--jobs", "1") + arguments
        process.executableURL = URL(fileURLWithPath: words[0])
        process.arguments = Array(words.dropFirst())
        process.environment = ProcessInfo.processInfo.environment.merging(settings.libraryVariables)
        { $1 }
        process.standardOutput = pipe
        if showsErrors { process.standardError = pipe }
        try process.run()
        return Array(pipe.fileHandleForReading.readDataToEndOfFile())
    }
}
