import Encoding
import Machine
import PodNetwork
import Simulation
import Userland

/// `mysqld` and `postgres`, including the initialization that their images do at the first start.
///
/// The password variables have an effect only while the data directory is empty, as in the real images.
struct SQLServer: Applet {
    static let usage = "[--port=PORT]"

    let dialect: SQLDialect

    func main(_ call: Call) async throws -> Int32 {
        let process = call.process
        let options = SQLServerOptions(dialect, process)
        if let option = options.lackingRestriction {
            throw AppletFailure.unsupported("the option " + option)
        }
        let bound = options["bind_address"] ?? options["listen_addresses"] ?? "*"
        let server = DataServer(
            process: process, boundNames: bound.parts(between: ",").map(\.trimmed))
        let directory =
            dialect == .mySQL
            ? process.flag("datadir").last ?? "/var/lib/mysql"
            : process.setting("PGDATA") ?? "/var/lib/postgresql/data"
        var session = SQLSession(
            dialect: dialect, process: process, directory: process.resolve(directory),
            locks: Confined(process.simulation, []))
        let fresh = session
        let refusal = dialect == .mySQL ? refusalOfMySQL(fresh) : refusalOfPostgres(fresh)
        if let refusal { return try await call.fail(refusal) }
        if !session.users.exists {
            do {
                try dialect == .mySQL ? setUpMySQL(&session) : setUpPostgres(&session)
                try await server.log("Initialized the database files in \(directory)")
                let scripts = "/docker-entrypoint-initdb.d"
                for name in (try? call.files.list(scripts)) ?? [] where name.hasSuffix(".sql") {
                    try await server.log("running \(scripts)/\(name)")
                    try session.run(call.files.text("\(scripts)/\(name)") ?? "")
                }
            } catch {
                return try await call.fail(
                    (error as? FileError).map { "\(directory): \($0.text)" } ?? "\(error)")
            }
        }
        let port = Int(process.flag("port").last ?? process.setting("PGPORT") ?? "") ?? dialect.port
        let ready =
            dialect == .mySQL
            ? "mysqld: ready for connections. Version: '\(session.version)'  port: \(port)"
            : "LOG:  database system is ready to accept connections"
        try await server.serve(on: port, ready: ready) { connection in
            var session = fresh
            session.options = options
            session.client = "\(connection.remote)"
            if !connection.local.address.isLoopback {
                session.peer = "\(connection.remote.address)"
            }
            return session
        }
        return 0
    }

    /// The startup error for an option that MySQL 8.4 removed but many tutorials still use. MariaDB, whose version
    /// numbers begin at 10, is not affected.
    private func refusalOfMySQL(_ session: SQLSession) -> String? {
        guard ["8.4", "9."].contains(where: session.version.hasPrefix),
            let plugin = session.process.flag("default-authentication-plugin").last
        else { return nil }
        return
            "[ERROR] [MY-000067] [Server] unknown variable 'default-authentication-plugin=\(plugin)'."
    }

    /// PostgreSQL's startup error if the data is from another major version, or is in the directory that was used
    /// before version 18.
    ///
    /// Upstream: docker-library/postgres docker-entrypoint.sh docker_setup_env.
    private func refusalOfPostgres(_ session: SQLSession) -> String? {
        let files = session.process.files
        let major = session.majorVersion
        if let stored = files.text(session.directory + "/PG_VERSION")?.filter(\.isNumber) {
            guard stored != major else { return nil }
            return """
                FATAL:  database files are incompatible with server
                DETAIL:  The data directory was initialized by PostgreSQL version \(stored), which is not compatible with this version \(session.version).
                """
        }
        let home = "/var/lib/postgresql"
        guard session.directory == "\(home)/\(major)/docker" else { return nil }
        let places =
            [home, home + "/data"] + ((try? files.list(home)) ?? []).map { "\(home)/\($0)/docker" }
        let isMounted = files.mounts.contains { $0.path == home + "/data" }
        guard
            let found = places.first(where: { files.exists($0 + "/PG_VERSION") })
                ?? (isMounted ? home + "/data (unused mount/volume)" : nil)
        else { return nil }
        return """
            Error: in 18+, these Docker images are configured to store database data in \(session.directory).
                   There appears to be PostgreSQL data in: \(found)
                   Mount one volume at \(home), and move the data of PostgreSQL 17 with a dump.
            """
    }

    private func setUpMySQL(_ session: inout SQLSession) throws {
        let process = session.process
        func setting(_ name: String) -> String? {
            process.setting("MYSQL_" + name, "MARIADB_" + name)
        }
        let isOpen =
            process.setting(
                "MYSQL_ALLOW_EMPTY_PASSWORD", "MARIADB_ALLOW_EMPTY_ROOT_PASSWORD",
                "ALLOW_EMPTY_PASSWORD") != nil
        guard
            let password = setting("ROOT_PASSWORD") ?? setting("RANDOM_ROOT_PASSWORD").map({ _ in
                process.simulation.secretRandom("sql").uuid()
            }) ?? (isOpen ? "" : nil)
        else {
            throw DataError(
                "[ERROR] [Entrypoint]: Database is uninitialized and password option is not specified\nSet MYSQL_ROOT_PASSWORD, MYSQL_ALLOW_EMPTY_PASSWORD or MYSQL_RANDOM_ROOT_PASSWORD."
            )
        }
        if setting("USER") == "root" {
            throw DataError(
                "[ERROR] [Entrypoint]: MYSQL_USER cannot be root; use MYSQL_ROOT_PASSWORD.")
        }
        try setUp(&session, owner: "root", password, database: setting("DATABASE"))
        guard let user = setting("USER"), let own = setting("PASSWORD") else { return }
        try session.setPassword(own, of: user)
        try session.grant(session.database, to: user)
    }

    private func setUpPostgres(_ session: inout SQLSession) throws {
        let process = session.process
        // Bitnami's image has a variable of its own for the user `postgres`.
        let adminPassword = process.setting("POSTGRES_POSTGRES_PASSWORD")
        let password = process.setting("POSTGRES_PASSWORD", "POSTGRESQL_PASSWORD") ?? adminPassword
        guard password != nil || process.setting("POSTGRES_HOST_AUTH_METHOD") == "trust" else {
            throw DataError(
                "Error: Database is uninitialized and superuser password is not specified.\nSet POSTGRES_PASSWORD, or POSTGRES_HOST_AUTH_METHOD=trust."
            )
        }
        let owner = process.setting("POSTGRES_USER") ?? "postgres"
        try setUp(
            &session, owner: owner, password ?? "",
            database: process.setting("POSTGRES_DB") ?? owner)
        try process.writeOwnFile(
            session.directory + "/PG_VERSION", Array((session.majorVersion + "\n").utf8),
            withParents: true)
        guard let adminPassword else { return }
        try session.setPassword(adminPassword, of: "postgres")
        try session.grant("*", to: "postgres")
    }

    private func setUp(
        _ session: inout SQLSession, owner: String, _ password: String, database: String?
    ) throws {
        for name in dialect.systemDatabases + [database].compactMap(\.self) {
            try session.create(database: name)
        }
        try session.setPassword(password, of: owner)
        try session.grant("*", to: owner)
        session.user = owner
        session.database = database ?? ""
    }
}
