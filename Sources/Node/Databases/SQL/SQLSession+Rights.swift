import API
import Machine

/// Checks a user's privileges. `rights.json` has the privileges that were granted; `users.json`
/// says who is a superuser, and who owns a database.
///
/// Differs: SQL privileges exist for databases, tables and sequences. Those for columns are refused, and those for functions
/// are never needed. A MySQL user name can have only one host, except for root, whose two accounts share their password and privileges.
///
/// Source: MySQL 8.4 manual, "Privileges Provided by MySQL"; PostgreSQL manual, "Privileges".
extension SQLSession {
    var rightsFile: DataFile {
        DataFile(process: process, path: directory + "/rights.json")
    }

    var account: Value { users.value[user ?? ""] ?? [:] }
    var isSuperuser: Bool { account.texts("grants").contains(SQLPrivilege.every) }

    /// The user's name. In PostgreSQL, the list also includes the roles that the user is a member of.
    private var roles: [String] {
        var roles = [user ?? ""] + (dialect == .postgres ? [SQLPrivilege.everyone] : [])
        let accounts = users.value
        var next = 0
        while next < roles.count {
            let found = accounts[roles[next]]?.texts("roles") ?? []
            roles += found.filter { !roles.contains($0) }
            next += 1
        }
        return roles
    }

    var rights: [SQLPrivilege] { rightsFile.value.list("rights").compactMap(SQLPrivilege.init) }

    func changeRights(_ change: (inout [SQLPrivilege]) -> Void) throws {
        var rights = rights
        change(&rights)
        try rightsFile.change { $0["rights"] = .array(rights.map(\.value)) }
    }

    func owns(database: String) -> Bool {
        isSuperuser
            || roles.contains { users.value[$0]?.texts("grants").contains(database) == true }
    }

    /// Whether the user has `privilege` on a table, on all tables, or on an object such as
    /// `SQLPrivilege.onSchema`.
    func has(_ privilege: String, in database: String, on table: String = SQLPrivilege.every)
        -> Bool
    {
        let roles = roles
        let applying = rights.filter { $0.covers(database, table) }
        let hasOtherOwner = applying.contains { $0.privilege == SQLPrivilege.owner }
        if isSuperuser || !hasOtherOwner && owns(database: database) && privilege != "GRANT OPTION"
        {
            return true
        }
        let readsAll = privilege == "SELECT" && roles.contains("pg_read_all_data")
        let writesAll =
            ["INSERT", "UPDATE", "DELETE", SQLPrivilege.sequenceUsage].contains(privilege)
            && roles.contains("pg_write_all_data")
        return readsAll || writesAll
            || applying.contains {
                roles.contains($0.holder) && [privilege, SQLPrivilege.owner].contains($0.privilege)
            }
    }

    /// Whether the user may connect to `database`, and see it.
    func mayUse(_ database: String) -> Bool {
        guard dialect == .mySQL else {
            return isOpen(SQLPrivilege.onDatabase, of: database)
                || has("CONNECT", in: database, on: SQLPrivilege.onDatabase)
        }
        return owns(database: database)
            || rights.contains {
                $0.holder == user && [SQLPrivilege.every, database].contains($0.database)
            }
    }

    /// Returns a marker for a database or schema on which PostgreSQL's PUBLIC role has lost its default privilege.
    static func closing(_ object: String, of database: String) -> SQLPrivilege {
        SQLPrivilege(
            holder: SQLPrivilege.everyone, privilege: "CLOSED", database: database, table: object)
    }

    private func isOpen(_ object: String, of database: String) -> Bool {
        !rights.contains(Self.closing(object, of: database))
    }

    // MARK: - Checking a statement

    /// - Throws: The server's error if the user lacks a privilege that `statement` needs on a table.
    mutating func authorize(_ statement: SQLStatement, in database: String) throws {
        guard !isSuperuser else { return }
        let words = statement.keywords + [""]
        let table = statement.tokens.dropFirst().first { !["TABLE", "ONLY"].contains($0.keyword) }
        switch (words[0], words[1]) {
        case ("COPY", _): try require("INSERT", on: table?.text ?? "", in: database)
        case ("TRUNCATE", _):
            try require(
                dialect == .mySQL ? "DROP" : "TRUNCATE", on: table?.text ?? "", in: database)
        case ("ALTER", "TABLE"): try require("ALTER", on: table?.text ?? "", in: database)
        case ("SELECT", _) where !words.contains("FROM"): break
        case _ where statement.runsInSQLite:
            let sql = statement.translated(from: dialect)
            var uses: [SQLSandbox.TableUse] = []
            _ = try withDatabase(database) { sqlite in
                uses = try sqlite.tableUses(of: sql)
                return SQLResult()
            }
            for use in uses { try require(use.privilege, on: use.table, in: database) }
            if dialect == .postgres, statement.begins("INSERT INTO"), statement.tokens.count > 3 {
                try requireSequences(for: statement, in: database)
            }
        default: break
        }
    }

    /// - Throws: PostgreSQL's error if `insert` omits a `SERIAL` column and the user may not use its sequence.
    private mutating func requireSequences(for insert: SQLStatement, in database: String) throws {
        let table = insert.tokens[2].text
        guard ["(", "DEFAULT"].contains(insert.keywords[3]),
            !has(SQLPrivilege.sequenceUsage, in: database, on: table)
        else { return }
        let named = insert.tokens.dropFirst(4).prefix { $0.keyword != ")" }.map(\.text)
        let serials = try query(
            "SELECT name FROM pragma_table_info(\(SQLStatement.Token.string(table).sql)) WHERE instr(dflt_value, 'nextval') AND NOT instr(dflt_value, '''identity''')",
            in: database
        ).cells(null: "").map { $0[0] }
        if let column = serials.first(where: { !named.contains($0) }) {
            throw dialect.error("", "permission denied for sequence \(table)_\(column)_seq")
        }
    }

    /// Throws unless the user has `privilege`, given by its MySQL name. In PostgreSQL, creating a
    /// table needs CREATE on the schema, and only the owner may alter or drop a table.
    func require(_ privilege: String, on table: String, in database: String) throws {
        let denial =
            "\(privilege) command denied to user '\(user ?? "")'@'\(peer)' for table '\(table)'"
        func require(_ isAllowed: Bool, _ postgresText: String) throws {
            if !isAllowed { throw dialect.error("1142 (42000)", denial, postgresText) }
        }
        if dialect == .mySQL { return try require(has(privilege, in: database, on: table), "") }
        try require(
            isOpen(SQLPrivilege.schemaUsage, of: database)
                || has("USAGE", in: database, on: SQLPrivilege.schemaUsage),
            "permission denied for schema public")
        if privilege.hasPrefix("CREATE") {
            // In PostgreSQL 14 and earlier, every user may create tables.
            let isOld = Int(majorVersion).map { $0 < 15 } ?? false
            try require(
                isOld && isOpen(SQLPrivilege.onSchema, of: database)
                    || has("CREATE", in: database, on: SQLPrivilege.onSchema),
                "permission denied for schema public")
        } else if ["DROP", "ALTER", "INDEX"].contains(privilege) {
            try require(
                has(SQLPrivilege.owner, in: database, on: table), "must be owner of table \(table)")
        } else {
            try require(
                has(privilege, in: database, on: table), "permission denied for table \(table)")
        }
    }

    /// Updates PostgreSQL's owners and privileges after `statement` has changed a table or a view.
    func followTables(after statement: SQLStatement, in database: String) throws {
        let words = statement.keywords + [""]
        guard dialect == .postgres, ["TABLE", "VIEW"].contains(words[1]) else { return }
        let name = statement.name(after: words.contains("ONLY") ? "ONLY" : words[1]) ?? ""
        let table = name.lowercased()
        func isOfTable(_ right: SQLPrivilege) -> Bool {
            right.database == database && right.table == table
        }
        func ownership(_ holder: String) -> SQLPrivilege {
            SQLPrivilege(
                holder: holder, privilege: SQLPrivilege.owner, database: database, table: table)
        }
        let target = statement.name(after: "TO") ?? ""
        if words[0] == "CREATE" {
            if words.prefix(5).contains("EXISTS"), rights.contains(where: isOfTable) { return }
            let defaults = rights.filter {
                $0.database == database && $0.table == SQLPrivilege.onFutureTables
            }.map {
                SQLPrivilege(
                    holder: $0.holder, privilege: $0.privilege, database: database, table: table)
            }
            try changeRights {
                $0 = $0.filter { !isOfTable($0) } + [ownership(user ?? "")] + defaults
            }
        } else if words.contains(["RENAME", "TO"]) {
            try changeRights { rights in
                for index in rights.indices where isOfTable(rights[index]) {
                    rights[index].table = target.lowercased()
                }
            }
        } else if words.contains(["OWNER", "TO"]) {
            try changeRights { rights in
                rights.removeAll { isOfTable($0) && $0.privilege == SQLPrivilege.owner }
                rights.append(ownership(target))
            }
        }
    }
}
