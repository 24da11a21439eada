import API
import Encoding
import Simulation

/// Times, which are all in UTC, and durations.
extension Sprig {
    private static let months = [
        "January", "February", "March", "April", "May", "June", "July", "August", "September",
        "October", "November", "December",
    ]
    private static let days = [
        "Sunday", "Monday", "Tuesday", "Wednesday", "Thursday", "Friday", "Saturday",
    ]
    /// The parts of Go's reference time. If one is a prefix of another, the longer comes first.
    private static let marks =
        "January Jan Monday Mon MST 2006 Z07:00 Z0700 -07:00 -0700 -07 .000000000 .000000 .000 01 02 _2 03 04 05 06 15 1 2 3 4 5 PM pm"
        .split(separator: " ").map(String.init)

    private static func part(_ mark: String, of time: CivilTime) -> String {
        let hour = (time.hour + 11) % 12 + 1
        if let number = [
            "1": time.month, "2": time.day, "3": hour, "4": time.minute, "5": time.second,
            "6": time.year % 100,
        ][String(mark.trimmingPrefix("0"))] {
            return padded(number, mark.count)
        }
        switch mark {
        case "January", "Jan":
            return String(months[time.month - 1].prefix(mark == "Jan" ? 3 : .max))
        case "Monday", "Mon": return String(days[time.weekday].prefix(mark == "Mon" ? 3 : .max))
        case "MST": return "UTC"
        case "2006": return padded(time.year, 4)
        case "15": return padded(time.hour, 2)
        case "_2": return (time.day < 10 ? " " : "") + String(time.day)
        case "PM", "pm": return time.hour < 12 ? (mark == "PM" ? "AM" : "am") : mark
        case _ where mark.hasPrefix("."):
            return "." + padded(time.nanosecond, 9).prefix(mark.count - 1)
        default: return mark.hasPrefix("Z") ? "Z" : "+" + mark.dropFirst().replacing("7", with: "0")
        }
    }

    /// The marks of a layout, and the characters between them.
    private static func pieces(_ layout: String) -> [String] {
        var rest = layout[...]
        var pieces = [String]()
        while !rest.isEmpty {
            pieces.append(marks.first(where: rest.hasPrefix) ?? String(rest.prefix(1)))
            rest = rest.dropFirst(pieces[pieces.count - 1].count)
        }
        return pieces
    }

    private static func format(_ time: CivilTime, _ layout: String) -> String {
        pieces(layout).map { marks.contains($0) ? part($0, of: time) : $0 }.joined()
    }

    private static func parse(_ text: String, _ layout: String) throws -> CivilTime? {
        if layout == "2006-01-02T15:04:05Z07:00" { return CivilTime(rfc3339: text)?.inUTC }
        var rest = text[...]
        var found = ["2006": "0000", "01": "01", "02": "01", "15": "00", "04": "00", "05": "00"]
        for piece in pieces(layout) {
            if found[piece] != nil {
                found[piece] = String(rest.prefix(piece.count))
            } else if marks.contains(piece) {
                throw TemplateError("\(piece) in a layout to read is not supported by Kubarium")
            } else if !rest.hasPrefix(piece) {
                return nil
            }
            rest = rest.dropFirst(piece.count)
        }
        return rest.isEmpty
            ? CivilTime(rfc3339: pieces("2006-01-02T15:04:05Z").map { found[$0] ?? $0 }.joined())
            : nil
    }

    private static func datum(_ time: CivilTime) -> Datum {
        let object = TemplateObject(
            "time.Time", text: format(time, "2006-01-02 15:04:05 -0700 MST"))
        object.json = .string(time.rfc3339)
        object.fields = [
            "Unix": .int64(Int(time.secondsSinceEpoch)), "Year": .int(time.year),
            "Day": .int(time.day), "Hour": .int(time.hour), "Minute": .int(time.minute),
            "Second": .int(time.second),
        ]
        object.methods = [
            "Format": (1, { .string(format(time, $0[0].text ?? "")) }),
            "UTC": (0, { _ in datum(time) }),
        ]
        return .object(object)
    }

    mutating func addDates(_ simulation: Simulation) {
        /// A value that is neither a time nor an integer means the current time.
        @Sendable func time(_ datum: Datum) -> CivilTime {
            var seconds = datum.integer
            if case .object(let object) = datum { seconds = object.fields["Unix"]?.integer }
            return seconds.map {
                CivilTime(secondsSinceEpoch: Int64(max(-62_135_596_800, min($0, 250_000_000_000))))
            } ?? CivilTime(simulation.now)
        }
        @Sendable func inZone(_ call: Function.Arguments, _ layout: String) throws -> String {
            let zone = try call.text(call.values.count - 1)
            guard ["UTC", "Local", "GMT", "Etc/UTC", ""].contains(zone) else {
                throw TemplateError("the time zone \(zone) is not supported by Kubarium")
            }
            return Self.format(time(call[call.values.count - 2]), layout)
        }
        all["now"] = Function(0) { _ in Self.datum(CivilTime(simulation.now)) }
        all["date"] = .text(2) { Self.format(time($0[1]), try $0.text(0)) }
        all["htmlDate"] = .text(1) { Self.format(time($0[0]), "2006-01-02") }
        all["dateInZone"] = .text(3) { try inZone($0, $0.text(0)) }
        all["htmlDateInZone"] = .text(2) { try inZone($0, "2006-01-02") }
        all["unixEpoch"] = .text(1) { String(time($0[0]).secondsSinceEpoch) }
        all["toDate"] = Function(2) {
            Self.datum(try Self.parse($0.text(1), $0.text(0)) ?? time(.int(.min)))
        }
        all["dateModify"] = Function(2) {
            Self.datum(
                time(
                    .int(
                        Int(
                            time($0[1]).secondsSinceEpoch
                                + (GoDuration.parse(try $0.text(0))?.components.seconds ?? 0)))))
        }
        all["ago"] = .text(1) {
            GoDuration.text(
                .seconds(
                    max(
                        -9_000_000_000,
                        min(
                            time(.none).secondsSinceEpoch - time($0[0]).secondsSinceEpoch,
                            9_000_000_000))))
        }
        all["duration"] = .text(1) {
            GoDuration.text(
                .seconds(
                    Int32(
                        clamping: $0[0].text != nil || $0[0].typeName == "int64"
                            ? Self.whole($0[0]) : 0)))
        }
        all["durationRound"] = .text(1) {
            let seconds =
                $0[0].text.map { GoDuration.parse($0)?.components.seconds ?? 0 } ?? time(.none)
                .secondsSinceEpoch - time($0[0]).secondsSinceEpoch
            let units: [(Int64, String)] = [
                (365 * 86_400, "y"), (30 * 86_400, "mo"), (86_400, "d"), (3600, "h"), (60, "m"),
                (1, "s"),
            ]
            return units.first { abs(seconds) > $0.0 }.map { "\(abs(seconds) / $0.0)\($0.1)" }
                ?? "0s"
        }
    }
}
