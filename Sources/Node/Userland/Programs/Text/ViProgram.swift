import Editors
import Encoding
package import Machine
package import Simulation

/// A request to open a file in an editor on the learner's screen.
package struct EditRequest: Sendable {
    /// The editor's name as it was typed: `vi`, `vim`, `nano` or `edit`.
    package let program: String
    /// The file as typed, and its full path.
    package let name: String
    package let path: String
    /// The file's contents; nil for a new file.
    package let contents: [UInt8]?
    /// The editor commands from arguments such as `+5` and `-c`.
    package let commands: [String]
    /// The lines of the machine's `~/.vimrc`. Only Kubarium's built-in vi uses them.
    package let startup: [String]
    package let isReadOnly: Bool
    /// The editor's process, through which it reads other files.
    package let process: Process
    /// Whether the file is on the master. The terminal sets this property.
    package var isOnMaster = false
    /// Called by the editor for each file that it saves. The terminal sets this closure.
    package var save: @Sendable (_ path: String, _ contents: [UInt8]) -> Void = { _, _ in }

    /// The contents of a file on the editor's machine.
    package func read(_ name: String) -> [UInt8]? { try? process.readFile(name) }

    /// Whether the editor's user can write a file at `path`.
    package func canWrite(_ path: String) -> Bool {
        let files = process.files
        let folder = Path.parent(path)
        return files.isDirectory(folder) && !files.isDirectory(path)
            && (try? process.checkWrite(path)) != nil
            && (try? files.isReadOnly(files.exists(path) ? path : folder)) == false
    }
}

/// What an editor has saved.
package struct EditResult: Sendable {
    package var contents: [UInt8]
    /// The files saved with `:w OTHER`.
    package var otherFiles: [(path: String, contents: [UInt8])]

    package init(contents: [UInt8], otherFiles: [(path: String, contents: [UInt8])]) {
        self.contents = contents
        self.otherFiles = otherFiles
    }
}

/// A terminal at which the user can edit a file.
package protocol EditingTerminal: Terminal {
    /// Returns what the user saved, or nil if there is no screen. With `isShown`, also prints the text.
    func edit(_ request: EditRequest, isShown: Bool) async -> EditResult?
}

/// `vi` and `nano`: hand a file to the terminal's editor. Without a terminal, `vi` takes its keys from standard input.
///
/// If the command was typed at a login shell, the saved text is printed, to match the output shown in the labs.
/// Differs: in a transcript the lines after `vi FILE` are the file; at the prompt the learner's own `$EDITOR` comes first.
package struct ViProgram: Applet {
    package static let usage = "[-R] [-es] [+LINE] [-c COMMAND]... FILE"

    /// Creates the program.
    package init() {}

    package func main(_ call: Call) async throws -> Int32 {
        let words = call.arguments.flatMap {
            $0.hasPrefix("+") ? ["-c", $0 == "+" ? "$" : String($0.dropFirst())] : [$0]
        }
        // The accepted flags need no code: vi has no swap file (-n), and nano wraps no lines (-w).
        let options = try Options(words, table: call.name.hasPrefix("vi") ? "e E s n R c=" : "w c=")
        guard options.operands.count == 1 else {
            throw AppletFailure(
                "name one file; \(options.operands.isEmpty ? "a text without a name" : "a second file") is not supported by Kubarium"
            )
        }
        let name = options.operands[0]
        let process = call.process
        let path = process.resolve(name)
        let contents =
            call.files.exists(path)
            ? try call.attempt(name) { () throws(FileError) in try process.readFile(path) } : nil
        let startup =
            TypedWork.apart {
                call.files.text(
                    (process.environment["HOME"] ?? process.machine.user.home) + "/.vimrc")
            }.map { TextFile.lines($0).map(String.init) } ?? []
        let isScripted =
            call.name.hasPrefix("vi")
            && (process.streams.terminal == nil
                || options.all("c").contains { $0.contains(/(^|\|) *(w?q|x)a?!? *$/) })
        guard !isScripted else { return try await script(name, contents, startup, call, options) }

        let request = EditRequest(
            program: call.name, name: name, path: path, contents: contents,
            commands: options.all("c"), startup: startup, isReadOnly: options.has("R"),
            process: process)
        // A login shell's name begins with a dash.
        let wasTyped =
            process.machine.processes[process.parent]?.process.arguments.first?.hasPrefix("-")
            ?? false
        guard
            let result = await (process.streams.terminal as? any EditingTerminal)?.edit(
                request, isShown: wasTyped)
        else {
            let advice =
                wasTyped || process.machine.isContainer
                ? "write the file with: cat > \(name) <<'EOF'"
                : "name an editor that needs none, as in EDITOR='sed -i s/old/new/'"
            throw AppletFailure("there is no screen to edit on; \(advice)")
        }
        let new = result.contents
        for (path, contents) in result.otherFiles { try call.replace(path, with: contents) }
        if new != contents ?? [] { try call.replace(name, with: new) }
        if wasTyped { try await call.write(new) }
        return 0
    }

    /// Runs vi without a screen. The first error ends the run, because nobody could react to it.
    private func script(
        _ name: String, _ contents: [UInt8]?, _ startup: [String], _ call: Call, _ options: Options
    ) async throws -> Int32 {
        let files = Vi.Files(read: { try? call.process.readFile($0) }) { name, bytes in
            do { try call.replace(name, with: bytes) } catch {
                return
                    "E212: Can't open file for writing: \((error as? AppletFailure)?.message ?? name)"
            }
            return nil
        }
        let vi = Vi(name, contents: contents, files: files)
        let isEx = options.last(of: "e", "E") != nil
        let input = call.process.streams.terminal == nil ? try await call.text(of: "-") : ""
        for command in isEx ? ["$"] : startup { vi.run(command: command) }
        for command in (options.has("R") ? ["set ro"] : []) + options.all("c")
            + (isEx ? TextFile.lines(input).map(String.init) : []) where vi.exitCode == nil
        {
            vi.run(command: command)
            if vi.hasFailed { throw AppletFailure(vi.message) }
        }
        for key in Key.all(in: isEx ? "" : input) where vi.exitCode == nil {
            vi.press(key)
            if vi.hasFailed { throw AppletFailure(vi.message) }
            try await call.process.work.count(steps: 1)
        }
        guard let code = vi.exitCode else {
            throw AppletFailure(
                #"the keys ended before :wq; try: printf ':%%s/old/new/\n:wq\n' | vi FILE"#)
        }
        return code
    }
}
