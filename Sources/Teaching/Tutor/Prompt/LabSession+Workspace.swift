import Labs
import Machine
import Session

/// The workspace folder, and the lab's files beside the learner's own.
extension LabSession {
    /// Where a lab's file lies if the workspace has another of its name. It is never mirrored.
    private static let labCopies = ".lab"

    /// Connects a session that has just been replayed with the workspace folder.
    ///
    /// The replay has repeated operations that the folder has already seen; they are dropped.
    func attachWorkspace(remembering memory: Mirror.Memory?) {
        _ = (session.home.takeOperations(), session.home.takeHiddenChange())
        var mirror = workspace.map { Mirror($0, memory: memory) }
        if memory == nil { mirror?.recall(session.inputLog) }
        state.mirror = mirror
    }

    /// Gives a session that goes on the folder as it is now.
    func resumeWorkspace(remembering memory: Mirror.Memory?) {
        attachWorkspace(remembering: memory)
        dropPlaceholders()
        takeFilesIn()
        // Files that were made without this folder have never been removed from it.
        if state.mirror?.isOfSameFolder(as: memory) == false {
            offerToWorkspace(session.home.learnersTopNames)
        }
        layOutLabFiles(missingToo: false)
    }

    /// Creates in the folder those of the home's `names` that it lacks.
    func offerToWorkspace(_ names: [String]) {
        let files = session.master.files
        withMirror { $0.offer(names, from: files) }
    }

    /// Removes the files of which a saved session has only the size; the folder brings them again.
    func dropPlaceholders() {
        for path in session.home.pathsWithoutContent { feed(.outside(path: path, .absent), to: "") }
    }

    /// Does in the folder what commands have done in the home.
    func giveFilesOut(cause: String? = nil) {
        let (operations, files) = (session.home.takeOperations(), session.master.files)
        let (cause, labFiles) = (cause ?? commands.last ?? "", progress.lab?.files ?? [:])
        withMirror { mirror in
            guard isSkipping else { return mirror.carryOut(operations, from: files, cause: cause) }
            mirror.carryOutSolution(operations, from: files, labFiles: labFiles)
        }
    }

    /// Brings what has changed in the folder to the master.
    func takeFilesIn() {
        giveFilesOut()
        withMirror { mirror in
            if session.home.takeHiddenChange() { mirror.expectHiddenScript() }
            mirror.takeIn(to: session.master.files) { feed(.outside(path: $0, $1), to: "") }
        }
    }

    /// Runs `body` if there is a workspace, and says the mirror's notes.
    func withMirror(_ body: (inout Mirror) -> Void) {
        guard var mirror = state.mirror.take() else { return }
        mirror.said = kept.said
        body(&mirror)
        for note in mirror.takeNotes() { say(note) }
        (state.mirror, kept.said) = (mirror, mirror.said)
    }

    /// Puts the open lab's files into the home, and so into the workspace, unless it is a course's.
    ///
    /// A file of the learner's comes before the lab's. One that another lab has left unchanged under
    /// the same name does not.
    func layOutLabFiles(missingToo: Bool) {
        guard let lab = progress.lab else { return }
        if lab.course != nil, workspace != nil, missingToo { say(texts.filesStayInHome) }
        for (name, contents) in lab.files.sorted(by: { $0.key < $1.key }) {
            let path = Workspace.path(of: name)
            guard let present = session.home.contents(of: name) else {
                if missingToo, !session.master.files.exists(path) {
                    feed(.labFile(path: path, contents: contents), to: "")
                }
                continue
            }
            if present == contents || workspace == nil { continue }
            if lab.course == nil,
                let other = readableLabs.first(where: { $0.files[name] == present })
            {
                feed(.labFile(path: path, contents: contents), to: "")
                say(texts.labFileReplaced(name, of: other))
            } else if missingToo {
                say(texts.ownFileStays(name, labs: layAside(contents, as: name)))
            }
        }
        giveFilesOut(cause: "lab \(lab.label)")
    }

    /// Gives the home the lab's files that are new or changed since `recording` got them. A file that the learner
    /// has changed stays.
    func renewLabFiles(since recording: SessionRecording) {
        guard let lab = progress.lab else { return }
        var earlier: [String: [UInt8]] = [:]
        for case .labFile(let path, let contents) in recording.entries.map(\.input) {
            earlier[path] = contents
        }
        for (name, contents) in lab.files.sorted(by: { $0.key < $1.key }) {
            let (path, present) = (Workspace.path(of: name), session.home.contents(of: name))
            let given = [path, Workspace.path(of: "\(Self.labCopies)/\(name)")].map { earlier[$0] }
            if present == contents || given.contains(contents) { continue }
            if present == earlier[path] {
                feed(.labFile(path: path, contents: contents), to: "")
                say(texts.labFileRenewed(name))
            } else if earlier[path] == nil {
                say(texts.ownFileStays(name, labs: layAside(contents, as: name)))
            } else {
                say(texts.labFileChanged(name, new: layAside(contents, as: name)))
            }
        }
        giveFilesOut(cause: "lab \(lab.label)")
    }

    /// Puts a lab's file among `labCopies`, and returns its name there.
    private func layAside(_ contents: [UInt8], as name: String) -> String {
        let copy = "\(Self.labCopies)/\(name)"
        if session.home.contents(of: copy) != contents {
            feed(.labFile(path: Workspace.path(of: copy), contents: contents), to: "")
        }
        return copy
    }
}
