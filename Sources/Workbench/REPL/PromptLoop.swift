import Cluster
import Editors
import HostTerminal
package import LabPrompt
package import PageBridge
import Practice
import TerminalEditors
import Tutor
import Foundation
package import Labs
import Session
import Simulation
import Userland

/// The prompt: a person types with GNU readline, the cluster runs at the session's pace.
///
/// The main thread owns the simulation. While readline waits for a key, it calls back, and the cluster advances to the
/// wall-clock time.
@MainActor
package final class PromptLoop {
    private let labSession: LabSession
    private let host: TerminalHost
    private var pacer: Pacer
    private let givesBack: Bool
    private let history: HistoryFile?
    private let labs: [String]
    private let texts: Texts
    /// When the lab was last asked whether its step is done.
    private var lastStateCheck = ContinuousClock.now
    /// Whether the learner has been told that the clock rests.
    private var hasSaidRest = false
    /// Why the last input has been held back, if it has.
    private var lastCaution: Caution?
    private var editor: LineEditor?
    private let page: PageFeed?
    /// A request from the page that must wait until readline is not reading a line.
    private var change: (() -> Void)?
    /// Set in a seat.
    private let panes: TerminalPanes?
    /// The unfinished line of each terminal, by name, from when a request of the page interrupted the typing.
    private var drafts: [String: String] = [:]
    /// Whether the page has asked to end a presenter's free typing.
    private var isRecalled = false
    /// The terminal whose line is being read.
    private var reading: String?
    /// The prompt at which that line is being read.
    private var standing: String?
    private var session: LearnerSession { labSession.session }
    private var appearance: Appearance { host.appearance }

    /// `host` must be the host of `labSession`.
    ///
    /// `givesBack` is for a demonstration that lends its prompt to the presenter. `resume`, or Ctrl-D at the master's
    /// prompt, then ends the loop but not the shell.
    package init(
        _ labSession: LabSession, host: TerminalHost, labs: [String] = [],
        history: HistoryFile? = nil, givesBack: Bool = false, page: PageFeed? = nil
    ) {
        self.labSession = labSession
        self.host = host
        self.labs = labs
        self.history = history
        self.givesBack = givesBack
        self.page = page
        panes = page?.isSeat == true ? TerminalPanes() : nil
        texts = labSession.texts
        pacer = Pacer(from: labSession.session.simulation.now)
    }

    /// Runs until the first terminal's shell ends; gives its exit code.
    ///
    /// `lab` is opened at the start, and its introduction is shown. `showsTask` is for a session that continues a lab.
    package func run(lab: Lab? = nil, showsTask: Bool = false) -> Int32 {
        let editor = LineEditor(isPlain: appearance.isPlain, history: history) { [labSession] in
            labSession.withSubstitutes($0, at: labSession.session.control.front)
        } onIdle: { [weak self] in
            self?.keepUp()
            if let self, let note = takeRestNote() {
                self.editor?.showAbove { Screen.say(note, self.appearance) }
            }
            self?.yieldToChange()
        }
        self.editor = editor
        if labSession.hasClientBridge { editor.callIdle(every: Session.Defaults.bridgePoll) }
        LineEditor.complete = { [weak self] line, cursor in
            self?.complete(line, cursor) ?? Completion(start: cursor, candidates: [])
        }
        let usual = TerminalSettings()
        if usual.hasEcho { editor.alwaysShowKeys() }
        usual.silence()
        defer { usual.restore() }
        let isSeat = page?.isSeat == true
        editor.canBeWatched = isSeat
        let learnersEditor = LearnerEditor(
            workspace: labSession.workspace, texts: texts, mayStartPrograms: !isSeat)
        host.prompt = TerminalHost.Prompt(
            usual: usual, editor: learnersEditor, page: page, panes: panes, texts: labSession.texts)
        if let seat = page?.seat {
            labSession.takeSeat(seat, opening: lab)
        } else if let lab {
            Screen.show(appearance.paint(labSession.open(lab)))
        }
        if showsTask { labSession.showTask() }
        nameRunningCommands()
        startClock()
        // A class limits the memory and time of one process for each learner, so a seat takes no snapshots.
        let snapshots = givesBack || isSeat ? nil : SessionSnapshots(labSession, editor: editor)
        host.snapshots = snapshots
        while !isRecalled {
            panes?.follow(session, before: "")
            let terminal = session.terminal(session.control.front)
            let before = labSession.generation
            let lab = labSession.progress.lab?.name
            KeyboardSignals.hearingSuspension { waitForPrompt(terminal) }

            if let paged = Screen.takeHeld() {
                PageLink.holding(if: isSeat) {
                    Pager.show(paged, texts) { [weak self] in self?.keepUp() }
                }
                pacer.wake()
            }
            labSession.finished(at: terminal.name)
            if let change = change.take() {
                pacer.speed = 1
                pacer.restart(at: session.simulation.now)
                change()
                if before == labSession.generation { continue }
            }
            if before != labSession.generation || snapshots?.takeIfDue() == true {
                // `undo` or `reset` has set the clock back.
                page?.startOver()
                if lab != labSession.progress.lab?.name { drafts = [:] }
                nameRunningCommands()
                startClock()
                continue
            }
            // `terminal NAME` has just been typed, or this terminal's shell has ended.
            if terminal.hasEnded {
                if terminal.name.isEmpty { return terminal.lastStatus }
                if session.control.front == terminal.name { session.control.front = "" }
                continue
            }
            if terminal.name != session.control.front { continue }
            page?.publish(labSession, speed: pacer.speed, isUrgent: true, isBeforePrompt: true)
            page?.note(labSession, status: terminal.lastStatus)
            if !readAndFeed(terminal, editor) { break }
        }
        return 0
    }

    private func nameRunningCommands() {
        guard let panes else { return }
        panes.follow(session, before: "")
        for (terminal, line) in labSession.notesOnRunningCommands {
            let text = appearance.paint(line)
            if !panes.take(.echo(text), of: terminal) { Screen.show(text) }
        }
    }

    /// Ends the reading of a line if the page has asked for a change.
    private func yieldToChange() {
        guard change != nil, let reading, let line = editor?.setLineAside() else { return }
        if session.existingTerminal(reading)?.isEchoOn != false { drafts[reading] = line }
    }

    /// Gives the keyboard to another terminal. Keys that were typed ahead stay with the previous terminal.
    private func moveKeyboard(to name: String, _ workPane: PageWorkPane) {
        let former = session.control.front
        var lines = LineEditor.takeUnread().withoutTerminalCodes.split(
            omittingEmptySubsequences: false, whereSeparator: \.isNewline)
        drafts[former, default: ""] += lines.removeLast()
        for line in (editor?.takePasted() ?? []) + lines.map(String.init) {
            labSession.type(.line(line), at: former)
        }
        workPane.type(nil, at: name)
        if session.existingTerminal(name)?.hasEnded == false { session.control.front = name }
    }

    /// Types what a page has sent at the prompt in front. A word whose reply is on the lesson's card is not shown.
    private func typeForPage(_ input: SessionInput) {
        let terminal = session.terminal(session.control.front)
        if case .line(let line) = input,
            givesBack || ![.hint, .answer].contains(PromptWord(beginning: line))
        {
            let shown = labSession.withSubstitutes(line, at: terminal.name)
            Screen.show((terminal.prompt ?? "") + shown + "\n")
            editor?.remember(shown)
        }
        labSession.type(input, at: terminal.name)
    }

    /// Lets the cluster's clock run on from where it stands.
    private func startClock() {
        pacer.wake()
        pacer.restart(at: session.simulation.now)
    }

    /// Returns the note that the clock is paused, once for each pause.
    private func takeRestNote() -> String? {
        let rests =
            pacer.isResting && !labSession.isOnRealCluster && pacer.speed > 0
            && session.control.effectivePace == .real
        guard exchange(&hasSaidRest, with: rests) != rests, rests else { return nil }
        return texts.clockRests
    }

    private func complete(_ line: String, _ cursor: Int) -> Completion {
        let terminal = session.terminal(session.control.front)
        guard let context = SessionCompletion(session, terminal: terminal, labs: labs) else {
            return Completion(start: cursor, candidates: [])
        }
        return Completer(context).complete(line, cursor: cursor)
    }

    /// Reads one input, and passes it to the session. Returns false if the loop must end.
    private func readAndFeed(_ terminal: SessionTerminal, _ editor: LineEditor) -> Bool {
        let prompt = terminal.prompt ?? ""
        reading = terminal.name
        standing = prompt
        panes?.noteRead()
        let draft = drafts.removeValue(forKey: terminal.name) ?? ""
        let input =
            terminal.isEchoOn
            ? editor.read(prompt: prompt, draft: draft) : editor.readPassword(prompt: prompt)
        reading = nil
        pacer.wake()
        if change != nil { return true }
        // A closed terminal reads like Ctrl-D, which the learner has not typed.
        if input == .endOfFile, isatty(STDIN_FILENO) != 1 { return false }
        let isGivingBack =
            input == .line("resume") || (input == .endOfFile && prompt.contains("@"))
        if givesBack, isGivingBack { return false }
        if holdsBack(input, at: terminal) { return true }
        let before = labSession.generation
        // A word in a container's shell, such as `undo`, replaces the session at once.
        defer { if before != labSession.generation { startClock() } }
        switch input {
        case .line(let line):
            if !appearance.isPlain, terminal.shell?.endsInPager(line) == true { Screen.hold() }
            labSession.type(.line(line), at: terminal.name)
        case .endOfFile:
            Screen.show("\n")
            labSession.type(.endOfFile, at: terminal.name)
        case .interrupt: labSession.type(.interrupt, at: terminal.name)
        }
        return true
    }

    /// Whether `input` gets a `Caution` in place of running.
    private func holdsBack(_ input: LineEditor.Input, at terminal: SessionTerminal) -> Bool {
        let caution = Caution(input, at: terminal, in: labSession)
        lastCaution = caution == lastCaution ? nil : caution
        guard let lastCaution else { return false }
        Screen.show(input == .endOfFile ? "\n" : "")
        Screen.say(lastCaution.sentence(texts), appearance)
        return true
    }

    /// Advances the cluster to the wall-clock time, if its pace is real.
    ///
    /// It advances in slices, so that keys are still handled after a laptop has slept, or while a job is busy.
    private func keepUp() {
        servePage()
        serveClients()
        followJump()
        guard followsWall else { return labSession.hasClientBridge ? announce() : () }
        let isThere = runSlice(to: max(pacer.now, session.control.skipsUntil ?? pacer.now)) {
            false
        }
        // Poll more often for a busy cluster. With the usual pause, it would get only a third of the processor time.
        editor?.callIdle(
            every: labSession.hasClientBridge || !isThere
                ? Session.Defaults.bridgePoll : Defaults.idlePoll)
        // A program that reads may end by itself. In a real container it may also show its prompt late.
        if change == nil, let reading, case let prompt = session.existingTerminal(reading)?.prompt,
            prompt != standing, prompt != nil || labSession.isOnRealCluster
        {
            change = {}
        }
        announce()
    }

    /// Runs the cluster towards `instant` for one slice of real time; returns false if that was too short.
    private func runSlice(to instant: SimulatedInstant, until isOver: () -> Bool) -> Bool {
        let simulation = session.simulation
        let end = ContinuousClock.now.advanced(by: LagWatch.slice)
        simulation.advance(to: instant) { isOver() || .now >= end }
        if pacer.noteReached(simulation.now) {
            editor?.showAbove {
                Screen.say(texts.clockIsSlow, appearance)
            }
        }
        return simulation.now >= instant
    }

    private func serveClients() {
        labSession.serveClients()
        if labSession.hasClients { pacer.wake() }
    }

    private func servePage() {
        guard let page else { return }
        var isUrgent = false
        let workPane = PageWorkPane(labSession: labSession, page: page)
        while change == nil, let request = page.nextRequest(for: labSession) {
            pacer.wake()
            switch request {
            case .speed(let speed): pacer.speed = speed
            case .step:
                pacer.speed = 0
                session.simulation.advanceToNextWrite(within: Defaults.pageStep)
            case .goOn: editor?.showAbove { labSession.endPause() }
            case .run(let line) where page.isSeat: change = { [self] in typeForPage(.line(line)) }
            case .download(let ofExam, let learner) where page.isSeat:
                editor?.showAbove { workPane.download(ofExam: ofExam, learner: learner) }
            case .ownCluster where page.isSeat: change = labSession.openOwnCluster
            case .submit: editor?.showAbove { labSession.submit() }
            case .lab(let word, let isForAll):
                change = { [labSession] in labSession.open(word, isForAll: isForAll) }
            case .exam(let order): change = { [labSession] in labSession.exam(.begin(order)) }
            case .rewind(let instant): change = { [labSession] in labSession.rewind(to: instant) }
            case .front(let name) where page.isSeat && name != session.control.front:
                change = { [self] in moveKeyboard(to: name, workPane) }
            case .type(let input, _) where givesBack:
                change = { [self] in typeForPage(input) }
            case .detour(nil) where givesBack: change = { [self] in isRecalled = true }
            case .type(let input, let name) where page.isSeat:
                if workPane.needsQuiet(input) {
                    change = { workPane.type(input, at: name) }
                } else {
                    workPane.type(input, at: name)
                }
            case .write(let name, let text, let replaces) where page.isSeat:
                workPane.write(text, to: name, replacing: replaces)
            case .check(let name) where page.isSeat: workPane.check(name)
            case .visit(let site, let path) where page.isSeat: workPane.visit(site, path: path)
            case .type, .write, .check, .visit, .look, .front, .detour, .run, .download,
                .ownCluster:
                break
            }
            pacer.restart(at: session.simulation.now)
            isUrgent = true
        }
        for name in page.isSeat ? workPane.due : [] where change == nil {
            if labSession.progress.hasRequests {
                change = { workPane.finish(at: name) }
            } else {
                editor?.showAbove { workPane.finish(at: name) }
            }
            isUrgent = true
        }
        // `terminal NAME` was typed in another terminal while this line was being read.
        if change == nil, let reading, reading != session.control.front { change = {} }
        panes?.showPrompts(of: session, drafts: drafts, columns: ScreenSize.current.columns)
        page.publish(labSession, speed: pacer.isResting ? 0 : pacer.speed, isUrgent: isUrgent)
    }

    /// Once a second, shows news above the line being typed: a finished step, an exam's end, or a lost connection.
    private func announce() {
        guard lastStateCheck.duration(to: .now) > .seconds(1) else { return }
        lastStateCheck = .now
        if change == nil, reading != nil, labSession.isExamOverdue {
            change = { [labSession] in labSession.closeExam() }
            return
        }
        if reading != nil, let warning = labSession.takeExamWarning() {
            editor?.showAbove { labSession.say(warning) }
        }
        if page != nil { labSession.reviewGoals() }
        if let news = labSession.takeOutsideNews() {
            editor?.showAbove { labSession.say(news) }
        }
        guard labSession.hasUnjudgedRequests || labSession.isStateCheckDue else { return }
        editor?.showAbove { labSession.judgeState() }
    }

    /// Whether time passes between commands. It also does at the instant pace while an outside client is connected,
    /// because that client waits in real time.
    private var followsWall: Bool {
        session.control.effectivePace == .real
            || session.control.effectivePace == .instant && labSession.hasClients
    }

    /// Restarts the pacer if the cluster is ahead of the wall clock, as after `skip`, or has stood
    /// still for a hunt.
    private func followJump() {
        let now = session.simulation.now
        if session.takeHasHunted() || !followsWall || now > pacer.now { pacer.restart(at: now) }
    }

    /// Changes with any input while a command runs: a line that is typed ahead, an editor's text.
    private var inputSoFar: (unread: Int32, entries: Int) {
        (LineEditor.unreadBytes, session.inputLog.count)
    }

    private func waitForPrompt(_ terminal: SessionTerminal) {
        let isDone = { terminal.isWaiting || terminal.hasEnded }
        followJump()
        var isNew = true
        var input = inputSoFar
        var start = session.simulation.now
        var hasAdvised = false
        var offer = WaitOffer(at: start, texts, appearance)
        defer { offer.withdraw() }
        while !isDone(), change == nil {
            offer.update(at: session.simulation.now) { skippableWait(at: terminal) }
            let isInterrupted = KeyboardSignals.takeInterrupt()
            let before = exchange(&input, with: inputSoFar)
            if before != input || isInterrupted { pacer.wake() }
            if let note = takeRestNote() { Screen.say(note, appearance) }
            if input.entries != before.entries { start = session.simulation.now }
            if input.unread > before.unread, !hasAdvised,
                start.duration(to: session.simulation.now) > Defaults.heldPrompt,
                input.unread > 1 || skippableWait(at: terminal) == nil
            {
                hasAdvised = true
                Screen.say(texts.promptIsHeld, appearance)
            }
            if isInterrupted {
                editor?.pasted = []
                labSession.type(.interrupt, at: terminal.name)
            }
            let isSuspended = KeyboardSignals.takeSuspension()
            if isSuspended { labSession.type(.suspend, at: terminal.name) }
            if exchange(&isNew, with: false) || isInterrupted || isSuspended, pacer.speed == 0 {
                session.simulation.advance(
                    to: session.simulation.now.advanced(by: Defaults.pausedCommand), until: isDone)
                followJump()
            }
            servePage()
            serveClients()
            // Check for Ctrl-C after each step of the cluster, because a busy program or a jump of the clock may take
            // long.
            let isOver = {
                isDone() || KeyboardSignals.hasInterrupt || KeyboardSignals.hasSuspension
            }
            if let end = offer.skipsUntil {
                skip(to: end) { [offer] in isOver() || offer.hasNewOutput }
            } else {
                advance(until: isOver)
            }
        }
        followJump()
    }

    /// Returns what the command waits for, if Enter may skip that wait. It may only at the real pace, without outside
    /// clients or a real cluster.
    private func skippableWait(at terminal: SessionTerminal) -> Wait? {
        guard session.control.effectivePace == .real, session.control.skipsUntil == nil,
            pacer.speed > 0,
            !labSession.isOnRealCluster, !labSession.hasClients
        else { return nil }
        return Wait(at: terminal, in: session.cluster)
    }

    /// Runs the cluster at full speed towards `end`, for one slice of real time.
    private func skip(to end: SimulatedInstant, until isOver: () -> Bool) {
        let sliceEnd = ContinuousClock.now.advanced(by: LagWatch.slice)
        session.simulation.advance(to: end) { isOver() || .now >= sliceEnd }
        startClock()
    }

    private func advance(until isOver: () -> Bool) {
        let simulation = session.simulation
        if let end = session.control.skipsUntil {
            var bar = JumpBar(from: simulation.now, to: end, texts)
            simulation.advance(to: end) {
                if !appearance.isPlain { bar.show(simulation.now) }
                return isOver()
            }
            Screen.erase()
            pacer.restart(at: simulation.now)
        } else if session.control.effectivePace == .real {
            if runSlice(to: pacer.now, until: isOver), !isOver() {
                usleep(pacer.isResting ? 100_000 : 4000)
            }
        } else {
            simulation.advance(to: simulation.now.advanced(by: .seconds(30)), until: isOver)
            pacer.restart(at: simulation.now)
        }
    }
}
