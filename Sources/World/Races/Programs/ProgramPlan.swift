import API
import Encoding
import Phrases

/// The document that a program has printed: its writes, and its note for the next run.
struct ProgramPlan: Sendable {
    private(set) var writes: [ProgramWrite] = []
    private(set) var note = Value.null

    /// Reads the answer of the program `name` about an object in `namespace`.
    ///
    /// - Throws: If the run has failed, or any part of its output is wrong. No write is sent then.
    init(_ answer: ProgramAnswer, of name: String, namespace: String) throws(ProgramProblem) {
        if let problem = ProgramProblem(answer, of: name) { throw problem }
        do { try read(answer.output, namespace: namespace) } catch {
            var problem = error
            problem.sentence =
                Phrase("The answer of \(name) is not valid: ", "\(name) 的回答无效：") + error.sentence
            problem.errorLines = answer.errorLines
            throw problem
        }
    }

    private mutating func read(_ output: String, namespace: String) throws(ProgramProblem) {
        guard let document = try? JSONParser.parse(output), let members = document.object else {
            throw ProgramProblem(Self.notOneObject(output))
        }
        if let other = members.names.first(where: { $0 != "writes" && $0 != "note" }) {
            throw ProgramProblem(
                Phrase(
                    "it has \"\(other)\", but may only have \"writes\" and \"note\".",
                    "它含有 \"\(other)\"，但只允许 \"writes\" 和 \"note\"。"))
        }
        // Go prints an empty slice as null.
        let printed: Value = document["writes"] ?? .null
        guard let list = printed.isNull ? [] : printed.array else {
            throw ProgramProblem(Phrase("\"writes\" must be a list.", "\"writes\" 必须是列表。"))
        }
        for write in list { writes.append(try ProgramWrite(write, namespace: namespace)) }
        note = document["note"] ?? .null
    }

    private static func notOneObject(_ output: String) -> Phrase {
        guard let line = output.split(whereSeparator: \.isNewline).first else {
            return Phrase(
                "it is empty. To write nothing, print {\"writes\": []}.",
                "内容为空。如果不想写入，请打印 {\"writes\": []}。")
        }
        return Phrase(
            "it must be one JSON object. Print other text to standard error. The output begins with: \(line.prefix(60))",
            "它必须是一个 JSON 对象。其他文字请打印到标准错误。输出的开头是：\(line.prefix(60))")
    }
}
