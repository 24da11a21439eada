import API
import Machine

/// The statements about databases and users, which SQLite does not have.
extension SQLSession {
    func administer(_ statement: SQLStatement) throws {
        let words = statement.keywords + [""]
        let (name, isLenient) = (statement.name(after: words[1]) ?? "", words.contains("EXISTS"))
        try require("*")
        switch (words[0], words[1]) {
        case ("CREATE", "DATABASE"):
            if databases.contains(name), !isLenient {
                throw dialect.error(
                    "1007 (HY000)", "Can't create database '\(name)'; database exists",
                    "database \"\(name)\" already exists")
            }
            try create(database: name)
            if let owner = statement.name(after: "OWNER") { try grant(name, to: owner) }
        case ("DROP", "DATABASE"):
            if databases.contains(name) || !isLenient {
                try process.files.remove(path(usable(name)))
            }
        case ("CREATE", "USER"), ("CREATE", "ROLE"), ("ALTER", "USER"), ("ALTER", "ROLE"):
            guard (users.value[name] == nil) == (words[0] == "CREATE") else {
                if isLenient { return }
                throw dialect.error(
                    "1396 (HY000)", "Operation \(words[0]) USER failed for '\(name)'")
            }
            try setPassword(
                statement.name(after: "BY") ?? statement.name(after: "PASSWORD") ?? "", of: name)
        case ("DROP", "USER"), ("DROP", "ROLE"): try users.change { $0[name] = nil }
        case ("GRANT", _):
            try grant(
                statement.name(after: dialect == .mySQL ? "ON" : "DATABASE") ?? database,
                to: statement.name(after: "TO") ?? "")
        default: throw dialect.unsupported(words.prefix(2).joined(separator: " "))
        }
    }

    func create(database name: String) throws {
        guard !name.isEmpty, name.allSatisfy({ $0.isLetter || $0.isNumber || "_-".contains($0) })
        else { throw dialect.error("1102 (42000)", "Incorrect database name '\(name)'") }
        if !databases.contains(name) { try process.files.put(path(name), "") }
    }

    func setPassword(_ password: String, of user: String) throws {
        try users.change { $0[user]["password"] = Self.hash(password) }
    }

    /// `*` stands for all databases.
    func grant(_ database: String, to user: String) throws {
        guard let account = users.value[user] else {
            throw dialect.error(
                "1410 (42000)", "You are not allowed to create a user with GRANT",
                "role \"\(user)\" does not exist")
        }
        try users.change { $0[user]["grants"] = Value(texts: account.texts("grants") + [database]) }
    }
}
