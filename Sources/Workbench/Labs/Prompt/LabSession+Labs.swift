import Cluster
import Session
import Simulation

/// Switching between labs. Each lab gets a fresh cluster, so that earlier work cannot interfere.
///
/// ```
/// free session ──lab 3──▶ lab 3 ──lab 4──▶ lab 4
///      ▲   set aside                          │
///      └──────────────── exit ────────────────┘
/// ```
extension LabSession {
    /// Opens the lab that `word` names. A session of it that was kept goes on if the learner says so.
    package func open(_ word: String) {
        guard let library = workbench.library else { return say("## \(texts.noLab)\n") }
        let lab: Lab
        do throws(LabError) { lab = try library.lab(word) } catch {
            return say("## lab: \(error)\n")
        }
        // In the first release a lab was opened in the cluster at hand.
        if isReplaying { return plan.release == 1 ? begin(lab) : () }
        if lab.name == progress.lab?.name, progress.step != nil { return showTask() }
        let isFree = aside == nil && progress.lab == nil
        do throws(ClusterError) {
            let before = try sitDown(at: recording(for: lab))
            if isFree { aside = before }
        } catch { return say("## \(texts.cannotRebuild(error.description))\n") }
        if goesOn {
            say("## \(texts.wentOn(commands.count))\n")
            showTask()
        } else {
            say(open(lab))
        }
    }

    /// The kept session of a lab, if the learner wants to go on with it; else a new one.
    private func recording(for lab: Lab) -> SessionRecording {
        if let store, store.hasSession(of: lab), let kept = try? store.session(of: lab),
            ask?(texts.goOn) ?? false
        {
            return kept
        }
        return SessionRecording(
            seed: lab.seed, etcdMembers: lab.etcdMembers, pace: session.control.pace)
    }

    /// The session that was set aside comes back when the lab's shell has ended.
    func comeBack() {
        guard let stay = aside else { return }
        aside = nil
        goBack(to: stay)
        say("## \(texts.ownClusterAgain)\n")
    }

    /// What to do now: title, place in the lab, the text of the open step.
    package func showTask() {
        guard progress.lab != nil else { return say("## \(texts.noLab)\n") }
        say(progress.taskText(texts, in: SessionConsole(session)))
    }

    /// What to say when a lab is done: where to go from here.
    var nextLab: String {
        let labs = isReplaying ? [] : (try? workbench.library?.labs()) ?? []
        let next = labs.first { $0.number > progress.lab?.number ?? .max }
        var text = next.map { "## \(texts.nextLab($0))\n" } ?? ""
        if aside != nil { text += "## \(texts.exitBringsBack)\n" }
        return text
    }

    /// Opens the lab behind the open one; without one, the first that is not done.
    func openNext() {
        let labs = (try? workbench.library?.labs()) ?? []
        let next =
            progress.lab.map { lab in labs.first { $0.number > lab.number } }
            ?? labs.first { lab in lab.steps.contains { book.mark($0, of: lab) == nil } }
        guard let next else { return say("## \(texts.noNextLab)\n") }
        open(next.name)
    }
}
