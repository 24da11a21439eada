import Encoding
import Session
import Transcript

/// Parses the lines in the code block of a question or a prediction.
///
/// ```
/// ask: Which volume will the claim get?
/// answer: ${pvc/photos .spec.volumeName}
/// wrong small: A volume must have at least what the claim asks for.
/// because: The controller takes the smallest free volume that is big enough.
/// proof: pvc/photos has {.spec.volumeName} = medium
/// ```
package struct QuestionParser {
    var question: LabQuestion
    /// The file from which the next line comes.
    var file: String
    /// The shell functions that the command in a `proof:` line can call.
    var functions = ""
    /// Splits a line at the first `: ` that is not inside `${...}`. The expression is a property so
    /// that it is not compiled again for each line.
    private let form = /([a-z]+)((?:\$\{[^}]*\}|[^$])*?):\s(.+)/

    init(_ kind: LabQuestion.Kind, name: String, place: Int, line: Int, file: String) {
        question = LabQuestion(kind: kind, name: name, place: place, line: line)
        self.file = file
    }

    private func error(_ line: Int, _ text: String) -> LabError {
        LabError("\(file):\(line): \(text)")
    }

    package mutating func take(_ line: String, _ number: Int) throws(LabError) {
        if line.trimmed.isEmpty { return }
        guard let parts = line.trimmed.wholeMatch(of: form) else { throw unknown(line, number) }
        let argument = String(parts.2).trimmed
        let text = String(parts.3).trimmed
        switch (parts.1, argument) {
        case ("ask", "") where question.text.isEmpty: question.text = text
        case ("because", "") where question.reason.isEmpty: question.reason = text
        case ("answer", "") where question.answers.isEmpty:
            question.answers = try values(text.parts(between: " | "), number)
        case ("ask", ""), ("because", ""), ("answer", ""):
            throw error(number, "\(parts.1) is there twice")
        case ("map", "") where text == "hidden" && question.kind == .prediction:
            question.hidesMap = true
        case ("option", ""): question.options.append(text)
        case ("wrong", _) where !argument.isEmpty:
            let wrong = try values(argument.parts(between: " | "), number)
            question.mistakes.append(.init(values: wrong, reply: text))
        case ("proof", _) where argument.isEmpty || argument.hasPrefix("after "):
            guard var state = StateCondition(parsing: text) else {
                throw error(number, "not a state that can be a proof: \(text)")
            }
            state.isIndependent = true
            state.functions = functions
            question.proofs.append(.init(state: state, step: argument.splitOnce(" ")?.1.trimmed))
        default: throw unknown(line, number)
        }
    }

    private func unknown(_ line: String, _ number: Int) -> LabError {
        error(
            number,
            "unknown line: \(line.trimmed); a question has: ask:, option:, answer:, wrong VALUE:, because:, proof:, proof after STEP:, and in a prediction map: hidden"
        )
    }

    /// Parses the alternative spellings of one answer. Each is a text, `${KIND/NAME PATH}` or
    /// `count ${KIND/* PATH}`.
    func values(_ spellings: [String], _ number: Int) throws(LabError) -> [LabQuestion.Value] {
        var values: [LabQuestion.Value] = []
        for part in spellings.map(\.trimmed) {
            guard part.contains("${") else {
                values.append(.text(part))
                continue
            }
            guard let parts = part.wholeMatch(of: /(count\s+)?\$\{(.*)\}/),
                let reference = FieldReference(parsing: parts.2)
            else {
                throw error(
                    number, "not a text, ${KIND/NAME PATH} or count ${KIND/* PATH}: \(part)")
            }
            values.append(parts.1 == nil ? .field(reference) : .count(reference))
        }
        return values
    }

    /// Returns the question after all its lines have been parsed.
    ///
    /// - Throws: If a required line is missing, or a multiple-choice answer is not an option's
    ///   letter.
    func finish() throws(LabError) -> LabQuestion {
        guard !question.text.isEmpty, !question.answers.isEmpty, !question.reason.isEmpty else {
            throw error(
                question.line, "the question \(question.name) needs ask:, answer: and because:")
        }
        if question.options.isEmpty { return question }
        let letters = LabQuestion.letters.prefix(question.options.count).map(LabQuestion.Value.text)
        guard (2...LabQuestion.letters.count).contains(question.options.count),
            ([question.answers] + question.mistakes.map(\.values)).allSatisfy({ values in
                values.first.map(letters.contains) == true
            })
        else {
            throw error(
                question.line,
                "a question has 2 to 6 options, and its answers name them by the letters a, b, c ..."
            )
        }
        return question
    }
}
