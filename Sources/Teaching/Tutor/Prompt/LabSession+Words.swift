import Labs
import Session

/// The words of Kubarium's that only a live prompt carries out. Their effects are in the recording.
extension LabSession {
    func perform(_ duty: TutorEvent.Duty) {
        switch duty {
        case .grant(let request): grant(request)
        case .skip: skip()
        case .noteSolution(let step): noteSolution(of: step)
        case .endLab: sayEndOfLab()
        case .repeatHandIn: sayHandInIfDone()
        }
    }

    func grant(_ request: PromptRequest) {
        if let word = request.wantedLab { return open(word) }
        switch (request.word, request.arguments.first) {
        case (.help, nil): show([.table(OwnLines.wrappedHelp(texts.help, to: columns()))])
        case (.labs, nil): showLabs()
        case (.next, nil): openNext()
        case (.progress, _): showProgress(request.arguments)
        case (.undo, nil): undo()
        case (.reset, nil): reset(toLab: false)
        case (.reset, "lab"): reset(toLab: true)
        case (.reset, "cluster"): resetCluster()
        case (.save, let file?): save(file)
        case (.submit, let lab): submit(lab)
        case (.drill, _): drill(request.arguments)
        case (.exam, _): exam(request.arguments)
        default: say(texts.usage(request.word.usage))
        }
    }

    /// What has been done, in this session and before.
    var book: ProgressBook {
        var book = store?.load().book ?? ProgressBook()
        book.merge(progress.book)
        return book
    }

    var readableLabs: [Lab] { workbench.library?.allLabs().labs ?? [] }

    private func showLabs() {
        guard let all = workbench.library?.allLabs() else { return say(texts.noLabsFound) }
        show([
            .table(LabList.text(all.labs, book: book, width: columns())),
            .notes(all.faults.map { "labs: \($0.error)" }),
        ])
    }

    private func save(_ file: String) {
        if file == "-" { return showAsItIs(proof.rendered) }
        guard let workspace else { return say(texts.noWorkspace) }
        say(workspace.save(Array(proof.rendered.utf8), as: file) ?? texts.saved(file))
    }
}
