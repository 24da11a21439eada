import API
import NIOCore
import REPL

/// One learner: a process, what it has shown, and the browsers that look at it.
final class Seat {
    let name: String
    /// What the learner's browser proves itself with; nil after the teacher has freed the name.
    var token: String?
    private(set) var visitors: [Visitor] = []
    private let settings: ClassSettings
    private let loop: any EventLoop
    private var running: (process: SeatProcess, terminal: Conduit)?
    private var link: Conduit?
    private var allowance: Allowance
    private var memory = SeatMemory()
    private var unread: [UInt8] = []
    private var printed = 0
    private var size = (columns: 80, rows: 24)
    private var stepBegan = ContinuousClock.now
    private var handedIn: Set<Int> = []

    init(_ name: String, _ settings: ClassSettings, on loop: any EventLoop) {
        (self.name, self.settings, self.loop, allowance) = (
            name, settings, loop, Allowance(settings.limits)
        )
    }

    // MARK: - The process

    /// Starts a session, unless one runs.
    func start(lab: Int?) {
        guard running == nil else { return }
        do {
            let process = try SeatProcess(name: name, lab: lab, settings)
            process.resize(size)
            allowance = Allowance(settings.limits)
            connect(process.child.link)
            let onEnd = { [weak self] in
                if self?.running?.process.child.id == process.child.id {
                    self?.end("Your session has ended.")
                }
            }
            running = (
                process,
                Conduit(process.terminal, on: loop, onEnd: onEnd) { [weak self] in self?.show($0) }
            )
        } catch { tell(error.description) }
    }

    /// Listens to the `PageFeed` at the other end of `descriptor`.
    func connect(_ descriptor: Int32, onEnd: @escaping () -> Void = {}) {
        unread = []
        link = Conduit(descriptor, on: loop, onEnd: onEnd) { [weak self] in self?.receive($0) }
    }

    func end(_ reason: String) {
        guard let (process, terminal) = running.take() else { return }
        process.end()
        terminal.close()
        link.take()?.close()
        // Leaves a full-screen program's screen first.
        show(
            ByteBuffer(
                string: "\u{1B}[?47l\u{1B}[0m\r\n## \(reason)\r\n## Press Enter to start again.\r\n"
            ))
    }

    func tick() {
        guard let (process, terminal) = running else { return }
        if exchange(&printed, with: 0) > Defaults.outputBytes { terminal.setReading(true) }
        let usage = process.usage
        switch allowance.judge(seconds: usage.seconds, megabytes: usage.megabytes) {
        case .end(let reason): end(reason)
        case .interrupt(let reason):
            process.interrupt()
            tell(reason)
        case nil: break
        }
    }

    private func show(_ bytes: ByteBuffer) {
        memory.add(output: bytes.readableBytesView)
        for visitor in visitors { visitor.send(output: bytes) }
        printed += bytes.readableBytes
        if printed > Defaults.outputBytes { running?.terminal.setReading(false) }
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
        if message["type"] == "proof" { return handIn(message) }
        if message["type"] == "task", message["value"] != memory.latest["task"] { stepBegan = .now }
        let line = JSONWriter.text(message)
        memory.add(message, line: line)
        for visitor in visitors { visitor.send(line: line) }
    }

    private func handIn(_ message: Value) {
        guard let lab = message["lab"].int, settings.folder != nil else {
            return tell("Open a lab first; then you can hand it in.")
        }
        do {
            try HandIns(settings: settings).save(message.text("value"), lab: lab, of: name)
            handedIn.insert(lab)
            tell("Lab \(lab) is handed in. Handing in again replaces it.")
        } catch {
            tell("Lab \(lab) could not be saved on the teacher's machine. Tell your teacher.")
        }
    }

    private func tell(_ text: String) {
        for visitor in visitors { visitor.send("notice", .string(text)) }
    }

    // MARK: - Browsers

    /// Shows `visitor` all that there is, and from now on what comes.
    func add(_ visitor: Visitor) {
        visitor.seat?.remove(visitor)
        visitor.seat = self
        visitors.append(visitor)
        for old in visitors.filter({ !$0.isTeacher }).dropLast(Defaults.tabs) {
            old.refuse("This session is open in \(Defaults.tabs) other tabs.", keepsToken: true)
        }
        visitor.send("seat", .string(name))
        for line in memory.lines { visitor.send(line: line) }
        visitor.send(output: ByteBuffer(bytes: memory.screen))
    }

    func remove(_ visitor: Visitor) { visitors.removeAll { $0 === visitor } }

    /// Does what the learner's own browser asks for.
    func obey(_ message: Value) {
        let value = message["value"]
        switch message.text("type") {
        case "keys" where link == nil:
            if value == "\r" { start(lab: memory.latest["task"]["lab"].int) }
        case "keys": running?.terminal.write(value.string ?? "")
        case "size":
            size = (
                min(max(value["columns"].int ?? 80, 20), 400),
                min(max(value["rows"].int ?? 24, 5), 200)
            )
            running?.process.resize(size)
            pass([
                "type": "size",
                "value": ["columns": Value(count: size.columns), "rows": Value(count: size.rows)],
            ])
        case "lab" where link == nil: start(lab: value.int.map { max(0, $0) })
        case "lab", "speed", "step", "rewind", "submit":
            write(["type": message["type"] ?? "", "value": Value(real: value?.real ?? 0)])
        default: break
        }
    }

    func write(_ message: Value) { link?.write(JSONWriter.text(message) + "\n") }

    /// Its line in the teacher's table.
    var row: Value {
        let (task, typed) = (memory.latest["task"], memory.latest["typed"])
        let minutes = Int(stepBegan.duration(to: .now).components.seconds / 60)
        let isStuck =
            task["step"] != task["steps"]
            && (minutes >= Defaults.stuckMinutes
                || typed["failures"].int ?? 0 >= Defaults.stuckFailures)
        return [
            "name": .string(name), "task": task ?? .null, "typed": typed ?? .null,
            "minutes": Value(count: minutes), "isStuck": .bool(isStuck),
            "presence": running == nil
                ? "ended" : visitors.allSatisfy(\.isTeacher) ? "away" : "here",
            "handedIn": .array(handedIn.sorted().map(Value.init(count:))),
        ]
    }
}
