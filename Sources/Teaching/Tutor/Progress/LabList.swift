import Phrases
package import Labs
import Session
/// The labs as lines of text.
package enum LabList {
    package static func text(_ labs: [Lab], book: ProgressBook = ProgressBook(), width: Int = .max)
        -> String
    {
        let nameWidth = max(24, labs.map(\.name.count).max() ?? 0)
        return labs.map { lab in
            let done = book.doneSteps(of: lab)
            let mark = done == lab.steps.count ? "*" : " "
            let points = "\(done)/\(lab.steps.count)".padding(to: 7)
            let head = "\(mark) \(lab.name.padding(to: nameWidth)) \(points)"
            return TextWidth.row(head, lab.title, width: width) + "\n"
        }.joined()
    }
}
