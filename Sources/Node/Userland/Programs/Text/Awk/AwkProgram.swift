import Machine
import Simulation

/// `awk`: patterns and actions for the lines of a text.
///
/// Differs: `awk` has no user-defined functions, `getline`, pipes or transcendental functions; the
/// error names the missing feature.
struct AwkProgram: Applet {
    static let usage = "[OPTIONS] [AWK_PROGRAM] [FILE]..."

    func main(_ call: Call) async throws -> Int32 {
        var options = try Options(call.arguments, "F:v:f:", stopsAtOperand: true)
        var source = ""
        for path in options.all("f") { source += text(try await call.content(path)) + "\n" }
        if source.isEmpty {
            guard !options.operands.isEmpty else { throw AppletFailure("", showsUsage: true) }
            source = options.removeFirstOperand()
        }
        var machine = AwkMachine(try AwkParser.parse(source), call.process.work)
        if let separator = options["F"] {
            machine.variables["FS"] = .string(separator == "t" ? "\t" : unescaped(separator))
        }
        for word in options.all("v") { _ = assign(word, &machine) }
        try await machine.begin()
        try await call.write(machine.takeOutput())
        var status: Int32 = 0
        if machine.exitCode == nil, machine.readsInput {
            status = try await read(call, options.operands, &machine)
        }
        try await machine.end()
        try await call.write(machine.takeOutput())
        for file in machine.files {
            let sink = try call.attempt(file.path) { () throws(FileError) in
                try call.process.openForWriting(file.path, appends: file.appends)
            }
            try await sink.write(file.bytes)
        }
        return machine.exitCode ?? status
    }

    private func read(
        _ call: Call, _ operands: [String], _ machine: inout AwkMachine
    ) async throws -> Int32 {
        var paths: [String] = []
        for word in operands where !assign(word, &machine) { paths.append(word) }
        var status: Int32 = 0
        for path in paths.isEmpty ? ["-"] : paths {
            machine.variables["FILENAME"] = .string(path == "-" ? "" : path)
            machine.variables["FNR"] = .number(0)
            let content: [UInt8]
            do { content = try await call.content(path) } catch let failure as AppletFailure {
                try await call.warn(failure.message)
                status = 2
                continue
            }
            for line in content.lines {
                try await machine.process(text(line))
                try await call.write(machine.takeOutput())
                if machine.exitCode != nil { return status }
            }
        }
        return status
    }

    /// Applies `name=value`; false if the word is not an assignment.
    private func assign(_ word: String, _ machine: inout AwkMachine) -> Bool {
        let halves = word.split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false)
        guard halves.count == 2, String(halves[0]).isShellName else { return false }
        machine.variables[String(halves[0])] = .input(unescaped(String(halves[1])))
        return true
    }

    private func unescaped(_ word: String) -> String {
        text(Escapes.decode(word.bytes, style: .ansi).0)
    }
}
