import Evidence
import Grading
import Judging
import Labs
import LabTestSupport
import Phrases
import Session
import Testing
import Transcript
import Tutor

/// The master's prompt.
let hostPrompt = "[root@server4-master ~]$ "

/// What `verify` finds in `text`.
func verdict(of text: String, in lab: Lab) -> Verdict {
    Judge(lab, LabWorkbench(library: nil, texts: Texts(.english))).verdict(of: text)
}

/// Expects that `text` passes with all points. On failure, shows the report of `verify`.
func expectPass(of text: String, in lab: Lab, sourceLocation: SourceLocation = #_sourceLocation) {
    let verdict = verdict(of: text, in: lab)
    #expect(
        verdict.outcome == .passed && verdict.points == lab.points,
        "\(VerifyReport(verdict, of: lab, Texts(.english)).text.prefix(3000))",
        sourceLocation: sourceLocation)
}

/// What `demo --plain` prints.
func demonstration(of lab: Lab) throws -> String {
    var text = ""
    let finding = LabRunner(lab, on: try RealLab.console(lab), texts: Texts(.english)).run {
        text += $0.rendered
    }
    #expect(finding == nil)
    return text
}
