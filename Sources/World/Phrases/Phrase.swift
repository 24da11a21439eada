/// The languages of the labs and of Kubarium's own messages.
package enum Language: String, Sendable, CaseIterable, Codable {
    case english = "en"
    case chinese = "zh"
}

/// A text in English and Chinese. Every translated text in Kubarium is a `Phrase`.
///
/// ```swift
/// Phrase("the trash is empty", "回收站是空的")[language]
/// ```
///
/// A phrase made from a string literal is the same in both languages. Use it for names, numbers and cluster messages.
package struct Phrase: Hashable, Sendable, Codable, ExpressibleByStringInterpolation {
    package let english: String
    package let chinese: String

    package init(_ english: String, _ chinese: String) {
        self.english = english
        self.chinese = chinese
    }

    package init(_ text: String) { self.init(text, text) }

    /// Creates a phrase from a template. `first` replaces `{0}`, and `others` replace `{1}`, `{2}` and so on.
    package init(_ english: String, _ chinese: String, _ first: Phrase, _ others: Phrase...) {
        func filled(_ template: String, _ parts: [String]) -> String {
            let pieces = template.split(separator: "{", omittingEmptySubsequences: false)
            return pieces.dropFirst().reduce(String(pieces[0])) { text, piece in
                let part = Int(piece.prefix(1)).flatMap { parts.dropFirst($0).first }
                return text + (part.map { $0 + piece.dropFirst(2) } ?? "{" + piece)
            }
        }
        let parts = [first] + others
        self.init(filled(english, parts.map(\.english)), filled(chinese, parts.map(\.chinese)))
    }

    package init(stringLiteral text: String) { self.init(text) }

    /// The text in `language`, exactly as it was written.
    package subscript(language: Language) -> String { language == .chinese ? chinese : english }

    /// The text in `language` on one line, with a space in place of each control character.
    ///
    /// Use this for a phrase that quotes the cluster: a name or a log line can contain escape
    /// sequences, which must not reach a terminal.
    package func text(in language: Language) -> String {
        let text = self[language]
        if text.utf8.allSatisfy({ (32..<127).contains($0) }) { return text }
        return String(
            String.UnicodeScalarView(
                text.unicodeScalars.map { scalar in
                    switch scalar.properties.generalCategory {
                    case .control, .format, .lineSeparator, .paragraphSeparator: " "
                    default: scalar
                    }
                }))
    }

    package var isEmpty: Bool { english.isEmpty }

    package static func + (left: Phrase, right: Phrase) -> Phrase {
        Phrase(left.english + right.english, left.chinese + right.chinese)
    }

    /// The parts of a list, with semicolons between them.
    package static func list(_ parts: [Phrase]) -> Phrase {
        Phrase(
            parts.map(\.english).joined(separator: "; "),
            parts.map(\.chinese).joined(separator: "；"))
    }

    /// The phrase "and N more", for the items that a list leaves out.
    package static func more(_ count: Int) -> Phrase {
        Phrase("and \(count) more", "另有 \(count) 个")
    }

    /// Returns the first `limit` of `parts`, followed by a phrase that says how many were left out.
    package static func first(_ limit: Int, of parts: [Phrase]) -> [Phrase] {
        parts.count > limit ? parts.prefix(limit) + [more(parts.count - limit)] : parts
    }
}
