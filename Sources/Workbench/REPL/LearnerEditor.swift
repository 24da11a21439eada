import Userland
import Machine
import Foundation
import Session

/// The editor for a file of a simulated machine: the learner's own, or else Kubarium's vi or nano.
///
/// A file of the master's home is edited where the workspace folder mirrors it, so that the
/// editor finds its neighbours. Any other, and one in whose place the folder has another file, is
/// edited as a copy in a private folder that is gone afterwards.
struct LearnerEditor: Sendable {
    let workspace: Workspace?
    let texts: PromptTexts
    /// False in a class: a real editor would give the learner a shell on the teacher's machine.
    let mayStartPrograms: Bool

    init(workspace: Workspace?, texts: PromptTexts, mayStartPrograms: Bool) {
        (self.workspace, self.texts, self.mayStartPrograms) = (workspace, texts, mayStartPrograms)
    }

    /// The editor to open for a typed command.
    enum Choice: Equatable {
        /// A command line of the learner's own machine.
        case program(String)
        /// Kubarium's own.
        case vi, nano
    }

    /// `nano` is nano. The others are `$VISUAL`, `$EDITOR` or vi; empty variables count as unset.
    static func choose(
        _ word: String, environment: [String: String], isInstalled: (String) -> Bool
    ) -> Choice {
        if word == "nano" { return isInstalled(word) ? .program(word) : .nano }
        for name in ["VISUAL", "EDITOR"] {
            if let editor = environment[name], editor.contains(where: { $0 != " " }) {
                return .program(editor)
            }
        }
        let found = (word == "vim" ? ["vim", "vi"] : ["vi", "vim"]).first(where: isInstalled)
        return found.map { .program($0) } ?? .vi
    }

    /// The new contents of the file; nil if there is no screen to edit on.
    func edit(_ request: EditRequest) -> [UInt8]? {
        let environment = mayStartPrograms ? ProcessInfo.processInfo.environment : [:]
        let choice = Self.choose(request.program, environment: environment) { name in
            (environment["PATH"] ?? "").split(separator: ":").contains { folder in
                FileManager.default.isExecutableFile(atPath: "\(folder)/\(name)")
            }
        }
        guard case .program(let editor) = choice else { return editWithOwn(request) }
        // Of `-c` only a line's number goes to the learner's machine: other commands could reach its files.
        let line = request.commands.compactMap { UInt32($0) }.last.map { " +\($0)" } ?? ""
        guard request.commands.count <= (line.isEmpty ? 0 : 1), !request.isReadOnly else {
            return editWithOwn(request)
        }
        let takesLine = ["vi", "vim", "nvim", "nano", "emacs"].contains(Path.name(editor))
        switch edit(request, with: editor + (takesLine ? line : "")) {
        case .left(let new): return new
        case .failed(126), .failed(127): return editWithOwn(request, missing: editor)
        case .failed(let status):
            Screen.show("## \(texts.editorFailed(editor, status))\n")
            return request.contents ?? []
        }
    }

    private func editWithOwn(_ request: EditRequest, missing: String? = nil) -> [UInt8]? {
        let new =
            request.program == "nano" || request.program == "edit"
            ? SmallEditor.edit(request, texts, note: missing.map(texts.notInstalled))
            : ViScreen.edit(request, note: texts.viHelp)
        if new == nil { Screen.show("## \(texts.noScreen(request.program))\n") }
        return new
    }

    private enum Outcome {
        case left([UInt8])
        /// With the exit code, or with 1 if the file could not be handed over.
        case failed(Int32)
    }

    private func edit(_ request: EditRequest, with editor: String) -> Outcome {
        let (path, contents) = (request.path, request.contents ?? [])
        guard request.isOnMaster, let workspace, let name = workspace.name(of: path),
            let file = workspace.prepareForEditor(name, contents)
        else { return editCopy(request, with: editor) }
        let status = Self.run(editor, on: file)
        guard status == 0 else { return .failed(status) }
        return workspace.contents(of: name).map { .left($0) } ?? .failed(1)
    }

    private func editCopy(
        _ request: EditRequest, with editor: String
    ) -> Outcome {
        let (path, contents) = (request.path, request.contents ?? [])
        let manager = FileManager.default
        var template = Array((manager.temporaryDirectory.path + "/kubarium-XXXXXX").utf8CString)
        guard mkdtemp(&template) != nil else { return .failed(1) }
        let folder = String(
            decoding: template.dropLast().map { UInt8(bitPattern: $0) }, as: UTF8.self)
        defer { try? manager.removeItem(atPath: folder) }
        let base = path.split(separator: "/").last.map(String.init) ?? "file"
        let file = URL(fileURLWithPath: folder).appendingPathComponent(base)
        do {
            try Data(contents).write(to: file)
            let status = Self.run(editor, on: file.path)
            let others = try manager.contentsOfDirectory(atPath: folder).filter {
                $0 != base && !$0.hasPrefix(".") && !$0.hasSuffix("~")
            }
            for name in others.sorted() {
                let (other, saved) = (
                    Path.join(Path.parent(path), name),
                    manager.contents(atPath: folder + "/" + name)
                )
                // The editor has not seen the machine's other files, so it could not ask before replacing one.
                guard let saved, request.canWrite(other), request.read(other) == nil else {
                    Screen.show("## \(texts.fileNotKept(other))\n")
                    continue
                }
                request.save(other, Array(saved))
            }
            return status == 0 ? .left(Array(try Data(contentsOf: file))) : .failed(status)
        } catch { return .failed(1) }
    }

    /// Runs a command line on a file, in the file's folder; gives the exit code.
    private static func run(_ editor: String, on file: String) -> Int32 {
        let script = "cd \"${1%/*}/\" && exec \(editor) \"$1\""
        let texts: [String] = ["/bin/sh", "-c", script, "sh", file]
        let words: [UnsafeMutablePointer<CChar>?] = texts.map { strdup($0) } + [nil]
        defer { for word in words { free(word) } }
        let settings = ProcessInfo.processInfo.environment.map { "\($0.key)=\($0.value)" }
        let environment: [UnsafeMutablePointer<CChar>?] = settings.map { strdup($0) } + [nil]
        defer { for entry in environment { free(entry) } }
        // What we ignore at the prompt would stay ignored in the program.
        var attributes = posix_spawnattr_t()
        posix_spawnattr_init(&attributes)
        defer { posix_spawnattr_destroy(&attributes) }
        var signals = sigset_t()
        sigemptyset(&signals)
        sigaddset(&signals, SIGQUIT)
        posix_spawnattr_setsigdefault(&attributes, &signals)
        posix_spawnattr_setflags(&attributes, Int16(POSIX_SPAWN_SETSIGDEF))
        return KeyboardSignals.lending {
            var child: pid_t = 0
            // It stays in our process group: another could not read from the terminal.
            guard posix_spawn(&child, "/bin/sh", nil, &attributes, words, environment) == 0 else {
                return 127
            }
            var status: Int32 = 0
            while waitpid(child, &status, 0) < 0 { if errno != EINTR { return 1 } }
            return status & 0x7f == 0 ? (status >> 8) & 0xff : 128 + (status & 0x7f)
        }
    }
}
