import Tutor
import Authoring
import ArgumentParser
import Foundation
import Labs
import REPL
import Session
import Simulation
import Transcript

/// `kubarium demo N`: plays a lab for a class.
struct DemoCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "demo", abstract: "Play lab N: prompts, commands, outputs.",
        discussion: """
            On a terminal it waits for you after each step; space pauses and goes on, enter or n goes to the next command, b back a \
            step, t takes over the prompt (resume or Ctrl-D gives it back), q ends. With --page or --html, a page for the \
            projector shows a lecture: for each step its question, its commands with their film, and one sentence.
            """)

    @Argument(help: "The lab's number, or a file that `record` wrote.", completion: .labs)
    var lab: String
    @Flag(help: "Print the whole session at once.")
    var plain = false
    @Option(
        help: "Write a recording for players such as asciinema to this file.", completion: .file())
    var cast: String?
    @Option(help: "Write the lab as one web page that plays without Kubarium.", completion: .file())
    var html: String?
    @Flag(help: "With --page or --html: show every sentence, command and hop, not the lecture.")
    var all = false
    @Option(help: "How fast to type: 2 is twice as fast.")
    var speed: Double = 1
    @Option(help: "Play with this seed rather than the lab's own.")
    var seed: UInt64?
    @OptionGroup var picture: PageOptions
    @OptionGroup var language: LanguageOptions

    func validate() throws {
        if !(speed >= 0.05 && speed <= 1000) {
            throw ValidationError("--speed is a number from 0.05 to 1000")
        }
        if picture.page, plain || cast != nil || isatty(STDIN_FILENO) != 1 {
            throw ValidationError("--page needs a terminal, without --plain or --cast")
        }
        if speed != 1, picture.page || html != nil {
            StandardError.write(
                "kubarium: --speed has no effect in a page, which waits for a key each time\n")
        }
        if all, !picture.page, html == nil {
            throw ValidationError(
                "--all needs --page or --html; a terminal always shows the whole lab")
        }
        if plain, cast != nil { throw ValidationError("say --plain or --cast, not both") }
        if html != nil, plain || cast != nil || picture.page {
            throw ValidationError("--html takes no --plain, --cast or --page")
        }
    }

    func run() throws {
        let named = try language.lab(lab)
        let workbench = LabWorkbench(library: named.library, texts: language.texts)
        var found = named.lab
        if let seed { found.seed = seed }
        if let cast { return try record(found, workbench, to: cast) }
        if let html { return try publish(found, workbench, from: named.library, to: html) }
        let isTerminal = isatty(STDIN_FILENO) == 1 && isatty(STDOUT_FILENO) == 1
        guard isTerminal, !plain else { return try playAtOnce(found, workbench) }
        let lab = found
        let speed = self.speed
        let picture = self.picture
        let showsAll = all
        let code = TerminalGuard.run {
            MainActor.assumeIsolated {
                Self.play(lab, workbench, speed: speed, showsAll: showsAll, picture)
            }
        }
        if code != 0 { throw ExitCode(code) }
    }

    private func playAtOnce(_ lab: Lab, _ workbench: LabWorkbench) throws {
        let finding: Finding?
        do {
            let console = try workbench.console(for: lab)
            finding = LabRunner(lab, on: console, texts: language.texts).run { command in
                print(command.rendered, terminator: "")
            }
        } catch { throw Failure("\(error)") }
        if let finding {
            StandardError.write(finding.rendered(language.texts))
            throw ExitCode(1)
        }
    }

    private func record(_ lab: Lab, _ workbench: LabWorkbench, to path: String) throws {
        let speed = self.speed
        let texts = language.texts
        let output = OutputFile(path: path, kind: .cast, texts: texts)
        try output.checkPlace()
        let (code, text): (Int32, String) = try MainActor.assumeIsolated {
            let file = CastFile(title: lab.title)
            let screen = ScrollingScreen(
                texts, hasTerminals: DemoScript(lab).terminals.count > 1, canErase: false,
                hasKeys: false, columns: { CastFile.columns }, output: file.show)
            let stage = try DemoStage(
                lab, workbench, screen: screen, keyboard: nil, speed: speed)
            let code = stage.play { file.time = $0.inSeconds }
            return (code, file.text)
        }
        try output.write(text, cause: "kubarium demo --cast")
        if code != 0 { throw ExitCode(code) }
    }

    private func publish(
        _ lab: Lab, _ workbench: LabWorkbench, from library: LabLibrary, to path: String
    ) throws {
        let texts = language.texts
        let output = OutputFile(path: path, kind: .page, texts: texts)
        try output.checkPlace()
        let home = (try? language.library())?.home ?? library.home
        let file = try PageFile(home: home)
        let (deck, findings) = try MainActor.assumeIsolated { [all] in
            let deck = try Deck(lab, workbench, showsAll: all)
            return (deck.value, deck.findings)
        }
        try output.write(
            file.text(of: deck, language: texts.language), cause: "kubarium demo --html")
        for finding in findings { StandardError.write(finding.rendered(texts)) }
        if !findings.isEmpty { throw ExitCode(1) }
    }

    @MainActor
    private static func play(
        _ lab: Lab, _ workbench: LabWorkbench, speed: Double, showsAll: Bool, _ picture: PageOptions
    ) -> Int32 {
        guard let keyboard = RawKeyboard() else { return 1 }
        do {
            if let link = try picture.link(in: workbench.texts.language, at: PageFile.page) {
                return try Lectern(
                    lab: lab, workbench: workbench, link: link, keyboard: keyboard,
                    showsAll: showsAll
                ).run()
            }
            return try DemoStage(
                lab, workbench, screen: screen(for: lab, workbench.texts),
                keyboard: keyboard, speed: speed
            ).run()
        } catch {
            StandardError.write("kubarium: \((error as? Failure)?.message ?? "\(error)")\n")
            return 1
        }
    }

    /// Returns a split screen if the lab has several terminals that fit the window. Otherwise returns a scrolling one.
    private static func screen(for lab: Lab, _ texts: Texts) -> any DemoScreen {
        let terminals = DemoScript(lab).terminals
        let variables = ProcessInfo.processInfo.environment
        let reader = variables["KUBARIUM_SCREEN_READER"] ?? ""
        let canErase =
            ["", "0"].contains(reader) && !["", "dumb"].contains(variables["TERM"] ?? "")
        let size = WindowSize.current
        if canErase, PaneGrid.fits(terminals.count, width: size.width, height: size.height) {
            return SplitScreen(
                texts, terminals: terminals, usesColour: (variables["NO_COLOR"] ?? "").isEmpty)
        }
        return ScrollingScreen(texts, hasTerminals: terminals.count > 1, canErase: canErase)
    }
}
