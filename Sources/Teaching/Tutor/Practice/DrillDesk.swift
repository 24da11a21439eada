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
        case list(DrillWish)

        /// **Throws** a sentence if the options exclude one another.
        package init(_ wish: DrillWish, lists: Bool, continues: Bool, _ texts: Texts)
            throws(LabError)
        {
            let isPlain =
                wish.fault == nil && wish.task == nil && wish.lab == nil && wish.seed == nil
                && wish.level == 1
            switch (lists, continues) {
            case (false, false): self = .new(wish)
            case (true, false) where isPlain: self = .list(wish)
            case (false, true) where isPlain && wish.topic == nil && !wish.builds: self = .last
            default: throw LabError(texts.drillUsage)
            }
        }
    }

    private let library: LabLibrary
    private let book: ProgressBook
    private let record: PracticeRecord
    private var outcomes: [Practice.Outcome] { record.drills }

    package init(_ library: LabLibrary, book: ProgressBook, record: PracticeRecord) {
        (self.library, self.book, self.record) = (library, book, record)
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

    /// The faults by topic, or the building tasks by competency.
    package func list(_ wish: DrillWish, width: Int) throws(LabError) -> String {
        let catalog = try library.faultCatalog()
        return try library.explaining { () throws(DrillError) in
            try catalog.list(wish, in: library.language, width: width)
        }
    }

    /// The map of the competencies of the exam `name`. **Throws** a sentence if there is no such exam.
    package func map(of name: String) throws(LabError) -> [String] {
        let catalog = try library.faultCatalog()
        let curriculum = try library.explaining { () throws(DrillError) in
            try catalog.curriculum(name)
        }
        return Texts(library.language).map(of: curriculum, in: catalog, after: practice)
    }

    /// What plain `progress` adds to the labs: the map of the last exam that had a curriculum, or else, once the
    /// learner has tried a building task, the way to the maps.
    package var belowProgress: [String] {
        if let name = record.exams.compactMap(\.paper.curriculum).last {
            return (try? map(of: name)) ?? []
        }
        guard !outcomes.isEmpty, let catalog = try? library.faultCatalog(),
            outcomes.compactMap({ DrillName($0.name) }).flatMap(catalog.entries(of:))
                .contains(where: { $0.kind == .task })
        else { return [] }
        return [Texts(library.language).offerMap(of: catalog.curricula.map(\.name))]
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
