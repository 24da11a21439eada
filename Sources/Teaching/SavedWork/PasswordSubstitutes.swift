import Digests
import FoundationEssentials
import UserFiles

/// Assigns `substitute-1`, `substitute-2` and so on to a learner's passwords.
///
/// A substitute is a serial number, so a reader of a proof cannot test guesses against it. To recognize a password
/// again, the table holds a checksum of 16 bits, which many passwords share.
package struct PasswordSubstitutes: Codable, Sendable {
    private static let file = "substitutes.json"
    private static let prefix = "substitute-"

    /// The number of each substitute, by the checksum of its password.
    private var numbers: [String: Int] = [:]

    package init() {}

    package static func isSubstitute(_ text: String) -> Bool {
        text.hasPrefix(prefix) && Int(text.dropFirst(prefix.count)) != nil
    }

    /// Returns the substitute that this process or `store` already has for `password`, if any.
    package func substitute(for password: String, store: ProgressStore?) -> String? {
        let checksum = Self.checksum(of: password)
        return (numbers[checksum] ?? Self.saved(in: store)[checksum]).map { Self.prefix + "\($0)" }
    }

    /// Returns the substitute for `password`. If there is none yet, assigns the substitute with the next free number.
    ///
    /// `store` remembers the substitute, so that a continued attempt recognizes the password.
    package mutating func assign(to password: String, store: ProgressStore?) -> String {
        let checksum = Self.checksum(of: password)
        var saved = Self.saved(in: store)
        let highest = max(numbers.values.max() ?? 0, saved.values.max() ?? 0)
        let number = numbers[checksum] ?? saved[checksum] ?? highest + 1
        numbers[checksum] = number
        if saved.updateValue(number, forKey: checksum) != number {
            // Ignore a write error here, because saving the command reports any problem with the state folder.
            try? store?.folder.write(Array(JSONEncoder().encode(saved)), to: Self.file)
        }
        return Self.prefix + "\(number)"
    }

    private static func checksum(of password: String) -> String {
        String(Digest.sha256.hex(Array(password.utf8)).prefix(4))
    }

    private static func saved(in store: ProgressStore?) -> [String: Int] {
        guard let bytes = try? store?.folder.read(file) else { return [:] }
        let saved = try? JSONDecoder().decode([String: UInt32].self, from: Data(bytes))
        return saved?.mapValues { Int($0) } ?? [:]
    }
}
