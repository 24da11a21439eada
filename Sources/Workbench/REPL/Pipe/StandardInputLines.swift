import Encoding
import Foundation
import UserFiles

/// The lines of standard input. Each line is returned as soon as it arrives, because the writing
/// program may wait for one line's output before it sends the next line.
final class StandardInputLines: Sequence, IteratorProtocol {
    /// Set if the sequence has ended at a line that is too long or not UTF-8.
    private(set) var error: String?
    private let read: () -> [UInt8]
    private var unread: ArraySlice<UInt8> = []
    private var isAtEnd = false
    private var lineNumber = 0

    /// - Parameter read: Waits for the next bytes, and returns none at the end of the input.
    init(read: @escaping () -> [UInt8] = { Array(FileHandle.standardInput.availableData) }) {
        self.read = read
    }

    func next() -> String? {
        guard error == nil, var bytes = nextLine() else { return nil }
        lineNumber += 1
        if bytes.last == UInt8(ascii: "\r") { bytes.removeLast() }
        guard let line = TextFile.decode(bytes) else {
            error =
                UnreadableText(bytes, named: "standard input", firstLine: lineNumber).description
            return nil
        }
        return line
    }

    private func nextLine() -> [UInt8]? {
        var line: [UInt8] = []
        while !isAtEnd {
            if let end = unread.firstIndex(of: UInt8(ascii: "\n")) {
                line += unread[..<end]
                unread = unread[(end + 1)...]
                return line
            }
            line += unread
            guard line.count <= RealFile.mostBytes else {
                error =
                    "standard input: line \(lineNumber + 1) is longer than \(RealFile.mostBytes >> 20) MiB; give one command on each line"
                return nil
            }
            unread = read()[...]
            isAtEnd = unread.isEmpty
        }
        return line.isEmpty ? nil : line
    }
}
