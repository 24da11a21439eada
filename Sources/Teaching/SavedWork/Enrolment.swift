import Encoding
import FoundationEssentials
import Labs
import Session
import Tutor
import UserFiles

/// A learner's name and the class word that the teacher announced, from `--learner` and `--class`.
///
/// The name and the class word together determine the learner's seed. A teacher who grades with the
/// class word accepts only work with that seed.
package struct Enrolment: Hashable, Sendable {
    package let learner: String
    package let word: String
    /// The seed that is computed from the name and the class word.
    package let seed: UInt64

    package init(learner: String, word: String, seed: UInt64) {
        self.learner = learner
        self.word = word
        self.seed = seed
    }

    /// The command-line options that give this seed, quoted for a shell.
    package var options: String {
        "--learner \(LabLibrary.quoted(learner)) --class \(LabLibrary.quoted(word))"
            .withoutControlCharacters
    }
}

extension Enrolment: Codable {
    /// The seed is stored as a string, because many JSON readers round large numbers.
    private struct Stored: Codable {
        let learner: String
        let word: String
        let seed: String
    }

    package init(from decoder: any Decoder) throws {
        let stored = try Stored(from: decoder)
        guard let seed = UInt64(stored.seed) else {
            throw DecodingError.dataCorrupted(
                DecodingError.Context(codingPath: decoder.codingPath, debugDescription: "no seed"))
        }
        self.init(learner: stored.learner, word: stored.word, seed: seed)
    }

    package func encode(to encoder: any Encoder) throws {
        try Stored(learner: learner, word: word, seed: String(seed)).encode(to: encoder)
    }
}

extension ProgressStore {
    static let enrolmentsFile = "class.json"

    /// The names and class words that the learner has used, one for each seed. The most recent one
    /// is last.
    ///
    /// A damaged entry is skipped.
    package var enrolments: [Enrolment] {
        guard let bytes = try? folder.read(Self.enrolmentsFile) else { return [] }
        return Self.enrolments(in: bytes).readable
    }

    private static func enrolments(in bytes: [UInt8]) -> (readable: [Enrolment], isDamaged: Bool) {
        let json = Data(TextFile.lossyText(bytes).utf8)
        let entries = try? JSONDecoder().decode([Salvaged<Enrolment>].self, from: json)
        let readable = entries?.compactMap(\.entry) ?? []
        return (readable, readable.count != entries?.count)
    }

    package func enrolment(with seed: UInt64) -> Enrolment? { enrolments.first { $0.seed == seed } }

    /// Appends `used` to the stored enrolments. If two enrolments have the same seed, the later
    /// enrolment is kept.
    ///
    /// A damaged file is moved to `class.json.damaged` before the new file is written.
    package func remember(_ used: [Enrolment]) throws(Failure) {
        let bytes: [UInt8]?
        do { bytes = try folder.read(Self.enrolmentsFile) } catch { throw failure(error) }
        let stored = bytes.map(Self.enrolments(in:))
        let known = stored?.readable ?? []
        var seen: Set<UInt64> = []
        let all = (known + used).reversed().filter { seen.insert($0.seed).inserted }.reversed()
        guard Array(all) != known else { return }
        if let bytes, stored?.isDamaged == true {
            do { try setAside(Self.enrolmentsFile, holding: bytes) } catch { throw failure(error) }
        }
        try write(ProgressBook.json(Array(all)) + "\n", to: Self.enrolmentsFile)
    }
}
