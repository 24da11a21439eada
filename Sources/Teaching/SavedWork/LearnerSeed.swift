import Digests
import Encoding

/// Derives a learner's personal random seed from the learner's name and the class word, a text that
/// the teacher announces.
///
/// Pod names and IP addresses depend on the seed, so output that was copied from another learner
/// does not match a replay.
package struct LearnerSeed: Sendable {
    private let secret: String

    package init(secret: String) { self.secret = secret }

    /// Returns a seed of 48 bits. Spaces and case in the name do not matter.
    package func seed(of learner: String) -> UInt64 {
        let name = learner.lowercased().filter { !$0.isWhitespace }
        let digest = Digest.sha256.hex(Array((secret + "\n" + name).utf8))
        return UInt64(digest.prefix(12), radix: 16) ?? 0
    }

    /// Returns the seeds for all the ways in which a learner may have typed one of `names`: the
    /// full name or a single word of it, with or without accents and punctuation.
    package func seeds(ofNames names: [String]) -> [UInt64] {
        let words = names.flatMap(LearnerName.words).filter { $0.contains(where: \.isLetter) }
        let spellings =
            names + names.map { $0.filter { !$0.isPunctuation } } + words.map(String.init)
        let plain = spellings.flatMap {
            [
                $0, LearnerName.withoutAccents($0),
                LearnerName.withoutAccents(LearnerName.withoutUmlauts($0)),
            ]
        }
        var known: Set<String> = []
        return plain.filter { known.insert($0).inserted }.map(seed)
    }
}
