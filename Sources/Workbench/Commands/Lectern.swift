import API
import Authoring
import Foundation
import LabPrompt
import Labs
import PageBridge
import PageData
import Session
import Tutor

/// Runs the terminal during `demo N --page`: forwards keys to the page, and opens a prompt on request.
@MainActor
struct Lectern {
    let lab: Lab
    let workbench: LabWorkbench
    let link: PageLink
    let keyboard: RawKeyboard
    let showsAll: Bool

    /// Serves the page until the teacher quits, and returns the exit code.
    func run() throws -> Int32 {
        let deck = try Deck(lab, workbench, showsAll: showsAll)
        link.send(ToPage.deck.message(deck.value))
        for finding in deck.findings { print(finding.rendered(workbench.texts), terminator: "") }
        say(workbench.texts.presenterKeys)
        keyboard.begin()
        defer { keyboard.end() }
        while let bytes = keyboard.read(within: 100) {
            for key in DemoKey.all(in: bytes) {
                if key == .quit { return deck.findings.isEmpty ? 0 : 1 }
                link.send(ToPage.demo.message(.string(key.rawValue), ["isReply": true]))
            }
            while let message = link.receive() {
                if case .detour(let played?) = PageRequest(message) { try detour(after: played) }
            }
        }
        return 1
    }

    /// Opens a prompt on a separate cluster, so that the teacher's commands cannot affect the script.
    private func detour(after played: Int) throws {
        let script = DemoScript(lab)
        let demoRun = try DemoRun(lab, workbench, link: link)
        let items = script.items.prefix(max(0, played))
        let labSession = demoRun.labSession
        demoRun.play(items)
        labSession.protectScript()
        keyboard.end()
        say(workbench.texts.demoTakenOver)
        let place = script.items.dropFirst(items.count).first?.step ?? lab.steps.count
        link.send(["type": .string(ToPage.forget.rawValue), "at": 0])
        link.send(ToPage.detour.message(true))
        demoRun.lendPrompt(
            at: script.terminal(at: items.count), scene: lab.withLectureScenes.scene(at: place))
        link.send(ToPage.detour.message(false))
        labSession.shutDown()
        say(workbench.texts.demoReturns)
        keyboard.begin()
    }

    private func say(_ text: String) {
        print(Texts.mark + text)
        fflush(nil)
    }
}

/// A key pressed in the terminal during a demonstration. The raw values are the moves in `page/lecture/presenter.js`.
enum DemoKey: String {
    case space, next, back, command, earlierStep, detour, quit

    /// Returns the keys in `bytes`, including arrows and a presentation remote's keys. Ignores other input.
    static func all(in bytes: [UInt8]) -> [DemoKey] {
        var keys: [DemoKey] = []
        var rest = bytes[...]
        while let byte = rest.popFirst() {
            if byte == 27, rest.first == UInt8(ascii: "[") {
                rest.removeFirst()
                switch rest.popFirst() {
                case UInt8(ascii: "C"), UInt8(ascii: "6"): keys.append(.next)
                case UInt8(ascii: "D"), UInt8(ascii: "5"): keys.append(.back)
                default: break
                }
                continue
            }
            switch byte {
            case UInt8(ascii: " "): keys.append(.space)
            case 10, 13: keys.append(.next)
            case UInt8(ascii: "n"): keys.append(.command)
            case UInt8(ascii: "b"): keys.append(.earlierStep)
            case UInt8(ascii: "t"): keys.append(.detour)
            case 3, 4, UInt8(ascii: "q"): keys.append(.quit)
            default: break
            }
        }
        return keys
    }

    /// The equivalent key for a demonstration that is shown in the terminal.
    var forPlayer: DemoPlayer.Key {
        switch self {
        case .space: .space
        case .next, .command: .next
        case .back, .earlierStep: .back
        case .detour: .takeOver
        case .quit: .quit
        }
    }
}
