import Encoding
import Session
package import Transcript

/// A digest of a detail in a hand-in that the lab does not ask for, such as a typing error. If two
/// hand-ins share many such details, one is probably a copy of the other.
package struct CopyMark: Sendable, Hashable, Codable {
    package enum Kind: String, Sendable, Hashable, Codable {
        /// An output line in the hand-in that differs from the output of the replayed command, for
        /// example in an age or a timestamp.
        case timing = "t"
        /// A command in a proof, together with the exact time at which the learner typed the
        /// command.
        case instant = "i"
        /// A failed command that is not in the lab's solution, usually a typing error.
        case slip = "s"
        /// A successful command that is not in the lab's solution.
        case extra = "x"
        /// A UID in an output. If each learner has a different seed, no other cluster has this UID.
        case uid = "u"
        /// The whole content of a proof. Two learners never type at exactly the same times, so
        /// equal proofs are copies.
        case proof = "p"
        /// The whole content of a hand-in that was copied from a terminal. Identical texts are
        /// always reported, however many learners hand them in.
        case text = "f"

        /// How strongly the detail suggests copying. A typing error has the weight 4.
        package var weight: Int {
            switch self {
            case .timing, .instant, .slip: 4
            case .extra: 1
            case .uid, .proof, .text: 8
            }
        }

        /// Whether many learners may have this detail in their hand-ins without copying.
        package var mayBeCommon: Bool { ![.instant, .proof, .text].contains(self) }
    }

    package var kind: Kind
    package var digest: UInt64

    package init(_ kind: Kind, _ text: String) {
        var hash = FNV1a64()
        hash.combine(Array(text.utf8))
        self.kind = kind
        digest = hash.value
    }

    /// Returns the evidence of copying found in one command. `claimed` is the command's output in
    /// the hand-in, and `replayed` is its output in the replay.
    package static func marks(
        of command: Transcript.Command, claimed: [String], replayed: [String], exitCode: Int?,
        in lab: Lab
    ) -> [CopyMark] {
        let input = command.input.joined(separator: "\n")
        var marks: [CopyMark] = []
        let isAsked =
            lab.transcript.commands.contains { $0.input == command.input }
            || lab.steps.contains { $0.solution.contains { $0.input == command.input } }
        if !isAsked {
            marks.append(CopyMark((exitCode ?? 0) == 0 ? .extra : .slip, input))
        }
        // Use the text that the learner wrote in an editor as a possible sign of copying. Skip it
        // if the lab's transcript has the same text.
        if command.isEditor {
            let known = lab.transcript.commands.contains {
                $0.isEditor && $0.output.droppingEmptyEnd == claimed
            }
            return known ? marks : marks + [CopyMark(.extra, claimed.joined(separator: "\n"))]
        }
        for word in claimed.prefix(200).flatMap(Self.uids) { marks.append(CopyMark(.uid, word)) }
        for (index, line) in claimed.enumerated().prefix(200)
        where index >= replayed.count || line != replayed[index] {
            if line.hasPrefix(Texts.mark) { continue }
            marks.append(CopyMark(.timing, input + "\n" + line))
        }
        return marks
    }

    private static func uids(_ line: String) -> [String] {
        line.split { !($0.isHexDigit || $0 == "-") }.filter { HoleType.uid.accepts($0) }
            .map(String.init)
    }
}
