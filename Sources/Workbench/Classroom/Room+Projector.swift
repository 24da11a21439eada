import API
import Dispatch
import Encoding
import Labs
import NIOCore
import PageData
import Phrases

/// The lab on a class's projector, and its polls. This state is not saved: after a restart, the projector requests the
/// lab again.
struct Presentation {
    /// The deck. Its member `order` holds the teacher's `Order` (see `page/messages.d.ts`).
    var deck: Value
    /// One poll for each question of the lab.
    var polls: [Poll]
    /// The index of the question that the projector shows.
    var asked: Int?

    var poll: Poll? { asked.map { polls[$0] } }
}

/// The projector's page shows a lab's demonstration, and notifies the room when the demonstration reaches a question.
extension Room {
    /// Adds a page that has sent the teacher's key. `order` is the page's last request for a deck, if any.
    func addProjector(_ visitor: Visitor, order: Value?) {
        visitor.isProjector = true
        projectors.append(visitor)
        if let presentation { return visitor.send(.deck, presentation.deck) }
        if let order, order != .null, wantedOrder == nil { present(order, by: visitor) }
    }

    func removeProjector(_ visitor: Visitor) {
        projectors.removeAll { $0 === visitor }
        if projectors.isEmpty { ask(nil) }
    }

    /// Shows on the projectors the lab that `order` names. The lab's polls start without answers.
    func present(_ order: Value?, by sender: Visitor) {
        guard let order, let lab = LabKey(order["lab"]).flatMap({ menu[$0] }) else {
            return sender.tell(Self.noSuchLab)
        }
        if let deck = presentation?.deck, deck["order"]["lab"] == order["lab"] {
            wantedOrder = nil
            return show(deck, of: lab, order)
        }
        endPresentation()
        wantedOrder = order
        DispatchQueue.global().asyncWithFuture(eventLoop: loop) { [settings, name = lab.name] in
            let output = try? settings.output(of: settings.command("deck", name))
            return try? JSONParser.parse(output ?? [])
        }.assumeIsolated().whenSuccess { [self] deck in
            guard wantedOrder == order else { return }
            wantedOrder = nil
            guard let deck else {
                return tellTeachers(
                    Phrase(
                        "This lab cannot be demonstrated; kubarium demo \(lab.name) --plain tells why.",
                        "这个实验无法演示；kubarium demo \(lab.name) --plain 会说明原因。"))
            }
            show(deck, of: lab, order)
        }
    }

    private func show(_ deck: Value, of lab: LabMenu.Entry, _ order: Value) {
        var deck = deck
        deck["order"] = order
        let polls = zip(lab.questions, deck.list("questions")).map(Poll.init)
        presentation = Presentation(deck: deck, polls: polls)
        showPoll()
        for projector in projectors { projector.send(.deck, deck) }
    }

    /// Empties the projectors, and ends their poll.
    func endPresentation() {
        guard presentation.take() != nil else { return }
        showPoll()
        for projector in projectors { projector.send(.deck, .null) }
    }

    /// Switches to the poll and the phase in `{question, phase}`. Any other value ends the poll.
    func ask(_ place: Value?) {
        guard var changed = presentation else { return }
        changed.asked = nil
        if let index = place["question"].int, changed.polls.indices.contains(index),
            let phase = Poll.Phase(rawValue: place["phase"].string ?? "")
        {
            changed.asked = index
            changed.polls[index].phase = phase
        }
        presentation = changed
        showPoll()
    }

    func vote(_ given: String, at seat: Seat) {
        guard let asked = presentation?.asked else { return seat.tell(Poll.isClosed.phrase) }
        do { try presentation?.polls[asked].take(given.trimmed, from: seat.name) } catch {
            return seat.tell(error.phrase)
        }
        showPoll(at: seat)
        showSpread()
    }

    func showPoll(at seat: Seat) {
        let value = presentation?.poll?.value(for: seat.name) ?? .null
        for visitor in seat.visitors where !visitor.isTeacher { visitor.send(.poll, value) }
    }

    /// Sends the tally to each teacher page that does not have it yet.
    func showSpread() {
        let tally =
            presentation?.poll?.tally(of: seats.values.count(where: \.hasLearner)) ?? .null
        for visitor in teachers + projectors where exchange(&visitor.tally, with: tally) != tally {
            visitor.send(.tally, tally)
        }
    }

    private func showPoll() {
        for seat in seats.values { showPoll(at: seat) }
        showSpread()
    }
}
