import Simulation

/// All that a session needs from the computer on which it runs: files, copies of its own process,
/// and the learner's programs.
///
/// The program installs one implementation when it starts (`ThisComputer`). The methods that
/// change a file bypass the trash, so other modules use `FileKeeper` and `PrivateFolder` instead.
package protocol Computer: Sendable {
    // MARK: - Files

    /// Returns nil if nothing is there.
    func status(of file: RealFile) -> RealFile.Status?

    /// Returns `path` as an absolute path without links or `..`.
    func realPath(of path: String) throws(FileProblem) -> String

    /// Opens a folder. The handle keeps referring to that folder, even if its path changes.
    func open(folder: RealFile) throws(FileProblem) -> any Sendable

    /// Returns the names in a folder, in any order. They are bytes because a name need not be UTF-8.
    func names(in folder: RealFile) throws(FileProblem) -> [[UInt8]]

    /// Returns the first `count` bytes, or fewer if the file ends earlier.
    ///
    /// If `file` does not follow links, it must be a regular file, so that the read never waits for a pipe.
    func read(_ count: Int, of file: RealFile) throws(FileProblem) -> [UInt8]

    /// Writes a file. If `mode` is nil, an existing file keeps its mode, and a new file gets the user's default.
    func write(_ bytes: [UInt8], to file: RealFile, as writing: RealFile.Writing, mode: UInt32?)
        throws(FileProblem)

    /// Makes one folder inside an existing one.
    func make(folder: RealFile, mode: UInt32) throws(FileProblem)

    func remove(_ file: RealFile, as removal: RealFile.Removal) throws(FileProblem)

    /// Renames a file or a folder. With `isDurable`, the new name survives a power cut, and the
    /// method may throw after the name has changed.
    func move(_ path: String, to newPath: String, isDurable: Bool) throws(FileProblem)

    /// Sets the permission bits, if the file has any.
    func setMode(of path: String, to mode: UInt32)

    /// Locks a file or a folder against other processes.
    ///
    /// - Throws: `.locked` if another process has the lock and `waits` is false.
    func lock(_ path: String, waits: Bool) throws(FileProblem) -> any FileLock

    /// Returns the path of this user's temporary folder for `purpose`. The folder may be missing.
    func temporaryFolder(for purpose: String) -> String

    // MARK: - Processes

    /// Whether `startCopy` can work now. If not, the caller does the work itself, or skips the work.
    var canCopyProcess: Bool { get }

    /// Starts `work` in a copy of this process, with `seconds` of processor time. Returns nil if that fails.
    ///
    /// `work` returns the copy's result. It can call `ask` to send a question to the original process. Ctrl-C does not
    /// end the copy.
    func startCopy(seconds: Int, work: (_ ask: @escaping ProcessCopy.Ask) -> [UInt8])
        -> (any ProcessCopy)?

    /// Starts the program `words` in `folder`. Returns nil if this computer runs no programs.
    func startProgram(_ words: [String], in folder: String) -> (any RunningProgram)?

    // MARK: - Text

    /// Returns `text` in Unicode form NFD. Neither Swift nor FoundationEssentials provides the needed tables.
    func decomposed(_ text: String) -> String
}

/// The computer on which this process runs.
package enum ThisComputer {
    /// Takes the place of the installed computer in one task, such as a test.
    @TaskLocal package static var substitute: (any Computer)?
    private static let installed = Locked<(any Computer)?>(nil)

    /// Installs the computer. Call this before the process uses any file.
    package static func install(_ computer: any Computer) { installed.withLock { $0 = computer } }

    package static var current: any Computer {
        guard let computer = substitute ?? installed.withLock({ $0 }) else {
            preconditionFailure("the program has not called ThisComputer.install")
        }
        return computer
    }
}

/// A locked file or folder. Releasing this value also unlocks it.
package protocol FileLock: Sendable {
    /// Overwrites the first bytes of the locked file, without waiting for the disk.
    func overwriteStart(with bytes: [UInt8]) throws(FileProblem)
    func unlock()
}

/// A running copy of this process. The copy never outlives the original process.
package protocol ProcessCopy {
    /// Sends a question from the copy to the original process, and waits for the answer.
    typealias Ask = @Sendable ([UInt8]) -> [UInt8]?

    /// Answers the copy's questions until it ends, or until `limit` has passed. Call it once.
    ///
    /// - Returns: The copy's result; nil if it has crashed, or has needed too much time or memory.
    func finish(within limit: Duration?, answering answer: ([UInt8]) -> [UInt8]) -> [UInt8]?
}

extension ProcessCopy {
    /// Waits for the result of a copy that asks no questions.
    package func finish(within limit: Duration? = nil) -> [UInt8]? {
        finish(within: limit) { _ in [] }
    }
}
