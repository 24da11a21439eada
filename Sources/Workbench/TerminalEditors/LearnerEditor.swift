import HostTerminal
package import Interaction
package import Labs
import Platform
package import Userland
import Machine
import Foundation
package import Session
import UserFiles
import Simulation

/// The editor for a file of a simulated machine: the learner's own, if there is one.
///
/// A file in the master's home is edited in the workspace folder, so that the editor finds neighboring files. Any other
/// file, or a file whose name is already taken in that folder, is edited as an `EditorCopy`. Each save takes effect
/// immediately, regardless of how the editor exits.
package struct LearnerEditor: Sendable {
    package let workspace: Workspace?
    package let texts: Texts
    /// The variables that choose the editor.
    package var environment = ProcessInfo.processInfo.environment
    /// Receives saved text that cannot be written to the simulated machine.
    var trash = Trash.standard

    package init(workspace: Workspace?, texts: Texts) {
        self.workspace = workspace
        self.texts = texts
    }

    /// Returns the command line of the editor for `word`, or nil if none is installed. `nano` opens nano. Any other
    /// word opens `$VISUAL`, `$EDITOR` or vi. An empty variable is treated as unset.
    static func choose(
        _ word: String, environment: [String: String], isInstalled: (String) -> Bool
    ) -> String? {
        if word == "nano" { return isInstalled(word) ? word : nil }
        for name in ["VISUAL", "EDITOR"] {
            if let editor = environment[name], editor.contains(where: { $0 != " " }) {
                return editor
            }
        }
        return (word == "vim" ? ["vim", "vi"] : ["vi", "vim"]).first(where: isInstalled)
    }

    /// Runs the learner's own editor, if it is installed and can handle `request`.
    package func edit(_ request: EditRequest) -> InteractiveSession.OwnEditorResult {
        let choice = Self.choose(request.program, environment: environment) { name in
            (environment["PATH"] ?? "").split(separator: ":").contains { folder in
                FileManager.default.isExecutableFile(atPath: "\(folder)/\(name)")
            }
        }
        guard let editor = choice else { return .useBuiltIn() }
        // The machine's ~/.vimrc could run commands in a real editor, so only Kubarium's vi reads it.
        if request.program.hasPrefix("vi"), !request.startup.isEmpty { return .useBuiltIn() }
        // Of the `-c` commands, only a line number is passed to a real editor. Other commands could reach real files.
        let line = request.commands.compactMap { UInt32($0) }.last.map { " +\($0)" } ?? ""
        guard request.commands.count <= (line.isEmpty ? 0 : 1), !request.isReadOnly else {
            return .useBuiltIn()
        }
        let takesLine = ["vi", "vim", "nvim", "nano", "emacs"].contains(Path.name(editor))
        let (new, status) = edit(request, with: editor + (takesLine ? line : ""))
        let old = request.contents ?? []
        if status == 0 { return .saved(new) }
        if new == old {
            if [126, 127].contains(status) { return .useBuiltIn(missing: editor) }
            Screen.say(texts.editorFailed(editor, status))
            return .saved(old)
        }
        guard request.isOfKubectlEdit else {
            Screen.say(texts.editorFailedAfterWrite(editor, status))
            return .saved(new)
        }
        // As with the real kubectl, `:cq` cancels the edit.
        setAside(
            new, of: request.path, cause: "kubectl edit",
            saying: texts.editCancelled(editor, status))
        return .saved(old)
    }

    /// Puts text that was saved but not applied into the trash. If that fails, prints the text.
    private func setAside(_ saved: [UInt8], of path: String, cause: String, saying reason: String) {
        var keeper = FileKeeper(cause: cause, trash: trash)
        guard (try? keeper.keep(saved, ofSimulated: path)) == nil else {
            return Screen.say(texts.inTrash(because: reason))
        }
        Screen.say(texts.notInTrash(because: reason))
        Screen.show(String(decoding: saved, as: UTF8.self) + "\n")
    }

    /// Runs `editor` on the file. Each save takes effect immediately.
    private func edit(_ request: EditRequest, with editor: String) -> (
        contents: [UInt8], status: Int32
    ) {
        let contents = request.contents ?? []
        if request.isOnMaster, let workspace, let name = workspace.name(of: request.path),
            let file = workspace.prepareForEditor(name, contents)
        {
            var saved = contents
            let status = Self.run(editor, on: file) { _ in
                guard let new = workspace.contents(of: name), new != saved else { return }
                saved = new
                request.save(request.path, new)
            }
            return (saved, status)
        }
        guard let copy = EditorCopy(request) else { return (contents, 1) }
        let status = Self.run(editor, on: copy.path) { isLast in
            guard isLast else { return copy.takeWrites() }
            for (path, saved) in copy.close() {
                let cause = "\(request.program) \(request.name)"
                setAside(saved, of: path, cause: cause, saying: texts.fileNotKept(path))
            }
        }
        return (copy.contents, status)
    }

    /// Runs the command line `editor` on `file`, in the file's folder, and returns the exit code.
    ///
    /// `look` is called often while the editor runs. It is called once with `isLast` when the
    /// editor exits, even if the terminal was closed.
    private static func run(_ editor: String, on file: String, look: (_ isLast: Bool) -> Void)
        -> Int32
    {
        let script = "cd \"${1%/*}/\" && exec \(editor) \"$1\""
        return KeyboardSignals.lending {
            defer { look(true) }
            // Reset the signals that the prompt ignores, or the editor would ignore them, too.
            let child = Spawn.inOwnGroup(
                ["/bin/sh", "-c", script, "sh", file],
                environment: ProcessInfo.processInfo.environment,
                resetting: [SIGQUIT, SIGHUP, SIGTERM])
            guard let child else { return 127 }
            var status: Int32 = 0
            while case let ended = waitpid(child, &status, WNOHANG), ended != child {
                if ended < 0 && errno != EINTR || KeyboardSignals.isEnding { return 1 }
                usleep(UInt32(Defaults.editorPoll.nanoseconds / 1000))
                look(false)
            }
            return status & 0x7f == 0 ? (status >> 8) & 0xff : 128 + (status & 0x7f)
        }
    }
}

extension EditRequest {
    /// Whether the file is the temporary one of `kubectl edit`.
    fileprivate var isOfKubectlEdit: Bool { Path.name(path).hasPrefix("kubectl-edit-") }
}
