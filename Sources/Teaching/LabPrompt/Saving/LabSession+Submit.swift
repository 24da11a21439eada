import Encoding
import Labs
import SavedWork
import Session
import Simulation
import Tutor

/// Implements the command `submit`, and builds the hand-in file for both `submit` and the web
/// page's download.
extension LabSession {
    /// The text of a hand-in file, and the messages that tell the learner how many points the file
    /// earns.
    struct HandInContents {
        let text: String
        let notes: [String]
    }

    /// Carries out `submit [N] [FILE]`.
    ///
    /// In a class, the best attempt goes to the teacher. Elsewhere it goes into a file.
    package func submit(_ word: String? = nil, to typedFile: String? = nil) {
        var lab = progress.lab
        var file = typedFile
        if let word, let library = workbench.library {
            do { lab = try library.lab(word) } catch {
                let isFile = [".txt", ".proof"].contains { word.lowercased().hasSuffix($0) }
                guard file == nil, isFile else { return say("submit: \(error)") }
                file = word
            }
        }
        if file == nil, let deliver = seat?.deliver { return handIn(lab, through: deliver) }
        guard let lab else { return say(texts.noLab) }
        if file != nil || canWriteHandIn(of: lab) { return write(bestOf: lab, to: file) }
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

    /// Returns the name of the hand-in file. With a workspace, the name that the learner `typed` is
    /// used. Without a workspace, the standard name is used, and `typed` only selects the extension
    /// `.txt` or `.proof`.
    private func fileName(for lab: Lab, typed: String?) -> String {
        if let typed, workspace != nil { return typed }
        let usual = HandIn.fileName(lab: lab.name, learner: store?.learner)
        let isText = typed.map(ConsoleTextFile.isWanted) == true
        return isText ? usual.droppingSuffix(".proof") + ".txt" : usual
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

    /// Writes the best attempt at `lab` into `handInFolder`. An earlier hand-in with the same name goes to the trash.
    private func write(bestOf lab: Lab, to typed: String?) {
        let command =
            "kubarium submit \(argument(for: lab)) \(typed.map(LabLibrary.quoted) ?? "FILE")"
        guard let folder = handInFolder else {
            return say(lines: [texts.submitNeedsWorkspace, command])
        }
        let naming = workspace == nil ? [texts.howToNameHandIn(command)] : []
        let file = fileName(for: lab, typed: typed)
        do {
            let contents = try bestHandIn(of: lab, forFile: file)
            if let problem = folder.save(Array(contents.text.utf8), as: file, by: "submit") {
                return say(lines: [problem] + naming)
            }
            let path = folder.realPath(of: file).withoutControlCharacters
            let unnamed = store?.learner == nil ? [texts.nameTheProof(argument(for: lab))] : []
            say(
                lines: [texts.handIn(path)] + (typed == nil ? [] : naming) + contents.notes
                    + unnamed)
        } catch { say(error.description) }
    }

    /// Grades the attempts at `lab`, and returns the best attempt in the format that the name
    /// `file` calls for.
    ///
    /// - Throws: If no attempt can be handed in.
    func bestHandIn(of lab: Lab, forFile file: String) throws(LabError) -> HandInContents {
        guard let store, let judge else { throw LabError(texts.nothingIsKept) }
        save()
        let attempts = store.attempts(at: lab)
        let usualSeed = participant.ownSeed == nil ? attempts.seeds(of: lab).first : nil
        let seed = usualSeed ?? participant.seed(for: lab)
        guard
            let (best, loss) = attempts.best(
                of: lab, seed: seed, judge: adviser.verdicts.consulting(judge))
        else {
            throw LabError(texts.noProofYet(argument(for: lab), doneSteps: book.doneSteps(of: lab)))
        }
        var notes: [String] = []
        if lab.name == progress.lab?.name {
            if best.points < lab.points, let step = progress.step {
                notes.append(texts.stepOpen(step.label))
            }
            notes += saver.troubles(of: state)
        }
        if !participant.isInClass, let taken = best.attempt,
            let latest = attempts.laterAttempt(than: best)
        {
            let command = "kubarium submit \(argument(for: lab))"
            notes.append(texts.tookEarlierAttempt(taken, not: latest, command: command))
        }
        if let loss { notes.append(texts.lost(loss)) }
        if let condition = adviser.condition(of: lab, seed: best.seed) { notes.append(condition) }
        notes.append(texts.teacherSees(best.points, in: lab))
        let files = best.files(workbench.migrator)
        if !files.isEmpty { notes.append(texts.holdsFiles(files)) }
        return HandInContents(
            text: best.contents(ofFile: file, learner: store.learner, workbench), notes: notes)
    }

    /// Returns the argument that selects `lab` in a command such as `kubarium submit 3`.
    private func argument(for lab: Lab) -> String {
        workbench.library?.argument(for: lab) ?? lab.name
    }
}
