import Machine
import Simulation

/// `watch`: runs a command repeatedly, and clears the screen before each run.
struct WatchProgram: Applet {
    static let usage = "[-n SEC] [-t] PROG ARGS"

    func main(_ call: Call) async throws -> Int32 {
        let options = try Options(
            call, "n,interval= t,no-title x,exec c,color d,differences=?", stopsAtOperand: true)
        guard !options.operands.isEmpty else { throw AppletFailure("", showsUsage: true) }
        let interval = options["n"] ?? "2"
        guard let seconds = SleepProgram.seconds(interval), seconds < 1e9 else {
            throw AppletFailure("invalid number '\(interval)'")
        }
        let command = options.operands.joined(separator: " ")
        let isOnScreen = call.process.streams.isOutputTerminal
        while true {
            if isOnScreen { try await call.write("\u{1B}[H\u{1B}[J".bytes) }
            if options.has("d") {
                try await call.print("watch: -d is not simulated; changes are not marked")
            }
            if !options.has("t") {
                try await call.print(header(call, command, seconds) + "\n")
            }
            _ = try await call.runProgram(
                options.has("x") ? options.operands : ["sh", "-c", command]
            ) { error in
                AppletFailure("can't execute 'sh': \(error.text)", status: error.exitCode)
            }
            // The minimum interval is 0.1 seconds. Source: procps watch(1).
            try await call.sleep(.seconds(max(0.1, seconds)))
        }
    }

    /// The header line: the interval and the command on the left, and the time on the right.
    private func header(_ call: Call, _ command: String, _ seconds: Double) -> String {
        let digits = FloatText.render(seconds, kind: UInt8(ascii: "f"), precision: 1)
        let time = TimeFormat.render(
            CivilTime(call.simulation.now, secondsFromUTC: call.process.secondsFromUTC), "%F %T")
        let left = "Every \(digits)s: \(command)"
        return left + time.rightAligned(max(time.count + 2, 79 - left.count))
    }
}
