import Encoding

/// Decides who comes in.
///
/// A code has 31^8 values. At ten tries a minute, an hour's guessing from 250 addresses succeeds once in
/// five million classes.
struct Door {
    /// Nil on loopback.
    let code: String?
    let key = Door.secret(26)
    /// **Shape**: address to the wrong tries since `windowStart`.
    private var tries: [String: Int] = [:]
    private var windowStart = ContinuousClock.now

    init(hasCode: Bool) { code = hasCode ? Self.secret(4) + "-" + Self.secret(4) : nil }

    /// From the system's random numbers, without characters that look alike.
    static func secret(_ length: Int) -> String {
        String((0..<length).compactMap { _ in "ABCDEFGHJKMNPQRSTUVWXYZ23456789".randomElement() })
    }

    /// Ignores case, blanks and dashes. It compares digests, so its time tells nothing about the secret.
    static func matches(_ given: String, _ secret: String) -> Bool {
        Set(
            [given, secret].map {
                Digest.sha256.hex(Array($0.uppercased().filter { !" -".contains($0) }.utf8))
            }
        ).count == 1
    }

    /// **Throws** if `given` is not `secret`, or `address` has tried too often.
    mutating func check(
        _ given: String, is secret: String?, from address: String,
        now: ContinuousClock.Instant = .now
    ) throws(Refusal) {
        guard let secret else { return }
        if windowStart.duration(to: now) > .seconds(60) { (tries, windowStart) = ([:], now) }
        guard tries[address, default: 0] < Defaults.wrongTries else {
            throw Refusal("Too many wrong tries. Wait a minute.")
        }
        if Self.matches(given, secret) { return }
        tries[address, default: 0] += 1
        throw Refusal(
            secret == key
                ? "This address is not valid. Use the one that Kubarium has printed."
                : "That is not the code of this class.")
    }

    /// A learner's name, which also names a folder.
    static func name(_ given: String) throws(Refusal) -> String {
        let name = given.split(whereSeparator: \.isWhitespace).joined(separator: " ")
        guard (1...40).contains(name.unicodeScalars.count), name.utf8.first != UInt8(ascii: "."),
            name.unicodeScalars.allSatisfy({ $0 != "/" && GoText.isPrintable($0) })
        else {
            throw Refusal("A name has 1 to 40 characters, no slash, and no dot at its start.")
        }
        return name
    }
}
