import Encoding
package import Phrases

/// A command and its required result, as in the test `run COMMAND`.
package struct Demonstration: Sendable, Hashable {
    /// The command line, followed by its continuation lines or by the input for a shell that the command opens.
    package var input: [String]
    /// The expected texts. The words of each text must appear, in order, within a single output line.
    package var shown: [String] = []
    /// Whether the command must fail. Otherwise it must succeed.
    package var fails = false

    /// How many characters of an output a message quotes.
    private static let longestQuote = 160

    /// The text that separates the expected result from the actual result in a message.
    private static let contrast = Phrase(", but it ", "，实际却")

    package init(input: [String]) { self.input = input }

    /// Splits `text` into runs of letters and digits. All else is ignored when outputs are compared.
    package static func words(of text: String) -> [Substring] {
        text.split { !$0.isLetter && !$0.isNumber }
    }

    /// Describes how `result` differs from the expected result. Returns nil if they match.
    ///
    /// - Parameter shown: The property `shown`, with its references replaced by their values.
    func difference(from result: ConsoleResult, shown: [String]) -> Phrase? {
        // Ignore kubectl's own notices, since the pod and container names in them might match.
        let lines = result.output.filter { !$0.starts(with: /Found \d+ pods|Defaulted container/) }
            .map(Self.words)
        let missing = shown.flatMap { $0.parts(between: "\n") }.first { text in
            let wanted = Self.words(of: text)
            return !wanted.isEmpty && !lines.contains { Self.line($0, has: wanted) }
        }
        if missing == nil, result.hasFailed == fails { return nil }
        let wanted = (missing ?? shown.first)?.trimmed
        let printing = wanted.map { Phrase("print \"\($0)\"", "输出“\($0)”") }
        let demand: Phrase =
            fails
            ? Phrase("fail", "失败") + (printing.map { Phrase(" and ", "并") + $0 } ?? "")
            : printing ?? Phrase("succeed", "成功")
        let command = "`\(input[0])`"
        return Phrase("\(command) should ", "\(command) 应当") + demand
            + Self.contrast
            + Self.outcome(of: result, statesStatus: result.hasFailed != fails)
    }

    /// Extracts the actual result from the message `difference`, and drops the part about the expected result.
    package static func finding(in difference: String, _ language: Language) -> String? {
        difference.firstRange(of: contrast[language]).map {
            Phrase("The test's command ", "测试命令")[language] + difference[$0.upperBound...]
        }
    }

    private static func line(_ line: [Substring], has wanted: [Substring]) -> Bool {
        var rest = wanted[...]
        for word in line where word == rest.first { rest.removeFirst() }
        return rest.isEmpty
    }

    /// - Parameter statesStatus: Whether to say that the command has failed, or has succeeded.
    private static func outcome(of result: ConsoleResult, statesStatus: Bool) -> Phrase {
        if result.wasInterrupted { return Phrase("does not end.", "没有结束。") }
        let whole = result.output.filter { !$0.hasPrefix("command terminated with") }
            .joined(separator: " ").replacing(/<[^<>]*>/, with: " ")
            .split(whereSeparator: \.isWhitespace).joined(separator: " ")
        let text = whole.prefix(longestQuote) + (whole.count > longestQuote ? "..." : "")
        let printing =
            text.isEmpty
            ? Phrase("prints nothing.", "没有输出。") : Phrase("prints \"\(text)\".", "输出“\(text)”。")
        guard statesStatus else { return printing }
        return (result.hasFailed ? Phrase("fails and ", "失败，并且") : Phrase("succeeds and ", "成功，并且"))
            + printing
    }
}

extension ConsoleResult {
    /// Whether the command has ended with an error, or has had to be interrupted.
    package var hasFailed: Bool { wasInterrupted || exitCode ?? 0 != 0 }
}
