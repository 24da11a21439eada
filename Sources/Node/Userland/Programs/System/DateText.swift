import Encoding
import Machine
import Simulation

/// Parses the dates of `date -d` and `touch -d`: `@0`, `2026-01-02T03:04:05Z`, `Jan 2 03:04:05 2027
/// GMT`, `yesterday`, `2 hours ago`.
struct DateText {
    private static let units = [
        "sec": 1, "second": 1, "min": 60, "minute": 60, "hour": 3600, "day": 86_400,
        "week": 604_800, "month": -1, "year": -12,
    ]

    private var time: CivilTime
    private var clock: [Int]?
    private var hasDay = false
    private var months = 0
    private var seconds = 0

    private init(time: CivilTime) { self.time = time }

    /// Missing fields are taken from `now`. BusyBox does not accept words such as `yesterday`.
    static func instant(_ text: String, from now: SimulatedInstant, _ call: Call) throws
        -> SimulatedInstant
    {
        let invalid = AppletFailure("invalid date '\(text)'")
        var reader = DateText(time: CivilTime(now, secondsFromUTC: call.process.secondsFromUTC))
        var rest = text.lowercased().trimmed[...]
        if !call.isGNU, rest.contains(/ago|day|hour|min|week|month|year/) { throw invalid }
        if rest.hasPrefix("@") {
            guard let seconds = Double(rest.dropFirst()), abs(seconds) < 9e9 else { throw invalid }
            return SimulatedInstant(secondsSinceEpoch: Int64(seconds))
        }
        while !rest.isEmpty {
            guard try reader.read(&rest) else { throw invalid }
            rest = rest.drop { $0 == " " || $0 == "," }
        }
        var time = reader.time
        if let clock = reader.clock ?? (reader.hasDay ? [0, 0, 0, 0] : nil) {
            time.hour = clock[0]
            time.minute = clock[1]
            time.second = clock[2]
            time.nanosecond = clock[3]
        }
        guard (1700...2250).contains(time.year),
            CivilTime(
                rfc3339:
                    "\(time.year)-\(padded(time.month, 2))-\(padded(time.day, 2))T\(padded(time.hour, 2)):\(padded(time.minute, 2)):\(padded(time.second, 2))Z"
            ) != nil
        else { throw invalid }
        guard
            CivilTime(
                secondsSinceEpoch: time.secondsSinceEpoch, secondsFromUTC: time.secondsFromUTC
            ).day == time.day
        else { throw invalid }
        let month = max(0, time.year * 12 + time.month - 1 + reader.months)
        let day = time.day
        time.year = month / 12
        time.month = month % 12 + 1
        time.day = 1
        let total = time.secondsSinceEpoch + Int64((day - 1) * 86_400 + reader.seconds)
        guard abs(total) < 9_000_000_000 else {
            throw AppletFailure.unsupported("a date outside the years 1700 to 2250")
        }
        return CivilTime(secondsSinceEpoch: total, nanosecond: time.nanosecond).instant
    }

    private static func month(_ word: Substring) -> Int? {
        CivilTime.monthNames.firstIndex { word.hasPrefix($0.lowercased()) }.map { $0 + 1 }
    }

    /// Consumes one item of the date; false if `rest` does not start with one.
    private mutating func read(_ rest: inout Substring) throws -> Bool {
        func take<Output>(_ pattern: Regex<Output>, if isWanted: (Output) -> Bool = { _ in true })
            -> Output?
        {
            guard let found = rest.prefixMatch(of: pattern), isWanted(found.output) else {
                return nil
            }
            rest = rest[found.range.upperBound...]
            return found.output
        }
        func number(_ digits: Substring?) -> Int { digits.flatMap { Int($0) } ?? 0 }
        if let found = take(/(\d{4})[-\/](\d\d?)[-\/](\d\d?)t?/) ?? take(/(\d{4})(\d\d)(\d\d)\b/) {
            time.year = number(found.1)
            time.month = number(found.2)
            time.day = number(found.3)
            hasDay = true
        } else if let found = take(
            /(\d\d?):(\d\d)(?::(\d\d)(?:[.,](\d+))?)?(?: ?([ap])m)?(?: ?([-+])(\d\d):?(\d\d))?/)
        {
            let hour =
                found.5.map { number(found.1) % 12 + ($0 == "p" ? 12 : 0) } ?? number(found.1)
            clock = [
                hour, number(found.2), number(found.3),
                number(((found.4 ?? "") + "000000000").prefix(9)),
            ]
            if let sign = found.6 {
                time.secondsFromUTC =
                    (sign == "-" ? -60 : 60) * (number(found.7) * 60 + number(found.8))
            }
        } else if let found = take(
            /(?:([-+]? ?\d{1,9})|(next|last))? ?(second|sec|minute|min|hour|day|week|month|year)s?\b( ago)?/
        ) {
            let count =
                (found.1.map { number($0.filter { $0 != " " }[...]) }
                    ?? (found.2 == "last" ? -1 : 1)) * (found.4 == nil ? 1 : -1)
            if let unit = Self.units[String(found.3)] {
                if unit < 0 { months -= count * unit } else { seconds += count * unit }
            }
        } else if let found = take(/(\d\d?) ([a-z]+)/, if: { Self.month($0.2) != nil })
            ?? take(/([a-z]+) +(\d\d?)\b/, if: { Self.month($0.1) != nil }).map({
                ($0.0, $0.2, $0.1)
            })
        {
            time.month = Self.month(found.2) ?? 1
            time.day = number(found.1)
            hasDay = true
        } else if let year = take(/\d{4}\b/, if: { _ in hasDay }) {
            time.year = number(year)
        } else if take(/(?:utc|gmt|z)\b/) != nil {
            time.secondsFromUTC = 0
        } else if let word = take(/now|today|yesterday|tomorrow/) {
            seconds += word == "yesterday" ? -86_400 : word == "tomorrow" ? 86_400 : 0
        } else if let word = take(
            /(?:next |last )?(?:mon|tue|wed|thu|fri|sat|sun)[a-z]*|[a-z]{1,2}[sd]t\b/)
        {
            // A weekday is ignored if the text also has a date.
            guard !word.contains(/[sd]t$|\s/), hasDay || rest.contains(/\d{4}/) else {
                throw AppletFailure.unsupported("'\(word)' in a date")
            }
        } else {
            return false
        }
        return true
    }
}
