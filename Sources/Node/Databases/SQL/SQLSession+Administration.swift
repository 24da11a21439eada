import API
import Machine

/// The statements about databases and users, which SQLite does not have.
extension SQLSession {
    func administer(_ statement: SQLStatement) throws {
        let words = statement.keywords + [""]
        let name = statement.name(after: words[1]) ?? ""
        let isLenient = words.contains("EXISTS")
        let isCreator = dialect == .postgres && !isSuperuser
        guard ["CREATE", "ALTER", "DROP"].contains(words[0]) else {
            throw dialect.unsupported(words.prefix(2).joined(separator: " "))
        }
        guard mayAdminister(statement, name) else {
            throw denial(of: words[1] == "DATABASE" ? name : SQLPrivilege.every)
        }
        let failure = dialect.error(
            "1396 (HY000)", "Operation \(words[0]) USER failed for '\(name)'",
            "role \"\(name)\" \(words[0] == "CREATE" ? "already exists" : "does not exist")")
        switch (words[0], words[1]) {
        case ("CREATE", "DATABASE"):
            if databases.contains(name), !isLenient {
                throw dialect.error(
                    "1007 (HY000)", "Can't create database '\(name)'; database exists",
                    "database \"\(name)\" already exists")
            }
            try create(database: name)
            if let owner = statement.name(after: "OWNER") ?? (isCreator ? user : nil) {
                try grant(name, to: owner)
            }
        case ("ALTER", "DATABASE") where words.contains("OWNER"):
            let owner = statement.name(after: "TO") ?? ""
            try requireAccount(owner)
            try disown(usable(name))
            try grant(name, to: owner)
        case ("DROP", "DATABASE"):
            if databases.contains(name) || !isLenient {
                try process.files.remove(path(usable(name)))
                // MySQL keeps the privileges on a database after the database is dropped.
                guard dialect == .postgres else { return }
                try disown(name)
                try changeRights { $0.removeAll { $0.database == name } }
            }
        case ("CREATE", "USER"), ("CREATE", "ROLE"), ("ALTER", "USER"), ("ALTER", "ROLE"):
            let exists = hasAccount(name, at: host(in: statement))
            guard exists != (words[0] == "CREATE") else {
                if isLenient { return }
                throw failure
            }
            guard exists || users.value[name] == nil else {
                throw dialect.unsupported("an account of the user \(name) for a second host")
            }
            try change(user: name, statement)
            if words[0] == "CREATE", dialect == .mySQL {
                try users.change { $0[name]["hosts"] = Value(texts: [host(in: statement)]) }
            }
        case ("DROP", "USER"), ("DROP", "ROLE"):
            guard hasAccount(name, at: host(in: statement)) else {
                if isLenient { return }
                throw failure
            }
            if dialect == .mySQL, hasAccount(name, at: "%"), hasAccount(name, at: "localhost") {
                throw dialect.unsupported("dropping one of the two accounts of \(name)")
            }
            try users.change { $0[name] = nil }
            try changeRights { $0.removeAll { $0.holder == name } }
        default: throw dialect.unsupported(words.prefix(2).joined(separator: " "))
        }
    }

    private func mayAdminister(_ statement: SQLStatement, _ name: String) -> Bool {
        let words = statement.keywords + [""]
        if isSuperuser { return true }
        if words[1] == "DATABASE" {
            if dialect == .mySQL { return has(words[0], in: name) }
            return words[0] == "CREATE" ? account["createsDatabases"] == true : owns(database: name)
        }
        let changesOwnPassword =
            words[0] == "ALTER" && name == user
            && !words.contains { Self.attributes.contains(where: $0.hasSuffix) }
        return changesOwnPassword || dialect == .mySQL && has("CREATE USER", in: SQLPrivilege.every)
    }

    /// The host of a MySQL account, as in `'app'@'localhost'`.
    private func host(in statement: SQLStatement) -> String { statement.name(after: "@") ?? "%" }

    /// Whether `name@host` is an account. PostgreSQL roles have the host `%`. MySQL's root also exists at `localhost`.
    func hasAccount(_ name: String, at host: String) -> Bool {
        guard let hosts = users.value[name]?.texts("hosts") else { return false }
        if !hosts.isEmpty { return hosts.contains(host) }
        return host == "%" || name == "root" && host == "localhost"
    }

    /// The supported attributes of a PostgreSQL role. Each has an opposite that begins with NO.
    private static let attributes = ["SUPERUSER", "CREATEDB", "LOGIN"]

    /// The CREATE USER and ALTER USER keywords that request unsupported restrictions or privileges.
    private static let lackingOptions: Set = [
        "ACCOUNT", "REQUIRE", "EXPIRE", "VALID", "LIMIT", "IN", "SET", "RENAME", "NOINHERIT",
        "CREATEROLE", "MAX_USER_CONNECTIONS", "MAX_CONNECTIONS_PER_HOUR", "MAX_QUERIES_PER_HOUR",
        "MAX_UPDATES_PER_HOUR",
    ]

    /// Applies the options of a CREATE USER or ALTER USER. The user's other settings stay unchanged.
    private func change(user name: String, _ statement: SQLStatement) throws {
        let words = statement.keywords.dropFirst(3)
        if let option = words.first(where: Self.lackingOptions.contains) {
            throw dialect.unsupported("a user with " + option)
        }
        if host(in: statement).contains("/") { throw dialect.unsupported("a host with a netmask") }
        let password = statement.name(after: "BY") ?? statement.name(after: "PASSWORD")
        if password != nil || statement.begins("CREATE") {
            try setPassword(password ?? "", of: name)
        }
        func setting(_ attribute: String) -> Bool? {
            words.contains(attribute) ? true : words.contains("NO" + attribute) ? false : nil
        }
        try users.change { accounts in
            if let logsIn = setting("LOGIN") ?? (statement.begins("CREATE ROLE") ? false : nil) {
                accounts[name]["logsIn"] = .bool(logsIn)
            }
            if let creates = setting("CREATEDB") {
                accounts[name]["createsDatabases"] = .bool(creates)
            }
            if let isSuperuser = setting("SUPERUSER") {
                let owned = (accounts[name]?.texts("grants") ?? []).filter {
                    $0 != SQLPrivilege.every
                }
                accounts[name]["grants"] = Value(
                    texts: owned + (isSuperuser ? [SQLPrivilege.every] : []))
            }
        }
    }

    private func disown(_ database: String) throws {
        try users.change { accounts in
            for name in accounts.object?.names ?? [] {
                accounts[name]["grants"] = Value(
                    texts: (accounts[name]?.texts("grants") ?? []).filter { $0 != database })
            }
        }
    }

    func create(database name: String) throws {
        guard !name.isEmpty, name.allSatisfy({ $0.isLetter || $0.isNumber || "_-".contains($0) })
        else { throw dialect.error("1102 (42000)", "Incorrect database name '\(name)'") }
        if !databases.contains(name) { try process.writeOwnFile(path(name), [], withParents: true) }
    }

    func setPassword(_ password: String, of user: String) throws {
        try users.change { $0[user]["password"] = Self.hash(password) }
    }

    /// Makes `user` the owner of `database`, or a superuser if `database` is `*`.
    func grant(_ database: String, to user: String) throws {
        try requireAccount(user)
        try users.change {
            $0[user]["grants"] = Value(texts: ($0[user]?.texts("grants") ?? []) + [database])
        }
    }
}
