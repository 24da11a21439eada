import Digests
import Encoding
import Races
import UserFiles

/// Runs programs from the workspace folder, if the learner has allowed them with `--allow-program`.
///
/// A program's `name` is its path below the workspace folder.
package final class ComputerPrograms {
    private let workspace: Workspace
    private let allowed: Set<String>
    /// Returns whether Ctrl-C has been pressed.
    private let isInterrupted: () -> Bool
    /// The processes of long-running programs, by program name. Such a program prints one line for each input.
    private var living: [String: any RunningProgram] = [:]

    /// Allows files and folders, which need not exist yet. Each path is relative to the workspace or current folder.
    ///
    /// - Throws: If a path is outside the workspace, or names a script that runs in the simulation.
    package init(
        allowing paths: [String], in workspace: Workspace, isInterrupted: @escaping () -> Bool
    ) throws(Workspace.Failure) {
        let root = workspace.realPath(of: "")
        var allowed: Set<String> = []
        for path in paths {
            guard !LearnerPrograms.isScript(path) else {
                throw Workspace.Failure(
                    description:
                        "--allow-program: a file whose name ends in .sh always runs in the simulation; "
                        + "to run \(path) on this computer, remove .sh from its name")
            }
            let candidates = [RealFile(".").absolutePath, root].map {
                Self.normal(path.hasPrefix("/") ? path : $0 + "/" + path)
            }
            guard let inside = candidates.first(where: { ($0 + "/").hasPrefix(root) }) else {
                throw Workspace.Failure(
                    description: "--allow-program: \(path) is not in the workspace \(root)")
            }
            allowed.insert(String(inside.dropFirst(root.count)))
        }
        self.workspace = workspace
        self.allowed = allowed
        self.isInterrupted = isInterrupted
    }

    /// Removes `.` and `..` from the absolute `path`. Links are not resolved, because programs are allowed by name.
    private static func normal(_ path: String) -> String {
        let parts = path.split(separator: "/").reduce(into: [Substring]()) { parts, part in
            if part == ".." { _ = parts.popLast() } else if part != "." { parts.append(part) }
        }
        return "/" + parts.joined(separator: "/")
    }

    /// Whether the file `name`, or a folder above it, is allowed. The workspace itself has the empty name.
    private func isAllowed(_ name: String) -> Bool {
        SafeFolder.isInside(name) && !allowed.isDisjoint(with: [""] + Mirror.lineage(of: name))
    }

    /// Returns a text that changes when the program is edited; empty if the file is missing, and nil if it is not allowed.
    ///
    /// The version also depends on the folder's other files with the same extension, which the program may import.
    func version(of name: String) -> String? {
        guard isAllowed(name) else { return nil }
        let file = RealFile(workspace.realPath(of: name))
        guard file.exists else { return "" }
        let modules = (file.parent.names ?? []).filter { $0.hasSuffix("." + file.nameExtension) }
        let stamps = ([file.name] + modules).map { name in
            "\(name) \(RealFile(file.parent.path + "/" + name).status?.version ?? [])\n"
        }
        return String(Digest.sha256.hex(Array(stamps.joined().utf8)).prefix(16))
    }

    /// Runs the program once. Returns nil if the program is not allowed.
    func run(_ name: String, input: [UInt8]) -> ProgramAnswer? {
        guard isAllowed(name) else { return nil }
        if let process = living.removeValue(forKey: name) {
            let reply = ask(process, input, isLast: false)
            if reply.ending == .answered { living[name] = process }
            // A program that has ended after its last answer is started again below.
            if reply.ending != .exited(0) || !reply.output.isEmpty { return Self.answer(in: reply) }
        }
        let path = workspace.realPath(of: name)
        guard RealFile(path).exists else { return ProgramAnswer(.missing) }
        guard let interpreter = Self.interpreter(of: path) else {
            return ProgramAnswer(.notExecutable)
        }
        func start() -> (any RunningProgram)? {
            ThisComputer.current.startProgram(interpreter + [path], in: workspace.realPath(of: ""))
        }
        guard let process = start() else { return nil }
        let answer = Self.answer(in: ask(process, input, isLast: true))
        if answer.staysAlive { living[name] = start() }
        return answer
    }

    /// Whether the program's process is waiting for a further input.
    func isAlive(_ name: String) -> Bool { living[name] != nil }

    /// Ends the programs that have stayed alive after a run, so that their next run starts them again.
    func endRuns() { living = [:] }

    private func ask(_ process: any RunningProgram, _ input: [UInt8], isLast: Bool) -> ProgramReply
    {
        process.ask(
            input, isLast: isLast, seconds: ProgramAnswer.timeLimit,
            outputLimit: ProgramAnswer.outputLimit, isInterrupted: isInterrupted)
    }

    private static func answer(in run: ProgramReply) -> ProgramAnswer {
        switch run.ending {
        case .answered: ProgramAnswer(output: run.output, errors: run.errors)
        case .exited(let code):
            ProgramAnswer(output: run.output, errors: run.errors, exitCode: code)
        case .timedOut: ProgramAnswer(.tookTooLong, errors: run.errors)
        case .interrupted: ProgramAnswer(.interrupted, errors: run.errors)
        case .printedTooMuch: ProgramAnswer(.printedTooMuch, errors: run.errors)
        }
    }

    /// Parses a shebang line such as `#!/usr/bin/env python3`, so that the learner need not run `chmod +x`.
    ///
    /// - Returns: An empty list for an executable binary. Nil for any other file without a shebang
    ///   line, because the system would pass that file to `/bin/sh` regardless of its language.
    private static func interpreter(of path: String) -> [String]? {
        let head = (try? FilePlace(path: path).head(256)) ?? []
        let line = TextFile.lossyText(head).prefix { !$0.isNewline }
        if line.hasPrefix("#!") {
            let words = line.dropFirst(2).split(whereSeparator: \.isWhitespace).map(String.init)
            return words.isEmpty ? nil : words
        }
        return head.contains(0) && (RealFile(path).status?.mode ?? 0) & 0o111 != 0 ? [] : nil
    }
}
