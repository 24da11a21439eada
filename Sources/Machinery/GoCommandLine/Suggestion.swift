/// Suggests commands for a mistyped name.
package enum Suggestion {
    /// The sorted names that are within two edits of `word`, or that begin with it.
    package static func near(_ word: String, among names: [String]) -> [String] {
        names.filter { distance(word.lowercased(), $0) <= 2 || $0.hasPrefix(word.lowercased()) }
            .sorted()
    }

    /// How many characters must be inserted, dropped or changed (Levenshtein).
    package static func distance(_ left: String, _ right: String) -> Int {
        let right = Array(right)
        guard !right.isEmpty else { return left.count }
        var row = Array(0...right.count)
        for (line, character) in left.prefix(64).enumerated() {
            var diagonal = row[0]
            row[0] = line + 1
            for column in 1...right.count {
                let cost =
                    character == right[column - 1]
                    ? diagonal : 1 + min(diagonal, row[column], row[column - 1])
                diagonal = row[column]
                row[column] = cost
            }
        }
        return row[right.count]
    }
}
