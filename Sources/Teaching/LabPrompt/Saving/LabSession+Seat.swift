package import Labs
import Cluster
import Encoding
package import SavedWork
import Session
import Tutor
import UserFiles

/// The connection from a learner's session to the class's server, through which the session hands
/// in work.
package struct ClassSeat {
    /// A message to the class's server.
    package enum Delivery {
        /// A proof to hand in. `isAsked` is true if the learner asked to hand in, and false if the
        /// proof is sent automatically after a step.
        case proof(HandIn, isAsked: Bool)
        /// The learner has asked to hand in, but has finished no step of the lab. The value is nil
        /// if no lab is open.
        case nothing(Lab?)
    }

    /// Sends a message to the class's server. Nil for `kubarium web`, which has no class.
    let deliver: ((Delivery) -> Void)?

    package init(deliver: ((Delivery) -> Void)?) { self.deliver = deliver }
}

/// The behaviour of a learner's session on a class's server or in `kubarium web`. The code calls
/// such a session a "seat". A seat is restored after a restart.
extension LabSession {
    /// The file that holds the name of the open lab.
    private static let placeFile = "open-lab"
    /// The text that `placeFile` holds while a saved session is being replayed. Finding this text
    /// at start-up means that the previous replay never finished.
    private static let restoring = "(restoring)"

    /// Connects this new session to `seat`. Restores the cluster that the learner uses outside
    /// labs, and the lab that was open last. If `wanted` is not nil, that lab is opened instead of
    /// the last lab.
    package func takeSeat(_ seat: ClassSeat, opening wanted: Lab?) {
        participant.seat = seat
        let place = (try? store?.folder.read(Self.placeFile)).map(TextFile.lossyText) ?? ""
        let earlier = place.isEmpty ? nil : try? workbench.library?.lab(place)
        // Keep an exam's task open, even if the teacher has opened another lab.
        let wanted = earlier?.isExam == true ? nil : wanted
        // Do not replay if the previous replay never finished. Its process was probably killed for
        // using too much time or memory. Another replay would fail in the same way.
        if place == Self.restoring {
            say(texts.notRestored)
        } else if let store {
            try? store.write(Self.restoring, to: Self.placeFile)
            if let last = store.attempts(at: nil).latest { goOn(with: last, at: nil) }
            if let lab = earlier, wanted == nil || wanted?.name == place,
                let last = attemptToRestore(at: lab, in: store), goOn(with: last, at: lab)
            {
                remindOfTask()
                return notePlace()
            }
        }
        notePlace()
        if let lab = wanted ?? earlier { open(lab.name) }
    }

    /// Returns the number of the latest attempt at `lab`. Returns nil if the learner now has a
    /// personal seed from `--class` and that attempt was made with a different seed.
    private func attemptToRestore(at lab: Lab, in store: ProgressStore) -> Int? {
        let attempts = store.attempts(at: lab)
        guard let latest = attempts.latest else { return nil }
        return participant.mayContinue(latest, of: attempts, at: lab) ? latest : nil
    }

    /// Saves the name of the open lab, so that `takeSeat` can reopen the lab after a restart.
    func notePlace() {
        if seat != nil { try? store?.write(progress.lab?.name ?? "", to: Self.placeFile) }
    }
}
