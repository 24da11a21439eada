import API
import Interaction
import LabPrompt
import LabTestSupport
import Labs
import PageData
import Session
import Simulation
import Testing
import Tutor

/// A page without a browser. It reaches its session only through `handle`, and has a clock of its own.
final class TestPage: Frontend {
    private(set) var labSession: LabSession!
    private var session: InteractiveSession!
    private var now = ContinuousClock.now
    private var screen = ""
    /// The last value of each type of message.
    private(set) var latest: Value = [:]

    init(_ workbench: LabWorkbench, lab: Lab? = nil, environment: SessionEnvironment = .init())
        throws
    {
        let host = InteractiveHost(for: self, appearance: Appearance(), isSeat: true)
        labSession = try LabSession(
            workbench, recording: SessionRecording(seed: 3, pace: .real), host: host,
            environment: environment)
        var settings = InteractiveSession.Settings()
        settings.lab = lab
        session = InteractiveSession(labSession, host: host, settings: settings) { [unowned self] in
            now
        }
        show(session.handle(.tick))
    }

    /// The kind of input that the active terminal expects, as named in `page/messages.d.ts`.
    var expects: String {
        latest.list("terminals").first { $0["isFront"] == true }["expects"].string ?? ""
    }

    /// Returns the output since the last call.
    func takeScreen() -> String { exchange(&screen, with: "") }

    func send(_ type: FromPage, _ value: Value) { show(session.handle(.page(type.message(value)))) }

    func enter(_ line: String) { send(.line, ["terminal": "", "text": .string(line)]) }

    func press(_ keys: String...) {
        for key in keys { send(.keys, ["terminal": "", "text": .string(key)]) }
    }

    /// Lets `seconds` of real time pass in ticks, or less if `isDone` becomes true.
    func wait(seconds: Int = 300, until isDone: () -> Bool = { false }) {
        for _ in 0..<seconds * 10 where !isDone() {
            now += .milliseconds(100)
            show(session.handle(.tick))
        }
    }

    /// Enters `line`, waits until the terminal expects input again, and returns the output.
    @discardableResult
    func run(_ line: String) -> String {
        enter(line)
        wait { !["nothing", "enter"].contains(expects) }
        return takeScreen()
    }

    func show(_ outputs: [InteractiveSession.Output]) {
        for output in outputs {
            guard case .page(let message) = output else {
                Issue.record("a seat has output that is no message: \(output)")
                continue
            }
            latest[message.text("type")] = message["value"]
            if ToPage(of: message) == .output { screen += message["value"]["text"].string ?? "" }
        }
    }

    func takeInterrupt(at terminal: String) -> Bool { false }

    func returnToSnapshot(for rewind: Rewind) {}
}
