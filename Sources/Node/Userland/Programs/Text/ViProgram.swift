import Encoding
package import Machine

/// `vi` without a screen: takes its key strokes from standard input, and commands from `-c` and `+`.
package struct ViProgram: Applet {
    package static let usage = "[-es] [-c COMMAND]... FILE < KEYS"

    /// The program.
    package init() {}

    /// Whether `process` has keys or commands to work with.
    package static func isScripted(_ process: Process) -> Bool {
        process.streams.terminal == nil || process.arguments.contains("-c")
    }

    package func main(_ call: Call) async throws -> Int32 {
        guard Self.isScripted(call.process) else {
            throw AppletFailure(
                "vi needs a full-screen terminal; write files with cat > FILE or echo")
        }
        let options = try Options(
            call.arguments.flatMap { $0.hasPrefix("+") ? ["-c", String($0.dropFirst())] : [$0] },
            "eEsnc:")
        guard options.operands.count == 1 else { throw AppletFailure("name one file") }
        let path = options.operands[0]
        var keys = call.process.streams.terminal == nil ? try await call.text(of: "-") : ""
        if options.has("e") || options.has("E") {
            keys = SavedText.lines(keys).map { ":\($0)\n" }.joined()
        }
        var editor = ViEditor(
            call.files.exists(call.process.resolve(path)) ? try await call.text(of: path) : "",
            keys: options.all("c").map { ":\($0)\n" }.joined() + keys)
        while let command = try editor.runToCommand() {
            if ["w", "wq", "x"].contains(command.filter { $0 != "!" }) {
                try call.save(editor.text.bytes, as: path)
            }
            if ["q", "wq", "x"].contains(command.filter { $0 != "!" }) { return 0 }
            if let line = command == "$" ? .max : Int(command) {
                editor.go(toLine: line)
            } else if !["", "w", "w!"].contains(command), !command.hasPrefix("set ") {
                let result = try await call.process.capture(
                    ["sed", "-e", Self.script(command, line: editor.row + 1)],
                    input: editor.text.bytes)
                guard result.code == 0 else {
                    throw AppletFailure("E492: Not an editor command: \(command)")
                }
                editor.text = text(result.output)
            }
        }
        throw AppletFailure(
            #"the keys ended before :wq; try: printf ':%%s/old/new/\n:wq\n' | vi FILE"#)
    }

    /// An ex command as sed's, which has the same `s` and `d` but works on all lines by default.
    private static func script(_ command: String, line: Int) -> String {
        if command.hasPrefix("%") || command.hasPrefix("g/") { return String(command.dropFirst()) }
        return command.first?.isLetter == true || command.hasPrefix(".")
            ? "\(line)" + command.trimmingPrefix(".") : command
    }
}
