import API
import Editors
import NIOCore
import PageBridge
import PageData
import Phrases

/// One learner's seat: the session's process, its output, and the browsers that display it.
final class Seat {
    let name: String
    /// Callbacks for the session's position in its lab, and for its `proof` and `stumble` messages.
    var onPlace: (SeatRecord.Place?) -> Void = { _ in }
    var onProof: (Value) -> Void = { _ in }
    var onStumble: (Value) -> Void = { _ in }
    private(set) var visitors: [Visitor] = []
    private let settings: ClassSettings
    private let loop: any EventLoop
    private var process: SeatProcess?
    private var link: Conduit?
    private var allowance: Allowance
    private var memory = SeatMemory()
    private var screen = ScreenMemory()
    private var unread: [UInt8] = []
    /// How many bytes of output have arrived since the last tick.
    private var printed = 0
    private var stepBegan = ContinuousClock.now
    /// The number of failed commands in the open step.
    private var failures = 0

    init(_ name: String, _ settings: ClassSettings, on loop: any EventLoop) {
        self.name = name
        self.settings = settings
        self.loop = loop
        allowance = Allowance(settings.limits)
    }

    var isRunning: Bool { process != nil }
    /// Whether a browser of the learner is connected.
    var hasLearner: Bool { !visitors.allSatisfy(\.isTeacher) }

    // MARK: - The process

    /// Starts a session, unless one is already running.
    func start(lab: LabKey?, seedWord: String?) {
        guard process == nil else { return }
        do {
            let process = try SeatProcess(name: name, lab: lab, seedWord: seedWord, settings)
            self.process = process
            allowance = Allowance(settings.limits)
            connect(process.child.link) { [weak self] in
                if self?.process?.child.id == process.child.id {
                    self?.end(Phrase("Your session has ended.", "你的会话已结束。"))
                }
            }
            if let size = memory.latest(.size) { write(FromPage.size.message(size)) }
            showOnlyTerminal(expecting: "nothing")
        } catch { tell(error.phrase) }
    }

    /// Listens to the `PageFeed` at the other end of `descriptor`.
    func connect(_ descriptor: Int32, onEnd: @escaping () -> Void = {}) {
        unread = []
        link = Conduit(descriptor, on: loop, onEnd: onEnd) { [weak self] in self?.receive($0) }
    }

    func end(_ reason: Phrase) {
        guard let process = process.take() else { return }
        process.end()
        link.take()?.close()
        // First leave the alternate screen, which a full-screen program may have been using.
        let lines = [reason, Phrase("Press Enter to start again.", "按回车重新开始。")].map {
            "## \($0.text(in: settings.language))\r\n"
        }
        pass(.output("\u{1B}[?47l\u{1B}[0m\r\n" + lines.joined(), at: ""))
        pass(ToPage.question.message(.null))
        pass(ToPage.held.message(false))
        showOnlyTerminal(expecting: "line")
    }

    /// Sends the pages a `terminals` message on behalf of a session that is not running.
    private func showOnlyTerminal(expecting input: String) {
        let terminal: Value = [
            "name": "", "prompt": input == "line" ? "" : .null, "expects": .string(input),
            "entered": .null, "reader": "program", "isFront": true,
        ]
        pass(ToPage.terminals.message([terminal]))
    }

    func tick() {
        guard let process else { return }
        if exchange(&printed, with: 0) > Defaults.outputBytes { link?.setReading(true) }
        let usage = process.usage
        switch allowance.judge(seconds: usage.seconds, megabytes: usage.megabytes) {
        case .end(let reason): end(reason)
        case .interrupt(let reason):
            let front = memory.latest(.terminals)?.array?.first { $0["isFront"] == true }
            write(FromPage.interrupt.message(["terminal": front["name"] ?? ""]))
            tell(reason)
        case nil: break
        }
    }

    private func receive(_ bytes: ByteBuffer) {
        for (index, piece) in bytes.readableBytesView.split(
            separator: 10, omittingEmptySubsequences: false
        ).enumerated() {
            if index > 0, let message = try? JSONParser.parse(exchange(&unread, with: [])) {
                pass(message)
            }
            unread += piece
        }
    }

    private func pass(_ message: Value) {
        switch ToClass(of: message) {
        case .proof: return onProof(message)
        case .stumble: return onStumble(message)
        case nil:
            if ToPage(of: message) == .task { note(task: message["value"]) }
            if ToPage(of: message) == .typed { failures = message["value"]["failures"].int ?? 0 }
        }
        let line = JSONWriter.text(message)
        if ToPage(of: message) == .output {
            screen.add(line)
            printed += line.utf8.count
            if printed > Defaults.outputBytes { link?.setReading(false) }
        } else if message["isReply"] != true {
            memory.add(message, line: line)
        }
        // Hide completions from teachers, because a completion contains the unfinished line, which may hold a password.
        let isPrivate = ToPage(of: message) == .completion
        for visitor in visitors where !(isPrivate && visitor.isTeacher) { visitor.send(line: line) }
    }

    private func note(task: Value?) {
        if task != memory.latest(.task) {
            stepBegan = .now
            failures = 0
        }
        onPlace(
            LabKey(task["lab"]).map {
                SeatRecord.Place(
                    lab: $0, step: task["step"].int ?? 0, steps: task["steps"].int ?? 0)
            })
    }

    /// Shows `text` to the learner, and not to a teacher who watches.
    func tell(_ text: Phrase) {
        for visitor in visitors where !visitor.isTeacher { visitor.tell(text) }
    }

    // MARK: - Browsers

    /// Sends `visitor` the seat's current screen and messages, and subscribes it to later output.
    func add(_ visitor: Visitor) {
        visitor.seat?.remove(visitor)
        visitor.seat = self
        visitors.append(visitor)
        for old in visitors.filter({ !$0.isTeacher }).dropLast(Defaults.tabs) {
            old.refuse(
                Phrase(
                    "This session is open in \(Defaults.tabs) other tabs.",
                    "这个会话已在另外 \(Defaults.tabs) 个标签页中打开。"), isReplaced: true)
        }
        visitor.send(.seat, .string(name))
        for line in screen.lines + memory.lines { visitor.send(line: line) }
    }

    func remove(_ visitor: Visitor) { visitors.removeAll { $0 === visitor } }

    /// Does what the learner's own browser asks for.
    func obey(_ message: Value) {
        let value = message["value"]
        switch FromPage(of: message) {
        case .size:
            let size = ScreenSize(ofPage: value)
            let limited: Value = [
                "columns": Value(count: size.columns), "rows": Value(count: size.rows),
            ]
            write(FromPage.size.message(limited))
            pass(ToPage.size.message(limited))
        case .hand: pass(ToPage.hand.message(.bool(value == true)))
        case let type? where PageRequest.types.contains(type): write(type.message(value ?? .null))
        default: break
        }
    }

    func write(_ message: Value) { link?.write(JSONWriter.text(message) + "\n") }

    /// The learner's activity on the open step, as shown in the teacher's table.
    var activity: Value {
        let task = memory.latest(.task)
        let typed = memory.latest(.typed)
        let minutes = Int(stepBegan.duration(to: .now).components.seconds / 60)
        let isStuck =
            isRunning && hasLearner && task["step"] != task["steps"]
            && (minutes >= Defaults.stuckMinutes || failures >= Defaults.stuckFailures)
        return [
            "task": task["text"] ?? "", "command": typed["command"] ?? "",
            "minutes": Value(count: minutes), "failures": Value(count: failures),
            "isStuck": .bool(isStuck), "hasHandUp": .bool(memory.latest(.hand) == true),
        ]
    }
}
