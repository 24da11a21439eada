import API
import Encoding
import Phrases

/// The document that a program has printed: its writes, and its note for the next run.
struct ProgramPlan: Sendable {
    private(set) var writes: [ProgramWrite] = []
    private(set) var note = Value.null

    /// The delay after which the program wants to run again, even if nothing changes.
    private(set) var delay: Duration?

    private static let keys = ["writes", "note", "runAgainAfter", "staysAlive"]
    /// The maximum `delay`, in seconds.
    private static let longestDelay = 365.0 * 24 * 3600

    /// Reads the answer of the program `name` about an object in `namespace`.
    ///
    /// - Throws: If the run has failed, or any part of its output is wrong. No write is sent then.
    init(_ answer: ProgramAnswer, of name: String, namespace: String, catalog: ResourceCatalog)
        throws(ProgramProblem)
    {
        if let problem = ProgramProblem(answer, of: name) { throw problem }
        do { try read(answer.output, namespace: namespace, catalog: catalog) } catch {
            var problem = error
            problem.sentence =
                Phrase("The answer of \(name) is not valid: ", "\(name) 的回答无效：") + error.sentence
            problem.errorLines = answer.errorLines
            throw problem
        }
    }

    private mutating func read(_ output: String, namespace: String, catalog: ResourceCatalog)
        throws(ProgramProblem)
    {
        guard let document = try? JSONParser.parse(output), let members = document.object else {
            throw ProgramProblem(Self.notOneObject(output))
        }
        if let other = members.names.first(where: { !Self.keys.contains($0) }) {
            let keys = Self.keys.joined(separator: ", ")
            throw ProgramProblem(
                Phrase(
                    "it has \"\(other)\", but may only have: \(keys).",
                    "它含有 \"\(other)\"，但只允许：\(keys)。"))
        }
        // Accept null, because Go encodes an empty slice as null.
        let printed: Value = document["writes"] ?? .null
        guard let list = printed.isNull ? [] : printed.array else {
            throw ProgramProblem(Phrase("\"writes\" must be a list.", "\"writes\" 必须是列表。"))
        }
        for printed in list {
            let write = try ProgramWrite(printed, namespace: namespace, catalog: catalog)
            guard write.name.namespace != "kube-system" else {
                throw ProgramProblem(
                    Phrase("a program may not write to kube-system.", "程序不能写入 kube-system。"))
            }
            writes.append(write)
        }
        note = document["note"] ?? .null
        guard let seconds = document["runAgainAfter"], !seconds.isNull else { return }
        guard let number = seconds.real else {
            throw ProgramProblem(
                Phrase(
                    "\"runAgainAfter\" must be a number of seconds.", "\"runAgainAfter\" 必须是秒数。"))
        }
        delay = .seconds(Int(min(max(1, number.rounded(.up)), Self.longestDelay)))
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
