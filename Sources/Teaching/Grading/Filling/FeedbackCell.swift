import Encoding
import Labs
import Phrases

/// A cell for feedback in the teacher's table. Kubarium writes its reasons in brackets, so that a
/// later run can replace them and keep the teacher's words.
///
/// ```
/// Two days late. [Kubarium: Step 2 (-6): The solution was used.] Come and see me.
/// [Kubarium, Lab 1: Step 2 (-6): The solution was used.] [Kubarium, Lab 2: Step 1 (-3): ...]
/// ```
/// Each lost step gets its own line. If assignments share a cell (second example), each bracket names its *subject*.
///
/// - Invariant: Brackets within a reason are balanced, so a learner's text cannot close the enclosing bracket.
struct FeedbackCell {
    private struct Part: Equatable {
        let text: String
        let isReasons: Bool
    }

    /// Selects which of the old reasons without a subject are replaced.
    enum Unnamed {
        case all
        /// The reasons that begin with the name of one of these labs.
        case ofLabs([String])
    }

    private let original: String
    private let originalParts: [Part]
    private var parts: [Part]
    private let isHTML: Bool

    /// - Parameter isHTML: Whether learners see the cell as HTML, as they do in Moodle.
    init(_ text: String, isHTML: Bool, splitter: TeachersTable.FeedbackSplitter) {
        original = text
        originalParts = Self.parts(of: text).flatMap { part -> [Part] in
            if part.isReasons { return [part] }
            return splitter(part.text).map {
                Part(
                    text: $0.isReason ? Self.bracketed($0.text, about: nil) : $0.text.trimmed,
                    isReasons: $0.isReason)
            }
        }.filter { !$0.text.isEmpty }
        parts = originalParts
        self.isHTML = isHTML
    }

    /// The cell's new content.
    var text: String {
        // Escape the old reasons too, because Moodle unescapes them in a download.
        let escaped = parts.map { part -> Part in
            guard isHTML, part.isReasons else { return part }
            let text = part.text.replacing("<br>\n", with: "\n").replacing("<", with: "&lt;")
                .replacing(">", with: "&gt;").replacing("\n", with: "<br>\n")
            return Part(text: text, isReasons: true)
        }
        return escaped == originalParts ? original : escaped.map(\.text).joined(separator: " ")
    }

    /// Whether the cell has reasons that name no subject.
    var hasUnnamedReasons: Bool {
        parts.contains { $0.isReasons && $0.text.hasPrefix(Self.opening(nil)) }
    }

    /// The total of the deductions in the reasons, such as 6 for `step 2 (-6)`.
    var lostPoints: Int {
        let reasons = parts.filter(\.isReasons).map(\.text).joined()
        let losses = reasons.matches(of: #/(?:\(|\u{FF08})-([0-9]{1,6})/#)
        return losses.compactMap { Int($0.1) }.reduce(0, +)
    }

    /// Replaces some old reasons with `reasons`: those about `subject`, and those that `unnamed` selects.
    mutating func replace(with reasons: [String], about subject: String?, unnamed: Unnamed) {
        let joined = reasons.joined(separator: "\n")
        let text = isHTML ? joined.replacing("&", with: "&amp;") : joined
        let new = Part(text: Self.bracketed(text, about: subject), isReasons: true)
        var openings: [String] = subject == nil ? [] : [Self.opening(subject)]
        switch unnamed {
        case .all: openings.append(Self.opening(nil))
        case .ofLabs(let labs): openings += labs.map { Self.opening(nil) + $0 + ": " }
        }
        let outdated = openings
        func isOutdated(_ part: Part) -> Bool {
            part == new || part.isReasons && outdated.contains(where: part.text.hasPrefix)
        }
        let place = parts.firstIndex(where: isOutdated) ?? parts.count
        parts.removeAll(where: isOutdated)
        if !reasons.isEmpty { parts.insert(new, at: place) }
    }

    /// Removes the note "Not marked yet" and its reason, if the note names `subject` or names no subject.
    mutating func removeNotMarkedYet(about subject: String?) {
        let openings = [subject, nil].flatMap { subject in
            Language.allCases.map { Self.opening(subject) + Texts($0).notMarkedYet }
        }
        parts.removeAll { $0.isReasons && openings.contains(where: $0.text.hasPrefix) }
    }

    // MARK: - Brackets

    private static func opening(_ subject: String?) -> String {
        subject.map { "[Kubarium, \(balanced($0)): " } ?? "[Kubarium: "
    }

    private static func bracketed(_ reasons: String, about subject: String?) -> String {
        opening(subject) + balanced(reasons) + "]"
    }

    /// Returns `text` unchanged if its brackets are balanced. Otherwise replaces the brackets with parentheses.
    private static func balanced(_ text: String) -> String {
        let whole = "[" + text + "]"
        return end(ofBracket: whole[...]) == whole.endIndex
            ? text : text.replacing("[", with: "(").replacing("]", with: ")")
    }

    /// Returns the index after the closing bracket that matches the opening bracket at the start of `text`.
    private static func end(ofBracket text: Substring) -> String.Index? {
        var depth = 0
        for index in text.indices {
            if text[index] == "[" { depth += 1 }
            if text[index] == "]" { depth -= 1 }
            if depth == 0 { return text.index(after: index) }
        }
        return nil
    }

    private static func parts(of text: String) -> [Part] {
        var parts: [Part] = []
        var rest = text[...]
        while let start = rest.firstRange(of: #/\[Kubarium[:,] /#)?.lowerBound,
            let end = end(ofBracket: rest[start...])
        {
            parts.append(Part(text: String(rest[..<start]), isReasons: false))
            parts.append(Part(text: String(rest[start..<end]), isReasons: true))
            rest = rest[end...]
        }
        return parts + [Part(text: String(rest), isReasons: false)]
    }
}
