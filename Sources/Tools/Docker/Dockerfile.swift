import API
import Encoding
import Machine
import Userland

/// One instruction of a Dockerfile.
struct Instruction {
    /// The instruction's name, in upper case.
    var name: String
    /// Flags such as `--from=builder`.
    var flags: [String: String] = [:]
    var text: String
    var line: Int

    /// The instructions of a file, with continued lines joined and comments left out.
    static func parse(_ file: String) -> [Instruction] {
        var found = [Instruction]()
        var pending = ""
        for (index, whole) in TextFile.lines(file).enumerated() {
            let line = whole.trimmed
            if line.isEmpty || line.hasPrefix("#") { continue }
            // A continuation line keeps its indentation, and no separator is added.
            if !pending.isEmpty { pending += whole.prefix(while: \.isWhitespace) }
            pending += line.hasSuffix("\\") ? line.dropLast() : line[...]
            if line.hasSuffix("\\") { continue }
            let name = pending.prefix { !$0.isWhitespace }
            var instruction = Instruction(
                name: name.uppercased(), text: pending.dropFirst(name.count).trimmed,
                line: index + 1)
            while instruction.text.hasPrefix("--"),
                let (flag, rest) = instruction.text.dropFirst(2).halves(at: " ")
            {
                let (key, value) = flag.halves(at: "=") ?? (flag, "")
                instruction.flags[key] = value
                instruction.text = rest.trimmed
            }
            found.append(instruction)
            pending = ""
        }
        return found
    }

    /// The words of the JSON form; nil if the text is not in that form.
    var list: [String]? { (try? JSONParser.parse(text))?.array?.compactMap(\.string) }

    /// The command of RUN, CMD or ENTRYPOINT. Text that is not a JSON list is passed to `shell` as a command line.
    func command(shell: [String]) -> [String] { list ?? shell + [text] }

    /// The words, without quotes and with `$NAME` and `${NAME:-default}` replaced.
    func words(_ variables: Environment) throws -> [String] {
        let pattern = try LinearPattern(#"\$(?:(\w+)|\{(\w+)(?::-([^}]*))?\})"#)
        var cursor = TextCursor(text)
        var words = [String]()
        var budget = WorkBudget()
        func expanded(_ piece: String) throws -> String {
            try pattern.replacing(in: piece) {
                let value = variables[$0.expand("$1$2")] ?? $0.expand("$3")
                try budget.charge(bytes: value.utf8.count, times: 1000)
                return value
            }
        }
        if let list { return try list.map(expanded) }
        while !cursor.isAtEnd {
            var word = ""
            while !cursor.isAtEnd, !cursor.peek().isWhitespace {
                let first = cursor.peek()
                let piece =
                    "\"'".contains(first)
                    ? cursor.quoted() ?? ""
                    : cursor.take { !$0.isWhitespace && !"\"'".contains($0) }
                word += first == "'" ? piece : try expanded(piece)
            }
            words.append(word)
            cursor.skipSpace()
        }
        return words
    }
}
