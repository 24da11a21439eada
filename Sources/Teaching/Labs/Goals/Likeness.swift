import Encoding

/// Tells from which of two groups of lines a filter has made a line.
struct Likeness {
    private struct Line {
        let text: String
        let words: Set<String>
        /// How many words of the filter's script it has. `awk '/web/ {print $2}'` names the line that it takes.
        let named: Int
    }

    private let right: [Line]
    private let others: [Line]

    /// Shorter words of a script are its own syntax. **Unit**: characters.
    private static let shortestName = 3

    init(right: ArraySlice<String>, others: ArraySlice<String>, script: ArraySlice<String>) {
        let names = Set(
            script.flatMap { $0.split { !$0.isLetter && !$0.isNumber && !"_-".contains($0) } }
                .filter { $0.count >= Self.shortestName }.map(String.init))
        func line(_ text: String) -> Line {
            Line(text: text, words: Self.words(text), named: names.count(where: text.hasPart))
        }
        (self.right, self.others) = (right.map(line), others.map(line))
    }

    /// A line that has all of its text is most like `line`. Then the shared words decide, and then the script.
    /// Nil if it is as like a right line as another one.
    func isRight(_ line: String) -> Bool? {
        let words = Self.words(line)
        if right.contains(where: { $0.words.isSubset(of: words) || Fact.shows(line, [$0.text]) }) {
            return true
        }
        func best(_ lines: [Line]) -> (Int, Int, Int) {
            lines.map {
                ($0.text.hasPart(line) ? 1 : 0, $0.words.intersection(words).count, $0.named)
            }.max(by: <) ?? (-1, 0, 0)
        }
        let (ofRight, ofOthers) = (best(right), best(others))
        return ofRight == ofOthers ? nil : ofRight > ofOthers
    }

    /// Each word, and behind a blank each field with its punctuation. So `"a"` is more like `b "a"` than like `b a`.
    static func words(_ line: String) -> Set<String> {
        let bare = line.split { !$0.isLetter && !$0.isNumber && !"._-".contains($0) }
        return Set(
            bare.map(String.init) + line.split(whereSeparator: \.isWhitespace).map { " " + $0 })
    }
}
