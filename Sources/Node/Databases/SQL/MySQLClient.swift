import API
import Encoding
import Machine
import PodNetwork
import Simulation
import Userland

/// `mysql`, `mysqladmin ping` and `mysqldump`.
struct MySQLClient: DataClient {
    static let usage = "[-h HOST] [-P PORT] [-u USER] [-pPASSWORD] [-BNt] [-e SQL] [DATABASE]"

    func converse(_ call: Call) async throws -> Int32 {
        let own =
            call.name.hasSuffix("dump")
            ? "A,all-databases B,databases single-transaction no-tablespaces"
            : "D,database= e,execute= N,skip-column-names B,batch s,silent t,table"
        let options = try Options(
            call.arguments.map { ["-p", "--password"].contains($0) ? "--ask" : $0 },
            table: "h,host= P,port= u,user= p,password= protocol= ask V,version " + own
        )
        let environment = call.process.environment
        if options.has("version") {
            let version = environment["MYSQL_VERSION"] ?? "8.4.5"
            return try await call.succeed("\(call.name)  Ver \(version) for Linux (Kubarium)")
        }
        var address = DataAddress(
            host: options["host"] ?? environment["MYSQL_HOST"] ?? "localhost",
            port: Int(options["port"] ?? "") ?? 3306, user: options["user"] ?? "root",
            password: options["password"] ?? environment["MYSQL_PWD"] ?? "",
            database: options["database"] ?? options.operands.first ?? "")
        if options.has("ask") {
            address.password =
                try await call.process.streams.terminal?.readPassword(prompt: "Enter password: ")
                ?? ""
        }
        let connection = try await address.connect(call) {
            $0
                ? "ERROR 2003 (HY000): Can't connect to MySQL server on '\(address.host):\(address.port)' (111)"
                : "ERROR 2005 (HY000): Unknown MySQL server host '\(address.host)' (-2)"
        }
        defer { connection.close() }
        if call.name.hasSuffix("admin") {
            guard options.operands == ["ping"] else {
                throw AppletFailure.unsupported("a command other than ping")
            }
            return try await call.succeed("mysqld is alive")
        }
        try await connection.ask(address.login)
        let console = SQLConsole(connection, .mySQL, database: address.database)
        if call.name.hasSuffix("dump") {
            try await dump(console, options, call)
        } else {
            try await read(console, options, call)
        }
        return 0
    }

    private func dump(_ console: SQLConsole, _ options: Options, _ call: Call) async throws {
        var names = options.operands
        if options.has("all-databases") {
            names = try await console.run("SHOW DATABASES").cells(null: "").joined().filter {
                !SQLDialect.mySQL.systemDatabases.contains($0)
            }
        } else if !options.has("databases") {
            return try await console.dump(call, tables: Array(names.dropFirst()))
        }
        for name in names.map({ SQLStatement.Token(text: $0, quote: "`").sql }) {
            _ = try await console.run("USE" + name)
            try await call.print(["CREATE DATABASE IF NOT EXISTS\(name);", "USE\(name);"])
            try await console.dump(call)
        }
    }

    private func read(_ console: SQLConsole, _ options: Options, _ call: Call) async throws {
        let isTyped = call.process.streams.terminal != nil && !options.has("execute")
        nonisolated(nonsending) func take(_ line: String, isSourced: Bool = false) async throws {
            if console.pending.isEmpty, line.lowercased().hasPrefix("source ") {
                guard !isSourced else {
                    throw SQLDialect.mySQL.unsupported("source in a sourced file")
                }
                let path = line.dropFirst("source ".count).prefix { $0 != ";" }.trimmed
                for line in TextFile.lines(try await call.text(of: path)) + [";"] {
                    try await take(String(line), isSourced: true)
                }
                return
            }
            let isUse = console.pending.isEmpty && line.lowercased().hasPrefix("use ")
            for statement in console.statements(after: line + (isUse ? ";" : "")) {
                let result = try await console.run(statement.source)
                let isTable =
                    options.has("table")
                    || call.process.streams.isOutputTerminal && !options.has("batch")
                        && !options.has("silent")
                if !result.rows.isEmpty {
                    try await call.print(
                        statement.isVertical
                            ? verticalLines(result)
                            : lines(
                                result, isTable: isTable,
                                hasTitles: !options.has("skip-column-names")))
                }
                if isTyped {
                    try await call.print(
                        statement.begins("USE")
                            ? "Database changed" : summary(result) + " (0.00 sec)\n")
                }
            }
        }
        try await call.eachLine(
            of: options["execute"], prompt: { console.pending.isEmpty ? "mysql> " : "    -> " },
            { try await take($0) })
        guard !isTyped else { return }
        try await take(";")
        try await console.finish()
    }

    private func summary(_ result: SQLResult) -> String {
        func rows(_ count: Int) -> String { "\(count) row\(count == 1 ? "" : "s")" }
        return result.columns.isEmpty
            ? "Query OK, \(rows(result.changes)) affected"
            : result.rows.isEmpty ? "Empty set" : "\(rows(result.rows.count)) in set"
    }

    private func verticalLines(_ result: SQLResult) -> [String] {
        let stars = String(repeating: "*", count: 27)
        let width = result.columns.map(\.count).max() ?? 0
        return result.cells(null: "NULL").enumerated().flatMap { index, row in
            ["\(stars) \(index + 1). row \(stars)"]
                + zip(result.columns, row).map { "\($0.rightAligned(width)): \($1)" }
        }
    }

    private func lines(_ result: SQLResult, isTable: Bool, hasTitles: Bool) -> [String] {
        guard isTable else {
            return ((hasTitles ? [result.columns] : []) + result.cells(null: "NULL")).map {
                $0.joined(separator: "\t")
            }
        }
        let (widths, cells) = result.aligned(null: "NULL")
        let rule = "+" + widths.map { String(repeating: "-", count: $0 + 2) + "+" }.joined()
        func line(_ cells: [String]) -> String {
            "|" + zip(cells, widths).map { " \($0.leftAligned($1)) |" }.joined()
        }
        return [rule] + (hasTitles ? [line(result.columns), rule] : []) + cells.map(line) + [rule]
    }
}
