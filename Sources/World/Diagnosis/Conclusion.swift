package import Phrases

/// The end of an explanation: what is wrong, from the symptom down to its cause.
///
/// ```
/// now    deployment/web has 3 of 4 pods available.
///        replicaset/web-677c59fbfb cannot create a pod.
/// cause  The ResourceQuota small is used up: used pods=3, limited to pods=3.
/// try    kubectl describe quota small
/// ```
package struct Conclusion: Sendable {
    /// The symptoms, ordered from the object that the user asked about to the object with the fault.
    private var symptoms: [Phrase]
    /// The root cause; nil if nothing is wrong.
    package let cause: Phrase?
    /// A command that shows the cause.
    private let command: String?

    /// Whether the cause is only that a component has not finished yet.
    var isUnderWay = false

    /// The maximum number of lines.
    private static let height = 5
    /// The maximum width of a line in columns, including `indent`.
    private static let width = 80
    /// The number of columns before a line's text.
    private static let indent = 7

    /// Creates a conclusion that reports a fault with the given `cause`.
    init(_ cause: Phrase, see command: String? = nil) {
        symptoms = []
        self.cause = cause
        self.command = command
    }

    /// Creates a conclusion that reports no fault. `state` describes the object.
    init(fine state: Phrase) {
        symptoms = [state]
        cause = nil
        command = nil
    }

    /// Returns this conclusion with `symptom` added as its first symptom.
    func explaining(_ symptom: Phrase) -> Conclusion {
        var conclusion = self
        conclusion.symptoms.insert(symptom, at: 0)
        return conclusion
    }

    /// Whether the conclusion names a fault, as opposed to work in progress.
    package var namesCause: Bool { cause != nil && !isUnderWay }

    /// This conclusion if it has a cause; otherwise nil.
    var fault: Conclusion? { cause == nil ? nil : self }

    /// Formats the conclusion in at most five lines. The cause has the highest priority, followed by the first symptom,
    /// the command, and the symptoms that are nearest to the cause.
    package func lines(in language: Language) -> [String] {
        var left = Self.height - min(1, symptoms.count)
        func take(_ phrase: Phrase, cutting: Bool) -> [String] {
            let room = Self.width - Self.indent
            var lines = TextWidth.wrapWords(phrase.text(in: language), to: room)
            if lines.count > left {
                guard cutting else { return [] }
                lines =
                    lines.prefix(left - 1) + [
                        TextWidth.shortened(lines[(left - 1)...].joined(separator: " "), to: room)
                    ]
            }
            left -= lines.count
            return lines
        }
        let reason = cause.map { take($0, cutting: true) } ?? []
        left += min(1, symptoms.count)
        let first = symptoms.first.map { take($0, cutting: true) } ?? []
        let advice =
            command.flatMap {
                $0.count > Self.width - Self.indent ? nil : take(Phrase($0), cutting: false)
            } ?? []
        let between = symptoms.dropFirst().reversed().map { take($0, cutting: false) }.reversed()
            .joined()
        return [
            (Phrase("now", "现状"), first + between), (Phrase("cause", "原因"), reason),
            (Phrase("try", "建议"), advice),
        ]
        .flatMap { label, lines in
            lines.enumerated().map { index, line in
                let head = index == 0 ? label.text(in: language) : ""
                return head + String(repeating: " ", count: Self.indent - TextWidth.columns(head))
                    + line
            }
        }
    }
}
