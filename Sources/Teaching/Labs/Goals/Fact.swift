import Encoding
package import Session
package import Transcript

/// A goal that requires the learner to see a text or to cause an effect, with any command.
///
/// ```
/// ${pod/downward .status.podIP}      the current address of that pod
/// pods is forbidden                  a message from the API server
/// ```
/// An output line shows a text if the line has all words of the text in order. Other characters may
/// stand between and around the words. For example, `POD_IP=10.244.1.3`, `"podIP": "10.244.1.3"`
/// and a table column all show the same address.
package struct Fact: Hashable, Sendable {
    /// One way in which the learner can reach the goal.
    package enum Sign: Hashable, Sendable {
        /// These words must appear in a command's output.
        case seen(String)
        /// This value must appear in a command's output, or the learner must type the value with
        /// `answer`.
        case find(String)
        case did(EffectPattern)

        /// The text that must appear in an output; nil if an effect is required instead.
        package var shown: String? {
            switch self {
            case .seen(let text), .find(let text): text
            case .did: nil
            }
        }
    }

    /// The alternative ways to reach the goal. The first comes from the lab's `goal:` line, and the
    /// rest come from `or:` lines.
    package var signs: [Sign]
    /// The goal's `from:` lines, which say where the value must come from. For example, with
    /// `from: request resource=secrets`, only a program that has requested a Secret can supply the value. If
    /// the list is empty, the value may come from any text that the learner has not typed.
    ///
    /// If the goal is an effect, the process that causes the effect must also match a `from:` line.
    package var sources: [EffectPattern] = []
    /// The texts of the goal's `line:` conditions. The value counts only in an output line that
    /// also contains one of these texts.
    package var lineMarks: [String] = []
    /// The texts of the goal's `line: without` conditions. An output line that contains one of
    /// these texts is ignored.
    package var excludedLineMarks: [String] = []
    /// The texts of the goal's `line: apart from` conditions: values that look like the right value.
    /// If an output also shows one of them, the learner must filter the output or use `answer`.
    package var rivals: [String] = []
    /// Whether this goal counts only after all earlier goals of the step are reached.
    package var isOrdered = false
    /// The goal's `until:` lines. An effect that matches one of them reopens the goal, but only
    /// while a later fact of the step is still unreached.
    package var ends: [EffectPattern] = []

    package init(_ text: String) { signs = [.seen(text)] }

    package init(_ sign: Sign) { signs = [sign] }

    /// The text or pattern of the `goal:` line, as written in the lab.
    package var text: String {
        switch signs[0] {
        case .seen(let text), .find(let text): text
        case .did(let pattern): pattern.description
        }
    }

    /// The effect that the `goal:` line requires; nil if that line requires a text in an output.
    var effect: EffectPattern? { if case .did(let pattern) = signs[0] { pattern } else { nil } }

    package var isEffect: Bool { effect != nil }

    /// The values that the learner may type with `answer`, as written in the lab after `find`.
    var values: [String] { signs.compactMap { if case .find(let text) = $0 { text } else { nil } } }

    /// The object fields that the goal's text refers to, such as `${pod/web .status.podIP}`.
    package var references: [FieldReference] { FieldReference.references(in: [text]) }

    /// Splits `text` into words, after replacing each reference such as `${pod/web .status.podIP}`
    /// with its current value. Returns nil if a referenced object does not exist.
    package static func words(of text: String, in view: any ClusterView) -> [String]? {
        // Leave out each placeholder that refers to no object, because such a placeholder matches
        // any text.
        let filled = (try? LinePattern(text))?.filled { hole in
            hole.reference.map { view.value(of: $0) } ?? " "
        }
        let words = filled?.split(separator: " ").map(String.init) ?? []
        return words.isEmpty ? nil : words
    }

    /// Whether `line` contains all `words` as whole words, in the given order.
    package static func shows(_ line: String, _ words: [String]) -> Bool {
        place(of: words, in: line) != nil
    }

    /// Returns the byte range in `line` from the first of `words` to the last; nil unless `line`
    /// contains all the words in order.
    static func place(of words: [String], in line: String) -> Range<Int>? {
        let line = Array(line.utf8)
        var start: Int?
        var position = 0
        for word in words {
            guard let end = find(Array(word.utf8), in: line, from: position) else { return nil }
            start = start ?? end - word.utf8.count
            position = end
        }
        return (start ?? 0)..<position
    }

    /// Whether `output` has `words` on one line, or as consecutive words across a line break. JSON
    /// escapes are decoded first.
    static func shows(wrapped output: [String], _ words: [String]) -> Bool {
        let lines = output.map(unescaped)
        if lines.contains(where: { shows($0, words) }) { return true }
        guard words.count > 1,
            words.allSatisfy({ word in lines.contains { $0.hasPart(word) } })
        else { return false }
        let all = lines.flatMap { $0.split { $0.isWhitespace || frames.contains($0) } }
        return find(
            Array(words.joined(separator: " ").utf8), in: Array(all.joined(separator: " ").utf8),
            from: 0) != nil
    }

    /// The vertical lines with which the `draw` command frames its boxes.
    private static let frames: Set<Character> = ["│", "┃", "║"]
    /// JSON's escape sequences, each with the text that replaces it.
    private static let escapes = [
        (#"\n"#, " "), (#"\t"#, " "), (#"\""#, "\""), (#"\u003c"#, "<"), (#"\u003e"#, ">"),
    ]

    private static func unescaped(_ line: String) -> String {
        line.utf8.contains(UInt8(ascii: "\\"))
            ? escapes.reduce(line) { $0.replacing($1.0, with: $1.1) } : line
    }

    /// Returns the end index of the first whole-word occurrence of `word` at or after `start`.
    private static func find(_ word: [UInt8], in line: [UInt8], from start: Int) -> Int? {
        guard !word.isEmpty, line.count >= word.count else { return nil }
        var index = start
        while index + word.count <= line.count {
            let end = index + word.count
            if line[index..<end].elementsEqual(word),
                !wordContinues(line, before: index), !wordContinues(line, after: end)
            {
                return end
            }
            index += 1
        }
        return nil
    }

    /// Whether `index` is in the middle of a word that began earlier. For example, `10.244.1.3`
    /// must not match in `110.244.1.3`.
    private static func wordContinues(_ line: [UInt8], before index: Int) -> Bool {
        guard index > 0, index < line.count, isWordByte(line[index]) else { return false }
        if isWordByte(line[index - 1]) { return true }
        return isDashOrDot(line[index - 1]) && index > 1 && isWordByte(line[index - 2])
    }

    /// Whether the word before `index` continues at `index`. For example, `10.244.1.3` must not
    /// match in `10.244.1.30`, and `web` must not match in `web-5d4f`.
    private static func wordContinues(_ line: [UInt8], after index: Int) -> Bool {
        guard index > 0, index < line.count, isWordByte(line[index - 1]) else { return false }
        if isWordByte(line[index]) { return true }
        return isDashOrDot(line[index]) && index + 1 < line.count && isWordByte(line[index + 1])
    }

    private static func isWordByte(_ byte: UInt8) -> Bool {
        switch byte {
        case UInt8(ascii: "a")...UInt8(ascii: "z"), UInt8(ascii: "A")...UInt8(ascii: "Z"),
            UInt8(ascii: "0")...UInt8(ascii: "9"), UInt8(ascii: "_"):
            true
        default: false
        }
    }

    private static func isDashOrDot(_ byte: UInt8) -> Bool {
        byte == UInt8(ascii: "-") || byte == UInt8(ascii: ".")
    }
}
