import Encoding
import Labs
import SavedWork
import Session
package import Tutor

/// Performs the actions that the tutor asks for.
extension LabSession {
    func perform(_ action: PromptAction) {
        switch action {
        case .showHelp(let word): showHelp(word)
        case .showUsage(let word): say(texts.usage(word.usage))
        case .listLabs(nil): showLabs()
        case .listLabs(let word?): showLabs(mentioning: word)
        case .openLab(let name): open(name)
        case .openNext: openNext()
        case .drill(let arguments): drill(arguments)
        case .exam(let arguments): exam(arguments)
        case .showProgress(let arguments): showProgress(arguments)
        case .undo: undo()
        case .resetStep: reset(to: planner.stepStart)
        case .resetLab: reset(to: planner.labStart)
        case .resetCluster: reset(to: planner.clusterStart)
        case .saveProof(let file): save(file)
        case .submit(let arguments): submit(arguments)
        case .typeSolution: skip()
        case .noteSolution(let step): noteSolution(of: step)
        case .endLab: sayEndOfLab()
        case .repeatHandIn: sayHandInIfDone()
        }
    }

    /// The learner's progress in this session and in earlier ones.
    package var book: ProgressBook {
        var book = store?.load().book ?? ProgressBook()
        book.merge(progress.book)
        return book
    }

    private func showLabs() {
        guard let library = workbench.library else { return say(texts.noLabsFound) }
        let all = library.allLabs()
        let book = book
        let width = host.columns
        let paths = LabList.paths(
            through: all.labs, of: library, book: book, width: width - Texts.mark.count, texts)
        show([
            .table(LabList.overview(all.labs, book: book, width: width, texts)),
            .table(OwnLines.marked(paths.flatMap { $0.parts(between: "\n") })),
            .notes(all.faults.map { "labs: \($0.error)" }),
        ])
    }

    private func showLabs(mentioning word: String) {
        let labs = LabList.search(for: word, in: workbench.readableLabs)
        guard !labs.isEmpty else { return say(texts.noLabMentions(word)) }
        show([.table(LabList.overview(labs, book: book, width: host.columns, texts))])
    }

    private func save(_ file: String) {
        if file == "-" { return output.showAsItIs(proof.rendered) }
        guard let workspace else { return say(texts.noWorkspace) }
        do {
            let entry = try workspace.save(Array(proof.rendered.utf8), as: file)
            say(texts.saved(file))
            if let entry { say(texts.replacedHandIn(file, entry: entry)) }
        } catch { say(error.description) }
    }
}
