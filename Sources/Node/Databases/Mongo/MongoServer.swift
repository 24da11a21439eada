import API
import Encoding
import Machine
import PodNetwork
import Simulation
import Userland

/// `mongod`. Clients must log in if a root user was set through environment variables at the server's first start.
struct MongoServer: Applet {
    static let usage = "[--port PORT] [--dbpath DIRECTORY] [--bind_ip ADDRESS] [--auth]"

    func main(_ call: Call) async throws -> Int32 {
        let process = call.process
        let file = DataFile(
            process: process,
            path: process.resolve((process.flag("dbpath").last ?? "/data/db") + "/collections.json")
        )
        if !file.exists {
            do { try setUp(file, process) } catch { return try await call.fail("error: \(error)") }
        }
        try await DataServer(process: process, boundNames: process.flag("bind_ip")).serve(
            on: Int(process.flag("port").last ?? "") ?? 27017, ready: "Waiting for connections"
        ) { connection in
            // With `--auth` and no users yet, the server accepts only clients on the loopback address.
            let isOpen =
                !process.arguments.contains("--auth") || connection.remote.address.isLoopback
            return Session(
                process: process, file: file, isAllowed: isOpen && file.value["users"] == nil)
        }
        return 0
    }

    private func setUp(_ file: DataFile, _ process: Process) throws {
        let user = process.setting("MONGO_INITDB_ROOT_USERNAME")
        let password = process.setting("MONGO_INITDB_ROOT_PASSWORD")
        guard (user == nil) == (password == nil) else {
            throw DataError(
                "missing 'MONGO_INITDB_ROOT_USERNAME' or 'MONGO_INITDB_ROOT_PASSWORD'; set both")
        }
        try file.change {
            if let user, let password { $0["users"][user] = SQLSession.hash(password) }
        }
        var session = Session(
            process: process, file: file, isAllowed: true,
            database: process.setting("MONGO_INITDB_DATABASE") ?? "test")
        let scripts = "/docker-entrypoint-initdb.d"
        for name in (try? process.files.list(scripts)) ?? [] where name.hasSuffix(".js") {
            for command in try MongoCommand.parse(process.files.text("\(scripts)/\(name)") ?? "") {
                _ = try session.answer(command)
            }
        }
    }

    private struct Session: DataSession {
        let process: Process
        let file: DataFile
        var isAllowed: Bool
        var database = "test"

        mutating func answer(_ request: Value) throws -> Value {
            guard let links = request.array else {
                if !request.text("user").isEmpty {
                    try logIn(request.text("user"), request.text("password"))
                }
                database = request.text("database")
                return [:]
            }
            guard let index = links.firstIndex(where: { $0["arguments"] != nil }) else {
                guard links == [["name": "db"]] else {
                    throw MongoCollection.unsupported("JavaScript other than calls on db")
                }
                return ["result": .string(database), "database": .string(database)]
            }
            let result = try run(
                links[...index].map { $0.text("name") }, links[index].list("arguments"))
            return [
                "result": try links[(index + 1)...].reduce(result, MongoCollection.refine),
                "database": .string(database),
            ]
        }

        private mutating func logIn(_ user: String, _ password: String) throws {
            guard file.value["users"][user] == SQLSession.hash(password) else {
                throw DataError("MongoServerError: Authentication failed.")
            }
            isAllowed = true
        }

        private mutating func run(_ path: [String], _ arguments: [Value]) throws -> Value {
            let name = path.joined(separator: ".")
            let word = arguments.first.string ?? arguments.first.object?.names.first ?? ""
            switch (name, word) {
            case ("db.adminCommand", "ping"), ("db.runCommand", "ping"): break
            case ("db.version", _): return .string(process.setting("MONGO_VERSION") ?? "")
            case ("db.auth", _): try logIn(word, arguments.last.string ?? "")
            case ("use", _):
                database = word
                return .string("switched to db " + word)
            case _ where !isAllowed:
                throw DataError(
                    "MongoServerError[Unauthorized]: Command \(path.last ?? "") requires authentication"
                )
            case ("show", "dbs"), ("show", "databases"):
                return .string(
                    Set(["admin", "config", "local"] + (file.value["data"].object?.names ?? []))
                        .sorted().joined(separator: "\n"))
            case ("show", "collections"):
                return .string(
                    (file.value["data"][database].object?.names ?? []).sorted().joined(
                        separator: "\n"))
            case ("db.createCollection", _):
                try file.change { $0["data"][database][word] = $0["data"][database][word] ?? [] }
            case ("db.dropDatabase", _): try file.change { $0["data"][database] = nil }
            case _ where path.count == 3 && path[0] == "db":
                let before = file.value["data"][database][path[1]].array ?? []
                var collection = MongoCollection(
                    documents: before, random: process.simulation.random("mongod"))
                let result = try collection.call(path[2], arguments)
                if collection.documents != before || path[2] == "drop" {
                    try file.change {
                        $0["data"][database][path[1]] =
                            path[2] == "drop" ? nil : .array(collection.documents)
                    }
                }
                return result
            default: throw MongoCollection.unsupported("\(name)(\(word))")
            }
            return ["ok": 1]
        }
    }
}
