import Machine
import Phrases
import Races
import Simulation
import Userland

/// A program that exists as a file but only reports that it is not supported.
struct UnsupportedProgram: Program {
    let name: String

    func run(_ process: Process) async -> Int32 {
        try? await process.error.write("\(name): not supported by Kubarium\n")
        return 1
    }
}

/// `clock`: shows the cluster's time, sets its pace, or advances it.
struct ClockProgram: Program {
    let control: SessionControl

    static let usage = "usage: clock [show | pace instant|real|step | advance 1h30m]\n"

    func run(_ process: Process) async -> Int32 {
        let words = Array(process.arguments.dropFirst())
        switch words.first {
        case nil, "show": return await show(process)
        case "pace" where words.count == 2:
            guard let pace = Pace(rawValue: words[1]) else { break }
            if control.race.isRunning {
                let refusal = Phrase(
                    "clock: a race stops the clock. End the race first: race --end",
                    "clock：竞态期间时钟是停止的。请先结束竞态：race --end")
                try? await process.error.write(refusal.text(in: control.language) + "\n")
                return 1
            }
            control.pace = pace
            return await show(process)
        case "pace" where words.count == 1: return await show(process)
        case "advance" where words.count == 2:
            guard let duration = parseDuration(words[1]) else { break }
            guard duration <= .seconds(86_400 * 366) else {
                try? await process.error.write(
                    "clock: one jump may be 8784h, a year; jump several times\n")
                return 2
            }
            return await advance(duration, process)
        default: break
        }
        try? await process.error.write(Self.usage)
        return 2
    }

    private func show(_ process: Process) async -> Int32 {
        let time = CivilTime(
            process.simulation.now, secondsFromUTC: process.machine.secondsFromUTC)
        let pace =
            control.race.isRunning
            ? Phrase("(the clock waits here for the race)", "（时钟停在这里，等待竞态继续）")
            : Phrase("pace \(control.pace.rawValue)")
        try? await process.output.write("\(time.rfc3339) \(pace.text(in: control.language))\n")
        return 0
    }

    private func advance(_ duration: Duration, _ process: Process) async -> Int32 {
        let end = process.simulation.now.advanced(by: duration)
        control.skipsUntil = end
        defer { control.skipsUntil = nil }
        do { try await process.simulation.jump(to: end) } catch { return 130 }
        return await show(process)
    }
}

/// `terminal NAME`: goes to another terminal of the master; without a name, to the first.
struct TerminalProgram: Program {
    let control: SessionControl

    func run(_ process: Process) async -> Int32 {
        let words = process.arguments.dropFirst()
        let name = words.first ?? ""
        guard words.count <= 1, Self.isName(name) else {
            try? await process.error.write("usage: terminal [NAME]\n")
            return 2
        }
        control.terminal = name
        return 0
    }

    /// Whether `name` is a valid terminal name. The first terminal has an empty name.
    static func isName(_ name: String) -> Bool {
        name.utf8.count <= 20
            && name.allSatisfy {
                $0.isASCII && ($0.isLetter || $0.isNumber || $0 == "-" || $0 == "_")
            }
    }
}
