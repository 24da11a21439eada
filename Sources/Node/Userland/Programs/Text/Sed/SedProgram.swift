import Machine
import Simulation

/// `sed`: a stream editor, with all GNU commands except `e`, `R`, `W` and `v`.
struct SedProgram: Applet {
    static let usage = "[-i[SFX]] [-nrEsuz] [-f FILE]... [-e CMD]... [FILE]..."

    func main(_ call: Call) async throws -> Int32 {
        var options = try Options(
            call,
            "n,quiet,silent e,expression= f,file= E,r,regexp-extended i,in-place=? s,separate u,unbuffered z,null-data follow-symlinks"
        )
        var parts: [String] = []
        for (name, value) in options.given where name == "e" || name == "f" {
            guard
                let script = name == "e"
                    ? value : (try? await call.content(value)).map({ text($0) })
            else {
                throw AppletFailure(
                    "couldn't open file \(value): No such file or directory",
                    status: call.isGNU ? 4 : 1)
            }
            parts.append(script)
        }
        guard let source = parts.isEmpty ? options.takeOperand() : parts.joined(separator: "\n")
        else { throw AppletFailure("", showsUsage: true) }
        var parser = SedParser(source, isExtended: options.has("E"), call)
        let machine = try SedMachine(
            parser.parse(), isQuiet: options.has("n") || source.hasPrefix("#n\n"), call, options)
        guard !options.has("i") || !options.operands.isEmpty else {
            throw AppletFailure("no input files")
        }
        let names = options.operands.isEmpty ? ["-"] : options.operands
        for files in options.last(of: "i", "s") == nil ? [names] : names.map({ [$0] })
        where machine.exitCode == nil {
            let result = try await machine.run(files)
            guard let suffix = options["i"], let old = try? call.process.readFile(files[0]) else {
                continue
            }
            if suffix.contains("*") { throw AppletFailure.unsupported("a * in the suffix of -i") }
            if !suffix.isEmpty { try call.replace(files[0] + suffix, with: old) }
            try call.replace(files[0], with: result)
        }
        return machine.exitCode ?? (!machine.hasMissedFile ? 0 : call.isGNU ? 2 : 1)
    }
}
