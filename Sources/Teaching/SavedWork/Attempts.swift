package import Evidence
import Labs
import Encoding
import FoundationEssentials
package import Session
import UserFiles

/// All attempts at one lab, in `attempts/LAB` of the state folder.
///
/// ```
/// 1.session                       attempt 1, after its last command
/// 1.files                         the files that it has written in the home
/// 1.judgement                     in an exam, what the attempt earns if it stays as it is
/// 1.learner, 1.assumed            the name under which it was handed in
/// 1-1-steps-1-points-3.proof      its proof at the moment when step 1 was done
/// 1-2-steps-2-points-6.proof
/// 2.session                       `--continue`, `reset` or another window: a new attempt
/// ```
/// A session's file has three parts: a line of JSON with the `Summary`, a line of JSON with the
/// `Mirror.Memory`, and the recording. The store's `formats` may supply further files, which are
/// never written.
///
/// A proof that cannot be written to this folder goes to the store's spare folder, and is treated like any other proof.
///
/// **Invariants**
/// 1. A proof is never replaced or removed, so the learner's best result cannot be lost.
/// 2. A `.session` file is never removed, and only the process that created the file rewrites it.
package struct Attempts: Sendable {
    /// The progress of an attempt, as stored in the first line of the attempt's file.
    package struct Summary: Hashable, Sendable, Codable {
        /// The version of the file's layout.
        var kubarium = 1
        package var commands = 0
        package var steps = 0
        package var isFinished = false
        /// True if the attempt was imported, or if it made no change to the cluster and reached no
        /// goal. `--continue` prefers an earlier attempt with changes.
        package var isLook = false
        /// Whether the seed comes from `--learner` and `--class`.
        package var hasLearnersSeed = false
        /// True if the session exceeds one of the limits on a proof's size. See `Excess`.
        package var hasExcess: Bool?
        /// A counter that orders the attempts at a lab. The attempt that was changed last has the
        /// highest value.
        package var lastChange: Int?
        /// Whether the attempt began as a replay of another attempt; nil if that is unknown.
        package var isContinuation: Bool?
        /// True if the values of `commands` and `steps` are unknown and must not be shown.
        package var isUncounted: Bool?

        package init() {}
    }

    /// A saved attempt, loaded so that it can be continued.
    package struct Kept: Sendable {
        package var recording: SessionRecording
        /// The release that has saved the attempt.
        package var release: Int
        /// The attempt's stored text. Set only if it was saved by a release that wrote no `Seal`
        /// (the list of finished steps). The judge then derives the finished steps from this text.
        package var unsealedText: String?
        package var mirror: Mirror.Memory?
        package var hasLearnersSeed = false
        package var seal: Seal?
        /// The number of finished steps and the points that the learner saw at the prompt. Both are
        /// read from the file name of the attempt's last proof.
        package var claim: (steps: Int, points: Int)?
        /// The files that the learner wrote in the master's home directory during the attempt. Nil
        /// if the files were not saved.
        package var files: [String: HomeRecord.File]?
    }

    /// A file from the master's home directory, in the form that is stored in the attempt's
    /// `N.files`.
    private struct SavedFile: Codable {
        let contents: Data
        let isExecutable: Bool
    }

    /// A saved proof. `steps` and `points` are the learner's result at the time of saving. Both are
    /// read from the file's name, and are nil if the name lacks them.
    package struct Proof: Hashable, Sendable {
        package let attempt: Int
        /// The proof's position among the proofs of all attempts at the lab.
        let serial: Int
        package let steps: Int?
        package let points: Int?
        fileprivate var isSpare = false

        fileprivate var fileName: String {
            guard let steps, let points else { return "\(attempt)-\(serial).proof" }
            return "\(attempt)-\(serial)-steps-\(steps)-points-\(points).proof"
        }
    }

    private let name: String
    let store: ProgressStore
    let folder: PrivateFolder
    /// Read-only files that are treated as if they were in `folder`, by name.
    private let furtherFiles: [String: StoredFormats.Reader]
    /// The numbers of the attempts to ignore, because they belong to other learners. See
    /// `leavingOut(_:)`.
    private var hidden: Set<Int> = []
    private var spare: PrivateFolder? { store.spare?.folder(name) }

    package init(name: String, in store: ProgressStore) {
        self.name = name
        self.store = store
        folder = store.folder.folder("attempts").folder(name)
        furtherFiles = store.formats.attemptFiles(in: store.folder)[name] ?? [:]
    }

    private var fileNames: [String] { folder.names + furtherFiles.keys.sorted() }

    /// The first `count` bytes of the file called `name`; nil if it cannot be read.
    private func head(_ count: Int, of name: String) -> [UInt8]? {
        guard let read = furtherFiles[name] else { return try? folder.place(name).head(count) }
        return read().map { Array($0.prefix(count)) }
    }

    // MARK: - Sessions

    /// The numbers of the attempts, oldest first.
    package var numbers: [Int] {
        let sessions = fileNames.compactMap { $0.wholeMatch(of: /(\d{1,9})\.session/) }
        return sessions.compactMap { Int($0.1) }.filter { !hidden.contains($0) }.sorted()
    }

    /// Returns the summary of attempt `number`, or nil if the attempt's file cannot be read.
    package func summary(of number: Int) -> Summary? {
        guard let head = self.head(1000, of: "\(number).session") else { return nil }
        return try? JSONDecoder().decode(Summary.self, from: Data(head.prefix { $0 != 10 }))
    }

    /// Loads the attempt with this `number`.
    ///
    /// - Throws: If there is no such attempt, or it cannot be read.
    package func session(_ number: Int) throws(ProgressStore.Failure) -> Kept {
        let file = "\(number).session"
        let path =
            furtherFiles[file] == nil ? "\(folder.path)/\(file)" : "attempt \(number) of \(name)"
        do {
            guard let bytes = try furtherFiles[file]?() ?? folder.read(file) else {
                throw FileProblem.absent
            }
            let parts = Self.parts(ofSession: bytes)
            guard parts.count == 3, let summary = summary(of: number), summary.kubarium == 1 else {
                throw ProgressStore.Failure(description: "this release cannot read it")
            }
            let text = String(decoding: parts[2], as: UTF8.self)
            return Kept(
                recording: try store.formats.recording(text),
                release: RecordingText.release(of: text) ?? RecordingText.currentRelease,
                unsealedText: store.formats.predatesSeals(text) ? text : nil,
                mirror: try? JSONDecoder().decode(Mirror.Memory.self, from: Data(parts[1])),
                hasLearnersSeed: summary.hasLearnersSeed,
                seal: Seal(in: text),
                claim: proofs.last { $0.attempt == number && $0.steps == summary.steps }?.points.map
                { (summary.steps, $0) },
                files: files(of: number))
        } catch { throw ProgressStore.Failure(description: "\(path): \(error)") }
    }

    /// An unfinished attempt as it was last saved. `text` can be handed in like a proof. Unlike the
    /// last proof, `text` includes the learner's work on the unfinished step.
    package struct OpenSession {
        package let attempt: Int
        package let seed: UInt64
        package let seal: Seal
        package let text: String
    }

    /// The unfinished attempts that can be handed in, oldest first. An attempt qualifies if the
    /// learner changed something and the recording is within the size limits of a proof.
    package var openSessions: [OpenSession] {
        numbers.compactMap { number in
            guard let summary = summary(of: number), !summary.isFinished, !summary.isLook,
                summary.hasExcess != true, let bytes = try? folder.read("\(number).session"),
                let recording = Self.parts(ofSession: bytes).dropFirst(2).first,
                case let text = String(decoding: recording, as: UTF8.self),
                let seed = RecordingText.seed(of: text), let seal = Seal(in: text)
            else { return nil }
            return OpenSession(attempt: number, seed: seed, seal: seal, text: text)
        }
    }

    /// Splits a session's file into the summary, the `Mirror.Memory` and the recording.
    private static func parts(ofSession bytes: [UInt8]) -> [ArraySlice<UInt8>] {
        bytes.split(separator: 10, maxSplits: 2, omittingEmptySubsequences: false)
    }

    /// Saves the recording `text` as the attempt `number`, or as a new attempt if `number` is nil.
    /// Returns the attempt's number.
    package func save(
        _ text: String, _ summary: Summary, mirror: Mirror.Memory?, as number: Int?
    ) throws(ProgressStore.Failure) -> Int {
        let encoder = JSONEncoder()
        encoder.outputFormatting = [.sortedKeys, .withoutEscapingSlashes]
        let lines = [try? encoder.encode(summary), try? encoder.encode(mirror)]
        let bytes =
            lines.flatMap { Array($0 ?? Data()) + [10] } + text.utf8
        do {
            guard let number else {
                return try folder.add(bytes, from: (numbers.last ?? 0) + 1) { "\($0).session" }
            }
            try folder.write(bytes, to: "\(number).session")
            return number
        } catch { throw store.failure(error) }
    }

    /// Saves the files that the learner wrote in the master's home directory during attempt
    /// `number`. The files can then be restored if a later replay no longer creates them.
    package func save(_ files: [String: HomeRecord.File], of number: Int) throws(ProgressStore
        .Failure)
    {
        let encoder = JSONEncoder()
        encoder.outputFormatting = [.sortedKeys, .withoutEscapingSlashes]
        let saved = files.mapValues {
            SavedFile(contents: Data($0.contents), isExecutable: $0.isExecutable)
        }
        do {
            try folder.write(Array((try? encoder.encode(saved)) ?? Data()), to: "\(number).files")
        } catch { throw store.failure(error) }
    }

    private func files(of number: Int) -> [String: HomeRecord.File]? {
        guard let bytes = try? folder.read("\(number).files"),
            let saved = try? JSONDecoder().decode([String: SavedFile].self, from: Data(bytes))
        else { return nil }
        return saved.filter { SafeFolder.isInside($0.key) }.mapValues {
            HomeRecord.File(contents: Array($0.contents), isExecutable: $0.isExecutable)
        }
    }

    /// Returns a read-only view without the attempts that have these `numbers`.
    package func leavingOut(_ numbers: Set<Int>) -> Attempts {
        var own = self
        own.hidden = numbers
        return own
    }

    // MARK: - Proofs

    /// The saved proofs, oldest first.
    package var proofs: [Proof] {
        let names = fileNames.map { ($0, false) } + (spare?.names ?? []).map { ($0, true) }
        let own = names.compactMap { name, isSpare -> Proof? in
            guard
                let match = name.wholeMatch(of: /(\d+)-(\d+)(?:-steps-(\d+)-points-(\d+))?\.proof/),
                let attempt = Int(match.1), let serial = Int(match.2), !hidden.contains(attempt)
            else { return nil }
            return Proof(
                attempt: attempt, serial: serial, steps: match.3.flatMap { Int($0) },
                points: match.4.flatMap { Int($0) },
                isSpare: isSpare)
        }
        return own.sorted { ($0.serial, $0.attempt) < ($1.serial, $1.attempt) }
    }

    /// The proof's text, or its first `count` bytes; nil if it cannot be read.
    package func text(of proof: Proof, count: Int = .max) -> String? {
        let bytes =
            proof.isSpare
            ? try? spare?.place(proof.fileName).head(count) : head(count, of: proof.fileName)
        return bytes.map { String(decoding: $0, as: UTF8.self) }
    }

    package func add(
        _ text: String, steps: Int, points: Int, to attempt: Int
    ) throws(ProgressStore.Failure) {
        do { _ = try add(text, steps, points, attempt, in: folder) } catch {
            throw store.failure(error)
        }
    }

    /// Saves a proof in the fallback folder, which is used when the state folder cannot be written.
    /// Returns the proof's path, or nil if the fallback folder cannot be written either.
    package func addSpare(_ text: String, steps: Int, points: Int, to attempt: Int?) -> String? {
        store.makeSpare()
        guard let spare else { return nil }
        return try? add(text, steps, points, attempt ?? (numbers.last ?? 0) + 1, in: spare)
    }

    private func add(
        _ text: String, _ steps: Int, _ points: Int, _ attempt: Int, in folder: PrivateFolder
    )
        throws(FileProblem) -> String
    {
        func name(_ serial: Int) -> String {
            Proof(attempt: attempt, serial: serial, steps: steps, points: points).fileName
        }
        let serial = try folder.add(
            Array(text.utf8), from: (proofs.last?.serial ?? 0) + 1, name: name)
        return folder.path + "/" + name(serial)
    }
}
