import Drills
package import Labs
import Phrases
import Cluster
import Practice
import SavedWork
import Session
import Simulation
import Tutor

/// Switching between labs. Each lab gets a fresh cluster, so that earlier work cannot interfere.
///
/// ```
/// free session ──lab 3──▶ lab 3 ──lab 4──▶ lab 4
///      ▲   set aside                          │
///      └──────────────── exit ────────────────┘
/// ```
extension LabSession {
    /// Opens the lab whose name or number is `word`. If the learner has an unfinished attempt at
    /// that lab, asks whether to continue the attempt.
    ///
    /// - Parameter isForAll: Whether the teacher has opened the lab for the whole class. If so, an
    ///   unfinished attempt is continued without asking.
    package func open(_ word: String, isForAll: Bool = false) {
        guard let library = workbench.library else { return say(texts.noLabsFound) }
        let lab: Lab
        do throws(LabError) { lab = try library.lab(word) } catch {
            return say("lab: \(error)")
        }
        if let refusal = examRunner?.refusal(toOpen: lab) { return say(refusal) }
        switchTo(lab, asks: !isForAll)
    }

    /// Switches to `lab`, which gets a separate cluster. An exam task always continues its last
    /// attempt. `asks` says whether to ask the learner before continuing any other attempt. If
    /// `asks` is false, a drill continues its last attempt, even if that attempt is finished.
    func switchTo(_ lab: Lab, asks: Bool = true) {
        let isOpen = lab.name == progress.lab?.name
        let continuesDrill = lab.drill != nil && !asks
        let startsAgain = isOpen && !lab.isExam && progress.hasFailedSetUp
        if isOpen, !startsAgain, progress.step != nil || lab.isExam || continuesDrill {
            return remindOfTask()
        }
        save()
        let attempts = store?.attempts(at: lab)
        func mayContinue(_ number: Int) -> Bool {
            attempts.map { participant.mayContinue(number, of: $0, at: lab) } ?? false
        }
        let latest = attempts?.latestFirst.first(where: mayContinue)
        let unfinished = lab.isExam ? latest : attempts?.unfinished(where: mayContinue)
        // In the web page, also offer to reopen a finished attempt. Otherwise a click on the lab
        // would seem to discard the learner's work.
        let finished =
            continuesDrill || texts.isBesideLesson && asks && lab.drill == nil
            ? latest : nil
        // Name the lab in the question if the web page is open, because the learner may have
        // clicked instead of typing the lab's name.
        let question =
            (texts.isBesideLesson ? lab.name + ": " : "")
            + (unfinished == nil ? texts.goBackToFinished : texts.goOn)
        guard let number = unfinished ?? finished, !startsAgain else {
            return begin(lab, continuing: nil)
        }
        if lab.isExam || !asks { return begin(lab, continuing: number) }
        host.ask(question) { [self] in begin(lab, continuing: $0 == true ? number : nil) }
    }

    /// Continues the attempt `number` at `lab`. Starts a new attempt if `number` is nil, or if that
    /// attempt cannot be continued.
    private func begin(_ lab: Lab, continuing number: Int?) {
        var start = lab.start
        start.pace = session.control.pace
        start.seed = participant.seed(for: lab)
        if lab.prelude == nil { start.options = options(for: lab) }
        if let number, goOn(with: number, at: lab) {
            remindOfTask()
        } else if switchSession(to: start) {
            if start.seed == participant.ownSeed { noteLearnersSeed() }
            sync.attach(remembering: nil)
            output.show(own: open(lab))
        }
        notePlace()
    }

    /// Returns the add-ons and admission plugins that were given on Kubarium's command line.
    /// Returns the lab's own options if `lab` specifies a cluster.
    private func options(for lab: Lab) -> ClusterOptions {
        lab.isStaged ? lab.options : (aside ?? state).core.plan.options
    }

    /// Continues attempt `number` at `lab`. If `lab` is nil, continues a saved session of the
    /// cluster that the learner uses outside labs. On failure, shows the reason and returns false.
    @discardableResult
    func goOn(with number: Int, at lab: Lab?) -> Bool {
        guard let store else { return false }
        var attempt: Attempts.Kept
        do { attempt = try store.attempts(at: lab).session(number) } catch {
            say(error.description)
            return false
        }
        if let lab { attempt.recording.assume(options(for: lab)) }
        known = lab
        guard switchSession(to: attempt.recording, isOwn: lab == nil) else { return false }
        if lab != nil { say(texts.wentOn(commands.count)) }
        resume(attempt)
        return true
    }

    /// Replaces the open session with a replay of `recording`. If the new cluster cannot be
    /// created, shows the reason and returns false.
    ///
    /// - Parameter isOwn: Whether the new session becomes the learner's cluster outside labs. If
    ///   false, the existing cluster outside labs is kept, so that the learner can return to it.
    func switchSession(to recording: SessionRecording, isOwn: Bool = false) -> Bool {
        let previous = state
        let reminder = openStepReminder(isQuitting: false)
        do { state = try makeState(for: recording) } catch {
            say(texts.cannotRebuild(error.description))
            return false
        }
        if !isOwn, aside == nil, previous.core.progress.lab == nil {
            aside = previous
        } else {
            dropped.append(previous.core.session)
        }
        replay(recording.entries, until: nil)
        say(lines: reminder)
        return true
    }

    /// Returns a reminder that the open step is unfinished. A learner who leaves the lab may
    /// wrongly believe that the step is done.
    func openStepReminder(isQuitting: Bool) -> [String] {
        guard host.isTerminal, !texts.isBesideLesson, state.attempt.number != nil,
            let lab = progress.lab, lab.drill == nil, let step = progress.step?.label,
            !progress.hasFailedSetUp
        else { return [] }
        let library = workbench.library
        return [
            isQuitting
                ? texts.leftOpen(step, of: lab, library, options: environment.optionsToContinue)
                : texts.leftOpen(
                    step, of: lab, command: "lab \(library?.argument(for: lab) ?? lab.name)")
        ]
    }

    /// Returns to the cluster that the learner was using before opening a lab, if there is such a
    /// cluster.
    package func comeBack() {
        guard let own = aside.take() else { return }
        dropped.append(session)
        state = own
        attach()
        notePlace()
        say(texts.ownClusterAgain)
    }

    /// Leaves the open lab, and returns to the cluster that the learner was using before. If there
    /// was no such cluster, starts a new cluster.
    func leaveLab() {
        guard aside == nil else { return comeBack() }
        let start = SessionRecording(seed: Session.Defaults.seed, pace: session.control.pace)
        if switchSession(to: start, isOwn: true) { sync.attach(remembering: nil) }
        notePlace()
    }

    /// Shows the lab's title, the position in the lab, and the text of the open step.
    package func showTask() {
        // Check the goals through `peekingView`, which cannot affect the cluster, because this
        // display of the task is not recorded.
        progress.waits = host.isTerminal
        let events = core.task(in: peekingView, hasJustCome: true)
        show(events)
        events.actions.forEach(perform)
    }

    /// Shows the task, unless a page already shows it.
    func remindOfTask() { if !texts.isBesideLesson { showTask() } }

    /// Warns the learner if the work in the open lab cannot be handed in, or if the learner seems
    /// to have forgotten `--class`.
    func announceIfWithoutProof() { say(lines: [adviser.warning(for: state)].compactMap(\.self)) }

    /// Returns the lines that say how to hand in `lab`, and how many points the work earns. If
    /// `lab` is open, the work is saved first.
    func handInLines(_ lab: Lab) -> [String] {
        if let line = adviser.examAdvice(for: lab) { return [line] }
        guard lab.name == progress.lab?.name else { return adviser.advice(forClosed: lab) }
        save()
        return adviser.advice(forOpen: lab, in: state)
    }

    /// Returns the hand-in instructions to show at the end of `lab`. In a terminal, the
    /// instructions are shortened to one line and any warnings.
    func closingHandInLines(_ lab: Lab) -> [String] {
        let lines = handInLines(lab)
        if texts.isBesideLesson { return adviser.warnings(among: lines, for: lab, in: state) }
        guard host.isTerminal, seat == nil else { return lines }
        return adviser.shortened(lines, for: lab, in: state, writesFile: canWriteHandIn(of: lab))
    }

    /// Says how to hand in the open lab, if it is finished.
    func sayHandInIfDone() {
        guard let lab = progress.lab, lab.drill == nil, progress.step == nil,
            progress.active === progress
        else { return }
        say(lines: closingHandInLines(lab))
    }

    /// Tells the learner how many points the finished lab earns, how to hand in the work, and what
    /// to do next.
    func sayEndOfLab() {
        guard let lab = progress.lab else { return }
        let lines: [String?]
        if lab.isExam {
            save()
            lines = saver.troubles(of: state) + [examRunner?.afterTask]
        } else if isOnRealCluster {
            lines = [
                texts.realHasNoProof, lab.optionalPart.map { texts.offerOptional($0.steps.count) },
            ]
        } else if let drill = lab.drill {
            save()
            let offers = [texts.offerDrill(after: drill), aside.map { _ in texts.exitBringsBack }]
            lines = saver.troubles(of: state) + (texts.isBesideLesson ? [] : offers)
        } else if texts.isBesideLesson {
            lines = closingHandInLines(lab)
        } else {
            lines = waysOn(from: lab) + closingHandInLines(lab)
        }
        if !texts.isBesideLesson { output.show(own: OwnLines.marked([""])) }
        say(lines: lines.compactMap(\.self))
    }

    /// Returns the lab to recommend after `lab`, and the command that opens the recommended lab.
    /// That lab is the next lab on the learner's learning path, or else the lab with the next
    /// number.
    package func advisedLab(after lab: Lab) -> (lab: Lab, path: String?, command: String)? {
        let library = workbench.library
        let following = library?.lab(after: lab)
        let onPath = library.flatMap { LearningPaths($0, book: book).lab(after: lab) }
        guard let next = onPath?.lab ?? following else { return nil }
        let command = next.name == following?.name ? "next" : "lab \(next.label)"
        return (next, onPath?.path.text(in: texts.language), command)
    }

    /// Returns the lines that offer the next lab and the optional steps.
    private func waysOn(from lab: Lab) -> [String] {
        [
            advisedLab(after: lab).map { texts.nextLab($0.lab, on: $0.path, command: $0.command) },
            lab.optionalPart.map { texts.offerOptional($0.steps.count) },
            host.isTerminal ? drillCommand(for: lab).map(texts.offerSelfTest) : nil,
        ].compactMap(\.self)
    }

    /// Returns the command that opens a drill on the subject of `lab`; nil if there is no such drill.
    private func drillCommand(for lab: Lab) -> String? {
        guard let library = workbench.library, library.names.contains(lab.name),
            let catalog = try? library.faultCatalog()
        else { return nil }
        func hasDrill(builds: Bool) -> Bool {
            (try? catalog.choose(
                DrillCriteria(lab: lab.number, builds: builds), after: DrillHistory())) != nil
        }
        if hasDrill(builds: false) { return "drill --lab \(lab.number)" }
        return hasDrill(builds: true) ? "drill --build --lab \(lab.number)" : nil
    }

    /// Implements `next`, which opens the following lab, or the first unfinished lab if no lab is
    /// open.
    ///
    /// In a drill, `next` opens another drill. In an exam, `next` opens the next task. After an
    /// exam's report, `next` opens the review of the first unsolved task.
    func openNext() {
        if let last = progress.lab?.drill {
            return last.name.task.map { exam(.next(after: $0.number)) }
                ?? drill(.new(DrillCriteria(level: last.name.level, builds: last.isBuilding)))
        }
        if progress.lab == nil, shownResults.offersReview(in: generation) {
            return exam(.next(after: 0))
        }
        let next =
            progress.lab.map { workbench.library?.lab(after: $0) }
            ?? workbench.library?.siblings(of: nil).first { lab in
                lab.steps.contains { book.mark($0, of: lab) == nil }
            }
        guard let next else { return say(texts.noNextLab) }
        open(next.name)
    }
}
