import Encoding
import Labs
import SavedWork
import Session
import Simulation
import Tutor

/// Implements the prompt's `submit`, and prepares the `Submission` for that command and for the web page's download.
extension LabSession {
    /// Carries out `submit [N] [FILE]`, with the options of `kubarium submit`.
    ///
    /// In a class, the best attempt goes to the teacher. Elsewhere it goes into a file.
    package func submit(_ arguments: [String] = []) {
        guard var (request, words) = Submission.Request.parse(arguments), words.count <= 2 else {
            return say(texts.usage(PromptWord.submit.usage))
        }
        if let problem = request.problem(texts) { return say(problem) }
        let hasOptions = words.count < arguments.count
        if hasOptions, participant.isInClass { return say(texts.classTakesNoOptions) }
        var lab = progress.lab
        if words.count == 2 { request.file = words.removeLast() }
        if let word = words.first, let library = workbench.library {
            do { lab = try library.lab(word) } catch {
                let isFile = [".txt", ".proof"].contains { word.lowercased().hasSuffix($0) }
                guard request.file == nil, isFile else { return say("submit: \(error)") }
                request.file = word
            }
        }
        if request.file == nil, let deliver = seat?.deliver { return handIn(lab, through: deliver) }
        guard let lab else { return say(texts.noLab) }
        if request.file != nil || hasOptions || canWriteHandIn(of: lab) {
            return write(bestOf: lab, request)
        }
        let lines = handInLines(lab)
        say(lines: lines.isEmpty ? [texts.nothingIsKept] : lines)
    }

    /// Whether `submit` without a file name writes a hand-in file for `lab`. Otherwise `submit`
    /// only explains how to hand in.
    func canWriteHandIn(of lab: Lab) -> Bool {
        guard handInFolder != nil, store != nil, judge != nil, adviser.examAdvice(for: lab) == nil
        else { return false }
        return lab.name != progress.lab?.name || adviser.whyNoProof(state) == nil
    }

    /// The folder to which `submit` writes: the workspace, or else the folder in which the learner
    /// started Kubarium. The start folder is not offered while Kubarium types a solution, so that a
    /// lab cannot write files there.
    private var handInFolder: Workspace? {
        workspace ?? (isSkipping || state.playing.value ? nil : environment.startFolder)
    }

    /// Returns the owner of the open attempt if Kubarium now remembers a different learner's name.
    /// Returns nil if `lab` is not open, or if `request` chooses an attempt or a seed.
    private func otherOwner(of lab: Lab, _ request: Submission.Request) -> String? {
        guard let store, lab.name == progress.lab?.name, request.attempt == nil,
            request.seed == nil,
            let number = state.attempt.number
        else { return nil }
        let enrolled: String? = store.enrolment(with: core.plan.seed)?.learner
        guard let owner = enrolled ?? store.attempts(at: lab).owners[number] else { return nil }
        return Submitter(name: nil, in: store).differs(from: owner) ? owner : nil
    }

    /// Sends the best attempt at `lab` to the class.
    private func handIn(_ lab: Lab?, through deliver: (ClassSeat.Delivery) -> Void) {
        if let lab, environment.isOwnExam(lab, in: workbench.library) {
            return say(texts.ownExamIsPractice)
        }
        guard let lab, let judge,
            let best = store?.attempts(at: lab).best(
                of: lab, seed: participant.seed(for: lab), judge: adviser.verdicts.consulting(judge)
            )
        else { return deliver(.nothing(lab)) }
        deliver(.proof(best.handIn, isAsked: true))
        if let loss = best.loss { say(texts.lost(loss)) }
    }

    /// Writes the best attempt at `lab` into `handInFolder`.
    ///
    /// Without a workspace, the file gets its usual name, and a typed name only selects the
    /// extension `.txt` or `.proof`.
    private func write(bestOf lab: Lab, _ typed: Submission.Request) {
        let command = "submit " + argument(for: lab)
        let file = typed.file.map { " " + LabLibrary.quoted($0) }
        let outside = "kubarium " + command + (file ?? " FILE")
        guard let folder = handInFolder else {
            return say(lines: [texts.submitNeedsWorkspace, outside])
        }
        var request = typed
        if workspace == nil {
            // Save a continued attempt first, because the attempt has no owner until it is saved.
            if state.attempt.number == nil { save() }
            let given: String? = typed.name ?? environment.learner
            let learner: String? = given ?? otherOwner(of: lab, typed) ?? store?.learner
            let stem = HandIn.fileStem(lab: lab.name, learner: learner)
            request.file = typed.file.map(ConsoleTextFile.isWanted) == true ? stem + ".txt" : nil
        }
        let naming = workspace == nil && file != nil ? [texts.howToNameHandIn(outside)] : []
        do {
            let result = try handIn(
                lab, request, command: command + (file ?? ""), to: .workspace(folder))
            say(lines: result.lines + naming)
        } catch { say(lines: error.description.parts(between: "\n") + naming) }
    }

    /// Saves the session, and runs the `Submission` of `lab`. Returns its outcome and the lines to show.
    ///
    /// - Throws: If nothing can be handed in.
    func handIn(_ lab: Lab, _ request: Submission.Request, command: String, to folder: HandInFolder)
        throws(LabError) -> (outcome: Submission.Outcome, lines: [String])
    {
        guard let store, let judge else { throw LabError(texts.nothingIsKept) }
        save()
        var request = request
        let given: String? = request.name ?? environment.learner
        let owner = otherOwner(of: lab, request)
        request.name = given ?? owner
        var submission = Submission(
            of: lab, request, command: command, to: folder, from: store, workbench,
            judge: adviser.verdicts.consulting(judge))
        let isOpen = lab.name == progress.lab?.name
        // Use the session's personal seed only if the given name is the name from `--learner`.
        if given == environment.learner { submission.personalSeed = participant.ownSeed }
        submission.isInClass = participant.isInClass
        let isOwn = submission.submitter.mayOwn(seed: core.plan.seed)
        submission.openStep = isOpen && isOwn ? progress.step?.label : nil
        let outcome = try submission.run()
        return (outcome, outcome.lines(texts) + (isOpen ? saver.troubles(of: state) : []))
    }

    /// Returns the argument that selects `lab` in a command such as `kubarium submit 3`.
    func argument(for lab: Lab) -> String { workbench.library?.argument(for: lab) ?? lab.name }
}

extension Submission.Request {
    /// Parses the prompt's `arguments`. Returns the options and the remaining words, or nil if an
    /// option is unknown or lacks its value.
    fileprivate static func parse(_ arguments: [String]) -> (Self, [String])? {
        var request = Self()
        var words: [String] = []
        var rest = arguments[...]
        while let word = rest.popFirst() {
            guard word.hasPrefix("--") else {
                words.append(word)
                continue
            }
            guard let (option, value) = word.splitOnce("=") ?? rest.popFirst().map({ (word, $0) })
            else { return nil }
            switch option {
            case "--name": request.name = value
            case "--attempt" where Int(value) != nil: request.attempt = Int(value)
            case "--seed" where UInt64(value) != nil: request.seed = UInt64(value)
            default: return nil
            }
        }
        return (request, words)
    }
}
