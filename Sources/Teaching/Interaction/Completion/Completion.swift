/// The possible completions of the word at the cursor.
package struct Completion: Hashable, Sendable {
    /// The byte offset at which the word to be replaced begins in the line.
    package var start: Int
    /// The possible whole words, sorted and without duplicates.
    package var candidates: [String]

    package init(start: Int, candidates: [String]) {
        self.start = start
        self.candidates = candidates
    }

    /// The longest prefix that all candidates share.
    package var commonPrefix: String {
        guard var prefix = candidates.first else { return "" }
        for candidate in candidates {
            while !candidate.hasPrefix(prefix) { prefix.removeLast() }
        }
        return prefix
    }

    /// Whether there is exactly one candidate and it finishes the word, so that a space may follow.
    package var isComplete: Bool {
        guard candidates.count == 1, let last = candidates.first?.last else { return false }
        return !["/", "=", ","].contains(last)
    }

    /// Returns `text`, which ends at the cursor, with its last word completed as far as the candidates agree.
    func applied(to text: String) -> String {
        guard !candidates.isEmpty else { return text }
        return String(decoding: text.utf8.prefix(start), as: UTF8.self) + commonPrefix
            + (isComplete ? " " : "")
    }
}
