import Cluster
import Grading
import Encoding
import Foundation
import Labs
import UserFiles

/// The folder of a class. Only one process can have it open.
///
/// ```
/// class.json        the `ClassRecord`
/// learners/NAME/    the learner's `KUBARIUM_STATE`, which the class changes only for an exam
/// attempts/NAME/    see `HandIns`
/// hand-ins/NAME/    and beside them, for `kubarium grade`, the class word and the `AcceptedProofs`
/// stumbles/         see `StepGrid`
/// moments/          a course; see `Moment`
/// ```
final class ClassFolder: Sendable {
    private static let recordName = "class.json"

    private let folder: PrivateFolder
    private let lock: Int32

    /// Makes the folder if it is missing.
    ///
    /// - Throws: If it cannot be written, or is in use.
    init(_ path: String) throws(Refusal) {
        try? FileManager.default.createDirectory(
            atPath: path, withIntermediateDirectories: true, attributes: [.posixPermissions: 0o700])
        guard access(path + "/", W_OK) == 0,
            case let lock = open(path, O_RDONLY | O_DIRECTORY | O_CLOEXEC), lock >= 0
        else { throw Refusal("cannot write to \(path); name another with --folder") }
        // The system releases the lock when the process ends, also after `kill -9`.
        if flock(lock, LOCK_EX | LOCK_NB) != 0, errno == EWOULDBLOCK {
            close(lock)
            throw Refusal(
                "another `kubarium class` is using \(path); end it, or name another folder with --folder"
            )
        }
        folder = PrivateFolder(path)
        self.lock = lock
    }

    // Unlock explicitly. A newly forked child shares the lock, so closing the file would not release it.
    deinit {
        flock(lock, LOCK_UN)
        close(lock)
    }

    /// Returns the saved record, or else a new one. In both cases, every learner who has a folder gets a seat.
    ///
    /// - Throws: If `class.json` cannot be used; the file then stays as it is.
    func load(_ formats: any StoredFormats, wantingOneSeed: Bool = false) throws(Refusal)
        -> ClassRecord
    {
        let saved = try saved(formats)
        var record = saved ?? ClassRecord()
        for part in ["learners", "hand-ins", "attempts"].map(folder.folder) {
            record.adopt(
                part.names.filter {
                    (try? ClassLogin.name($0)) == $0 && !part.folder($0).names.isEmpty
                })
        }
        if saved == nil {
            // Keep the seeds of an existing class, because the learners' work depends on them.
            let isNew = record.seats.isEmpty && !wantingOneSeed
            record.seedWord = savedSeedWord ?? (isNew ? ClassLogin.newKey() : nil)
        }
        guard record.seedWord == nil || !wantingOneSeed else {
            throw Refusal(
                "the learners of \(folder.path) have seeds of their own; --one-seed needs a new folder"
            )
        }
        return record
    }

    /// Prepares `hand-ins` for `kubarium grade`: writes the class word, and creates a folder for each learner.
    func prepareHandIns(for record: ClassRecord) throws(Refusal) {
        if record.seats.isEmpty { return }
        if let word = record.seedWord, word != savedSeedWord {
            try write(word, toHandIns: HandInFile.seedWord)
        }
        for seat in record.seats where seat.owner != .removed {
            let own = folder.folder("hand-ins").folder(seat.name)
            do { try own.make() } catch { throw Self.refusal(toWrite: own.path, error) }
        }
    }

    private func write(_ line: String, toHandIns name: String) throws(Refusal) {
        let handIns = folder.folder("hand-ins")
        do { try handIns.write(Array((line + "\n").utf8), to: name) } catch {
            throw Self.refusal(toWrite: "\(handIns.path)/\(name)", error)
        }
    }

    private static func refusal(toWrite path: String, _ error: any Error) -> Refusal {
        Refusal(
            "cannot write \(path): \(error); check the folder's permissions and the free disk space"
        )
    }

    private var savedSeedWord: String? {
        (try? folder.folder("hand-ins").read(HandInFile.seedWord)).map {
            String(decoding: $0, as: UTF8.self).trimmed
        }
    }

    func save(_ record: ClassRecord) throws(Refusal) {
        let encoder = JSONEncoder()
        encoder.outputFormatting = [.prettyPrinted, .sortedKeys, .withoutEscapingSlashes]
        do { try folder.write(Array(encoder.encode(record)) + [10], to: Self.recordName) } catch {
            throw Self.refusal(toWrite: recordPath, error)
        }
    }

    /// What to tell the teacher if the content of `class.json` is not usable.
    var damage: Refusal {
        Refusal(
            "\(recordPath) is damaged; restore it from a backup, or move it out of the folder. "
                + "Without it all work stays, the keys are new, and each seat goes to the first learner who joins with its name"
        )
    }

    private var recordPath: String { "\(folder.path)/\(Self.recordName)" }

    private func saved(_ formats: any StoredFormats) throws(Refusal) -> ClassRecord? {
        struct Head: Decodable { let version: Int }

        let bytes: [UInt8]?
        do { bytes = try folder.read(Self.recordName) } catch {
            throw Refusal("cannot read \(recordPath): \(error); start the class as its owner")
        }
        guard let data = bytes.map({ Data(formats.examRecord($0)) }) else { return nil }
        if let head = try? JSONDecoder().decode(Head.self, from: data),
            head.version > ClassRecord.currentVersion
        {
            throw Refusal(
                "\(recordPath) has version \(head.version), and this Kubarium reads up to "
                    + "\(ClassRecord.currentVersion); use a newer Kubarium, or name another folder with --folder"
            )
        }
        guard let record = try? JSONDecoder().decode(ClassRecord.self, from: data),
            !record.key.isEmpty, !record.code.isEmpty,
            record.seats.allSatisfy({ (try? ClassLogin.name($0.name)) == $0.name })
        else { throw damage }
        return record
    }
}
