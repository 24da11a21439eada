import API

/// Authenticates by a static token file.
///
/// ```
/// admin-token,admin,1,"system:masters,testers"
/// token       name  uid groups, which may be left out
/// ```
/// The file is read once: changing it requires a restart.
///
/// Upstream: kubernetes apiserver/pkg/authentication/token/tokenfile.
package struct TokenFileAuthenticator: Sendable {
    private var users: [String: UserInfo] = [:]

    package init() {}

    /// - Throws: If a line lacks a token, a name or a uid.
    package init(_ text: String) throws(TokenFileError) {
        for (index, line) in text.split(whereSeparator: \.isNewline).enumerated() {
            let fields = Self.fields(of: line)
            guard fields.count >= 3 else { throw TokenFileError(line: index + 1, fields.count) }
            // Like upstream, skip lines without a token, and let the last line win if a token is repeated.
            guard !fields[0].isEmpty else { continue }
            let groups = fields.count > 3 ? fields[3].split(separator: ",").map(String.init) : []
            users[fields[0]] = UserInfo(
                username: fields[1], uid: fields[2], groups: groups + ["system:authenticated"])
        }
    }

    func user(of token: String) -> UserInfo? { users[token] }

    /// Splits a line at its commas, except those inside quotes.
    private static func fields(of line: Substring) -> [String] {
        var fields = [""]
        var isQuoted = false
        for character in line {
            if character == "\"" {
                isQuoted.toggle()
            } else if character == ",", !isQuoted {
                fields.append("")
            } else {
                fields[fields.count - 1].append(character)
            }
        }
        return fields.map { String($0.drop { $0 == " " }) }
    }
}

/// A line of a token file has too few fields.
package struct TokenFileError: Error, Sendable, CustomStringConvertible {
    package var description: String

    init(line: Int, _ count: Int) {
        description =
            "line \(line) of the token file must have at least 3 columns (token, user name, "
            + "user uid), found \(count)"
    }
}
