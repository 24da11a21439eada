import API
import PageData

/// The output that the frontend has not received yet.
struct Outbox {
    private var items: [(output: InteractiveSession.Output, terminal: String)] = []
    /// For each terminal, by name, the first bytes of a UTF-8 character that is still incomplete.
    private var partialCharacters: [String: [UInt8]] = [:]
    /// How much text is waiting for the terminals.
    private(set) var byteCount = 0

    var isEmpty: Bool { items.isEmpty }

    mutating func add(_ output: InteractiveSession.Output, at terminal: String = "") {
        byteCount += output.bytes.count
        items.append((output, terminal))
    }

    /// Removes and returns all output. With `forPage`, the terminals' text becomes `output` messages.
    mutating func take(forPage: Bool) -> [InteractiveSession.Output] {
        var rest = exchange(&items, with: [])[...]
        byteCount = 0
        guard forPage else { return rest.map(\.output) }
        var outputs: [InteractiveSession.Output] = []
        while let first = rest.first {
            let texts = rest.prefix {
                if case .page = $0.output { false } else { $0.terminal == first.terminal }
            }
            outputs +=
                texts.isEmpty
                ? [first.output] : messages(texts.flatMap(\.output.bytes), at: first.terminal)
            rest = rest.dropFirst(max(1, texts.count))
        }
        return outputs
    }

    /// Splits `bytes` into messages of limited size, without splitting a character.
    private mutating func messages(_ bytes: [UInt8], at terminal: String)
        -> [InteractiveSession.Output]
    {
        stride(from: 0, to: bytes.count, by: Defaults.outputBytes).map { start in
            let piece =
                partialCharacters[terminal, default: []]
                + bytes[start...].prefix(Defaults.outputBytes)
            // In UTF-8, the number of leading 1 bits in a character's first byte is the character's length in bytes.
            let end =
                piece.indices.suffix(3).first {
                    $0 + (~piece[$0]).leadingZeroBitCount > piece.count
                }
                ?? piece.count
            partialCharacters[terminal] = Array(piece[end...])
            return .page(.output(String(decoding: piece[..<end], as: UTF8.self), at: terminal))
        }
    }
}

extension InteractiveSession.Output {
    /// The bytes that a terminal shows for this output.
    package var bytes: [UInt8] {
        switch self {
        case .bytes(let bytes): bytes
        case .message(let text): Array(text.utf8)
        case .page: []
        }
    }
}
