import Encoding
import Userland

/// A word of a command line that holds a password.
///
/// ```
///   docker login -u ann --password='top secret'
///                       ───────────             prefix
///                       ─────────────────────── range
/// ```
struct PasswordArgument {
    /// The byte range of the word in the line.
    var range: Range<Int>
    /// The part of the word that comes before the password.
    var prefix = ""
    /// The password, without quotes.
    var password: String
    /// True for a registry's password, which the cluster never checks. False for a password that
    /// etcd or a database may check.
    var isForRegistry: Bool

    /// Returns the passwords that appear literally in `line`, from left to right. A variable or a
    /// command substitution is not a password.
    static func all(in line: String) -> [Self] {
        let bytes = Array(line.utf8)
        let commands = Command.all(in: line)
        var found: [Self] = []
        for (index, command) in commands.enumerated() {
            if command.mayBeLogin {
                let piped = command.readsPipe ? commands[index - 1].printedWords : []
                found += (command.hereStrings + piped).map(\.asRegistryPassword)
            }
            for (previous, word) in zip([""] + command.words.map(\.text), command.words) {
                if let argument = command.password(in: word, after: previous) {
                    found.append(argument)
                } else if let argument = command.misplacedPassword(in: word, after: previous) {
                    found.append(argument)
                } else {
                    found += nested(in: word, of: bytes)
                }
            }
        }
        return found.filter { $0.isLiteral(in: bytes) }
            .sorted { $0.range.lowerBound < $1.range.lowerBound }
    }

    /// Finds the passwords in a quoted command, as in `ssh node 'docker login -p secret'`.
    private static func nested(in word: Word, of line: [UInt8]) -> [Self] {
        let typed = line[word.range]
        guard typed.count > 2, let quote = typed.first, "'\"".utf8.contains(quote),
            typed.last == quote
        else { return [] }
        let offset = word.range.lowerBound + 1
        return all(in: String(decoding: typed.dropFirst().dropLast(), as: UTF8.self)).map {
            var inner = $0
            inner.range = $0.range.lowerBound + offset..<$0.range.upperBound + offset
            return inner
        }
    }

    private func isLiteral(in line: [UInt8]) -> Bool {
        let isExpanded = password.hasPrefix("$") || password.hasPrefix("`")
        let isInSingleQuotes = Array(line[range]).hasPart("'" + password)
        return !password.isEmpty && (!isExpanded || isInSingleQuotes)
    }
}

extension PasswordArgument {
    /// Treats `line` as a password if the line `previous` starts a here-document for `docker login --password-stdin`.
    init?(hereDocumentLine line: String, after previous: String) {
        guard previous.hasPart("<<"), !previous.hasSuffix("\\") else { return nil }
        let commands = Command.all(in: previous)
        guard let index = commands.firstIndex(where: \.mayBeLogin) else { return nil }
        let source = commands[commands[index].readsPipe ? index - 1 : index]
        guard let delimiter = source.delimiter else { return nil }
        let password = line.trimmed
        let isQuoted = delimiter.range.count > delimiter.text.utf8.count
        let isExpanded = !isQuoted && (password.hasPrefix("$") || password.hasPrefix("`"))
        guard !password.isEmpty, password != delimiter.text, !isExpanded else { return nil }
        self.init(range: 0..<line.utf8.count, password: password, isForRegistry: true)
    }
}

/// A word without its quotes, and its place in the line.
private struct Word {
    let text: String
    let range: Range<Int>

    var asRegistryPassword: PasswordArgument {
        PasswordArgument(range: range, password: text, isForRegistry: true)
    }
}

/// One simple command of a line.
private struct Command {
    var words: [Word] = []
    /// The words after `<<<`.
    var hereStrings: [Word] = []
    /// The word after `<<`, which ends a here-document.
    var delimiter: Word?
    var readsPipe = false
    /// Whether the command is `docker login`, `helm registry login` or the like.
    var isLogin = false
    /// Whether the command is a login or a mistyped login. A login reads only a password, so its
    /// input counts as a password even without `--password-stdin`.
    var mayBeLogin = false

    private static let engines: Set<Substring> = [
        "docker", "podman", "nerdctl", "buildah", "skopeo",
    ]

    /// The options of a login command whose values are not secret.
    private static let loginOptions: Set<String> = [
        "-u", "--username", "--user", "--authfile", "--cert-dir", "--ca-file", "--cert-file",
        "--key-file",
    ]
    /// The options of a login that need no value.
    private static let loginFlags: Set<String> = [
        "--password-stdin", "--tls-verify", "--insecure", "--plain-http", "--get-login", "-v",
        "--verbose",
    ]

    static func all(in line: String) -> [Command] {
        var commands: [Command] = []
        var command = Command()
        var redirection: String?
        // The shell would split the unquoted password `Rose&Bush` into two commands. To find the
        // whole password, replace an `&` inside a word with a one-byte placeholder.
        let joined =
            !line.hasPart("&") ? line : line.replacing(/([^\s&<>|])&(?=[^\s&>])/) { "\($0.1)\u{1}" }
        for token in ShellTokens(joined).tokens {
            switch token {
            case .word(let text, let range):
                let word = Word(text: text.replacing("\u{1}", with: "&"), range: range)
                if redirection == "<<<" { command.hereStrings.append(word) }
                if redirection == "<<" || redirection == "<<-" { command.delimiter = word }
                if redirection == nil { command.words.append(word) }
                redirection = nil
            case .redirection(let sign): redirection = sign
            case .separator(let sign):
                commands.append(command)
                command = Command(readsPipe: sign == "|")
                redirection = nil
            }
        }
        return (commands + [command]).map { $0.classified() }
    }

    /// Returns a copy with `isLogin` and `mayBeLogin` set, so that both are computed only once.
    private func classified() -> Command {
        var command = self
        command.isLogin = hasLoginWords
        command.mayBeLogin = command.isLogin || isMistypedLogin
        return command
    }

    private var hasLoginWords: Bool {
        words.indices.contains { index in
            let name = words[index].text.split(separator: "/").last ?? ""
            return (Self.engines.contains(name) || name == "registry" && has("helm"))
                && isLoginNext(after: index)
        }
    }

    /// Whether the command is a login with a typo, such as `docker logn` or `dokcer login`.
    private var isMistypedLogin: Bool {
        func resembles(_ word: String, _ meant: String) -> Bool {
            Set<Character>(word.lowercased()).symmetricDifference(Set<Character>(meant)).count <= 2
        }
        return words.indices.dropLast().contains { index in
            resembles(words[index + 1].text, "login")
                && Self.engines.contains(where: { resembles(words[index].text, String($0)) })
        }
    }

    /// Whether `login` follows the word at `index`, with only options such as `--config DIR` in between.
    private func isLoginNext(after index: Int) -> Bool {
        var mayBeValue = false
        for word in words.dropFirst(index + 1).map(\.text) {
            if word == "login" { return true }
            guard word.hasPrefix("-") || mayBeValue else { return false }
            mayBeValue = word.hasPrefix("-") && !word.hasPart("=")
        }
        return false
    }

    private func has(_ word: String) -> Bool { words.contains { $0.text == word } }

    /// The words that the command prints, if the command is `echo` or `printf`.
    var printedWords: [Word] {
        let operands = words.dropFirst().drop { ["-n", "-e", "-ne", "--"].contains($0.text) }
        switch words.first?.text {
        case "echo": return Array(operands)
        case "printf": return Array(operands.count > 1 ? operands.dropFirst() : operands)
        default: return []
        }
    }

    /// Returns the password in `word`, which follows the word `previous`. Nil if the word holds no password.
    func password(in word: Word, after previous: String) -> PasswordArgument? {
        let registryFlags =
            ["--docker-password"]
            + (mayBeLogin ? ["--password", "-p"] : has("helm") ? ["--password"] : [])
        if registryFlags.contains(previous) { return word.asRegistryPassword }
        let text = word.text
        let registryPrefixes = registryFlags.map { $0 + "=" } + (mayBeLogin ? ["-p"] : [])
        let registryPrefix =
            registryPrefixes.first { text.hasPrefix($0) }
            ?? prefixOfCredentials(in: text, after: previous)
        // Reject a word in which a space precedes the password, because such a word is a quoted command.
        guard
            let prefix = registryPrefix ?? Self.prefixOfAccountPassword(in: text, after: previous),
            !prefix.hasPart(" ")
        else { return nil }
        return PasswordArgument(
            range: word.range, prefix: prefix, password: String(text.dropFirst(prefix.count)),
            isForRegistry: registryPrefix != nil)
    }

    /// Returns what may be a password in a mistyped login, as in `--pasword PW` or `-u ann PW`.
    ///
    /// Any other argument of a login is replaced only if it already has a substitute.
    func misplacedPassword(in word: Word, after previous: String) -> PasswordArgument? {
        guard isLogin, let login = words.first(where: { $0.text == "login" }),
            word.range.lowerBound > login.range.lowerBound
        else { return nil }
        func isUnknown(_ option: String) -> Bool {
            !Self.loginOptions.contains(option) && !Self.loginFlags.contains(option)
        }
        let text = word.text
        if text.hasPrefix("-") {
            let isLong = text.hasPrefix("--")
            let option = isLong ? String(text.prefix(while: { $0 != "=" })) : String(text.prefix(2))
            let prefix = isLong ? option + "=" : option
            return PasswordArgument(
                range: word.range, prefix: prefix, password: String(text.dropFirst(prefix.count)),
                isForRegistry: isUnknown(option))
        }
        let followsOption =
            previous.hasPrefix("--")
            ? !previous.hasPart("=") : previous.hasPrefix("-") && previous.count == 2
        if followsOption, isUnknown(previous) { return word.asRegistryPassword }
        // The name of a registry has a dot or a port, unless it is `localhost`.
        let mayBeServer = text == "localhost" || text.hasPart(".") || text.hasPart(":")
        let hasUser = words.contains { $0.text.hasPrefix("-u") || $0.text.hasPrefix("--user") }
        return PasswordArgument(
            range: word.range, password: text,
            isForRegistry: hasUser && !mayBeServer && !Self.loginOptions.contains(previous))
    }

    /// Returns the text before a registry's password in `--creds NAME:PW` or `ctr image pull --user NAME:PW`.
    private func prefixOfCredentials(in text: String, after previous: String) -> String? {
        var flags = ["--creds", "--src-creds", "--dest-creds"]
        if has("ctr"), has("pull") || has("push") { flags += ["--user", "-u"] }
        guard flags.contains(where: { previous == $0 || text.hasPrefix($0 + "=") }),
            let colon = text.firstIndex(of: ":")
        else { return nil }
        return String(text[...colon])
    }

    /// Returns the text before the password in `--password PW`, `--user NAME:PW`, `PGPASSWORD=PW` or `-pPW`.
    private static func prefixOfAccountPassword(in text: String, after previous: String) -> String?
    {
        if previous.hasPrefix("--"), previous.hasSuffix("password"), !text.hasPrefix("-") {
            return ""
        }
        let parts = text.parts(between: "=")
        let key = parts.dropLast().firstIndex {
            let name = $0.lowercased()
            return name.hasSuffix("password") || name.hasSuffix("_pwd")
        }
        if let key { return parts[...key].joined(separator: "=") + "=" }
        let isLogin =
            ["--user", "-u", "add"].contains(previous)
            || ["--user", "ETCDCTL_USER"].contains(parts.first)
        if isLogin, let colon = text.firstIndex(of: ":") { return String(text[...colon]) }
        return text.hasPrefix("-p") ? "-p" : nil
    }
}
