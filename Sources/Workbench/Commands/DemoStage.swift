import LabPrompt
import Simulation
import Tutor
import Authoring
import Foundation
import Labs
import Session
import Transcript

/// Plays a lab on a real terminal: passes keys and clock ticks to the `DemoPlayer`, and applies its
/// operations to the screen and the session.
@MainActor
final class DemoStage {
    private let lab: Lab
    private let workbench: LabWorkbench
    private let script: DemoScript
    private let screen: any DemoScreen
    /// The keyboard. Nil when the demonstration is recorded unattended.
    private let keyboard: RawKeyboard?
    private var player: DemoPlayer
    private var demoRun: DemoRun
    private let clock = ContinuousClock()
    private let start = ContinuousClock().now
    private var code: Int32 = 0
    private var texts: Texts { workbench.texts }

    init(
        _ lab: Lab, _ workbench: LabWorkbench, screen: any DemoScreen, keyboard: RawKeyboard?,
        speed: Double
    ) throws {
        self.lab = lab
        self.workbench = workbench
        self.screen = screen
        self.keyboard = keyboard
        script = DemoScript(lab)
        player = DemoPlayer(
            script, seed: lab.seed, speed: speed, hasTeacher: keyboard != nil)
        demoRun = try DemoRun(lab, workbench)
    }

    private var now: Duration { clock.now - start }

    /// Plays the demonstration to its end, and returns the exit code.
    func run() -> Int32 {
        guard let keyboard else { return code }
        keyboard.begin()
        defer {
            screen.suspend()
            keyboard.end()
        }
        while !player.isEnded {
            perform(player.tick(at: now))
            let pause = player.nextTick.map { Self.milliseconds($0 - now) } ?? 200
            guard let bytes = keyboard.read(within: min(max(pause, 0), 200)) else { return 1 }
            for key in DemoKey.all(in: bytes) { perform(player.press(key.forPlayer, at: now)) }
            screen.refresh()
        }
        return code
    }

    /// Plays the demonstration unattended, and without real delays. `onTime` receives the elapsed
    /// time before each tick.
    func play(onTime: (Duration) -> Void) -> Int32 {
        while let next = player.nextTick {
            onTime(next)
            perform(player.tick(at: next))
        }
        return code
    }

    private static func milliseconds(_ duration: Duration) -> Int {
        let parts = duration.components
        return Int(parts.seconds) * 1000 + Int(parts.attoseconds / 1_000_000_000_000_000)
    }

    private func perform(_ operations: [DemoPlayer.Operation]) {
        for operation in operations { perform(operation) }
    }

    private func perform(_ operation: DemoPlayer.Operation) {
        switch operation {
        case .say(let text): screen.say(text, near: script.terminal(at: player.itemIndex))
        case .prompt(let item):
            showBackground()
            showPrompt(item)
        case .type(let text, let terminal): screen.write(text, to: terminal)
        case .run(let item):
            show(play(item))
            showBackground()
        case .settle(let item): settle(item, isShown: true)
        case .replay(let item): replay(before: item)
        case .takeOver: takeOver()
        case .pause: screen.showPause(true)
        case .resume: screen.showPause(false)
        case .wait: screen.showWait()
        case .over: screen.say(texts.demoOver, near: script.terminal(at: player.itemIndex))
        case .end: break
        }
    }

    // MARK: - The session

    private func command(_ item: Int) -> Transcript.Command? {
        if case .type(let command) = script.items[item].action { command } else { nil }
    }

    private func showPrompt(_ item: Int) {
        guard let command = command(item) else { return }
        screen.write(demoRun.runner.standingPrompt(for: command), to: command.prompt.terminal)
    }

    private func play(_ item: Int) -> Transcript.Command? {
        command(item).map(demoRun.runner.play)
    }

    /// Ends the typed line, and shows the command's output.
    private func show(_ command: Transcript.Command?) {
        guard let command else { return }
        let text = command.output.map { $0 + "\n" }.joined()
        screen.write("\n" + text, to: command.prompt.terminal)
    }

    /// Shows the new output of background programs, each in the terminal where it runs.
    private func showBackground() {
        for (terminal, lines) in demoRun.takeBackground() {
            screen.write(lines.map { $0 + "\n" }.joined(), to: terminal)
        }
    }

    private func settle(_ item: Int, isShown: Bool) {
        guard case .settle(let step) = script.items[item].action else { return }
        guard let finding = demoRun.runner.settle(step) else { return }
        code = 1
        if isShown {
            screen.say(finding.rendered(texts), near: script.terminal(at: player.itemIndex))
        }
    }

    private func replay(before end: Int) {
        do { exchange(&demoRun, with: try DemoRun(lab, workbench)).labSession.shutDown() } catch {
            screen.say("\(error)", near: "")
            return
        }
        code = 0
        screen.clear()
        for item in 0..<end {
            switch script.items[item].action {
            case .say(let text): screen.say(text, near: script.terminal(at: item))
            case .settle: settle(item, isShown: false)
            case .type:
                guard let shown = play(item) else { continue }
                screen.write(shown.rendered, to: shown.prompt.terminal)
            }
        }
    }

    private func takeOver() {
        guard let keyboard else { return }
        screen.suspend()
        keyboard.end()
        print(Texts.mark + texts.demoTakenOver)
        fflush(nil)
        demoRun.lendPrompt(at: script.terminal(at: player.itemIndex))
        demoRun.followSession()
        keyboard.begin()
        screen.resume()
        screen.say(texts.demoGoesOn, near: script.terminal(at: player.itemIndex))
        screen.showPause(player.isPaused)
    }
}
