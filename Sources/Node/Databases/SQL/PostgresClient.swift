import API
import Encoding
import Machine
import PodNetwork
import Simulation
import Userland

/// `psql`, `pg_isready` and `pg_dump`.
struct PostgresClient: DataClient {
    static let usage =
        #"[-h HOST] [-p PORT] [-U USER] [-Atql] [-c SQL | -f FILE] [DATABASE [USER] | URL]; at the prompt \l \c \dt \d \du \q"#

    func converse(_ call: Call) async throws -> Int32 {
        let options = try Options(
            call.arguments,
            table:
                "h,host= p,port= U,username= d,dbname= c,command= f,file= t,tuples-only A,no-align q,quiet l,list w,no-password W,password v,set= inserts"
        )
        if let variable = options.all("set").first(where: {
            !["ON_ERROR_STOP=1", "ON_ERROR_STOP=on", "ON_ERROR_STOP=0"].contains($0)
        }) {
            throw AppletFailure.unsupported("the variable " + variable)
        }
        let environment = call.process.environment
        var address = DataAddress(
            host: options["host"] ?? environment["PGHOST"] ?? "localhost",
            port: Int(options["port"] ?? environment["PGPORT"] ?? "") ?? 5432,
            user: options["username"] ?? options.operands.dropFirst().first ?? environment["PGUSER"]
                ?? call.process.machine.user.name,
            password: environment["PGPASSWORD"] ?? "")
        address.read(
            options["dbname"] ?? options.operands.first ?? environment["PGDATABASE"]
                ?? (options.has("list") ? "postgres" : ""))
        if address.database.isEmpty { address.database = address.user }
        if call.name == "pg_isready" {
            let connection = try? await address.connect(call) { _ in "" }
            connection?.close()
            try await call.print(
                "\(address.host):\(address.port) - "
                    + (connection == nil ? "no response" : "accepting connections"))
            return connection == nil ? 2 : 0
        }
        let failed =
            "\(call.name): error: connection to server at \"\(address.host)\", port \(address.port) failed: "
        let connection = try await address.connect(call) {
            failed + ($0 ? "Connection refused" : "could not translate host name")
        }
        defer { connection.close() }
        do { try await logIn(connection, address, call) } catch let error as DataError {
            return try await call.fail(
                failed + error.description.replacing("ERROR", with: "FATAL"), status: 2)
        }
        let console = SQLConsole(connection, .postgres, database: address.database)
        guard call.name == "pg_dump" else { return try await read(console, options, call) }
        try await console.dump(call)
        return 0
    }

    private func logIn(_ connection: Connection, _ address: DataAddress, _ call: Call) async throws
    {
        do { try await connection.ask(address.login) } catch let error as DataError
            where address.password.isEmpty && error.description.contains("password")
        {
            var address = address
            address.password =
                try await call.process.streams.terminal?.readPassword(
                    prompt: "Password for user \(address.user): ") ?? ""
            try await connection.ask(address.login)
        }
    }

    /// Runs either the `-c` commands or a script. Unless ON_ERROR_STOP is set, an error aborts only the current
    /// statement or `-c` command.
    private func read(_ console: SQLConsole, _ options: Options, _ call: Call) async throws -> Int32
    {
        let stops = options.all("set").contains { $0 != "ON_ERROR_STOP=0" }
        let commands = options.all("command") + (options.has("list") ? ["\\l"] : [])
        var status: Int32 = 0
        for command in commands {
            do {
                try await run(command: command, console, options, call)
                status = 0
            } catch let error as DataError {
                status = try await call.fail(error.description)
                if stops { return status }
            }
        }
        guard commands.isEmpty || options.has("file") else { return status }
        nonisolated(nonsending) func take(_ line: String) async throws {
            for statement in try statements(after: line, console) {
                do { try await show(statement, console, options, call) } catch let error
                    as DataError
                    where !stops
                {
                    _ = try await call.fail(error.description)
                }
            }
        }
        var script: String?
        if let path = options["file"] { script = try await call.text(of: path) }
        do {
            try await call.eachLine(
                of: script,
                prompt: { console.database + (console.pending.isEmpty ? "=# " : "-# ") },
                take)
            try await take(";")
            try await console.finish()
        } catch let error as DataError {
            return try await call.fail(error.description, status: 3)
        }
        return 0
    }

    /// Runs one `-c` command. Its statements share one transaction, unless they control transactions themselves.
    private func run(command: String, _ console: SQLConsole, _ options: Options, _ call: Call)
        async throws
    {
        // Scripts use `-c '\q'` to wait for the server.
        guard command != "\\q" else { return }
        let all = try (TextFile.lines(command).map(String.init) + [";"]).flatMap {
            try statements(after: $0, console)
        }
        let isWrapped =
            all.count > 1 && !console.isInTransaction
            && !all.contains {
                ["BEGIN", "START", "COMMIT", "ROLLBACK"].contains(where: $0.begins)
            }
        if isWrapped { _ = try await console.run("BEGIN") }
        do {
            for statement in all { try await show(statement, console, options, call) }
            try await console.finish()
        } catch {
            if isWrapped { _ = try await console.run("ROLLBACK") }
            throw error
        }
        if isWrapped { _ = try await console.run("COMMIT") }
    }

    private func statements(after line: String, _ console: SQLConsole) throws -> [SQLStatement] {
        let isCommand =
            line.hasPrefix("\\") && !console.isCopying
            && !["\\restrict", "\\unrestrict"].contains(where: line.hasPrefix)
        return console.statements(after: isCommand ? try sql(forCommand: line) + ";" : line)
    }

    private func show(
        _ statement: SQLStatement, _ console: SQLConsole, _ options: Options, _ call: Call
    ) async throws {
        var result = try await console.run(statement.source)
        if statement.begins("SHOW") { result.columns = ["Name"] }
        if !result.columns.isEmpty {
            try await call.print(lines(result, options))
        } else if !options.has("quiet") {
            try await call.print(tag(statement, result, console))
        }
    }

    private func sql(forCommand line: String) throws -> String {
        let words = line.dropFirst().split { " ;".contains($0) }
        switch (words.first, words.count) {
        case ("l", 1), ("list", 1): return "SHOW DATABASES"
        case ("dt", 1), ("d", 1): return "SHOW TABLES"
        case ("du", 1): return "SHOW ROLES"
        case ("d", 2): return "DESCRIBE \(words[1])"
        case ("c", 2), ("connect", 2): return "USE \"\(words[1])\""
        default:
            throw DataError(
                line + #" is not supported by Kubarium; use \l, \c, \dt, \d, \du or \q"#)
        }
    }

    private func tag(_ statement: SQLStatement, _ result: SQLResult, _ console: SQLConsole)
        -> String
    {
        let words = statement.keywords
        return switch words[0] {
        case "INSERT": "INSERT 0 \(result.changes)"
        case "UPDATE", "DELETE", "COPY": "\(words[0]) \(result.changes)"
        case "CREATE", "DROP", "ALTER":
            words.prefix(2).joined(separator: " ").replacing("USER", with: "ROLE")
        case "COMMIT" where result.isRolledBack: "ROLLBACK"
        case "USE": "You are now connected to database \"\(console.database)\"."
        default: words[0]
        }
    }

    private func lines(_ result: SQLResult, _ options: Options) -> [String] {
        let isBare = options.has("tuples-only")
        let count = "(\(result.rows.count) row\(result.rows.count == 1 ? "" : "s"))"
        if options.has("no-align") {
            let cells = result.cells(null: "")
            return (isBare ? cells : [result.columns] + cells + [[count]]).map {
                $0.joined(separator: "|")
            }
        }
        let (widths, cells) = result.aligned(null: "")
        let titles = zip(result.columns, widths).map {
            " \($0.rightAligned(($1 + $0.count) / 2).leftAligned($1)) "
        }
        let rows = cells.map {
            String((" " + $0.joined(separator: " | ")).reversed().drop { $0 == " " }.reversed())
        }
        let head = [
            titles.joined(separator: "|"),
            widths.map { String(repeating: "-", count: $0 + 2) }.joined(separator: "+"),
        ]
        return isBare ? rows + [""] : head + rows + [count, ""]
    }
}
