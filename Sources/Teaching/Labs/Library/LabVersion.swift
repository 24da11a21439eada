import Cluster
import Digests

/// A digest of everything that affects a lab's replay: its cluster, files, set-ups, goals and
/// points.
///
/// Prose is not included, so a lab keeps its version if a hint is reworded or a translation is added.
package struct LabVersion: Hashable, Sendable, CustomStringConvertible {
    /// The first 32 bits of the digest.
    package let value: UInt32

    package init(_ value: UInt32) { self.value = value }

    /// Parses a version in hexadecimal, as `description` prints it. Returns nil for any other text.
    package init?(parsing text: some StringProtocol) {
        guard let value = UInt32(text, radix: 16) else { return nil }
        self.value = value
    }

    /// Computes the version from `sources`, ignoring carriage returns.
    init(of sources: [[UInt8]]) {
        let digests = sources.flatMap { Digest.sha256.bytes(of: $0.filter { $0 != 13 }) }
        value = Digest.sha256.bytes(of: digests).prefix(4).reduce(0) { $0 << 8 | UInt32($1) }
    }

    package var description: String { String(value, radix: 16) }
}

extension Lab {
    /// Computes the version from `texts`, `scripts`, the lab's files and the lab's profile.
    package mutating func setVersion(texts: [String], scripts: [[UInt8]] = []) {
        let own = files.sorted { $0.key < $1.key }.flatMap { [Array($0.key.utf8), $0.value] }
        version = LabVersion(
            of: (texts + [profile?.text ?? ""]).map { Array($0.utf8) } + own + scripts)
    }
}
