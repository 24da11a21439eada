import Cluster
import Encoding

/// A client's input as the words of a recording's line: `7 request 40312 GET /version - Accept:*/*`.
extension ClientInput {
    /// The word for an empty byte string.
    private static let nothing = "-"

    var words: [String] {
        func text(_ bytes: [UInt8]) -> String {
            bytes.isEmpty ? Self.nothing : Base64.encode(bytes)
        }
        let rest: [String] =
            switch input {
            case .request(let asked):
                ["request", String(asked.connection), asked.method, asked.target, text(asked.body)]
                    + asked.headers
            case .start: ["start"]
            case .connect(let port): ["connect", String(port)]
            case .bytes(let bytes): ["bytes", text(bytes)]
            case .endOfBytes: ["eof"]
            case .resize(let columns, let rows): ["resize", String(columns), String(rows)]
            case .leave: ["leave"]
            }
        return [String(call)] + rest
    }

    /// Parses the output of `words`; nil for any other words.
    init?(words: [String]) {
        func bytes(_ text: String) -> [UInt8]? { text == Self.nothing ? [] : Base64.decode(text) }
        guard words.count > 1, let call = Int(words[0]) else { return nil }
        let rest = Array(words.dropFirst(2))
        let numbers = rest.compactMap { UInt16($0).map(Int.init) }
        switch (words[1], rest.count) {
        case ("request", 4...):
            guard let connection = Int(rest[0]), let body = bytes(rest[3]) else { return nil }
            let asked = OutsideRequest(
                connection: connection, method: rest[1], target: rest[2],
                headers: Array(rest[4...]), body: body)
            self.init(call: call, .request(asked))
        case ("start", 0): self.init(call: call, .start)
        case ("connect", 1) where numbers.count == 1:
            self.init(call: call, .connect(port: numbers[0]))
        case ("bytes", 1):
            guard let bytes = bytes(rest[0]) else { return nil }
            self.init(call: call, .bytes(bytes))
        case ("eof", 0): self.init(call: call, .endOfBytes)
        case ("resize", 2) where numbers.count == 2:
            self.init(call: call, .resize(columns: numbers[0], rows: numbers[1]))
        case ("leave", 0): self.init(call: call, .leave)
        default: return nil
        }
    }
}
