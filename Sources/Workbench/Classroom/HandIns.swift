import Foundation
import Labs
import Simulation

/// The folder of proofs, laid out for `kubarium grade`.
struct HandIns: Sendable {
    let settings: ClassSettings

    var folder: String { settings.path("hand-ins") }

    func save(_ proof: String, lab: Int, of name: String) throws {
        try FileManager.default.createDirectory(
            atPath: "\(folder)/\(name)", withIntermediateDirectories: true)
        try proof.write(
            toFile: "\(folder)/\(name)/\(padded(lab, 2)).txt", atomically: true, encoding: .utf8)
    }

    /// What `kubarium grade` prints. It blocks, and uses one processor so that the class has the others.
    func grade() -> String {
        guard FileManager.default.fileExists(atPath: folder) else {
            return "Nothing has been handed in yet."
        }
        let (process, pipe, words) = (
            Foundation.Process(), Pipe(), settings.command("grade", folder, "--jobs", "1")
        )
        (process.executableURL, process.arguments) = (
            URL(fileURLWithPath: words[0]), Array(words.dropFirst())
        )
        (process.standardOutput, process.standardError) = (pipe, pipe)
        do { try process.run() } catch {
            return "kubarium grade did not start: \(error.localizedDescription)"
        }
        return String(decoding: pipe.fileHandleForReading.readDataToEndOfFile(), as: UTF8.self)
    }
}
