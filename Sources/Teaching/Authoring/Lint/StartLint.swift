import Labs
import Session
import Transcript

/// Checks that neither the lab nor any step passes before the learner has done anything.
struct StartLint {
    private let lab: Lab
    private let rehearsal: Rehearsal
    private let texts: Texts

    init(_ lab: Lab, _ rehearsal: Rehearsal, _ texts: Texts) {
        self.lab = lab
        self.rehearsal = rehearsal
        self.texts = texts
    }

    var findings: [LintFinding] {
        zip(lab.steps, rehearsal.steps).flatMap { step, seen in
            // Report a goal only if it held both before the first step and when its own step began. If an
            // earlier step made the goal true, the goal only forbids undoing that work. Never report a goal
            // that only forbids something, and skip steps that have a set-up or a trial.
            var findings = step.checks.indices
                .filter {
                    seen.heldAtStart[$0] && seen.heldBefore[$0] && !step.checks[$0].isRestriction
                        && !step.checks[$0].isGuard && !step.checks[$0].isTest && step.setUp == nil
                        && step.trial.isEmpty
                }
                .map { texts.holdsAlready(step.checks[$0].description) }
            findings += step.checks.indices.filter {
                step.checks[$0].isGuard && !seen.heldBefore[$0]
            }
            .map { texts.guardFailsAtStart(step.checks[$0].description) }
            if !step.isJudgedOnRequest, step.facts.isEmpty, seen.waitedBefore,
                seen.heldBefore.allSatisfy({ $0 })
            {
                findings.append(texts.passesByItself(step.name))
            }
            // Add a note for each field that must stay unchanged but has no value. This is not an
            // error, because the author may want the field to stay absent.
            let notes = seen.emptyGuards.map {
                LintFinding(.remark, lab.file, step.line, texts.emptyGuard($0.text))
            }
            return findings.map { LintFinding(.start, lab.file, step.line, $0) } + notes
        }
    }
}
