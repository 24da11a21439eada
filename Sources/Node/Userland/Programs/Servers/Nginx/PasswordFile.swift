import Digests
import Encoding
package import PodNetwork

/// Basic authentication against a password file in `htpasswd` format.
///
/// Differs: nginx and the Ingress controller check passwords of the kinds `$apr1$`, `{SHA}` and `{PLAIN}`, and refuse other kinds by name.
package enum PasswordFile {
    /// The user name and password in a request's `Authorization` header.
    package static func login(of request: HTTPRequest) -> (user: String, password: String)? {
        guard let header = request.headers["Authorization"], header.hasPrefix("Basic "),
            let bytes = Base64.decode(String(header.dropFirst(6)))
        else { return nil }
        return String(decoding: bytes, as: UTF8.self).splitOnce(":")
    }

    /// Whether the request's user and password match an entry of `file`; nil if the entry's hash type is unknown.
    package static func admits(_ request: HTTPRequest, by file: String) -> Bool? {
        guard let (user, password) = login(of: request),
            let entry = TextFile.lines(file).compactMap({ String($0).splitOnce(":") })
                .first(where: { $0.0 == user })?.1
        else { return false }
        let secret = Array(password.utf8)
        if entry.hasPrefix("{PLAIN}") { return entry == "{PLAIN}" + password }
        if entry.hasPrefix("{SHA}") {
            return entry == "{SHA}" + Base64.encode(Digest.sha1.bytes(of: secret))
        }
        guard entry.hasPrefix("$apr1$") else { return nil }
        return entry == apacheHash(secret, salt: String(entry.dropFirst(6).prefix { $0 != "$" }))
    }

    private static func apacheHash(_ password: [UInt8], salt text: String) -> String {
        let salt = Array(text.utf8)
        let md5 = Digest.md5.bytes(of:)
        let mixed = md5(password + salt + password)
        var input = password + Array("$apr1$".utf8) + salt + password.indices.map { mixed[$0 % 16] }
        var length = password.count
        while length > 0 {
            input.append(length & 1 == 1 ? 0 : password[0])
            length >>= 1
        }
        var digest = md5(input)
        for round in 0..<1000 {
            let (first, last) = round % 2 == 1 ? (password, digest) : (digest, password)
            let middle = (round % 3 == 0 ? [] : salt) + (round % 7 == 0 ? [] : password)
            digest = md5(first + middle + last)
        }
        let letters = Array("./0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz")
        let groups = [[0, 6, 12], [1, 7, 13], [2, 8, 14], [3, 9, 15], [4, 10, 5], [11]]
        let encoded = groups.flatMap { group -> [Character] in
            let number = group.reduce(0) { $0 << 8 | Int(digest[$1]) }
            return (0...group.count).map { letters[number >> (6 * $0) & 63] }
        }
        return "$apr1$\(text)$" + String(encoded)
    }
}
