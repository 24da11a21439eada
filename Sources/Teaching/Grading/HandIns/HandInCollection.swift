import Drills
import Encoding
package import Judging
package import Labs
import Phrases
import Session
import Tutor

/// The hand-ins of a folder, with their labs, learners and seeds. Nothing is replayed here.
///
/// Callers take these steps in order:
/// 1. `init` reads the files and finds their labs.
/// 2. `assignLearners(by:_:)` finds their learners.
/// 3. `accept(_:by:_:)` applies each decision of the teacher.
/// 4. `checkSeeds(word:roster:labs:_:)` finds the seed with which each hand-in is judged.
package struct HandInCollection {
    package internal(set) var all: [ReceivedHandIn]
    /// Whether Kubarium's class server has collected the files. If so, each subfolder has the name
    /// of one learner.
    let isOfClass: Bool

    /// The labs and exams that the teacher has named with `--lab`. If there are none, all labs are graded.
    package struct Choice {
        package var labs: [Lab] = []
        /// The names of the selected exams, such as `exam-51c0`.
        package var exams: [String] = []

        package init() {}

        package var isEmpty: Bool { labs.isEmpty && exams.isEmpty }

        func includes(_ lab: String) -> Bool {
            labs.contains { $0.name == lab } || exams.contains(DrillName(lab)?.task?.examName ?? "")
        }
    }

    /// Reads `files`, and finds the lab of each hand-in.
    ///
    /// - Parameter labs: The labs to which a file may belong.
    /// - Parameter faulty: The numbers of the labs that cannot be loaded. If a file's name has one
    ///   of these numbers, its lab is not guessed.
    /// - Parameter label: Reads the label of a handed-in text.
    package init(
        _ files: [HandInFile], labs: [Lab], choice: Choice = Choice(), faulty: Set<Int> = [],
        isOfClass: Bool = false, label: (String) -> HandInLabel
    ) {
        self.isOfClass = isOfClass
        let finder = LabFinder(labs: labs, choice: choice)
        let accepted = AcceptedProofs(among: files)
        var byText: [[ReceivedHandIn]] = []
        for file in files where !HandInFile.classFiles.contains(file.path) {
            let path = HandInPath(file.path)
            let hasAddedLines = file.hasAddedLines
            for text in Self.texts(of: file) {
                var handIn = ReceivedHandIn(learner: path.learner, path: file.path)
                handIn.text = text
                handIn.day = file.day
                handIn.hasAddedLines = hasAddedLines
                handIn.upload = path.upload
                if case .success(let text) = text {
                    handIn.label = label(text)
                    handIn.isAccepted = accepted.contains(text, at: file.path)
                }
                // Reject a name that is not UTF-8, because two learners' names could decode to the same text.
                if path.learner.hasLostBytes, handIn.label.learner == nil || path.upload != nil {
                    handIn.text = .failure(.nameNotUTF8)
                }
                byText.append(finder.withLabs(handIn, at: path))
            }
        }
        // One copied terminal text may show several labs. Keep only the labs for which other files
        // were handed in. If there is no such lab, keep all labs of the text.
        let due = Set(byText.filter { $0.count == 1 }.compactMap { $0[0].lab })
        all = byText.flatMap { handIns in
            let wanted = handIns.filter { $0.lab.map(due.contains) == true }
            return wanted.isEmpty ? handIns : wanted
        }
        // If a text names no lab and all other files belong to one lab, assume that lab. Otherwise
        // guess the lab from the text's commands.
        let guess = LabGuess(labs)
        for index in all.indices where all[index].lab == nil && all[index].doubts.isEmpty {
            guard !faulty.contains(HandInPath(all[index].path).labNumber ?? -1) else { continue }
            let lab =
                due.count == 1
                ? due.first : (try? all[index].text.get().withPlainSpaces).flatMap(guess.lab(of:))
            all[index].lab = lab.flatMap { choice.isEmpty || choice.includes($0) ? $0 : nil }
        }
    }

    private static func texts(of file: HandInFile) -> [Result<String, HandInText.Refusal>] {
        do { return try file.texts().map { .success($0) } } catch { return [.failure(error)] }
    }

    /// The sorted names of the exams for which at least one task was handed in.
    package var exams: [String] { Set(all.compactMap(\.examTask?.examName)).sorted() }

    /// Requires that all files belong to one lab or exam, so that a total does not include labs that were not assigned.
    ///
    /// - Throws: If the learners' files belong to more than one lab or exam. The error lists the options.
    package func requireOneLab(among labs: [Lab], _ texts: Texts) throws(LabError) {
        let readable = all.filter { $0.isAssigned && (try? $0.text.get()) != nil }
        var choices: [(option: String, learners: Set<String>)] = []
        for lab in labs {
            let learners = readable.filter { $0.lab == lab.name }.flatMap(\.owners)
            guard !learners.isEmpty, Gradebook.Column(lab) != nil else { continue }
            let option = lab.drill?.name.task?.examName ?? lab.label
            if let index = choices.firstIndex(where: { $0.option == option }) {
                choices[index].learners.formUnion(learners)
            } else {
                choices.append((option, Set(learners)))
            }
        }
        guard choices.count > 1 else { return }
        throw LabError(texts.chooseLab(among: choices.map { ($0.option, $0.learners.count) }))
    }
}

/// Finds the labs to which a hand-in belongs, from its content and its file name.
private struct LabFinder {
    let labs: [Lab]
    let choice: HandInCollection.Choice

    /// Returns one copy of `handIn`, with `lab` set, for each lab that the hand-in contains work
    /// for. If no lab is found, returns a single hand-in whose `lab` is nil.
    func withLabs(_ handIn: ReceivedHandIn, at path: HandInPath) -> [ReceivedHandIn] {
        var handIn = handIn
        var names = labNames(of: handIn, at: path)
        if !choice.isEmpty, let first = names.first {
            let opened = handIn.label.openedLabs.sorted().filter(choice.includes)
            names = opened.isEmpty ? names.filter(choice.includes) : opened
            if names.isEmpty { handIn.doubts.append(.otherLab(first)) }
        }
        if names.isEmpty { return [handIn] }
        return names.map { name in
            var copy = handIn
            copy.lab = name
            return copy
        }
    }

    private func labNames(of handIn: ReceivedHandIn, at path: HandInPath) -> [String] {
        let label = handIn.label
        if label.labs.isEmpty, choice.labs.count == 1, choice.exams.isEmpty {
            return [choice.labs[0].name]
        }
        let named =
            labs.last {
                $0.name == path.stem || $0.course != nil && path.stem.hasPrefix($0.name + "-")
            } ?? labs.first { $0.course == nil && $0.number == path.labNumber }
        let shown =
            label.labs.isEmpty ? labsWithHeading(in: (try? handIn.text.get()) ?? "") : label.labs
        if let named,
            shown.isEmpty || shown.contains(named.name) || label.openedLabs.contains(named.name)
        {
            return [named.name]
        }
        return shown
    }

    /// Returns the labs whose heading appears in `text`. Only the part of a heading before the
    /// title is compared, because the title may be translated.
    private func labsWithHeading(in text: String) -> [String] {
        labs.filter { lab in
            Language.allCases.contains { language in
                text.hasPart(Texts.mark + Texts(language).labHeading(lab).droppingSuffix(lab.title))
            }
        }.map(\.name)
    }
}
