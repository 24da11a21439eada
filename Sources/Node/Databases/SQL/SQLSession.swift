import API
import Digests
import Encoding
import Machine
import Simulation
import Userland

/// One client of an SQL server. The data directory has `NAME.db` for each database, `users.json` and `rights.json`.
///
/// Differs: an SQL transaction is refused at COMMIT if another client has written to the same database meanwhile.
/// Other clients of PostgreSQL see a transaction's users and privileges before it commits.
struct SQLSession: DataSession {
    let dialect: SQLDialect
    let process: Process
    let directory: String
    /// The locks of all clients of the server.
    let locks: Confined<[SQLLock]>
    /// The client's address and port, which identify this client.
    var client = ""
    /// The server's options; nil while the image's scripts initialize the server.
    var options: SQLServerOptions?
    /// The client's address, or `localhost`.
    var peer = "localhost"
    var user: String?
    var database = ""
    var checksForeignKeys = true
    var transaction: SQLTransaction?

    var users: DataFile { DataFile(process: process, path: directory + "/users.json") }
    var databases: [String] {
        ((try? process.files.list(directory)) ?? []).filter { $0.hasSuffix(".db") }.map {
            String($0.dropLast(3))
        }
    }

    func path(_ database: String) -> String { "\(directory)/\(database).db" }

    mutating func answer(_ request: Value) throws -> Value {
        guard user != nil else { return try logIn(request) }
        defer {
            if transaction == nil {
                locks.value.removeAll { $0.client == client && $0.isForUpdate }
            }
        }
        do {
            var answer = try run(request.text("sql")).value
            answer["database"] = .string(database)
            answer["isInTransaction"] = .bool(transaction != nil)
            return answer
        } catch {
            if dialect == .postgres { transaction?.hasFailed = true }
            throw error
        }
    }

    mutating func end() {
        rollBack()
        locks.value.removeAll { $0.client == client }
    }

    private mutating func logIn(_ request: Value) throws -> Value {
        let name = request.text("user")
        let password = request.text("password")
        let isTrusted =
            dialect == .postgres
            && (peer == "localhost" || process.setting("POSTGRES_HOST_AUTH_METHOD") == "trust")
        guard let account = users.value[name], admitsPeer(account),
            isTrusted || account["password"] == Self.hash(password)
        else {
            throw dialect.error(
                "1045 (28000)",
                "Access denied for user '\(name)'@'\(peer)' (using password: \(password.isEmpty ? "NO" : "YES"))",
                isTrusted
                    ? "role \"\(name)\" does not exist"
                    : "password authentication failed for user \"\(name)\"")
        }
        guard account["logsIn"] != false else {
            throw dialect.error("", "role \"\(name)\" is not permitted to log in")
        }
        user = name
        if !request.text("database").isEmpty { database = try usable(request.text("database")) }
        return ["version": .string(version)]
    }

    static func hash(_ password: String) -> Value { .string(Digest.sha256.hex(password.bytes)) }

    var version: String { process.setting("MYSQL_VERSION", "PG_VERSION") ?? "" }
    var majorVersion: String { String(version.prefix(while: \.isNumber)) }

    /// Whether the client matches a host pattern of a MySQL account, as in `'app'@'10.%'`.
    private func admitsPeer(_ account: Value) -> Bool {
        let hosts = account.texts("hosts")
        let names = peer == "localhost" ? [peer, "127.0.0.1"] : [peer]
        return hosts.isEmpty
            || hosts.contains { host in
                names.contains { name in
                    host == name || host.hasSuffix("%") && name.hasPrefix(host.prefix { $0 != "%" })
                }
            }
    }

    func denial(of database: String) -> DataError {
        dialect.error(
            "1044 (42000)", "Access denied for user '\(user ?? "")'@'%' to database '\(database)'",
            database == SQLPrivilege.every
                ? "permission denied" : "permission denied for database \"\(database)\"")
    }

    func usable(_ name: String) throws -> String {
        if name.isEmpty { throw dialect.error("1046 (3D000)", "No database selected") }
        guard mayUse(name) else { throw denial(of: name) }
        guard databases.contains(name) else { throw dialect.unknown(database: name) }
        return name
    }

    /// Runs each statement of `script`, and returns the result of the last statement.
    @discardableResult
    mutating func run(_ script: String) throws -> SQLResult {
        var result = SQLResult()
        let parts = SQLStatement.split(script + "\n;", dialect)
        for var statement in parts.statements {
            let named = statement.removeQualifiers(dialect == .mySQL ? databases : ["public"])
            guard named.count <= 1 else {
                throw dialect.unsupported("a statement over several databases")
            }
            let target = dialect == .mySQL ? named.first ?? database : database
            try prepareTransaction(for: statement)
            try checkReadOnlyServer(statement)
            try authorize(statement, in: target)
            try refuseWaiting(statement, in: target)
            result = try run(statement, in: target)
            updateLocks(after: statement, in: target)
            try followTables(after: statement, in: target)
        }
        guard parts.rest.isEmpty else {
            let what = parts.isCopying ? "COPY data" : "quoted string or comment"
            throw dialect.error(
                "1064 (42000)", "You have an error in your SQL syntax: unterminated " + what,
                "unterminated " + what)
        }
        return result
    }

    private mutating func run(_ statement: SQLStatement, in target: String) throws -> SQLResult {
        let words = statement.keywords.prefix(2) + [""]
        switch (words[0], words[1]) {
        case ("ALTER", "TABLE")
        where statement.keywords.contains(["OWNER", "TO"]) && !statement.keywords.contains("RENAME"):
            break
        case ("ALTER", "TABLE"): return try alterTable(statement, in: target)
        case ("COPY", _): return try copy(statement, in: target)
        case _ where statement.runsInSQLite:
            let database =
                words[0] == "SELECT" && !statement.keywords.contains("FROM") ? nil : target
            try refuseDateArithmetic(statement, in: database)
            return try query(statement.translated(from: dialect), in: database)
        case ("GRANT", _), ("REVOKE", _), ("ALTER", "DEFAULT"):
            try changeGrants(statement, in: target)
        case ("SHOW", "DATABASES"): return SQLResult("Database", databases.filter(mayUse))
        case ("SHOW", "ROLES"): return SQLResult("Name", (users.value.object?.names ?? []).sorted())
        case ("SHOW", "VARIABLES"):
            let rows = variables.map {
                "(\([SQLStatement.Token.string($0), .init(text: ","), .string($1)].sql))"
            }.sorted()
            let pattern = SQLStatement.Token.string(statement.name(after: "LIKE") ?? "%").sql
            return try query(
                "SELECT column1 Variable_name, column2 Value FROM (VALUES \(rows.joined(separator: ","))) WHERE column1 LIKE"
                    + pattern, in: nil)
        case ("SHOW", "TABLES"):
            let name = statement.name(after: "FROM") ?? target
            return try query(
                "SELECT name AS `Tables_in_\(name)` FROM sqlite_master WHERE type = 'table' ORDER BY 1",
                in: name)
        case ("DESCRIBE", _), ("DESC", _), ("SHOW", "COLUMNS"):
            let table = SQLStatement.Token(text: statement.tokens.last?.text ?? "", quote: "'").sql
            _ = try query("SELECT 1 FROM \(table) LIMIT 0", in: target)
            return try query(
                "SELECT name Field, lower(type) Type, iif(`notnull` OR pk, 'NO', 'YES') `Null`, iif(pk, 'PRI', '') `Key`, dflt_value `Default` FROM pragma_table_info(\(table))",
                in: target)
        case ("USE", _): database = try usable(statement.tokens.dropFirst().map(\.text).joined())
        case ("BEGIN", _), ("START", "TRANSACTION"): begin(statement)
        case ("ROLLBACK", ""): rollBack()
        case ("COMMIT", _): return try commit()
        case ("SET", _): try set(statement)
        case ("LOCK", _) where dialect == .postgres || statement.keywords.contains("READ"):
            throw dialect.unsupported("a lock on a table")
        case ("CREATE", "SEQUENCE"), ("ALTER", "SEQUENCE"): try checkSequence(statement)
        // Grants take effect immediately, so FLUSH does nothing. `updateLocks` handles LOCK and UNLOCK.
        case ("FLUSH", "PRIVILEGES"), ("LOCK", _), ("UNLOCK", _): break
        default: try administer(statement)
        }
        return SQLResult()
    }

    /// Runs one statement in SQLite's dialect.
    mutating func query(_ sql: String, in name: String?) throws -> SQLResult {
        try withDatabase(name) { [dialect] sqlite in
            var result = try sqlite.run(sql)
            try sqlite.fitWrittenRows(dialect, returned: &result)
            return result
        }
    }

    /// Runs `body` on the database `name`, or on an empty database if `name` is nil. Saves the
    /// changes unless `body` throws.
    mutating func withDatabase(_ name: String?, _ body: (SQLSandbox) throws -> SQLResult) throws
        -> SQLResult
    {
        let old =
            try name.map {
                try transaction?.images[$0]?.new ?? process.files.read(path(usable($0)))
            } ?? []
        do {
            let sqlite = try SQLSandbox(old, dialect, functions: functions)
            if checksForeignKeys { _ = try sqlite.run("PRAGMA foreign_keys=ON") }
            var result = try body(sqlite)
            result.columns = result.columns.map(title)
            guard let name, case let new = sqlite.image,
                new != old || transaction?.keepsSnapshot == true
            else { return result }
            if transaction == nil {
                try process.writeOwnFile(path(name), new)
            } else {
                transaction?.images[name, default: (old, new)].new = new
            }
            return result
        } catch let failure as SQLSandbox.Failure { throw dialect.error(failure, in: name ?? "") }
    }

    /// The column heading that the real server would show. SQLite's heading for a computed column
    /// is the translated expression.
    private func title(_ column: String) -> String {
        if column.hasPrefix("variable('") { return "@@" + column.dropFirst(10).dropLast(2) }
        if column.contains("divisor(") {
            return dialect == .mySQL ? column.replacing("divisor(", with: "(") : "?column?"
        }
        return dialect == .mySQL
            ? column
            : column.first?.isLetter == true ? String(column.prefix { $0 != "(" }) : "?column?"
    }

    private var functions: [String: SQLSandbox.Function] {
        let now = CivilTime(process.simulation.now).rfc3339.dropLast().replacing("T", with: " ")
        let constants = [
            "now current_timestamp": String(now), "curdate current_date": String(now.prefix(10)),
            "current_time": String(now.suffix(8)), "database current_database": database,
            "user": (user ?? "") + (dialect == .mySQL ? "@" + peer : ""),
            "version": (dialect == .mySQL ? "" : "PostgreSQL ") + version,
        ]
        var all: [String: SQLSandbox.Function] = [:]
        for (names, text) in constants {
            for name in names.split(separator: " ") {
                all[String(name)] = { _ in text.isEmpty ? .null : .string(text) }
            }
        }
        let random = process.simulation.random("sql")
        for name in ["rand", "random"] { all[name] = { _ in .double(random.double(in: 0..<1)) } }
        for name in ["uuid", "gen_random_uuid"] { all[name] = { _ in .string(random.uuid()) } }
        all["divisor"] = { [dialect] arguments in
            guard let text = arguments.first ?? nil, let number = Double(text) else { return .null }
            if dialect == .mySQL { return .double(number) }
            guard number != 0 else { throw SQLSandbox.Failure(message: "division by zero") }
            return Int64(text).map(Value.int) ?? .double(number)
        }
        all["concat"] = { .string($0.compactMap(\.self).joined()) }
        for name in ["set_config", "setval"] {
            all[name] = { $0.dropFirst().first?.map(Value.string) }
        }
        all["variable"] = { [variables] in $0.first?.flatMap { variables[$0] }.map(Value.string) }
        return all
    }

    /// The system variables that MySQL's `@@NAME` can read.
    private var variables: [String: String] {
        [
            "hostname": process.machine.hostname, "version": version, "datadir": directory + "/",
            "server_id": process.flag("server-id").last ?? "1",
            "port": process.flag("port").last ?? "\(dialect.port)",
        ]
    }
}
