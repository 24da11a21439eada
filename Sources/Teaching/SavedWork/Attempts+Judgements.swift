import Digests
import Evidence
import FoundationEssentials
package import Labs
import Session
package import Tutor
import UserFiles

/// The results of exam tasks that were judged before the exam's end, in the files `N.judgement`.
///
/// Such a file is a cache that avoids a replay at the exam's end. `grade` still replays the resulting proof.
extension Attempts {
    /// The result of running `check` at the end of an attempt.
    package struct Judgement: Codable, Equatable {
        /// The proof of the attempt, including that `check`.
        package let proof: String
        package let points: Int
        package let book: ProgressBook

        package init(proof: String, points: Int, book: ProgressBook) {
            self.proof = proof
            self.points = points
            self.book = book
        }
    }

    private struct JudgementFile: Codable {
        /// A digest of everything on which the judgement depends.
        let basis: String
        let judgement: Judgement
    }

    /// Returns a saved judgement that matches the work in `attempt`, this release, and this version of `lab`.
    ///
    /// The judgement may belong to another attempt, because reopening a task starts a new attempt.
    package func judgement(of attempt: Kept, at lab: Lab) -> Judgement? {
        let basis = Self.basis(of: attempt, at: lab)
        for number in numbers.reversed() {
            guard let bytes = try? folder.read("\(number).judgement"),
                let file = try? JSONDecoder().decode(JudgementFile.self, from: Data(bytes)),
                file.basis == basis
            else { continue }
            return file.judgement
        }
        return nil
    }

    /// Saves the `judgement` of `attempt`, which has the given `number`. If the write fails, the
    /// attempt is merely judged again.
    package func save(_ judgement: Judgement, of attempt: Kept, number: Int, at lab: Lab) {
        let file = JudgementFile(basis: Self.basis(of: attempt, at: lab), judgement: judgement)
        guard let data = try? JSONEncoder().encode(file) else { return }
        try? folder.write(Array(data), to: "\(number).judgement")
    }

    private static func basis(of attempt: Kept, at lab: Lab) -> String {
        let text = RecordingText(attempt.recording, seal: attempt.seal?.lines ?? []).rendered
        let files = (attempt.files ?? [:]).map { name, file in
            "\(name) \(file.isExecutable) \(Digest.sha256.hex(file.contents))"
        }
        let parts = [text, "\(attempt.release) \(lab.version)"] + files.sorted()
        return Digest.sha256.hex(Array(parts.joined(separator: "\n").utf8))
    }
}
