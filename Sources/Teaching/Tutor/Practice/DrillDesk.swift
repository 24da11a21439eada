package import Drills
package import Labs
import Phrases

/// Chooses a learner's drills, for the prompt and for the command line.
package struct DrillDesk {
    /// What follows the word `drill`.
    package enum Request {
        case new(DrillWish)
        /// The last drill again, where it was left.
        case last
        case list(topic: String?)

        /// **Throws** a sentence if the options exclude one another.
        package init(_ wish: DrillWish, lists: Bool, continues: Bool, _ texts: Texts)
            throws(LabError)
        {
            let isPlain =
                wish.fault == nil && wish.lab == nil && wish.seed == nil && wish.level == 1
            switch (lists, continues) {
            case (false, false): self = .new(wish)
            case (true, false) where isPlain: self = .list(topic: wish.topic)
            case (false, true) where isPlain && wish.topic == nil: self = .last
            default: throw LabError(texts.drillUsage)
            }
        }
    }

    private let library: LabLibrary
    private let book: ProgressBook
    private let outcomes: [Practice.Outcome]

    package init(_ library: LabLibrary, book: ProgressBook, outcomes: [Practice.Outcome]) {
        (self.library, self.book, self.outcomes) = (library, book, outcomes)
    }

    /// **Throws** a sentence if no fault fits.
    package func lab(for wish: DrillWish) throws(LabError) -> Lab {
        let catalog = try library.faultCatalog()
        let name = try library.explaining { () throws(DrillError) in
            try catalog.choose(wish, after: wish.seed == nil ? practice : Practice())
        }
        return try library.lab(of: name, in: catalog)
    }

    /// **Throws** a sentence if there was no drill yet.
    package func lastLab() throws(LabError) -> Lab {
        guard let last = outcomes.last else { throw LabError(Texts(library.language).noDrillYet) }
        return try library.lab(last.name)
    }

    /// The faults by topic.
    package func list(of topic: String?, width: Int) throws(LabError) -> String {
        let catalog = try library.faultCatalog()
        return try library.explaining { () throws(DrillError) in
            try catalog.list(of: topic, in: library.language, width: width)
        }
    }

    private var practice: Practice {
        let begun = library.names.filter { book.labs[$0] != nil }
        let finished = begun.compactMap { try? library.lab($0) }.filter(book.isDone)
        let weak = finished.filter {
            book.points(of: $0) < $0.points || book.understood(in: $0) < $0.questions.count
        }
        return Practice(
            outcomes: outcomes, finishedLabs: Set(finished.map(\.number)),
            weakLabs: Set(weak.map(\.number)))
    }
}
