import Phrases
@testable import Authoring
import TestSupport
import Testing
import Transcript

@testable import Labs

@Suite("Demo", .contained)
struct DemoTests {
    private static func player(speed: Double = 1, hasTeacher: Bool = false) throws -> DemoPlayer {
        DemoPlayer(
            DemoScript(try SampleLab.lab()), seed: 7, speed: speed, hasTeacher: hasTeacher)
    }

    /// Runs the player until it waits for a key press, for at most an hour.
    private func play(
        _ player: inout DemoPlayer, from start: Duration = .zero,
        until limit: Duration = .seconds(3600)
    ) -> (operations: [DemoPlayer.Operation], end: Duration) {
        var operations: [DemoPlayer.Operation] = []
        var now = start
        while let next = player.nextTick, next <= limit {
            now = max(now, next)
            operations += player.tick(at: now)
        }
        return (operations, now)
    }

    private func typed(_ operations: [DemoPlayer.Operation]) -> String {
        operations.map { operation in
            switch operation {
            case .type(let text, _): text
            case .run: "\n"
            default: ""
            }
        }.joined()
    }

    @Test("every command is typed letter by letter, then run, in the lab's order")
    func everything() throws {
        var player = try Self.player()
        let (operations, _) = play(&player)
        let lab = try SampleLab.lab()
        let commands = lab.steps.flatMap { lab.section(of: $0).commands }
        #expect(
            typed(operations)
                == commands.map { $0.input.joined(separator: "\n> ") + "\n" }.joined())
        #expect(operations.count { if case .type = $0 { true } else { false } } > 100)
        #expect(operations.last == .over)
        #expect(operations.first == .say("Prose first."))
    }

    @Test("the same seed gives the same typing rhythm, and double speed halves the time")
    func rhythm() throws {
        var one = try Self.player()
        var other = try Self.player()
        var fast = try Self.player(speed: 2)
        let first = play(&one)
        let second = play(&other)
        #expect(first.operations == second.operations && first.end == second.end)
        #expect(play(&fast).end < first.end * 0.55)
        var stranger = DemoPlayer(
            DemoScript(try SampleLab.lab()), seed: 8, hasTeacher: false)
        #expect(play(&stranger).end != first.end)
    }

    @Test("the demo waits for the teacher after each step, and space or Enter continues")
    func teacher() throws {
        var player = try Self.player(hasTeacher: true)
        let steps = try SampleLab.lab().steps.count
        var (operations, now) = play(&player)
        #expect(operations.last == .wait && player.step == 1)
        for key in [DemoPlayer.Key.space, .next] + Array(repeating: .space, count: steps - 3) {
            #expect(player.press(key, at: now).first == .resume)
            (operations, now) = play(&player, from: now, until: now + .seconds(3600))
            #expect(operations.last == .wait || operations.last == .over)
        }
        #expect(operations.last == .over)
    }

    @Test("the lines of a command after the first are pasted, not typed")
    func pasted() throws {
        var lab = try SampleLab.lab()
        lab.transcript.sections[0].commands[0].input = ["cat > a <<E", "kind: Pod", "E"]
        var player = DemoPlayer(DemoScript(lab), seed: 7, hasTeacher: false)
        #expect(play(&player).operations.contains(.type("\n> kind: Pod\n> E", terminal: "")))
    }

    @Test("space pauses the demo even in the middle of a word, and resumes at the same place")
    func pause() throws {
        var player = try Self.player()
        let (before, now) = play(&player, until: .seconds(3))
        #expect(typed(before).hasPrefix("kubectl") && !typed(before).contains("\n"))
        #expect(player.press(.space, at: now) == [.pause])
        #expect(player.nextTick == nil && player.tick(at: now + .seconds(60)) == [])
        #expect(player.press(.space, at: now + .seconds(60)) == [.resume])
        let (after, _) = play(&player, from: now + .seconds(60))
        #expect((typed(before) + typed(after)).hasPrefix("kubectl create -f web.yaml\n"))
    }

    @Test(
        "Enter finishes typing a command at once, and in a paused demo runs exactly one command"
    )
    func next() throws {
        var player = try Self.player()
        let (before, now) = play(&player, until: .seconds(3))
        let rest = player.press(.next, at: now)
        #expect(typed(before) + typed(rest) == "kubectl create -f web.yaml\n")
        _ = player.press(.space, at: now)
        let one = player.press(.next, at: now)
        #expect(typed(one) == "kubectl get po web\n")
        #expect(one.contains { if case .settle = $0 { true } else { false } })
        #expect(player.isPaused)
        for _ in 0..<50 { _ = player.press(.next, at: now) }
        #expect(player.press(.next, at: now) == [])
    }

    @Test("pressing b once restarts the step, and pressing it twice goes to the previous step")
    func back() throws {
        var player = try Self.player()
        for _ in 0..<2 { _ = player.press(.next, at: .zero) }
        let script = DemoScript(try SampleLab.lab())
        #expect(player.step == 1)
        #expect(
            player.press(.back, at: .zero) == [.replay(before: script.start(ofStep: 1)), .pause])
        #expect(player.press(.back, at: .zero) == [.replay(before: 0), .pause])
        #expect(player.press(.back, at: .zero) == [.replay(before: 0), .pause])
        #expect(player.nextTick == nil)
        #expect(typed(player.press(.next, at: .zero)) == "kubectl create -f web.yaml\n")
    }

    @Test("after a demo's last command, b still goes back; after q, all keys are ignored")
    func end() throws {
        var player = try Self.player()
        _ = play(&player)
        guard case .replay(let item)? = player.press(.back, at: .zero).first else {
            Issue.record("b does nothing at the end")
            return
        }
        #expect(item > 0)
        #expect(player.press(.quit, at: .zero) == [.end])
        for key in DemoPlayer.Key.allCases { #expect(player.press(key, at: .zero) == []) }
        #expect(player.isEnded && player.nextTick == nil)
    }

    @Test(
        "if the teacher takes over in the middle of a command, the demo later retypes that command")
    func takeOver() throws {
        var player = try Self.player()
        let (_, now) = play(&player, until: .seconds(3))
        #expect(player.press(.takeOver, at: now) == [.takeOver])
        #expect(player.isPaused)
        _ = player.press(.space, at: now)
        #expect(
            typed(play(&player, from: now).operations).hasPrefix("kubectl create -f web.yaml\n"))
    }

    @Test("no pair of keys makes the demo run a command twice, unless the teacher goes back")
    func anyKeys() throws {
        for first in DemoPlayer.Key.allCases {
            for second in DemoPlayer.Key.allCases {
                for moment in [Duration.zero, .milliseconds(1700), .seconds(9)] {
                    var player = try Self.player()
                    let (before, now) = play(&player, until: moment)
                    var operations = before
                    operations += player.press(first, at: now)
                    operations += player.press(second, at: now)
                    if player.isPaused { operations += player.press(.space, at: now) }
                    operations += play(&player, from: now).operations
                    let isReplayed = operations.contains {
                        if case .replay = $0 { true } else { false }
                    }
                    let runs = operations.filter { if case .run = $0 { true } else { false } }
                    if !isReplayed { #expect(Set(runs).count == runs.count) }
                }
            }
        }
    }
}

@Suite("PaneGrid", .contained)
struct PaneGridTests {
    private func grid(_ width: Int, _ height: Int) -> PaneGrid {
        PaneGrid(names: ["", "bob"], firstTitle: "first", width: width, height: height)
    }

    @Test(
        "every row is exactly as wide as the screen, even with long lines, Chinese text and terminal codes"
    )
    func widths() {
        for width in [20, 99, 100, 121] {
            var grid = grid(width, 12)
            grid.status = String(repeating: "s", count: 300)
            grid.write("a long line " + String(repeating: "x", count: 400) + "\n", to: "")
            grid.write("中文 中文字符宽度\tend\u{1b}[2J\n\n", to: "bob")
            #expect(grid.rows.count == 12)
            for row in grid.rows { #expect(TextWidth.columns(row) == width) }
        }
    }

    @Test("a terminal's text appears in that terminal's pane, scrolled to the end")
    func panes() {
        var grid = grid(101, 6)
        for number in 1...9 { grid.write("left \(number)\n", to: "") }
        grid.write("(bob) $ ", to: "bob")
        grid.write("ls", to: "bob")
        let rows = grid.rows
        #expect(rows[0].hasPrefix(" first") && rows[0].contains("│ bob"))
        #expect(rows[1].hasPrefix("left 7") && rows[1].contains("│(bob) $ ls"))
        #expect(rows[3].hasPrefix("left 9"))
        #expect(!grid.isAtLineStart("bob") && grid.isAtLineStart(""))
        grid.clear()
        #expect(!grid.rows[1].contains("left"))
    }

    @Test("prose is wrapped to the pane's width, and lists and code are left unchanged")
    func fill() {
        let text = "one two three\nfour five\n\n- item of\n  code   here\nsix"
        #expect(
            TextWidth.fill(text, to: 9) == [
                "one two", "three", "four five", "", "- item of", "  code   here", "six",
            ])
    }

    @Test("panes are used only if the screen is large enough")
    func fits() {
        #expect(PaneGrid.fits(2, width: 97, height: 24))
        #expect(!PaneGrid.fits(2, width: 96, height: 24))
        #expect(!PaneGrid.fits(1, width: 200, height: 50))
        #expect(!PaneGrid.fits(2, width: 120, height: 9))
    }
}
