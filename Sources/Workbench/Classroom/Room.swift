import API
import Dispatch
import Labs
import NIOCore

/// The class: its seats, and who may do what.
///
/// **Invariants**
/// 1. A connection becomes a learner's or the teacher's by one message, and stays so.
/// 2. A learner's messages go to that learner's seat; none of them can name another.
/// 3. The teacher can watch a seat but cannot type into it.
final class Room {
    private(set) var door: Door
    /// The only seat of `--page`, which the key opens.
    var ownSeat: Seat?
    /// **Shape**: address to its open connections.
    var connections: [String: Int] = [:]
    private let settings: ClassSettings
    private let loop: any EventLoop
    private let labs: Value
    private var seats: [Seat] = []
    private var teachers: [Visitor] = []
    private var table: Value = []
    /// The teacher's last message and last lab, for those who come later.
    private var announcement: Value = ""
    private var lab: Int?
    private var isGrading = false

    init(_ settings: ClassSettings, on loop: any EventLoop) {
        (self.settings, self.loop, door) = (settings, loop, Door(hasCode: settings.address != nil))
        labs = .array(
            settings.library.readableLabs().labs.map {
                ["number": Value(count: $0.number), "title": .string($0.title)]
            })
    }

    func tick() {
        for seat in seats { seat.tick() }
        guard !teachers.isEmpty, case let new = Value.array(seats.map(\.row)), new != table else {
            return
        }
        table = new
        for teacher in teachers { teacher.send("learners", new) }
    }

    func receive(_ message: Value, from visitor: Visitor) {
        if visitor.isTeacher { return obey(message, of: visitor) }
        if let seat = visitor.seat { return seat.obey(message) }
        do { try admit(visitor, message) } catch { visitor.refuse(error.description) }
    }

    func leave(_ visitor: Visitor) {
        visitor.seat?.remove(visitor)
        teachers.removeAll { $0 === visitor }
    }

    private func admit(_ visitor: Visitor, _ message: Value) throws(Refusal) {
        guard ownSeat == nil, message["key"] == nil else {
            try door.check(message.text("key"), is: door.key, from: visitor.address)
            visitor.send("welcome", ["labs": labs, "code": .string(door.code ?? "")])
            if let ownSeat { return ownSeat.add(visitor) }
            visitor.isTeacher = true
            teachers.append(visitor)
            return table = .null
        }
        let seat = try seat(for: message, from: visitor.address)
        visitor.send("welcome", ["labs": labs, "token": .string(seat.token ?? "")])
        seat.add(visitor)
        visitor.send("announcement", announcement)
    }

    private func seat(for message: Value, from address: String) throws(Refusal) -> Seat {
        if let token = message["token"].string {
            guard
                let seat = seats.first(where: { $0.token.map { Door.matches(token, $0) } == true })
            else { throw Refusal("Please join again.") }
            return seat
        }
        try door.check(message.text("code"), is: door.code, from: address)
        let name = try Door.name(message.text("name"))
        let known = seats.first { $0.name.lowercased() == name.lowercased() }
        guard known?.token == nil else {
            throw Refusal("That name is taken. If it is yours, ask your teacher to free it.")
        }
        guard known != nil || seats.count < settings.limits.learners else {
            throw Refusal("The class is full: it has room for \(settings.limits.learners).")
        }
        let seat = known ?? Seat(name, settings, on: loop)
        if known == nil { seats.append(seat) }
        seat.token = Door.secret(26)
        seat.start(lab: lab)
        return seat
    }

    private func obey(_ message: Value, of teacher: Visitor) {
        let seat = seats.first { $0.name == message.text("value") }
        switch message.text("type") {
        case "watch": seat?.add(teacher)
        case "announce":
            announcement = .string(String(message.text("value").prefix(500)))
            for visitor in seats.flatMap(\.visitors) { visitor.send("announcement", announcement) }
        case "lab":
            lab = message["value"].int
            for seat in seats { seat.obey(message) }
        case "free", "remove":
            seat?.token = nil
            for visitor in seat?.visitors ?? [] where !visitor.isTeacher {
                visitor.refuse("Your teacher has signed you out.")
            }
            guard message["type"] == "remove" else { return }
            seat?.end("The teacher has ended this session.")
            seats.removeAll { $0 === seat }
        case "grade" where !isGrading:
            isGrading = true
            let handIns = HandIns(settings: settings)
            DispatchQueue.global().asyncWithFuture(eventLoop: loop) { handIns.grade() }
                .assumeIsolated().whenSuccess { [self] text in
                    isGrading = false
                    for teacher in teachers { teacher.send("grades", .string(text)) }
                }
        default: break
        }
    }
}
