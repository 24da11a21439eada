import API
import Encoding

/// Reads the JavaScript that people type into MongoDB's shell: chained names and calls with literal arguments.
///
/// Differs: `mongosh` runs `use`, `show` and chains such as `db.users.find({...}).sort({...})`, but no other
/// JavaScript, aggregation or replica sets.
struct MongoCommand {
    /// Thrown if the text ends inside brackets. More lines may complete the command.
    struct Unfinished: Error {}

    private var cursor: TextCursor

    /// Returns each command as a list of `{name, arguments}`; `use x` becomes the call `use("x")`.
    static func parse(_ text: String) throws -> [Value] {
        var parser = MongoCommand(cursor: TextCursor(text))
        var commands = [Value]()
        while true {
            while parser.take(";") {}
            if parser.cursor.isAtEnd { return commands }
            commands.append(try parser.chain())
        }
    }

    private mutating func take(_ sign: String) -> Bool {
        cursor.skipSpace()
        while cursor.take("//") {
            cursor.take(upTo: "\n")
            cursor.skipSpace()
        }
        return cursor.take(sign)
    }

    private var failure: any Error {
        cursor.isAtEnd
            ? Unfinished()
            : DataError(
                "SyntaxError: Unexpected '\(cursor.peek())'; Kubarium's shell takes only commands such as db.users.find({})"
            )
    }

    private mutating func chain() throws -> Value {
        for word in ["use", "show"] where cursor.take(word + " ") {
            return [
                [
                    "name": .string(word),
                    "arguments": [.string(cursor.take { !"\n;".contains($0) }.trimmed)],
                ]
            ]
        }
        var links: [Value] = []
        repeat {
            var link: Value = ["name": .string(try word())]
            if take("(") { link["arguments"] = .array(try list(upTo: ")", depth: 0)) }
            links.append(link)
        } while take(".")
        return .array(links)
    }

    private mutating func word() throws -> String {
        cursor.skipSpace()
        let isQuoted = "'\"".contains(cursor.peek())
        guard
            let text = isQuoted
                ? cursor.quoted()
                : cursor.take(while: { $0.isLetter || $0.isNumber || "_$".contains($0) }),
            isQuoted || !text.isEmpty
        else { throw failure }
        return text
    }

    private mutating func list(upTo end: String, depth: Int) throws -> [Value] {
        var items: [Value] = []
        while !take(end) {
            if end == "}" {
                items.append(.string(try word()))
                guard take(":") else { throw failure }
            }
            items.append(try value(depth: depth + 1))
            guard take(",") || cursor.sees(end) else { throw failure }
        }
        return items
    }

    private mutating func value(depth: Int) throws -> Value {
        guard depth < 50 else { throw DataError("the document is nested too deeply") }
        if take("[") { return .array(try list(upTo: "]", depth: depth)) }
        if take("{") {
            let items = try list(upTo: "}", depth: depth)
            return .object(
                Object(
                    stride(from: 0, to: items.count, by: 2).map {
                        (items[$0].string ?? "", items[$0 + 1])
                    }))
        }
        if take("ObjectId(") { return ["$oid": try list(upTo: ")", depth: depth).first ?? ""] }
        if "'\"".contains(cursor.peek()) { return .string(try word()) }
        guard
            let value = try? JSONParser.parse(
                cursor.take { $0.isLetter || $0.isNumber || "-.".contains($0) })
        else { throw failure }
        return value
    }
}
