import Cluster
package import Labs
import Phrases
import Races
import Session
import Tutor

/// Checks that some order of moves breaks a puzzle's rule, and that the safeguards prevent this if enabled.
package struct PuzzleLint {
    private let file: String
    private let source: String
    private let texts: Texts
    private let boot: () throws -> Search.Stage

    /// Checks the puzzle `source` by itself, on the default cluster. `file` is the puzzle's name in messages.
    package init(file: String, source: String, _ texts: Texts) {
        self.init(file: file, source: source, texts, boot: LearnerSession.freshStage)
    }

    private init(
        file: String, source: String, _ texts: Texts, boot: @escaping () throws -> Search.Stage
    ) {
        self.file = file
        self.source = source
        self.texts = texts
        self.boot = boot
    }

    /// Checks each puzzle of `lab` on the lab's cluster, after the set-up of the lab's first step.
    ///
    /// A puzzle that tests a learner's program is skipped, because the lab's solution already runs it.
    package static func findings(in lab: Lab, _ texts: Texts) -> [LintFinding] {
        let hunts = lab.steps.flatMap(\.hunts)
        return lab.puzzles.sorted { $0.key < $1.key }.filter { !hunts.contains($0.value) }
            .flatMap { name, source in
                PuzzleLint(file: name, source: source, texts) {
                    let session = try LabWorkbench(library: nil, texts: texts).session(for: lab)
                        .session
                    LabWorkbench.layOut(lab, in: session)
                    return session.stage
                }.findings(mustBreak: true)
            }
    }

    /// Returns the puzzle's errors, and a note on what each search has tried.
    ///
    /// - Parameter mustBreak: Whether some order of moves must break a rule. If false, lint instead checks
    ///   that the rules always hold, provided that the puzzle has no solution and removes no safeguard.
    package func findings(mustBreak: Bool = false) -> [LintFinding] {
        do throws(PuzzleError) {
            let puzzle = try Puzzle(parsing: source)
            if puzzle.isClosed, !mustBreak { return [try huntBuiltInComponent(in: puzzle)] }
            guard mustBreak || puzzle.hasSafeguards || !puzzle.solution.isEmpty else {
                return [try checkThatRulesHold(in: puzzle)]
            }
            let breaking = try checkThatRuleBreaks(in: puzzle)
            return [breaking] + (puzzle.hasSafeguards ? [try checkThatRulesHold(in: puzzle)] : [])
        } catch { return [finding(.puzzles, error.text)] }
    }

    private func checkThatRuleBreaks(in puzzle: Puzzle) throws(PuzzleError) -> LintFinding {
        let search = Search(puzzle, boot: boot)
        let par = puzzle.solution.count
        let played = par == 0 ? nil : try search.play(puzzle.solution)
        let isSolved = played?.order == puzzle.solution
        let result = try search.run(lengthLimit: isSolved ? par - 1 : .max)
        if let failure = result.failure {
            guard !failure.order.isEmpty else {
                throw PuzzleError(
                    Phrase(
                        "a rule is broken before the first move: {0}", "第一步之前规则就已被打破：{0}",
                        failure.breach.finding))
            }
            // An endless sequence of moves is not a solution, because it breaks no rule of the puzzle.
            guard puzzle.ruleTexts.contains(failure.breach.rule) else {
                throw PuzzleError(result.lines(for: puzzle).reduce("") { $0 + "\n  " + $1 })
            }
            let problem =
                isSolved
                ? Phrase("an order is shorter than the solution", "有一种顺序比 solution 更短")
                : Phrase(
                    "the puzzle needs a solution whose last move breaks a rule",
                    "谜题需要一个 solution，其最后一步打破规则")
            return finding(.puzzles, problem + Self.proposal(failure.order, result.hasTriedAll))
        }
        guard isSolved else {
            return finding(
                .puzzles, Phrase("no rule has broken in {0}", "已尝试{0}，没有规则被打破", result.tried))
        }
        if puzzle.isShortest, !result.hasTriedAll {
            return finding(
                .puzzles,
                Phrase(
                    "after {0}, shorter ones are still untried: raise `orders`, or remove `isShortest`",
                    "已尝试{0}，仍有更短的顺序未尝试：请调大 `orders`，或者去掉 `isShortest`", result.tried))
        }
        return finding(
            .remark,
            result.hasTriedAll
                ? Phrase("note: no order is shorter than \(par) moves", "注意：没有少于 \(par) 步的顺序")
                : Phrase(
                    "note: none of {0} is shorter than \(par) moves", "注意：已尝试{0}，都不少于 \(par) 步",
                    result.tried))
    }

    private func huntBuiltInComponent(in puzzle: Puzzle) throws(PuzzleError) -> LintFinding {
        guard !puzzle.needsProgram else {
            return finding(
                .remark,
                Phrase(
                    "note: no built-in component controls this kind; hunt a program with: race \(file) --hunt",
                    "注意：没有内置组件控制这种对象；请这样搜索一个程序：race \(file) --hunt"))
        }
        let result = try Hunt(puzzle, program: nil, boot: boot).run()
        let heading =
            result.failure == nil
            ? Phrase("note: the built-in component passes", "注意：内置的组件通过了")
            : Phrase("the built-in component breaks a rule", "内置的组件打破了规则")
        return finding(
            result.failure == nil ? .remark : .puzzles,
            result.lines(for: puzzle).reduce(heading) { $0 + "\n  " + $1 })
    }

    private func checkThatRulesHold(in puzzle: Puzzle) throws(PuzzleError) -> LintFinding {
        let result = try Search(puzzle, isSafe: true, boot: boot).run()
        let lines = result.lines(for: puzzle)
        guard result.failure != nil else {
            return finding(
                .remark,
                Phrase("note: with all safeguards: ", "注意：保护措施齐全时：") + (lines.last ?? ""))
        }
        let heading = Phrase("a rule breaks with all safeguards in place", "保护措施齐全时仍有规则被打破")
        return finding(.puzzles, lines.reduce(heading) { $0 + "\n  " + $1 })
    }

    /// The lines that the author can paste into the puzzle's file.
    private static func proposal(_ order: [Puzzle.Choice], _ isShortest: Bool) -> Phrase {
        let lines =
            ["solution:"] + order.map { "  - \($0)" } + (isShortest ? ["isShortest: true"] : [])
        return Phrase("; write:\n", "；请写成：\n") + Phrase(lines.joined(separator: "\n"))
    }

    private func finding(_ rule: LintFinding.Rule, _ message: Phrase) -> LintFinding {
        LintFinding(rule, file, 0, message[texts.language])
    }
}

extension Lab {
    /// The text of each puzzle that the lab's goals refer to, by file name.
    var puzzles: [String: String] {
        steps.flatMap(\.goals).compactMap(\.state).reduce(into: [:]) { puzzles, state in
            if case .puzzle(_, let source) = state.test { puzzles[state.name + ".yaml"] = source }
        }
    }
}
