import Labs
import Cluster
import ContainerRuntime
import Session

/// The implementation of Kubarium's own prompt commands.
extension LabSession {
    /// Carries out a request; `news` is the lab message that was just shown.
    ///
    /// In a replay, requests that change the session do nothing: their effects are in the
    /// recording.
    func grant(_ request: PromptRequest, after news: String) {
        let console = SessionConsole(session)
        let argument = request.arguments.first
        if progress.lab?.isExam == true, ["hint", "solution"].contains(argument ?? request.word) {
            return say("## \(texts.noHelpInExam)\n")
        }
        if let refusal = refusalOnRealCluster(of: request) { return say("## \(refusal)\n") }
        switch (request.word, argument) {
        case ("help", nil): say(OwnLines.wrappedHelp(texts.help, to: columns()))
        case ("labs", nil): say(labList)
        case ("images", "add"): say("## \(addImage(request.arguments))\n")
        case ("images", let part): say(ImageList(session.cluster.images, part: part).text(texts))
        case ("lab", let word?): open(word)
        case ("start", nil), ("tutorial", nil): open("0")
        case ("next", nil) where progress.step?.checker != nil && progress.lab?.prelude == nil:
            check(after: news)
        case ("next", nil): if !isReplaying { openNext() }
        case ("lab", nil), ("task", nil): showTask()
        case ("check", nil): check(after: news)
        case ("hint", nil), ("check", "hint"):
            say(progress.active.nextHint(texts, in: console))
        case (PromptCommands.answer, let typed?): answer(typed)
        case ("optional", nil):
            say(progress.openOptional(texts, in: console))
            noteStart()
        case ("progress", nil): say(progressText)
        case ("solution", nil): showSolution()
        case ("skip", nil) where progress.lab?.isExam == true: if !isReplaying { openNext() }
        case ("skip", nil): skip()
        case ("undo", nil): if !isReplaying { undo() }
        case ("reset", nil): if !isReplaying { reset(toLab: false) }
        case ("reset", "lab"): if !isReplaying { reset(toLab: true) }
        case ("reset", "cluster"): if !isReplaying { resetCluster() }
        case ("save", let file?): if !isReplaying { save(file) }
        default: say("## " + texts.usage(Self.usage[request.word] ?? request.word) + "\n")
        }
    }

    private func check(after news: String) {
        let (terminal, step) = (session.terminal(session.control.terminal), progress.stepIndex)
        sayWithStamp(
            progress.active.report(
                texts, after: news, files: { terminal.text(ofFile: $0) },
                in: SessionConsole(session)))
        if progress.stepIndex == step, progress.step?.isJudgedOnRequest == true {
            stumble(.error, over: progress.standing.goals?.sentences ?? [], at: step)
        }
        noteStart()
        if progress.stepIndex == step, news.isEmpty { sayHandInIfDone() }
        sayEndOfLab()
    }

    /// After the lab's last stamp, a right answer needs one more.
    private func answer(_ typed: String) {
        let before = progress.understanding
        say(progress.answer(typed, texts, in: SessionConsole(session)))
        guard let lab = progress.lab, progress.step == nil, progress.understanding != before,
            let stamp = nextStamp(lab), stamp.hasPrefix(Stamp.mark)
        else { return }
        say(stamp)
    }

    /// `images add NAME --like IMAGE`: offers a known image under another name.
    private func addImage(_ arguments: [String]) -> String {
        let words = arguments.flatMap { $0.split(separator: "=").map(String.init) }
        guard words.count == 4, words[2] == "--like", let name = ImageReference(words[1]) else {
            return texts.usage("images add NAME --like nginx")
        }
        guard let model = ImageReference(words[3]).flatMap(session.cluster.images.image) else {
            return texts.noSuchImage(words[3])
        }
        session.cluster.images.add(name, like: model)
        return texts.addedImage(words[1], like: words[3])
    }

    private static let usage = [
        "check": "check [hint]", "reset": "reset [lab | cluster]", "save": "save FILE",
    ]

    /// What has been done, in this session and before.
    var book: ProgressBook {
        var book = isReplaying ? ProgressBook() : store?.load().book ?? ProgressBook()
        book.merge(progress.book)
        return book
    }

    /// None in a replay, which shows nothing.
    var readableLabs: [Lab] { isReplaying ? [] : workbench.library?.allLabs().labs ?? [] }

    private var labList: String {
        if isReplaying { return "" }
        guard let all = workbench.library?.allLabs() else { return "## \(texts.noLabsFound)\n" }
        return LabList.text(all.labs, book: book, width: columns())
            + all.faults.map { "## labs: \($0.error)\n" }.joined()
    }

    private var progressText: String {
        let report = ProgressReport(readableLabs, book: book, texts: texts)
        return report.lines(open: progress.lab, spent: progress.spent)
            .map { "## \($0)\n" }.joined()
    }

    private func save(_ file: String) {
        if file == "-" { return showAsItIs(proof.rendered) }
        guard let workspace else { return say("## \(texts.noWorkspace)\n") }
        let problem = workspace.save(Array(proof.rendered.utf8), as: file)
        say("## " + (problem ?? texts.saved(file)) + "\n")
    }
}
