package import Evidence
package import Labs
package import Session
import Simulation
package import Tutor

/// A parsed proof: the learner's recorded input, and what the proof says about its results and
/// its release. `Judge` computes its verdict from this type.
package struct RecordedWork {
    let text: String
    package let recording: SessionRecording
    /// The proof's list of finished steps, protected by a checksum. Nil if the hand-in has no such
    /// list, or if the checksum is wrong.
    let seal: Seal?
    let release: Int
    /// The lab that the proof names, if it differs from `lab`.
    package let otherLab: String?
    /// The details by which `CopyFinder` detects that another hand-in is a copy of this work.
    let marks: [CopyMark]

    /// - Throws: If `proof` cannot be parsed.
    package init(proof: String, of lab: Lab, _ workbench: LabWorkbench)
        throws(RecordingText.SyntaxError)
    {
        recording = try workbench.recording(proof)
        text = RecordingText.withOwnLineEnds(proof)
        seal = Seal(in: text)
        release = RecordingText.release(of: text) ?? RecordingText.currentRelease
        let name = seal?.lab ?? (lab.course == nil ? nil : RecordingText.lab(of: proof))
        otherLab = name == lab.name ? nil : name
        marks = [CopyMark(.proof, text)] + Self.typingMarks(in: recording, of: lab)
    }

    /// The number of the text's last line.
    package var lastLine: Int { text.utf8.count { $0 == 10 } }

    /// Returns each typed line with its exact time, as evidence for detecting copies. Two people
    /// never type the same line in the same nanosecond. Returns nothing unless the session ran in
    /// real time, because piped input always gets the same times.
    private static func typingMarks(in recording: SessionRecording, of lab: Lab) -> [CopyMark] {
        guard recording.pace == .real else { return [] }
        return recording.entries.dropFirst(lab.prelude?.entries.count ?? 0).compactMap { entry in
            guard case .line(let line) = entry.input else { return nil }
            return CopyMark(.instant, "\(entry.instant.nanosecondsSinceEpoch) \(line)")
        }
    }
}

extension Verdict {
    /// Records the release of `work`, and the details that would reveal a copy of it.
    package mutating func recordOrigin(of work: RecordedWork) {
        release = (receipts.compactMap(\.carriedFrom?.release) + [work.release]).min()
        marks = work.marks
    }
}
