import Phrases
package import Labs
import Simulation
import Tutor
package import Cluster
import Session

/// Checks a lab for its author, as `kubarium lint` does.
///
/// It plays the lab's solution several times, with different seeds and pauses, and checks these
/// rules:
///
/// 1. The solution passes at every seed. Output that varies has a placeholder in the transcript.
/// 2. No goal holds before its step, and no step passes without a command.
/// 3. Each step has at least three hints, unless the lab `isSmall`, and each hint can be shown.
/// 4. No placeholder accepts more than it needs to.
/// 5. A translation has the same steps, goals, hints, points and solutions.
/// 6. Each file of the lab is used, is valid, and matches the content that the transcript writes to
///    that file.
/// 7. The lab's text does not give away a value that the learner should find, and the transcript
///    does not spell out a pod's IP address.
/// 8. In each language, the prose states each name that a goal requires.
/// 9. Each question's answer is right at every seed, and each step's diagram can be drawn.
package struct LabLint {
    /// The seed and the timing of one run of the lab's solution. `seedOffset` is added to the lab's
    /// seed.
    private struct Performance {
        var seedOffset: UInt64
        /// The delay before the first command.
        var start: Duration
        /// The delay before each command.
        var pause: Duration
    }

    private let library: LabLibrary
    private let texts: Texts
    /// Called before each run of a solution, with the number of finished runs and the total number.
    package var onProgress: (_ done: Int, _ total: Int) -> Void = { _, _ in }
    private let performances: [Performance]

    /// - Parameter rehearsals: How many times each solution is played, from 1 to 3. Each run has
    ///   another seed.
    package init(library: LabLibrary, texts: Texts, rehearsals: Int = 3) {
        self.library = library
        self.texts = texts
        performances = Array(Self.performances.prefix(rehearsals))
    }

    /// The runs that lint performs. Output that is the same in all runs is assumed never to vary.
    private static let performances = [
        Performance(seedOffset: 0, start: .zero, pause: .zero),
        Performance(seedOffset: 1, start: .seconds(170), pause: .seconds(11)),
        Performance(seedOffset: 2, start: .seconds(1260), pause: .seconds(67)),
    ]

    /// Returns all findings for the lab with this number or name, sorted by file and line.
    package func findings(for word: String) throws(ClusterError) -> [LintFinding] {
        let lab: Lab
        do { lab = try self.lab(word, in: .english) } catch {
            return [syntaxFinding(error)]
        }
        if lab.course?.kind == .scenario { return try ScenarioLint(lab, texts).findings() }
        var findings = textFindings(lab)
        let rehearsals = try rehearse(lab)
        for rehearsal in rehearsals {
            findings += SolutionLint(lab, rehearsal, texts).findings + rehearsal.questionFindings
            findings += HintLint(lab, texts).findings(rehearsal)
            findings += StartLint(lab, rehearsal, texts).findings
            findings += GoalLint(lab, texts).findings(rehearsal)
            findings += FileLint(lab, texts).findings(rehearsal)
        }
        findings += HoleLint(lab, rehearsals, texts).findings
        for route in lab.routes { findings += try routeFindings(lab.on(route: route)) }
        return Self.sorted(findings.map(relative)) + gapNotes(lab, rehearsals[0]).map(relative)
    }

    /// Returns a note for each unsimulated feature that the solution used, unless the solution's
    /// output already mentions that feature.
    ///
    /// Missing images are not reported. Lessons often use them on purpose, and the pod's status
    /// shows them.
    private func gapNotes(_ lab: Lab, _ rehearsal: Rehearsal) -> [LintFinding] {
        let shown = rehearsal.shown.flatMap(\.output)
        return rehearsal.gaps.filter {
            if case .image = $0.gap { false } else { !$0.isShown(in: shown) && !$0.isSlight }
        }.map {
            LintFinding(
                .remark, lab.file, 0,
                Phrase("note: ", "注意：")[texts.language] + texts.gap($0).withoutControlCharacters)
        }
    }

    /// Returns the findings that come from reading the lab, without running it.
    func textFindings(_ lab: Lab) -> [LintFinding] {
        var findings = HintLint(lab, texts).countFindings + NameLint(lab, texts).findings
        findings += GoalLint(lab, texts).textFindings + QuestionLint(lab, texts).textFindings
        do {
            let other = try self.lab(lab.name, in: .chinese)
            if other.file != lab.file {
                findings += LanguageLint(lab, other, texts).findings
                findings += NameLint(other, texts).findings + GoalLint(other, texts).textFindings
            }
        } catch { findings.append(syntaxFinding(error)) }
        return findings + FileLint(lab, texts).findings
            + lab.pictures.problems.map { LintFinding(.files, lab.file, 0, $0) }
    }

    private func lab(_ word: String, in language: Language) throws(LabError) -> Lab {
        var library = library
        library.language = language
        return try library.lab(word).withOptionalSteps
    }

    /// Plays an alternative solution of the lab, and checks its results and placeholders.
    /// Everything else was already checked with the main solution.
    private func routeFindings(_ lab: Lab) throws(ClusterError) -> [LintFinding] {
        let rehearsals = try rehearse(lab)
        return rehearsals.flatMap { SolutionLint(lab, $0, texts).findings }
            + HoleLint(lab, rehearsals, texts).findings
    }

    private func rehearse(_ lab: Lab) throws(ClusterError) -> [Rehearsal] {
        try performances.indices.map { index throws(ClusterError) in
            onProgress(index, performances.count)
            return try SimulationScope.run { () throws(ClusterError) in try rehearse(lab, index) }
        }
    }

    /// Plays the lab on a new cluster, with the seed and pace of `performances[index]`.
    private func rehearse(_ lab: Lab, _ index: Int) throws(ClusterError) -> Rehearsal {
        let performance = performances[index]
        var lab = lab
        lab.seed &+= performance.seedOffset
        let session = try LabWorkbench(library: nil, texts: texts).session(for: lab).session
        let failure = LabWorkbench.layOut(lab, in: session).failure
        let console = SessionConsole(session)
        console.session.advance(until: { false }, limit: performance.start)
        var rehearser = Rehearser(
            lab, on: console, questions: QuestionLint(lab, texts), looks: index == 0
        ) {
            if performance.pause > .zero { console.session.pause(for: performance.pause) }
        }
        let isLast = index == performances.count - 1
        var rehearsal = rehearser.run(offering: isLast ? FileLint(lab, texts).manifests : [])
        rehearsal.gaps = session.simulation.gaps.entries().withoutRepeats
        if let failure {
            rehearsal.failures = [.init(line: lab.steps[0].line, reason: "set-up: \(failure)")]
        }
        return rehearsal
    }

    private func syntaxFinding(_ error: LabError) -> LintFinding {
        let text = error.description
        return LintFinding(.syntax, "", 0, shortened(text))
    }

    /// Makes the finding's path relative to the library's root.
    private func relative(_ finding: LintFinding) -> LintFinding {
        var finding = finding
        finding.file = shortened(finding.file)
        return finding
    }

    private func shortened(_ path: String) -> String {
        let root = library.root
        return path.hasPrefix(root + "/") ? String(path.dropFirst(root.count + 1)) : path
    }

    private static func sorted(_ findings: [LintFinding]) -> [LintFinding] {
        var seen: Set<LintFinding> = []
        return findings.filter { seen.insert($0).inserted }.sorted {
            ($0.file, $0.line, $0.message) < ($1.file, $1.line, $1.message)
        }
    }
}
