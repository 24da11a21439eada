import Encoding
import UserFiles

/// Finds a learner's name in the name of a file, and compares spellings of a name.
package enum LearnerName {
    /// Words in a file's name that are not part of the learner's name. A number may follow such a
    /// word, as in `lab3`.
    private static let fillers: Set = [
        "lab", "hw", "homework", "assignment", "exercise", "drill", "exam", "proof", "txt", "log",
        "screen", "terminal", "final", "copy", "kopie", "copie", "copia", "of", "att", "attachment",
        "mail", "kubarium", "kubernetes", "k8s", "untitled", "download", "实验", "作业", "副本",
    ]

    /// Extracts the learner's name from the file name `name`. This removes the name of `lab`, and
    /// words such as "homework" or "copy" at both ends.
    ///
    /// ```
    /// 03-downward-env-ann     ann
    /// lab3_Ann Lee - Copy     Ann Lee
    /// homework 3              (empty)
    /// student-2               student-2
    /// ```
    package static func inFile(called name: String, ofLab lab: String?) -> String {
        let whole = name
        let count = words(of: name).count
        var name = name
        if let lab {
            // Also search for short forms of the lab's name, such as `01-prices` and `prices` for
            // `spring.01-prices`.
            let numbered = lab.splitOnce(".")?.1 ?? lab
            let plain = String(numbered.drop { $0.isNumber || $0 == "-" })
            let part = [lab, numbered, plain].first {
                !$0.isEmpty && name.contains($0) && words(of: name).contains(words(of: $0))
            }
            if let part {
                name = name.replacing(part, with: "-", maxReplacements: 1)
            }
        }
        var kept = words(of: name)[...]
        while let first = kept.first, isFiller(first) || kept.count > 1 && isCounter(first) {
            kept.removeFirst()
        }
        while let last = kept.last {
            let before = kept.dropLast().last
            guard isFiller(last) || isCounter(last) && (before.map(isFiller) ?? (last != name))
            else {
                break
            }
            kept.removeLast()
        }
        guard let first = kept.first, let last = kept.last else { return "" }
        if kept.count == count { return whole }
        return String(name[first.startIndex..<last.endIndex])
    }

    /// Removes a number of one or two digits from the end of `name`, so `ann-1` becomes `ann`. The
    /// caller must allow for names such as `student-1`, where the number is part of the name.
    package static func withoutCounter(_ name: String) -> String {
        let words = words(of: name)
        guard words.count > 1, isCounter(words[words.count - 1]) else { return name }
        return String(name[..<words[words.count - 2].endIndex])
    }

    /// Whether two names are equal apart from case, accents, punctuation, and the order of first
    /// and last name. For example, `Lee, José` equals `jose lee`.
    package static func isSame(_ one: String, _ other: String) -> Bool {
        !Set(orders(of: one).flatMap(keys)).isDisjoint(with: orders(of: other).flatMap(keys))
    }

    /// Whether two names may belong to one person, because they are equal or because one is part of
    /// the other, as with `ann` and `Ann Lee`.
    package static func mayBeSame(_ one: String, _ other: String) -> Bool {
        isSame(one, other) || isPart(one, of: other) || isPart(other, of: one)
    }

    /// Whether every word of `part` is also a word of `name`. False if `part` has no words.
    package static func isPart(_ part: String, of name: String) -> Bool {
        let known = Set(words(of: name).flatMap { keys(of: String($0)) })
        let wanted = words(of: part).map { keys(of: String($0)) }
        return !wanted.isEmpty && wanted.allSatisfy { !known.isDisjoint(with: $0) }
    }

    /// Returns the orders in which `name` may be written, such as `Ann Lee` and `Lee Ann`.
    package static func orders(of name: String) -> [String] {
        let words =
            name.splitOnce(",").map { [$0.0, $0.1.trimmed] }
            ?? name.parts(between: " ", omittingEmpty: true)
        let lastFirst = Array(words.suffix(1) + words.dropLast())
        let firstLast = Array(words.dropFirst() + words.prefix(1))
        return [name] + [words, lastFirst, firstLast].map { $0.joined(separator: " ") }
    }

    /// Returns `name` without case, accents, spaces and punctuation, as Canvas writes it into a file's name.
    package static func key(_ name: String) -> String {
        withoutAccents(name.lowercased()).filter { $0.isLetter || $0.isNumber }
    }

    /// Returns the keys by which names are compared: `muller` and `mueller` for `Müller`.
    package static func keys(of name: String) -> [String] {
        [key(name), key(withoutUmlauts(name))].filter { !$0.isEmpty }
    }

    package static func withoutAccents(_ name: String) -> String {
        ThisComputer.current.decomposed(name).unicodeScalars
            .filter { !(0x300...0x36F).contains($0.value) }.map(String.init).joined()
    }

    /// Returns `name` in lower case, with `ä`, `ö`, `ü` and `ß` spelled as `ae`, `oe`, `ue` and
    /// `ss`.
    package static func withoutUmlauts(_ name: String) -> String {
        let spellings: [Character: String] = ["ä": "ae", "ö": "oe", "ü": "ue", "ß": "ss"]
        return name.lowercased().map { spellings[$0] ?? String($0) }.joined()
    }

    /// Splits `name` at each character that is neither a letter nor a digit.
    package static func words(of name: String) -> [Substring] {
        name.split { !$0.isLetter && !$0.isNumber }
    }

    private static func isFiller(_ word: Substring) -> Bool {
        let word = word.lowercased()
        return fillers.contains(word)
            || fillers.contains(word.filter { !$0.isASCII || !$0.isNumber })
    }

    private static func isCounter(_ word: Substring) -> Bool { word.count <= 2 && Int(word) != nil }
}
