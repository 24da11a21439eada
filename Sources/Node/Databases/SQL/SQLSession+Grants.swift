import API

/// GRANT and REVOKE: `GRANT PRIVILEGES ON OBJECTS TO USERS`, and in PostgreSQL `GRANT ROLES TO USERS`.
extension SQLSession {
    private typealias Tokens = [SQLStatement.Token]

    /// The privileges that Kubarium checks. `GRANT ALL` grants these privileges.
    private static let checkedPrivileges = [
        "SELECT", "INSERT", "UPDATE", "DELETE", "TRUNCATE", "CREATE", "CREATE VIEW", "DROP",
        "ALTER",
        "INDEX", "CONNECT", "CREATE USER",
    ]

    /// The privileges that Kubarium does not check or has no statement for, each represented by its first word.
    private static let otherPrivileges: Set = [
        "USAGE", "REFERENCES", "TRIGGER", "EXECUTE", "EVENT", "TEMP", "TEMPORARY", "LOCK", "SHOW",
        "PROCESS", "RELOAD", "REPLICATION", "FILE", "SUPER", "MAINTAIN", "CREATE", "ALTER", "GRANT",
    ]

    /// Runs a GRANT or a REVOKE, including one that follows `ALTER DEFAULT PRIVILEGES`.
    mutating func changeGrants(_ statement: SQLStatement, in database: String) throws {
        let tokens = statement.tokens.drop { !["GRANT", "REVOKE"].contains($0.keyword) }
        let isGrant = tokens.first?.keyword == "GRANT"
        let head = tokens.dropFirst().prefix { $0.keyword != (isGrant ? "TO" : "FROM") }
        let accounts = Array(tokens.dropFirst(head.count + 2)).commaSeparated
        let holders = accounts.map { $0.first?.text ?? "" }
        for (holder, account) in zip(holders, accounts)
        where dialect == .mySQL || holder != SQLPrivilege.everyone {
            let host = SQLStatement(tokens: Array(account)).name(after: "@")
            try requireAccount(holder, at: host ?? "%")
        }
        let named = Array(head.prefix { $0.keyword != "ON" })
        guard named.count < head.count else {
            return try changeRoles(named, of: holders, isGrant: isGrant)
        }
        if !isGrant, dialect == .postgres, named.first?.keyword == "GRANT" {
            throw dialect.unsupported("REVOKE GRANT OPTION FOR")
        }
        let passesOn = statement.keywords.contains(["WITH", "GRANT", "OPTION"])
        if dialect == .postgres, head.dropFirst(named.count + 1).first?.keyword == "SCHEMA",
            named.contains(where: { ["ALL", "USAGE"].contains($0.keyword) })
        {
            try changeSchemaUsage(of: holders, in: database, isGrant: isGrant)
        }
        var privileges = try privileges(named) + (passesOn ? ["GRANT OPTION"] : [])
        if head.contains(where: { ["SEQUENCE", "SEQUENCES"].contains($0.keyword) }) {
            let allowsCounting = named.contains { ["ALL", "USAGE", "UPDATE"].contains($0.keyword) }
            privileges = allowsCounting ? [SQLPrivilege.sequenceUsage] : []
        }
        for object in try objects(Array(head.dropFirst(named.count + 1)), in: database) {
            try requireGrantOption(for: privileges, on: object)
            for holder in holders {
                try change(privileges, on: object, of: holder, isGrant: isGrant)
            }
        }
    }

    /// Grants or revokes USAGE on the schema. All users have it until it is revoked from PUBLIC.
    private func changeSchemaUsage(of holders: [String], in database: String, isGrant: Bool) throws
    {
        let usage = Object(database: database, table: SQLPrivilege.schemaUsage)
        try requireGrantOption(for: [], on: usage)
        for holder in holders { try change(["USAGE"], on: usage, of: holder, isGrant: isGrant) }
    }

    func requireAccount(_ name: String, at host: String = "%") throws {
        if hasAccount(name, at: host) { return }
        throw dialect.error(
            "1410 (42000)", "You are not allowed to create a user with GRANT",
            "role \"\(name)\" does not exist")
    }

    private func privileges(_ tokens: Tokens) throws -> [String] {
        if tokens.contains(where: { $0.keyword == "(" }) {
            throw dialect.unsupported("a privilege for columns")
        }
        return try tokens.commaSeparated.flatMap { words -> [String] in
            let name = words.map(\.keyword).joined(separator: " ")
            if words.first?.keyword == "ALL" { return Self.checkedPrivileges }
            if Self.checkedPrivileges.contains(name) || name == "GRANT OPTION" { return [name] }
            if Self.otherPrivileges.contains(words.first?.keyword ?? "") { return [] }
            throw dialect.unsupported("the privilege " + name)
        }
    }

    private struct Object {
        let database: String
        let table: String
    }

    /// Parses the objects that follow `ON`.
    private mutating func objects(_ tokens: Tokens, in database: String) throws -> [Object] {
        let words = tokens.map(\.keyword) + [""]
        let lists = Array(tokens.drop { ["TABLE", "DATABASE"].contains($0.keyword) }).commaSeparated
        let names = lists.map { $0.last?.text.lowercased() ?? "" }
        if dialect == .mySQL {
            let named = lists[0].count == 3 ? lists[0][0].text : try usable(database)
            guard !named.contains("%") else { throw dialect.unsupported("a pattern of databases") }
            return [Object(database: named, table: names[0])]
        }
        let tables = try query(
            "SELECT lower(name) FROM sqlite_master WHERE type IN ('table', 'view')", in: database
        ).cells(null: "").map { $0[0] }
        switch words[0] == "ALL" ? "ALL " + words[1] : words[0] {
        case "DATABASE":
            return try lists.map {
                Object(database: try usable($0.last?.text ?? ""), table: SQLPrivilege.onDatabase)
            }
        case "SCHEMA": return [Object(database: database, table: SQLPrivilege.onSchema)]
        case "TABLES", "SEQUENCES":
            return [Object(database: database, table: SQLPrivilege.onFutureTables)]
        case "ALL TABLES", "ALL SEQUENCES":
            return tables.map { Object(database: database, table: $0) }
        case "SEQUENCE":
            // The sequence of a column has the name TABLE_COLUMN_seq.
            return names.compactMap { name in
                tables.filter { name.hasPrefix($0 + "_") }.max()
            }.map { Object(database: database, table: $0) }
        case "FUNCTION", "FUNCTIONS", "ALL FUNCTIONS": return []
        default:
            if let missing = names.first(where: { !tables.contains($0) }) {
                throw dialect.error("", "relation \"\(missing)\" does not exist")
            }
            return names.map { Object(database: database, table: $0) }
        }
    }

    private func requireGrantOption(for privileges: [String], on object: Object) throws {
        func holds(_ privilege: String) -> Bool {
            has(privilege, in: object.database, on: object.table)
        }
        if dialect == .postgres, holds(SQLPrivilege.owner) { return }
        guard (privileges + ["GRANT OPTION"]).allSatisfy(holds) else {
            throw denial(of: object.database)
        }
    }

    private func change(_ privileges: [String], on object: Object, of holder: String, isGrant: Bool)
        throws
    {
        func right(_ privilege: String) -> SQLPrivilege {
            SQLPrivilege(
                holder: holder, privilege: privilege, database: object.database, table: object.table
            )
        }
        var changed = privileges.map(right)
        // In MySQL, the user created by the image owns the initial database. The first REVOKE on that database replaces
        // the ownership with individual privileges.
        let owned = users.value[holder]?.texts("grants") ?? []
        if dialect == .mySQL, !isGrant, object.table == SQLPrivilege.every,
            owned.contains(object.database)
        {
            try users.change {
                $0[holder]["grants"] = Value(texts: owned.filter { $0 != object.database })
            }
            try changeRights { $0 += Self.checkedPrivileges.map(right) }
        } else if dialect == .mySQL, !isGrant, !changed.isEmpty,
            !changed.contains(where: rights.contains)
        {
            throw dialect.error(
                "1141 (42000)", "There is no such grant defined for user '\(holder)' on host '%'")
        }
        let ofEveryone =
            [SQLPrivilege.onDatabase: "CONNECT", SQLPrivilege.schemaUsage: "USAGE"][object.table]
            ?? "CREATE"
        let closes = !isGrant && holder == SQLPrivilege.everyone && privileges.contains(ofEveryone)
        let closing = Self.closing(object.table, of: object.database)
        if closes { changed.append(closing) }
        try changeRights { rights in
            rights.removeAll(where: changed.contains)
            rights += isGrant ? changed : closes ? [closing] : []
        }
    }

    private func changeRoles(_ tokens: Tokens, of members: [String], isGrant: Bool) throws {
        guard isSuperuser else { throw denial(of: SQLPrivilege.every) }
        guard dialect == .postgres else {
            guard !isGrant, tokens.first?.keyword == "ALL" else {
                throw dialect.unsupported("a role")
            }
            for member in members { try users.change { $0[member]["grants"] = nil } }
            return try changeRights { $0.removeAll { members.contains($0.holder) } }
        }
        let roles = tokens.commaSeparated.map { $0.first?.text ?? "" }
        for role in roles where !role.hasPrefix("pg_") { try requireAccount(role) }
        for member in members {
            let others = (users.value[member]?.texts("roles") ?? []).filter { !roles.contains($0) }
            try users.change { $0[member]["roles"] = Value(texts: others + (isGrant ? roles : [])) }
        }
    }
}
