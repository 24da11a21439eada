import Digests
import Encoding
import Races
import UserFiles

/// Runs the programs of the workspace folder that the learner has named with `--allow-program`.
///
/// A program's `name` is its path below the workspace folder.
package final class ComputerPrograms {
    private let workspace: Workspace
    private let allowed: Set<String>
    /// Returns whether Ctrl-C has been pressed.
    private let isInterrupted: () -> Bool
    /// The processes of the programs that answer one line for each input, by the program's name.
    private var living: [String: any RunningProgram] = [:]

    /// Allows the files and folders `paths`, each relative to the workspace or to the current folder. They need not exist yet.
    ///
    /// - Throws: If one of them is outside the workspace, or is a script that runs in the simulation.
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

    /// The absolute `path` without `.` and `..`. Links stay, because a program is allowed under its own name.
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

    /// The words of a first line such as `#!/usr/bin/env python3`. Using them spares the learner `chmod +x`.
    ///
    /// - Returns: No words for an executable binary; nil for any other file without such a line,
    ///   which the system would hand to `/bin/sh`, whatever its language.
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
