import API
import Encoding
import PodNetwork
import Simulation

/// A value of RESP, the protocol between Redis and its clients.
///
/// ```
///   client ──▶ *2 $3 GET $4 name      a command is a list of texts
///          ◀── $5 alice               or +OK, -ERR ..., :42, $-1 for nothing, *2 ... for a list
/// ```
/// Source: "Redis serialization protocol specification", version 2.
indirect enum RedisValue: Sendable, Hashable {
    case status(String)
    /// An error code in capitals and a message, such as `ERR syntax error`.
    case error(String)
    case integer(Int)
    /// A string; nil for a missing value.
    case bulk([UInt8]?)
    case list([RedisValue])

    static let ok = RedisValue.status("OK")
    static let nothing = RedisValue.bulk(nil)

    static func word(_ word: String) -> RedisValue { .bulk(word.bytes) }

    var encoded: [UInt8] {
        switch self {
        case .status(let text): "+\(text)\r\n".bytes
        case .error(let text): "-\(text)\r\n".bytes
        case .integer(let number): ":\(number)\r\n".bytes
        case .bulk(nil): "$-1\r\n".bytes
        case .bulk(let bytes?): "$\(bytes.count)\r\n".bytes + bytes + "\r\n".bytes
        case .list(let items): "*\(items.count)\r\n".bytes + items.flatMap(\.encoded)
        }
    }

    // MARK: - Reading

    /// The maximum size of a value: enough for exercises, and small enough to keep in memory.
    private static let bytesMax = 8 << 20
    private static let itemsMax = 100_000

    /// Reads the next value from a connection; nil at the end of the stream.
    ///
    /// - Throws: `HTTPError` if the input is malformed or too large.
    static func read(
        from reader: HTTP1.Reader, depth: Int = 0
    ) async throws(HTTPError) -> RedisValue? {
        guard let line = try await reader.line() else { return nil }
        let rest = String(line.dropFirst())
        switch line.first {
        case "+": return .status(rest)
        case "-": return .error(rest)
        case ":": return .integer(try number(rest))
        case "$":
            let count = try number(rest)
            if count < 0 { return .nothing }
            guard count <= bytesMax else { throw .tooLarge }
            return .bulk(Array(try await bytes(count + 2, from: reader).dropLast(2)))
        case "*":
            let count = try number(rest)
            guard count <= itemsMax, depth < 8 else { throw .tooLarge }
            var items: [RedisValue] = []
            while items.count < count {
                guard let item = try await read(from: reader, depth: depth + 1) else { return nil }
                items.append(item)
            }
            return .list(items)
        default:
            // An inline command, as a person types it into `nc`: words separated by spaces.
            return .list(line.split(separator: " ").map { .word(String($0)) })
        }
    }

    private static func number(_ text: String) throws(HTTPError) -> Int {
        guard let number = Int(text) else { throw .malformed(text) }
        return number
    }

    private static func bytes(
        _ count: Int, from reader: HTTP1.Reader
    ) async throws(HTTPError) -> [UInt8] {
        var bytes: [UInt8] = []
        while bytes.count < count {
            guard let more = try await reader.bytes(upTo: count - bytes.count) else {
                throw .closed(beforeFirstByte: false)
            }
            bytes += more
        }
        return bytes
    }

    /// The words of a command.
    var words: [String] {
        switch self {
        case .list(let items): items.flatMap(\.words)
        case .bulk(let bytes): [text(bytes ?? [])]
        default: []
        }
    }

    // MARK: - Showing

    /// The format for scripts: only the values, one per line.
    var plain: String {
        switch self {
        case .status(let text), .error(let text): text
        case .integer(let number): "\(number)"
        case .bulk(let bytes): text(bytes ?? [])
        case .list(let items): items.map(\.plain).joined(separator: "\n")
        }
    }

    /// The format for a terminal: values with their types, and numbered list items.
    var described: String {
        switch self {
        case .status(let text): text
        case .error(let text): "(error) \(text)"
        case .integer(let number): "(integer) \(number)"
        case .bulk(nil): "(nil)"
        case .bulk(let bytes?): GoText.quoted(text(bytes))
        case .list([]): "(empty array)"
        case .list(let items):
            items.enumerated().map { "\($0.offset + 1)) \($0.element.described)" }
                .joined(separator: "\n")
        }
    }
}
