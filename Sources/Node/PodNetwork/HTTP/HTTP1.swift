import Encoding
package import Simulation

/// HTTP/1.1 on a byte stream: reading and writing messages (RFC 9112).
///
/// A body is delimited by `Content-Length`, by chunks, or by the end of the connection. Use a single `HTTP1.Reader` for
/// each connection, because the reader may have buffered part of the next message.
package enum HTTP1 {
    /// The maximum size of the start line and the headers, in bytes.
    static let headLimit = 65_536
    /// The maximum size of a request's body, in bytes.
    package static let bodyLimit = 16 << 20

    /// Reads messages from a connection.
    package final class Reader: Sendable {
        private let source: any ByteSource
        private let buffer: Confined<[UInt8]>

        package init(_ simulation: Simulation, _ source: any ByteSource) {
            self.source = source
            buffer = Confined(simulation, [])
        }

        /// A line without its CRLF; nil at the end of the stream.
        package func line() async throws(HTTPError) -> String? {
            while true {
                if let end = buffer.value.firstIndex(of: UInt8(ascii: "\n")) {
                    let hasReturn = end > 0 && buffer.value[end - 1] == UInt8(ascii: "\r")
                    let line = String(
                        decoding: buffer.value[..<(hasReturn ? end - 1 : end)], as: UTF8.self)
                    buffer.value.removeFirst(end + 1)
                    return line
                }
                guard buffer.value.count < HTTP1.headLimit else { throw .tooLarge }
                guard let more = try await more(.max) else {
                    if buffer.value.isEmpty { return nil }
                    throw .closed(beforeFirstByte: false)
                }
                buffer.value += more
            }
        }

        /// The next bytes, at most `limit`; nil at the end of the stream.
        package func bytes(upTo limit: Int) async throws(HTTPError) -> [UInt8]? {
            if buffer.value.isEmpty { return try await more(limit) }
            let head = Array(buffer.value.prefix(limit))
            buffer.value.removeFirst(head.count)
            return head
        }

        private func more(_ limit: Int) async throws(HTTPError) -> [UInt8]? {
            do { return try await source.read(upTo: limit) } catch { throw .cancelled }
        }

        func headers() async throws(HTTPError) -> HTTPHeaders {
            var headers = HTTPHeaders()
            while let line = try await line(), !line.isEmpty {
                guard let field = line.withBytes(Self.field), headers.fields.count < 200 else {
                    throw .malformed(line)
                }
                headers.append(field.name, field.value)
            }
            return headers
        }

        /// Splits `name: value`; nil for a line without a colon.
        private static func field(_ line: UnsafeBufferPointer<UInt8>)
            -> (name: String, value: String)?
        {
            guard let colon = line.firstIndex(of: UInt8(ascii: ":")) else { return nil }
            func isBlank(_ byte: UInt8) -> Bool { byte == 0x20 || byte == 0x09 }
            var value = line[(colon + 1)...].drop(while: isBlank)
            while value.last.map(isBlank) == true { value = value.dropLast() }
            return (
                String(decoding: UnsafeBufferPointer(rebasing: line[..<colon]), as: UTF8.self),
                String(decoding: UnsafeBufferPointer(rebasing: value), as: UTF8.self)
            )
        }
    }

    // MARK: - Server

    /// The next request with its whole body; nil when the client has closed.
    package static func readRequest(
        from reader: Reader, bodyLimit: Int = HTTP1.bodyLimit
    ) async throws(HTTPError) -> HTTPRequest? {
        guard var first = try await reader.line() else { return nil }
        if first.isEmpty { first = try await reader.line() ?? "" }
        let parts = first.parts(between: " ", omittingEmpty: true)
        guard parts.count == 3, parts[2].hasPrefix("HTTP/1.") else { throw .malformed(first) }
        var request = HTTPRequest(method: parts[0], target: parts[1], version: parts[2])
        request.headers = try await reader.headers()
        var body: [UInt8] = []
        if let framing = try framing(request.headers) {
            var reading = BodyReader(reader: reader, framing: framing)
            while let piece = try await reading.next() {
                body += piece
                if body.count > bodyLimit { throw .tooLarge }
            }
        }
        request.body = body
        return request
    }

    /// Writes a whole response. Adds `Content-Length` if the header is missing and the status allows a body.
    package static func writeResponse(
        _ response: HTTPResponse, to sink: any ByteSink, isHead: Bool = false
    ) async throws(WriteError) {
        var response = response
        let hasBody = response.status >= 200 && response.status != 204 && response.status != 304
        if hasBody, response.headers["Content-Length"] == nil {
            response.headers["Content-Length"] = String(response.body.count)
        }
        let head = head(response)
        try await sink.write(isHead || !hasBody ? head : head + response.body)
    }

    /// Writes the head of a response whose body follows in chunks, such as the response to a watch.
    package static func beginChunked(
        _ response: HTTPResponse, to sink: any ByteSink
    ) async throws(WriteError) {
        var response = response
        response.headers["Transfer-Encoding"] = "chunked"
        try await sink.write(head(response))
    }

    package static func writeChunk(
        _ bytes: [UInt8], to sink: any ByteSink
    ) async throws(WriteError) {
        guard !bytes.isEmpty else { return }
        try await sink.write(
            Array("\(String(bytes.count, radix: 16))\r\n".utf8) + bytes + Array("\r\n".utf8))
    }

    package static func endChunked(_ sink: any ByteSink) async throws(WriteError) {
        try await sink.write("0\r\n\r\n")
    }

    private static func head(_ response: HTTPResponse) -> [UInt8] {
        fields("\(response.version) \(response.status) \(response.reason)", response.headers)
    }

    private static func fields(_ first: String, _ headers: HTTPHeaders) -> [UInt8] {
        var parts = [first, "\r\n"]
        for (name, value) in headers.fields { parts += [name, ": ", value, "\r\n"] }
        parts.append("\r\n")
        return String(joining: parts).withBytes { Array($0) }
    }

    // MARK: - Client

    /// Writes a request; `Content-Length` is added if it has a body.
    package static func writeRequest(
        _ request: HTTPRequest, to sink: any ByteSink
    ) async throws(WriteError) {
        var request = request
        if !request.body.isEmpty, request.headers["Content-Length"] == nil {
            request.headers["Content-Length"] = String(request.body.count)
        }
        let first = "\(request.method) \(request.target) \(request.version)"
        try await sink.write(fields(first, request.headers) + request.body)
    }

    /// Reads the next response's head, skipping interim (1xx) responses. The body is not read.
    package static func readResponseHead(
        from reader: Reader
    ) async throws(HTTPError) -> HTTPResponse {
        while true {
            guard let first = try await reader.line() else { throw .closed(beforeFirstByte: true) }
            let parts = first.split(separator: " ", maxSplits: 2).map(String.init)
            guard parts.count >= 2, parts[0].hasPrefix("HTTP/"), let status = Int(parts[1]) else {
                throw .malformed(first)
            }
            let headers = try await reader.headers()
            if (100...199).contains(status), status != 101 { continue }
            return HTTPResponse(
                status: status, reason: parts.count > 2 ? parts[2] : "", headers: headers,
                version: parts[0])
        }
    }

    /// Reads the body that follows a response's head.
    package static func body(
        of response: HTTPResponse, method: String, from reader: Reader
    ) throws(HTTPError) -> BodyReader {
        let isEmpty =
            method == "HEAD" || response.status == 204 || response.status == 304
            || response.status == 101
        let framing = isEmpty ? .length(0) : try framing(response.headers) ?? .untilClose
        return BodyReader(reader: reader, framing: framing)
    }

    /// How the end of a body is marked.
    enum Framing: Sendable {
        case length(Int)
        case chunked
        case untilClose
    }

    private static func framing(_ headers: HTTPHeaders) throws(HTTPError) -> Framing? {
        if headers["Transfer-Encoding"]?.lowercased().contains("chunked") == true {
            return .chunked
        }
        guard let word = headers["Content-Length"] else { return nil }
        guard let length = Int(word), length >= 0 else {
            throw .malformed("Content-Length: \(word)")
        }
        return .length(length)
    }

    /// Reads a body piece by piece.
    package struct BodyReader: Sendable {
        private let reader: Reader
        private let framing: Framing
        private var left: Int
        private var isFirst = true
        private var isDone = false

        init(reader: Reader, framing: Framing) {
            self.reader = reader
            self.framing = framing
            left = 0
            if case .length(let length) = framing { left = length }
        }

        /// The next piece; nil at the end.
        package mutating func next() async throws(HTTPError) -> [UInt8]? {
            switch framing {
            case .untilClose: return try await reader.bytes(upTo: 65_536)
            case .length: return try await piece()
            case .chunked:
                if isDone { return nil }
                if left == 0 {
                    if !isFirst { _ = try await reader.line() }
                    isFirst = false
                    guard let line = try await reader.line(),
                        let size = Int(line.prefix { $0 != ";" }, radix: 16), size >= 0
                    else { throw .closed(beforeFirstByte: false) }
                    left = size
                    if size == 0 {
                        isDone = true
                        while let line = try await reader.line(), !line.isEmpty {}
                        return nil
                    }
                }
                return try await piece()
            }
        }

        private mutating func piece() async throws(HTTPError) -> [UInt8]? {
            guard left > 0 else { return nil }
            guard let bytes = try await reader.bytes(upTo: min(left, 65_536)) else {
                throw .closed(beforeFirstByte: false)
            }
            left -= bytes.count
            return bytes
        }
    }
}
