import Labs
import Machine
import Session
import Tutor

/// Synchronizes the master's home directory with the workspace, which is a real folder on the
/// learner's computer. Also adds the lab's files without overwriting the learner's files.
///
/// All changes to the home directory go through `feed`, so that the recording contains each change.
struct WorkspaceSync {
    /// A folder in the master's home directory. A lab's file goes there if the learner already has
    /// a workspace file of the same name. The folder is not copied to the workspace.
    private static let labCopies = ".lab"

    let state: SessionState
    let workspace: Workspace?
    let output: SessionOutput
    /// Whether `skip` is typing a solution. The files that a solution writes must not overwrite the
    /// learner's files.
    let isSkipping: Bool
    /// Passes an input to the session, which records the input.
    let feed: (SessionInput) -> Void

    private var session: LearnerSession { state.core.session }
    private var progress: LabProgress { state.progress }
    private var texts: Texts { state.core.texts }

    /// Connects a session that has just been replayed with the workspace folder.
    ///
    /// The file operations of the replay are not repeated in the folder, because the original
    /// session already applied them there.
    func attach(remembering memory: Mirror.Memory?) {
        _ = session.home.takeOperations()
        _ = session.home.takeHiddenChange()
        var mirror = workspace.map { Mirror($0, memory: memory) }
        if memory == nil { mirror?.recall(session.inputLog) }
        state.mirror = mirror
    }

    /// Connects a continued session with the workspace folder, and copies the folder's current
    /// files to the master's home directory.
    func resume(remembering memory: Mirror.Memory?) {
        attach(remembering: memory)
        dropPlaceholders()
        takeFilesIn()
        // The attempt was saved with a different workspace or with no workspace, so copy the
        // attempt's files to this workspace.
        if state.mirror?.isOfSameFolder(as: memory) == false {
            offer(session.home.learnersTopNames)
        }
        layOutLabFiles(missingToo: false)
    }

    /// Connects a rewound session with the workspace folder. After `undo`, the command's changes
    /// are also reverted in the folder.
    func rewind(_ files: Rewind.Files) {
        attach(remembering: files.mirror)
        // Find the files whose content is unknown. A saved session stores a workspace file's
        // content only if a command has read the file.
        let unknown = Set(session.home.pathsWithoutContent.compactMap(Workspace.name))
        dropPlaceholders()
        let changed = Set(files.changed)
        let spared = files.spared.union(unknown)
        let home = session.master.files
        var left: [String] = []
        withMirror { mirror in
            if let undone = files.undone {
                mirror.takeBack(
                    files.changed, sparing: spared, from: home, cause: "undo: \(undone)")
                left = changed.intersection(files.spared).sorted()
            } else {
                left = mirror.offer(files.changed.filter { !unknown.contains($0) }, from: home)
            }
        }
        let lost = unknown.subtracting(files.spared).filter {
            Mirror.lineage(of: $0).contains(where: changed.contains)
        }
        if !lost.isEmpty { output.say(texts.onlyInTrash(Mirror.list(lost.sorted()))) }
        if !left.isEmpty { output.say(texts.workspaceKeeps(Mirror.list(left))) }
        takeFilesIn()
        if files.undone == nil, progress.stepIndex == 0 { layOutLabFiles(missingToo: true) }
    }

    /// Copies the named files from the master's home directory to the workspace folder. A file that
    /// already exists in the folder is not overwritten.
    func offer(_ names: [String]) {
        let files = session.master.files
        withMirror { $0.offer(names, from: files) }
    }

    /// Removes the files for which the saved session stored only a size and no content. The next
    /// synchronization copies those files from the workspace folder again.
    private func dropPlaceholders() {
        for path in session.home.pathsWithoutContent { feed(.outside(path: path, .absent)) }
    }

    /// Applies to the workspace folder the file changes that commands have made in the master's
    /// home directory.
    func giveFilesOut(cause: String? = nil) {
        let operations = session.home.takeOperations()
        let files = session.master.files
        let cause = cause ?? state.core.follower.marks.last?.text ?? ""
        let labFiles = progress.lab?.files ?? [:]
        withMirror { mirror in
            guard isSkipping else { return mirror.carryOut(operations, from: files, cause: cause) }
            mirror.carryOutSolution(operations, from: files, labFiles: labFiles)
        }
    }

    /// Copies the changes in the workspace folder to the master's home. `named` lists the files
    /// that appear in the next command.
    func takeFilesIn(named: Set<String> = []) {
        giveFilesOut()
        withMirror { mirror in
            if session.home.takeHiddenChange() { mirror.expectHiddenScript() }
            mirror.takeIn(to: session.master.files, named: named) {
                feed(.outside(path: $0, $1))
            }
        }
    }

    /// Calls `body` with the `Mirror` that synchronizes the workspace, and shows any messages from
    /// the mirror. Does nothing if the session has no workspace.
    private func withMirror(_ body: (inout Mirror) -> Void) {
        guard var mirror = state.mirror.take() else { return }
        mirror.said = output.said
        body(&mirror)
        for note in mirror.takeNotes() { output.say(note) }
        state.mirror = mirror
        output.said = mirror.said
    }

    /// Puts the open lab's files into the master's home directory. The files also appear in the
    /// workspace, unless the lab belongs to an installed course.
    ///
    /// An existing file of the same name is replaced only if it is an unedited file of another lab.
    ///
    /// - Parameter missingToo: Whether to create the lab's files that do not exist yet.
    func layOutLabFiles(missingToo: Bool) {
        guard let lab = progress.lab else { return }
        if lab.course != nil, workspace != nil, missingToo { output.say(texts.filesStayInHome) }
        for (name, contents) in lab.files.sorted(by: { $0.key < $1.key }) {
            let path = Workspace.path(of: name)
            guard let present = session.home.contents(of: name) else {
                if missingToo, !session.master.files.exists(path) {
                    feed(.labFile(path: path, contents: contents))
                }
                continue
            }
            if present == contents || workspace == nil { continue }
            if lab.course == nil,
                let other = state.core.workbench.readableLabs.first(where: {
                    $0.files[name] == present
                })
            {
                feed(.labFile(path: path, contents: contents))
                output.say(texts.labFileReplaced(name, of: other))
            } else if missingToo {
                output.say(texts.ownFileStays(name, labs: layAside(contents, as: name)))
            }
        }
        giveFilesOut(cause: "lab \(lab.label)")
    }

    /// Installs the files that the lab's author has added or changed since `recording` was made. A
    /// file that the learner has edited is kept.
    func renewLabFiles(since recording: SessionRecording) {
        guard let lab = progress.lab else { return }
        var earlier: [String: [UInt8]] = [:]
        for case .labFile(let path, let contents) in recording.entries.map(\.input) {
            earlier[path] = contents
        }
        for (name, contents) in lab.files.sorted(by: { $0.key < $1.key }) {
            let path = Workspace.path(of: name)
            let present = session.home.contents(of: name)
            let given = [path, Workspace.path(of: "\(Self.labCopies)/\(name)")].map { earlier[$0] }
            if present == contents || given.contains(contents) { continue }
            if present == earlier[path] {
                feed(.labFile(path: path, contents: contents))
                output.say(texts.labFileRenewed(name))
            } else if earlier[path] == nil {
                output.say(texts.ownFileStays(name, labs: layAside(contents, as: name)))
            } else {
                output.say(texts.labFileChanged(name, new: layAside(contents, as: name)))
            }
        }
        giveFilesOut(cause: "lab \(lab.label)")
    }

    /// Writes a lab's file into the folder `labCopies`, and returns its path relative to the home.
    private func layAside(_ contents: [UInt8], as name: String) -> String {
        let copy = "\(Self.labCopies)/\(name)"
        if session.home.contents(of: copy) != contents {
            feed(.labFile(path: Workspace.path(of: copy), contents: contents))
        }
        return copy
    }
}
