import Linux
import Simulation
package import UserFiles

/// A computer that keeps its files in memory. It has no links, and cannot copy its process.
package final class MemoryComputer: Computer {
    private struct Node {
        /// Nil for a folder.
        var bytes: [UInt8]?
        var mode: UInt32 = 0o700
        var writes: Int64 = 0
    }

    private final class Program: RunningProgram {
        let answer: @Sendable ([UInt8]) -> [UInt8]

        init(_ answer: @escaping @Sendable ([UInt8]) -> [UInt8]) { self.answer = answer }

        func ask(
            _ input: [UInt8], isLast: Bool, seconds: Int, outputLimit: Int,
            isInterrupted: () -> Bool
        ) -> ProgramReply {
            ProgramReply(isLast ? .exited(0) : .answered, output: answer(input))
        }
    }

    /// Keyed by path components. The working directory is the root.
    private let nodes = Locked<[[String]: Node]>([[]: Node()])
    private let program: (@Sendable ([UInt8]) -> [UInt8])?

    /// `program` answers in the place of every program that is started.
    package init(program: (@Sendable ([UInt8]) -> [UInt8])? = nil) { self.program = program }

    /// Runs `body` with this computer in the place of the real one.
    package func run<Result>(_ body: () throws -> Result) rethrows -> Result {
        try ThisComputer.$substitute.withValue(self, operation: body)
    }

    private func key(_ path: String) -> [String] {
        path.split(separator: "/").reduce(into: []) { parts, part in
            if part == ".." {
                _ = parts.popLast()
            } else if part != "." {
                parts.append(String(part))
            }
        }
    }

    private func node(_ key: [String]) throws(FileProblem) -> Node {
        guard let node = nodes.withLock({ $0[key] }) else { throw .absent }
        return node
    }

    private func requireFolder(_ key: [String]) throws(FileProblem) {
        if try node(key).bytes != nil { throw .notAFolder }
    }

    package func status(of file: RealFile) -> RealFile.Status? {
        (try? node(key(file.path))).map {
            RealFile.Status(
                $0.bytes == nil ? .folder : .file, mode: $0.mode, size: $0.bytes?.count ?? 0,
                version: [$0.writes])
        }
    }

    package func realPath(of path: String) throws(FileProblem) -> String {
        _ = try node(key(path))
        return "/" + key(path).joined(separator: "/")
    }

    package func open(folder: RealFile) throws(FileProblem) -> any Sendable {
        try requireFolder(key(folder.path))
        return folder.path
    }

    package func names(in folder: RealFile) throws(FileProblem) -> [[UInt8]] {
        let folder = key(folder.path)
        try requireFolder(folder)
        return nodes.withLock { $0.keys.filter { $0.dropLast() == folder[...] } }
            .compactMap { $0.last.map { Array($0.utf8) } }
    }

    package func read(_ count: Int, of file: RealFile) throws(FileProblem) -> [UInt8] {
        guard let bytes = try node(key(file.path)).bytes else { throw .notAFile }
        return Array(bytes.prefix(count))
    }

    package func write(
        _ bytes: [UInt8], to file: RealFile, as writing: RealFile.Writing, mode: UInt32?
    ) throws(FileProblem) {
        let key = key(file.path)
        try requireFolder(key.dropLast())
        let old = try? node(key)
        if old != nil, writing == .new { throw .exists }
        guard let earlier = old == nil ? [] : old?.bytes else { throw .notAFile }
        let whole =
            switch writing {
            case .new, .replacing, .inPlace: bytes
            case .appending: earlier + bytes
            }
        nodes.withLock {
            // The root counts all writes, so that a recreated file never reuses an earlier version.
            $0[[]]?.writes += 1
            $0[key] = Node(
                bytes: whole, mode: mode ?? old?.mode ?? 0o644, writes: $0[[]]?.writes ?? 0)
        }
    }

    package func make(folder: RealFile, mode: UInt32) throws(FileProblem) {
        guard status(of: folder) == nil else { throw .exists }
        try requireFolder(key(folder.path).dropLast())
        nodes.withLock { $0[key(folder.path)] = Node(mode: mode) }
    }

    package func remove(_ file: RealFile, as removal: RealFile.Removal) throws(FileProblem) {
        let key = key(file.path)
        if try node(key).bytes == nil, removal == .file { throw .notAFile }
        if removal == .emptyFolder, try !names(in: file).isEmpty { throw .notEmpty }
        nodes.withLock { $0 = $0.filter { !$0.key.starts(with: key) } }
    }

    package func move(_ path: String, to newPath: String, isDurable: Bool) throws(FileProblem) {
        let old = key(path)
        _ = try node(old)
        nodes.withLock { nodes in
            for moved in nodes.keys.filter({ $0.starts(with: old) }) {
                nodes[key(newPath) + moved.dropFirst(old.count)] = nodes.removeValue(forKey: moved)
            }
        }
    }

    package func setMode(of path: String, to mode: UInt32) {
        nodes.withLock { $0[key(path)]?.mode = mode }
    }

    /// No other process can use these files.
    package func lock(_ path: String, waits: Bool) -> any FileLock { Lock() }

    private struct Lock: FileLock {
        func overwriteStart(with bytes: [UInt8]) throws(FileProblem) {
            throw .other("a computer in memory has no data folders")
        }

        func unlock() {}
    }

    package func temporaryFolder(for purpose: String) -> String { "/tmp/" + purpose }

    package func decomposed(_ text: String) -> String { LinuxComputer().decomposed(text) }

    package var canCopyProcess: Bool { false }

    package func startCopy(seconds: Int, work: (_ ask: @escaping ProcessCopy.Ask) -> [UInt8]) -> (
        any ProcessCopy
    )? { nil }

    package func startProgram(_ words: [String], in folder: String) -> (any RunningProgram)? {
        program.map(Program.init)
    }
}
