import Raft

/// One entry of a member's Raft log, in human-readable form.
package struct LogLine: Hashable, Sendable {
    package let index: UInt64
    package let term: UInt64
    /// The first key that the entry writes or deletes; nil for any other entry.
    package let key: String?
    /// The value that the entry writes, if the value is a short text.
    package let value: String?
    package let isDeletion: Bool

    /// The maximum size in bytes of a value that is shown.
    private static let longestValue = 40

    init(_ entry: Entry<LoggedCommand>) {
        index = entry.index.rawValue
        term = entry.term.rawValue
        var operations: [TransactionRequest.Operation] = []
        if case .command(let logged) = entry.payload,
            case .transaction(let request) = logged.command.action
        {
            operations = request.success
        }
        switch operations.first {
        case .put(let put):
            let isShort = put.value.byteCount <= Self.longestValue
            key = put.key.description
            isDeletion = false
            value = isShort ? String(validating: put.value.bytes, as: UTF8.self) : nil
        case .deleteRange(let deletion):
            key = Key(deletion.range.keyAndEnd.key).description
            value = nil
            isDeletion = true
        case .range, .transaction, nil:
            key = nil
            value = nil
            isDeletion = false
        }
    }
}
