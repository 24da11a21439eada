package import Drills
package import Labs
import Phrases
package import SavedWork
package import Tutor

/// Chooses a learner's drills, for the prompt and for the command line.
package struct DrillChooser {
    /// The parsed arguments of the command `drill`.
    package enum Request {
        case new(DrillCriteria)
        /// Continues the last drill.
        case last
        case list(DrillCriteria)

        /// - Throws: If the options exclude one another.
        package init(_ criteria: DrillCriteria, lists: Bool, continues: Bool, _ texts: Texts)
            throws(LabError)
        {
            let isPlain =
                criteria.fault == nil && criteria.task == nil && criteria.lab == nil
                && criteria.seed == nil
                && criteria.level == 1
            switch (lists, continues) {
            case (false, false): self = .new(criteria)
            case (true, false) where isPlain: self = .list(criteria)
            case (false, true) where isPlain && criteria.topic == nil && !criteria.builds:
                self = .last
            default: throw LabError(texts.drillUsage)
            }
        }
    }

    private let library: LabLibrary
    private let book: ProgressBook
    private let record: PracticeRecord
    private var outcomes: [DrillHistory.Outcome] { record.drills }
    private var lastCurriculum: String? { record.exams.compactMap(\.paper.curriculum).last }
    private var texts: Texts { Texts(library.language) }

    package init(_ library: LabLibrary, book: ProgressBook, record: PracticeRecord) {
        self.library = library
        self.book = book
        self.record = record
    }

    /// Chooses the next drill that meets `criteria`.
    ///
    /// - Throws: If no fault in the catalog meets `criteria`.
    package func lab(for criteria: DrillCriteria) throws(LabError) -> Lab {
        let catalog = try library.faultCatalog()
        let name = try library.explaining { () throws(DrillError) in
            try catalog.choose(criteria, after: practice)
        }
        return try library.lab(of: name, in: catalog)
    }

    /// Returns the drill that the learner worked on last.
    ///
    /// - Throws: If there has been no drill yet.
    package func lastLab() throws(LabError) -> Lab {
        guard let last = outcomes.last else { throw LabError(texts.noDrillYet) }
        return try library.lab(last.name)
    }

    /// Returns the output of `drill --list`: the faults grouped by topic, or, with `--build`, the
    /// tasks grouped by exam competency.
    package func list(_ criteria: DrillCriteria, width: Int) throws(LabError) -> String {
        let catalog = try library.faultCatalog()
        return try library.explaining { () throws(DrillError) in
            try catalog.list(criteria, in: library.language, width: width)
        }
    }

    /// Returns the output of `progress --for NAME`: what to practise next for the certification
    /// exam `name`, such as `cka`, and a table of that exam's competencies.
    ///
    /// - Throws: If no exam has that name.
    package func map(of name: String) throws(LabError) -> [String] {
        let catalog = try library.faultCatalog()
        let curriculum = try library.explaining { () throws(DrillError) in
            try catalog.curriculum(name)
        }
        var practice = practice
        practice.curriculum = curriculum.name
        practice.keepsToCurriculum = true
        return advice(in: catalog, after: practice)
            + texts.map(of: curriculum, in: catalog, after: practice)
    }

    /// Returns the first lines of `progress`, which recommend what to do next and say why.
    ///
    /// If the lab `open` is unfinished, the advice is to continue that lab. Otherwise a drill is
    /// recommended if the learner has failed a drill or is preparing for an exam. In all other
    /// cases, a lab is recommended.
    package func advice(among labs: [Lab], open: Lab? = nil) -> [String] {
        let practice = practice
        let catalog = try? library.faultCatalog()
        let reason = try? catalog?.suggest(DrillCriteria(), after: practice).suggestion.reason
        let isUrgent = reason.map { $0 <= .weakTopic || practice.curriculum != nil } ?? false
        if let open, open.drill == nil, !book.isDone(open) {
            return texts.advice(on: open, command: "task", doneSteps: book.doneSteps(of: open))
        }
        if !isUrgent, let lab = nextLab(among: labs) { return advice(on: lab) }
        return catalog.map { advice(in: $0, after: practice) } ?? []
    }

    private func advice(in catalog: FaultCatalog, after practice: DrillHistory) -> [String] {
        guard let (_, suggestion) = try? catalog.suggest(DrillCriteria(), after: practice) else {
            return []
        }
        let entry = suggestion.entry
        if let lab = suggestion.lab.flatMap({ try? library.lab(String($0)) }) {
            return advice(on: lab, missed: entry.topic)
        }
        // Find the drill that `drill` without arguments would choose. If that drill is the
        // suggested drill, the recommended command needs no arguments.
        let plain = try? catalog.suggest(DrillCriteria(), after: self.practice).suggestion.entry
        let options = entry.kind == .task ? " --task " + entry.name : " " + entry.topic
        let command = "drill" + (plain == entry ? "" : options)
        return texts.advice(on: suggestion, command: command, exam: practice.curriculum)
    }

    private func advice(on lab: Lab, missed: String? = nil) -> [String] {
        texts.advice(
            on: lab, command: "lab " + library.argument(for: lab),
            doneSteps: book.doneSteps(of: lab), missed: missed)
    }

    /// Returns a lab that the learner has begun but not finished. If there is none, returns the
    /// next lab on the learner's learning path, or else the first unfinished lab, preferably one
    /// that no finished lab requires.
    private func nextLab(among labs: [Lab]) -> Lab? {
        let open = labs.filter { !book.isDone($0) }
        let paths = LearningPaths(library, book: book)
        let prerequisites: Set<Int> = Set(labs.filter(book.isDone).flatMap(\.prerequisites))
        return open.first { book.doneSteps(of: $0) > 0 }
            ?? labs.last(where: book.isDone).flatMap { paths.lab(after: $0)?.lab }
            ?? open.first { !prerequisites.contains($0.number) } ?? open.first
    }

    /// Returns the last line of `progress`, which suggests a command such as `progress --for cka`.
    /// The line appears only if the learner has taken an exam with a curriculum, or has tried
    /// `drill --build`.
    package func belowProgress() -> [String] {
        if let name = lastCurriculum { return [texts.offerMap(of: [name])] }
        guard !outcomes.isEmpty, let catalog = try? library.faultCatalog(),
            outcomes.compactMap({ DrillName($0.name) }).flatMap(catalog.entries(of:))
                .contains(where: { $0.kind == .task })
        else { return [] }
        return [texts.offerMap(of: catalog.curricula.map(\.name))]
    }

    private var practice: DrillHistory {
        let begun = library.names.filter { book.labs[$0] != nil }
        let finished = begun.compactMap { try? library.lab($0) }.filter(book.isDone)
        let weak = finished.filter {
            book.points(of: $0) < $0.points || book.understood(in: $0) < $0.questions.count
        }
        var practice = DrillHistory(
            outcomes: outcomes, finishedLabs: Set(finished.map(\.number)),
            weakLabs: Set(weak.map(\.number)))
        practice.curriculum = lastCurriculum
        return practice
    }
}
