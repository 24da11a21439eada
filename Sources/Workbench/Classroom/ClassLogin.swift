import Digests
import Encoding
import UserFiles

/// Generates the codes and keys of a class, and verifies the codes and keys that browsers send.
///
/// A join code has 31^8 values. If 250 addresses each guess ten times a minute for an hour, their chance of success is
/// 1 in 5 million. A personal code has 31^6 values, so one address needs about a million hours to guess it.
struct ClassLogin {
    /// A secret that a browser must present.
    enum Secret { case code(String), key(String), personalCode(String) }

    /// The number of wrong tries since `windowStart`, by client address.
    private var tries: [String: Int] = [:]
    private var windowStart = ContinuousClock.now

    /// A join code.
    static func newCode() -> String { secret(4) + "-" + secret(4) }

    /// A learner's personal code.
    static func newPersonalCode() -> String { secret(3) + "-" + secret(3) }

    /// The teacher's key, or a learner's token.
    static func newKey() -> String { secret(26) }

    /// Returns the key for `kubarium web`. It is saved in the `state` folder, so that an open tab survives a restart.
    static func lastingKey(in state: String) -> String {
        let folder = PrivateFolder(state)
        let key = newKey()
        let saved = (try? folder.read(keyFile)).map { String(decoding: $0, as: UTF8.self).trimmed }
        if let saved, saved.count == key.count { return saved }
        // If the key cannot be saved, it is still valid for this run.
        try? folder.write(Array((key + "\n").utf8), to: keyFile)
        return key
    }

    private static let keyFile = "web-key"

    /// Returns a string from the system's random number generator, without look-alike characters.
    private static func secret(_ length: Int) -> String {
        String((0..<length).compactMap { _ in "ABCDEFGHJKMNPQRSTUVWXYZ23456789".randomElement() })
    }

    /// Compares digests, to prevent timing attacks. Ignores case, spaces and dashes.
    static func matches(_ given: String, _ secret: String) -> Bool {
        Set(
            [given, secret].map {
                Digest.sha256.hex(Array($0.uppercased().filter { !" -".contains($0) }.utf8))
            }
        ).count == 1
    }

    /// - Throws: If `given` is not `secret`, or `address` has tried too often.
    mutating func check(
        _ given: String, is secret: Secret, from address: String,
        now: ContinuousClock.Instant = .now
    ) throws(Refusal) {
        if windowStart.duration(to: now) > .seconds(60) {
            tries = [:]
            windowStart = now
        }
        guard tries[address, default: 0] < Defaults.wrongTries else {
            throw Refusal("Too many wrong tries. Wait a minute.", "错误次数太多。请等一分钟。")
        }
        let (wanted, refusal) =
            switch secret {
            case .code(let code):
                (code, Refusal("That is not the code of this class.", "这不是本课堂的加入码。"))
            case .personalCode(let code):
                (
                    code,
                    Refusal(
                        "That is not the personal code of this name. If you have lost yours, ask your teacher to free the name.",
                        "这不是该名字的个人码。如果你忘了个人码，请老师释放这个名字。")
                )
            case .key(let key):
                (
                    key,
                    Refusal(
                        "This address is not valid. Use the one that Kubarium has printed.",
                        "这个地址无效。请使用 Kubarium 打印的地址。")
                )
            }
        if Self.matches(given, wanted) { return }
        tries[address, default: 0] += 1
        throw refusal
    }

    /// Validates a learner's name, which is also used as a folder name. Returns the name with normalized spaces.
    static func name(_ given: String) throws(Refusal) -> String {
        let name = given.split(whereSeparator: \.isWhitespace).joined(separator: " ")
        guard (1...40).contains(name.unicodeScalars.count), name.utf8.first != UInt8(ascii: "."),
            name.unicodeScalars.allSatisfy({ $0 != "/" && GoText.isPrintable($0) })
        else {
            throw Refusal(
                "A name has 1 to 40 characters, no slash, and no dot at its start.",
                "名字应有 1 到 40 个字符，不能含有斜杠，也不能以点开头。")
        }
        return name
    }
}
