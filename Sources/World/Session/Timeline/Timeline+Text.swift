import Phrases
import Simulation

/// Draws the timeline as text for a terminal.
extension Timeline {
    private static let screenWidth = 80
    private static let timeWidth = 14

    /// One line for each moment. If that exceeds 80 columns, the log positions go on a second line.
    package func text(secondsFromUTC: Int) -> String {
        let cells = moments.flatMap { $0.standings.values.map(Self.cell) }
        let whole = max(16, ((cells + members).map(\.count).max() ?? 0) + 1)
        let width = min(whole, (Self.screenWidth - Self.timeWidth) / max(1, members.count))
        var lines = [row("TIME", members, width)]
        for moment in moments {
            let time = Self.clock(moment.instant, secondsFromUTC)
            for fault in moment.faults {
                lines.append(time.padding(to: Self.timeWidth) + "-- " + fault)
            }
            let cells = members.map { moment.standings[$0].map(Self.cell) ?? "-" }
            let head = moment.faults.isEmpty ? time : ""
            if width == whole {
                lines.append(row(head, cells, width))
            } else {
                let halves = cells.map { Self.halves(of: $0, width: width) }
                lines += [
                    row(head, halves.map(\.upper), width), row("", halves.map(\.lower), width),
                ]
            }
        }
        return lines.map { $0 + "\n" }.joined()
    }

    /// Splits a cell into two lines, such as `leader 3` and `10/9`. The role is truncated if necessary.
    private static func halves(of cell: String, width: Int) -> (upper: String, lower: String) {
        let words = cell.split(separator: " ")
        guard words.count == 3 else { return (cell, "") }
        return (
            "\(words[0].prefix(max(1, width - words[1].count - 2))) \(words[1])", "\(words[2]) "
        )
    }

    private func row(_ head: String, _ cells: [String], _ width: Int) -> String {
        var line = head.padding(to: Self.timeWidth)
        for cell in cells { line += cell.padding(to: width) }
        while line.last == " " { line.removeLast() }
        return line
    }

    /// Formats a cell such as `leader 3 10/9`, which shows the role, term, last log index and commit index.
    static func cell(_ standing: Standing) -> String {
        if standing.role == .down { return "down" }
        return "\(standing.role.rawValue) \(standing.term) "
            + "\(standing.last)/\(standing.committed)"
    }

    /// Formats a time such as `22:11:11.250`. The fraction is omitted if it is zero.
    static func clock(_ instant: SimulatedInstant, _ secondsFromUTC: Int) -> String {
        let time = CivilTime(instant, secondsFromUTC: secondsFromUTC)
        let milliseconds = instant.nanosecondsSinceEpoch / 1_000_000 % 1000
        let clock = [time.hour, time.minute, time.second].map { padded($0, 2) }
            .joined(separator: ":")
        return milliseconds == 0 ? clock : clock + "." + padded(Int(milliseconds), 3)
    }
}
