import API
import PodNetwork
import Userland

/// `mongosh`, and its predecessor `mongo`.
struct MongoShell: DataClient {
    static let usage = "[--host HOST] [-u USER -p PASSWORD] [--eval COMMAND] [DATABASE | URL]"

    func converse(_ call: Call) async throws -> Int32 {
        let options = try Options(
            call.arguments,
            table: "host= port= u,username= p,password= authenticationDatabase= eval= quiet")
        var address = DataAddress(
            host: "localhost", port: Int(options["port"] ?? "") ?? 27017,
            user: options["username"] ?? "", password: options["password"] ?? "", database: "test")
        for place in options.all("host").map({ "mongodb://" + $0 }) + options.operands.prefix(1) {
            address.read(place)
        }
        let connection = try await address.connect(call) {
            "MongoNetworkError: \($0 ? "connect ECONNREFUSED" : "getaddrinfo ENOTFOUND") \(address.host):\(address.port)"
        }
        defer { connection.close() }
        try await connection.ask(address.login)
        var database = address.database
        var pending = ""
        try await call.eachLine(
            of: options.has("eval") ? options.all("eval").joined(separator: "\n") : nil,
            prompt: { pending.isEmpty ? database + "> " : "... " }
        ) { line in
            let text = pending + line + "\n"
            pending = ""
            do {
                for command in try MongoCommand.parse(text) {
                    let answer = try await connection.ask(command)
                    database = answer.text("database")
                    try await call.print(
                        answer["result"].string ?? Self.shown(answer["result"] ?? .null))
                }
            } catch is MongoCommand.Unfinished where text.utf8.count < 1 << 16 { pending = text }
        }
        guard pending.isEmpty else { throw DataError("SyntaxError: Unexpected end of input") }
        return 0
    }

    /// Formats a value as Node.js does. A short value is printed on one line.
    private static func shown(_ value: Value) -> String {
        if let id = value["$oid"].string { return "ObjectId('\(id)')" }
        if let text = value.string { return "'\(text)'" }
        guard let parts = value.array?.map(shown) ?? value.object?.map({ "\($0): \(shown($1))" }),
            !parts.isEmpty
        else { return JSONWriter.text(value) }
        let (open, close) = value.array == nil ? ("{", "}") : ("[", "]")
        let line = "\(open) \(parts.joined(separator: ", ")) \(close)"
        return line.count <= 72
            ? line
            : open + ("\n" + parts.joined(separator: ",\n")).replacing("\n", with: "\n  ") + "\n"
                + close
    }
}
