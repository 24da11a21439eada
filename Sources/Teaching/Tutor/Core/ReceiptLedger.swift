import Evidence
import Labs

/// What a session has earned: a `Receipt` with the points of each finished step, and the
/// `ProgressBook` that is saved in `progress.json`.
final class ReceiptLedger {
    var book = ProgressBook()
    /// The receipts by the lab's name. One recording can open several labs.
    private var receipts: [String: [Receipt]] = [:]

    /// Returns the receipts of `lab` in the order in which its steps were finished.
    func receipts(of lab: Lab) -> [Receipt] { receipts[lab.name] ?? [] }

    /// Adds `receipt`. If the step already has a receipt, the new receipt replaces the old receipt
    /// only if it is worth at least as much, or if it was carried over from an earlier attempt.
    func enter(_ receipt: Receipt, of lab: Lab) {
        var list = receipts(of: lab)
        if lab.drill != nil, receipt.step != Receipt.part, !receipt.isShown {
            list.removeAll { $0.step == Receipt.part }
        }
        if let place = list.firstIndex(where: { $0.step == receipt.step }) {
            guard receipt.carriedFrom != nil || receipt.earned >= list[place].earned else { return }
            list[place] = receipt
        } else {
            list.append(receipt)
        }
        receipts[lab.name] = list
        book.note(receipt.isShown ? .shown : .done, receipt.step, of: lab.name)
        book.noteEarned(list.earned(in: lab), of: lab.points, in: lab.name)
    }

    /// Forgets all receipts, and empties the book.
    func clear() {
        book = ProgressBook()
        receipts = [:]
    }
}
