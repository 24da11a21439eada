import API
import Encoding
import JQ
import Machine
import Simulation
import Userland

/// `jq`: filters JSON.
struct JQProgram: Applet {
    static let usage =
        "[-cejnrRsS] [--arg NAME TEXT] [--argjson NAME JSON] [-f FILE | FILTER] [FILE]..."

    private static let long: [String: Character] = [
        "raw-output": "r", "join-output": "j", "compact-output": "c", "null-input": "n",
        "slurp": "s", "exit-status": "e", "sort-keys": "S", "raw-input": "R",
        "monochrome-output": "M", "color-output": "C", "from-file": "f", "version": "V",
        "indent": "I",
    ]

    func main(_ call: Call) async throws -> Int32 {
        let (words, variables) = try variables(call)
        let options = try Options(words, "rjcnseSRMCVf:I:", long: Self.long)
        if options.has("V") { return try await call.succeed("jq-1.8.1") }
        var files = options.operands[...]
        let source =
            if let path = options["f"] { try await call.text(of: path) } else {
                files.popFirst() ?? "."
            }
        let filter: JQFilter
        do { filter = try JQFilter(source) } catch {
            throw AppletFailure("error: \(error)\njq: 1 compile error", status: 3)
        }
        var text = ""
        for file in files.isEmpty ? ["-"] : files where !options.has("n") {
            text += try await call.text(of: file)
        }
        var (last, hasFailed) = (Value?.none, false)
        for input in options.has("n") ? [.null] : try inputs(text, options) {
            var outputs: [Value] = []
            let result = Result {
                try filter.run(input, variables: variables) { outputs.append($0) }
            }
            for output in outputs { try await call.write(format(output, options)) }
            last = outputs.last ?? last
            if case .failure(let error) = result {
                try await call.warn("error (at \(files.last ?? "<stdin>")): \(error)")
                guard error is JQError else { return 5 }
                hasFailed = true
            }
            try await call.process.work.count(steps: 100)
        }
        if hasFailed { return 5 }
        return !options.has("e") ? 0 : last == nil ? 4 : last == .null || last == false ? 1 : 0
    }

    /// Takes `--arg` and `--argjson`, which have two values each, out of the command line.
    private func variables(_ call: Call) throws -> (rest: [String], [String: Value]) {
        var variables: [String: Value] = [
            "ENV": .object(Object(call.process.environment.map { ($0.name, .string($0.value)) })),
            "__now": .int(Int64(call.simulation.now.secondsSinceEpoch)),
        ]
        var words = call.arguments
        while let index = words.firstIndex(where: ["--arg", "--argjson"].contains) {
            guard index + 2 < words.count,
                let value = words[index] == "--arg"
                    ? .string(words[index + 2]) : try? JSONParser.parse(words[index + 2])
            else {
                throw AppletFailure("\(words[index]) takes a name and a valid value", status: 2)
            }
            variables[words[index + 1]] = value
            words.removeSubrange(index...index + 2)
        }
        return (words, variables)
    }

    private func inputs(_ text: String, _ options: Options) throws -> [Value] {
        if options.has("R") {
            return options.has("s")
                ? [.string(text)] : SavedText.lines(text).map { .string(String($0)) }
        }
        do {
            let values = try JSONParser.sequence(text.bytes)
            return options.has("s") ? [.array(values)] : values
        } catch { throw AppletFailure("parse error: \(error)", status: 5) }
    }

    private func format(_ value: Value, _ options: Options) throws -> [UInt8] {
        let end = options.has("j") ? [] : "\n".bytes
        if let text = value.string, options.has("r") || options.has("j") { return text.bytes + end }
        if options.has("c") {
            return JSONWriter.compact(value, sortedKeys: options.has("S"), escapesHTML: false) + end
        }
        return JSONWriter.pretty(
            value, indent: min(7, try options.number("I") ?? 2), sortedKeys: options.has("S"),
            escapesHTML: false) + end
    }
}
