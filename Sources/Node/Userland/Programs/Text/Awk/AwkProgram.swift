import Machine
import Simulation

/// `awk`: patterns and actions for the lines of a text. It follows gawk.
///
/// Differs: `for (key in array)` of `awk` gives numbers in ascending order, and other keys in the order in which
/// they came. The command of a pipe runs when the pipe is closed.
struct AwkProgram: Applet {
    static let usage = "[OPTIONS] [AWK_PROGRAM] [FILE]..."

    func main(_ call: Call) async throws -> Int32 {
        var options = try Options(
            call, "F,field-separator= v,assign= f,file=", stopsAtOperand: true)
        var source = ""
        for path in options.all("f") { source += text(try await call.content(path)) + "\n" }
        guard let program = options.has("f") ? source : options.takeOperand() else {
            throw AppletFailure("", showsUsage: true)
        }
        if program.contains("ENVIRON") {
            TypedWork.current?.learn(from: .world)
            for (name, value) in call.process.environment {
                TypedWork.noteRead(.variable(name: name, value: value))
            }
        }
        let machine = AwkMachine(try AwkParser.parse(program), call, arguments: options.operands)
        for word in options.all("F").map({ "FS=" + $0 }) + options.all("v")
        where try !machine.assign(word) {
            throw AppletFailure("`\(word)' argument to `-v' not in `var=value' form")
        }
        return try await machine.run()
    }
}
