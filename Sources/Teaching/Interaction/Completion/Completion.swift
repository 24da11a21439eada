/// The possible completions of the word at the cursor.
package struct Completion: Hashable, Sendable {
    /// Where the word begins that a candidate would replace. Unit: bytes of the line.
    package var start: Int
    /// Whole words, sorted, each once.
    package var candidates: [String]

    package init(start: Int, candidates: [String]) {
        self.start = start
        self.candidates = candidates
    }

    /// What all candidates begin with.
    package var commonPrefix: String {
        guard var prefix = candidates.first else { return "" }
        for candidate in candidates {
            while !candidate.hasPrefix(prefix) { prefix.removeLast() }
        }
        return prefix
    }

    /// Whether the only candidate ends the word, so that a blank may follow.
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
