import Digests
import Encoding
import Foundation
import HostTerminal
import Platform
import Races
import Session
import UserFiles

/// Runs the programs of the workspace folder that the learner has named with `--allow-program`.
final class ComputerPrograms: ProgramSource {
    private let workspace: Workspace
    private let allowed: Set<String>
    /// The processes of the programs that answer one line for each input, by the program's name.
    private var living: [String: PipedProgram] = [:]

    /// Allows the files and folders `paths`, each relative to the workspace or to the current folder. They need not exist yet.
    ///
    /// - Throws: If one of them is outside the workspace, or is a script that runs in the simulation.
    init(allowing paths: [String], in workspace: Workspace) throws(Failure) {
        let root = workspace.realPath(of: "")
        var allowed: Set<String> = []
        for path in paths {
            guard !LearnerPrograms.isScript(path) else {
                throw Failure(
                    "--allow-program: a file whose name ends in .sh always runs in the simulation; "
                        + "to run \(path) on this computer, remove .sh from its name")
            }
            let candidates: [String] = [URL(fileURLWithPath: "."), URL(fileURLWithPath: root)].map {
                URL(fileURLWithPath: path, relativeTo: $0).absoluteURL.standardized.path
            }
            guard let inside = candidates.first(where: { ($0 + "/").hasPrefix(root) }) else {
                throw Failure("--allow-program: \(path) is not in the workspace \(root)")
            }
            allowed.insert(String(inside.dropFirst(root.count)))
        }
        self.workspace = workspace
        self.allowed = allowed
    }

    /// Whether the file `name`, or a folder above it, is allowed. The workspace itself has the empty name.
    private func isAllowed(_ name: String) -> Bool {
        SafeFolder.isInside(name) && !allowed.isDisjoint(with: [""] + Mirror.lineage(of: name))
    }

    /// The version also depends on the folder's other files with the same extension, which the program may import.
    func version(of name: String) -> String? {
        guard isAllowed(name) else { return nil }
        let file = URL(fileURLWithPath: workspace.realPath(of: name))
        guard FileManager.default.fileExists(atPath: file.path) else { return "" }
        let folder = file.deletingLastPathComponent()
        let siblings = (try? FileManager.default.contentsOfDirectory(atPath: folder.path)) ?? []
        let modules = siblings.sorted().filter { $0.hasSuffix("." + file.pathExtension) }
        let stamps = ([file.lastPathComponent] + modules).map { name in
            let path = folder.appendingPathComponent(name).resolvingSymlinksInPath().path
            let attributes = try? FileManager.default.attributesOfItem(atPath: path)
            let changed = (attributes?[.modificationDate] as? Date)?.timeIntervalSince1970
            return "\(name) \(changed ?? 0) \(attributes?[.size] as? UInt64 ?? 0)\n"
        }
        return String(Digest.sha256.hex(Array(stamps.joined().utf8)).prefix(16))
    }

    func run(_ name: String, input: [UInt8]) -> ProgramAnswer? {
        guard isAllowed(name) else { return nil }
        if let process = living.removeValue(forKey: name) {
            let reply = ask(process, input, isLast: false)
            if reply.ending == .answered { living[name] = process }
            // A program that has ended after its last answer is started again below.
            if reply.ending != .exited(0) || !reply.output.isEmpty { return Self.answer(in: reply) }
        }
        let path = workspace.realPath(of: name)
        guard FileManager.default.fileExists(atPath: path) else { return ProgramAnswer(.missing) }
        guard let interpreter = Self.interpreter(of: path) else {
            return ProgramAnswer(.notExecutable)
        }
        func start() -> PipedProgram {
            PipedProgram(interpreter + [path], in: workspace.realPath(of: ""))
        }
        let answer = Self.answer(in: ask(start(), input, isLast: true))
        if answer.staysAlive { living[name] = start() }
        return answer
    }

    func isAlive(_ name: String) -> Bool { living[name] != nil }

    func endRuns() { living = [:] }

    private func ask(_ process: PipedProgram, _ input: [UInt8], isLast: Bool) -> PipedProgram.Reply
    {
        process.ask(
            input, isLast: isLast, seconds: ProgramAnswer.timeLimit,
            outputLimit: ProgramAnswer.outputLimit, isInterrupted: { KeyboardSignals.hasInterrupt })
    }

    private static func answer(in run: PipedProgram.Reply) -> ProgramAnswer {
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
        let head = Array((try? FileHandle(forReadingAtPath: path)?.read(upToCount: 256)) ?? Data())
        let line = TextFile.lossyText(head).prefix { !$0.isNewline }
        if line.hasPrefix("#!") {
            let words = line.dropFirst(2).split(whereSeparator: \.isWhitespace).map(String.init)
            return words.isEmpty ? nil : words
        }
        return head.contains(0) && FileManager.default.isExecutableFile(atPath: path) ? [] : nil
    }
}
