import Machine
import Simulation

/// `ps`: the processes of the machine.
///
/// Differs: `ps` lists all processes unless an option selects some, and shows no memory for them. Without options it shows
/// their arguments, as BusyBox's does: the goals of labs look for them there.
struct PsProgram: Applet {
    static let usage = "[aux | -ef | -o COLUMN,...] [-p PID] [-C NAME]"

    /// Titles and widths by keyword; a negative width aligns to the left.
    private static let columns: [Substring: (title: String, width: Int)] = [
        "pid": ("PID", 7), "ppid": ("PPID", 7), "user": ("USER", -8), "tty": ("TTY", -8),
        "stat": ("STAT", -4), "start": ("START", -5), "time": ("TIME", 8),
        "%cpu": ("%CPU", 4), "%mem": ("%MEM", 4), "vsz": ("VSZ", 6), "rss": ("RSS", 5),
        "c": ("C", 2), "comm": ("COMMAND", -15), "args": ("COMMAND", -27), "cmd": ("CMD", -27),
    ]

    func main(_ call: Call) async throws -> Int32 {
        // BSD's options have no dash.
        let words = call.arguments.map {
            !$0.isEmpty && $0.allSatisfy("auxwf".contains) ? "-" + $0 : $0
        }
        let options = try Options(words, table: "e,A a x u w f o,format= p,pid= C= no-headers")
        try options.expectOperands(...0)
        let entries = call.process.machine.processes.visible.filter { entry in
            [("p", String(entry.id)), ("C", Path.name(entry.arguments.first ?? ""))].allSatisfy {
                options[$0]?.split(separator: ",").contains($1[...]) ?? true
            }
        }
        let full = "user=UID,pid,ppid,c,start=STIME,tty,time,cmd"
        let standard =
            options.has("u") && call.isGNU
            ? "user,pid,%cpu,%mem,vsz,rss,tty,stat,start,time,args"
            : options.has("f")
                ? full : options.has("e") && call.isGNU ? "pid,tty,time,comm=CMD" : nil
        guard let format = options.has("o") ? options.all("o").joined(separator: ",") : standard
        else {
            try await call.print(
                ["PID   USER     TIME  COMMAND"]
                    + entries.map {
                        let seconds = Int(call.work(of: $0)?.used ?? 0)
                        let time = "\(seconds / 60):\(padded(seconds % 60, 2))".rightAligned(5)
                        return
                            "\(String($0.id).rightAligned(5)) \($0.user.leftAligned(8)) \(time) \($0.arguments.joined(separator: " "))"
                    })
            return 0
        }
        let chosen = try format.split(separator: ",").map { word in
            let key = word.prefix { $0 != "=" }
            guard let column = Self.columns[key] else {
                throw AppletFailure.unsupported("the column \(key)")
            }
            return (key: key, title: word.halves(at: "=")?.1 ?? column.title, width: column.width)
        }
        let titles =
            options.has("no-headers") || chosen.allSatisfy(\.title.isEmpty)
            ? [] : [chosen.map(\.title)]
        for row in titles + entries.map({ entry in chosen.map { cell($0.key, entry, call) } }) {
            let cells = zip(row, chosen).map {
                $1.width < 0 ? $0.leftAligned(-$1.width) : $0.rightAligned($1.width)
            }
            var line = cells.joined(separator: " ")
            while line.last == " " { line.removeLast() }
            try await call.print(line)
        }
        return entries.isEmpty ? 1 : 0
    }

    private func cell(_ key: Substring, _ entry: ProcessTable.Entry, _ call: Call) -> String {
        let used = call.work(of: entry)?.used ?? 0
        // As in procps, %CPU is the average since the process started, and 0 in its first second.
        let life = entry.started.duration(to: call.simulation.now).inSeconds
        let seconds = Int(used)
        let permille = life >= 1 ? Int(used * 1000 / life) : 0
        return switch key {
        case "pid": String(entry.id)
        case "ppid": String(entry.parent)
        case "user": entry.user
        case "tty": "?"
        case "stat": call.stateLetter(of: entry)
        case "start":
            TimeFormat.render(
                CivilTime(entry.started, secondsFromUTC: call.process.secondsFromUTC), "%H:%M")
        case "time":
            [seconds / 3600, seconds / 60 % 60, seconds % 60].map { padded($0, 2) }.joined(
                separator: ":")
        case "%cpu": "\(permille / 10).\(permille % 10)"
        case "c": String(min(permille / 10, 99))
        case "%mem": "0.0"
        case "comm": String(Path.name(entry.arguments.first ?? "").trimmingPrefix("-").prefix(15))
        case "args", "cmd": entry.arguments.joined(separator: " ")
        default: "0"
        }
    }
}

extension Call {
    func work(of entry: ProcessTable.Entry) -> Work? {
        process.machine.processes[entry.id]?.process.work
    }

    func stateLetter(of entry: ProcessTable.Entry) -> String {
        entry.id == process.id ? "R" : work(of: entry)?.stateLetter ?? "S"
    }
}
