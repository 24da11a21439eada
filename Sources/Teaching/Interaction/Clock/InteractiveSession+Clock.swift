import LabPrompt
import Labs
import Session
import Simulation

/// The state of the command that is running in the active terminal.
struct RunningCommand {
    let start: SimulatedInstant
    var offer: WaitOffer
    var jumpBar: JumpBar?
    /// Whether the command has just started or received input. If so, it runs briefly even while the clock is paused.
    var hasNewInput = true
    /// Whether the learner has been told that a typed line must wait for this command.
    var hasAdvised = false
}

/// Advances the cluster's clock according to the pace.
extension InteractiveSession {
    /// Whether time passes between commands. It does at the real pace. At the instant pace it does only
    /// while an outside client is connected, because that client waits in real time.
    var followsWall: Bool {
        session.control.effectivePace == .real
            || session.control.effectivePace == .instant && labSession.hasClients
    }

    /// Resumes the cluster's clock from its current time.
    func startClock() {
        pacer.wake()
        pacer.restart(at: session.simulation.now)
    }

    func serveClients() {
        labSession.serveClients()
        if labSession.hasClients { pacer.wake() }
    }

    /// Runs the cluster for at most one slice of real time.
    func runCluster() {
        // Restart the pacer if the cluster is ahead of real time (as after `skip`), or if a hunt stopped the clock.
        let now = session.simulation.now
        if session.takeHasHunted() || !followsWall || now > pacer.now { pacer.restart(at: now) }
        wantsImmediateTick = false
        host.allowingEditors {
            if !front.isWaiting, !front.hasEnded {
                runCommand()
            } else if followsWall {
                followWall(to: max(pacer.now, session.control.skipsUntil ?? now)) { false }
            }
            // Run the remaining work of the current instant here, because that work may open an editor.
            let simulation = session.simulation
            simulation.advance(to: simulation.now) { simulation.isTimeHeld }
        }
        let rests =
            pacer.isResting && !labSession.isOnRealCluster && pacer.speed > 0
            && session.control.effectivePace == .real
        if exchange(&hasSaidRest, with: rests) != rests, rests { host.say(texts.clockRests) }
    }

    private func runCommand() {
        let simulation = session.simulation
        var command =
            self.command
            ?? RunningCommand(
                start: simulation.now, offer: WaitOffer(at: simulation.now, on: host, texts))
        defer { self.command = command }
        command.offer.update(at: simulation.now) { skippableWait }
        let isDone = { [front] in front.isWaiting || front.hasEnded }

        if exchange(&command.hasNewInput, with: false), pacer.speed == 0 {
            simulation.advance(
                to: simulation.now.advanced(by: Defaults.pausedCommand), until: isDone)
        } else if let end = command.offer.skipsUntil {
            pacer.wake()
            hurry(to: end) { [offer = command.offer] in isDone() || offer.hasNewOutput }
        } else if let end = session.control.skipsUntil {
            if command.jumpBar?.end != end {
                command.jumpBar = JumpBar(from: simulation.now, to: end, at: clock())
            }
            hurry(to: end, until: isDone)
            if simulation.now >= end {
                host.eraseStatus()
            } else if !host.isReadAloud,
                let line = command.jumpBar?.line(for: simulation.now, at: clock(), texts)
            {
                host.showStatus(line)
            }
        } else if session.control.effectivePace == .real {
            followWall(to: pacer.now, until: isDone)
        } else {
            hurry(to: simulation.now.advanced(by: Defaults.instantStride), until: isDone)
        }
    }

    /// Forgets the active terminal's command, and removes the command's status line.
    func endCommand() {
        if command.take() != nil { host.eraseStatus() }
    }

    /// Tells the learner, once for each command, why a typed line does not run yet.
    func noteTypedAhead(isEmptyLine: Bool) {
        pacer.wake()
        if !isEmptyLine { command?.offer.withdrawForGood() }
        guard let command, !command.hasAdvised, !host.hasModalOpen,
            command.start.duration(to: session.simulation.now) > Defaults.heldPrompt,
            !isEmptyLine || skippableWait == nil
        else { return }
        self.command?.hasAdvised = true
        host.say(texts.promptIsHeld)
    }

    /// What the active terminal's command is waiting for, or nil if Enter may not skip that wait. Skipping is
    /// allowed only at the real pace, and not while outside clients or a real cluster are involved.
    private var skippableWait: Wait? {
        guard session.control.effectivePace == .real, session.control.skipsUntil == nil,
            pacer.speed > 0, !labSession.isOnRealCluster, !labSession.hasClients
        else { return nil }
        return Wait(at: front, in: session.cluster)
    }

    /// Runs the cluster towards `instant`, and tells the learner if the cluster cannot keep up with real time.
    private func followWall(to instant: SimulatedInstant, until isDone: () -> Bool) {
        runSlice(to: instant, until: isDone)
        wantsImmediateTick = session.simulation.now < instant
        if pacer.noteReached(session.simulation.now) { host.say(texts.clockIsSlow) }
    }

    /// Runs the cluster towards `instant` without regard to real time.
    private func hurry(to instant: SimulatedInstant, until isDone: () -> Bool) {
        runSlice(to: instant, until: isDone)
        wantsImmediateTick = true
        pacer.restart(at: session.simulation.now)
    }

    private func runSlice(to instant: SimulatedInstant, until isDone: () -> Bool) {
        let end = clock().advanced(by: LagWatch.slice)
        session.simulation.advance(to: instant) { isDone() || host.hasMuchOutput || clock() >= end }
    }
}
