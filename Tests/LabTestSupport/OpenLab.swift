import Evidence
import Foundation
import LabPrompt
package import Labs
import Phrases
import Session
import TestSupport
import Transcript
import Tutor

/// A lab that is open in a window. Each item of `steps` has the lines of one step. The steps are named `s1`, `s2`, etc.
package struct OpenLab {
    /// The head of a lab with three control-plane nodes.
    package static let highlyAvailable = "profile: ha"

    package let testLearner: TestLearner
    package let lab: Lab
    package let window: TestLearner.Window

    package init(head: String = "", _ steps: String...) throws {
        testLearner = try TestLearner()
        let blocks = steps.enumerated().map {
            "Text.\n\n```step s\($0 + 1)\ndo: Do it.\n\($1)\n```\n"
        }
        try testLearner.write(
            "title: T\nformat: 4\nseed: 3\npoints: \(steps.count)\n\(head)\n\n"
                + blocks.joined(),
            "labs/03-goals/lab.md")
        if head == Self.highlyAvailable {
            let profile = URL(filePath: BuiltProgram.root + "/labs/profiles/ha.yaml")
            try testLearner.write(
                String(contentsOf: profile, encoding: .utf8), "labs/profiles/ha.yaml")
        }
        try testLearner.write("", "transcripts/03-goals.txt")
        lab = try testLearner.library.lab("3")
        window = try testLearner.window(lab: lab, hasWorkspace: false)
    }

    package var step: String? { window.labSession.progress.step?.name }

    /// What the proof earns.
    package var points: Int {
        verdict(ofProof: window.labSession.proof.rendered, in: lab, testLearner.workbench).points
    }
}
