import Encoding
import Simulation

/// A time as a jq array: year, zero-based month, day, hour, minute, second, weekday and zero-based day of the year.
enum BrokenTime {
    static func parts(_ value: JQValue, secondsFromUTC: Int = 0) throws -> JQValue {
        let seconds = try value.asNumber("gmtime() requires numeric inputs")
        let time = try time(value, secondsFromUTC: secondsFromUTC, for: "gmtime")
        let newYear = CivilTime(year: time.year, month: 1, day: 1, secondsFromUTC: secondsFromUTC)
        return JQValue(
            [time.year, time.month - 1, time.day, time.hour, time.minute].map(JQValue.init)
                + [
                    .number(Double(time.second) + seconds - seconds.rounded(.down)),
                    JQValue(time.weekday),
                    JQValue(Int(time.secondsSinceEpoch - newYear.secondsSinceEpoch) / 86_400),
                ])
    }

    /// Converts a jq time array, or a number of seconds, to a time.
    static func time(_ value: JQValue, secondsFromUTC: Int = 0, for function: String) throws
        -> CivilTime
    {
        var seconds = value.number
        if let parts = value.items?.compactMap(\.number), parts.count == value.items?.count,
            parts.allSatisfy({ abs($0) < 1e6 }), !parts.isEmpty
        {
            let all = parts.map(\.whole) + [0, 0, 0, 0, 0]
            let months = all[0] * 12 + all[1]
            let first = CivilTime(
                year: max(0, months) / 12, month: max(0, months) % 12 + 1, day: 1,
                secondsFromUTC: secondsFromUTC
            ).secondsSinceEpoch
            seconds = Double(
                Int(first) + (all[2] - 1) * 86_400 + all[3] * 3600 + all[4] * 60 + all[5])
        }
        guard let seconds else { throw JQError("\(function) requires parsed datetime inputs") }
        guard (-6e10...2e11).contains(seconds) else {
            throw JQStop.unsupported("a time outside the years 100 to 8000")
        }
        return CivilTime(
            secondsSinceEpoch: Int64(seconds.rounded(.down)), secondsFromUTC: secondsFromUTC)
    }

    /// strptime(3).
    static func parse(_ text: String, as format: String) throws -> JQValue {
        let mismatch = JQError("date \"\(text)\" does not match format \"\(format)\"")
        var cursor = TextCursor(text)
        var parts = [1900, 1, 0, 0, 0, 0]
        var rest = format.replacing("%F", with: "%Y-%m-%d").replacing("%T", with: "%H:%M:%S")
            .replacing("%R", with: "%H:%M").replacing("%D", with: "%m/%d/%y")[...]
        func number(_ digits: Int, _ range: ClosedRange<Int>) throws -> Int {
            var left = digits
            cursor.skipSpace()
            guard
                let number = Int(
                    cursor.take {
                        left -= 1; return left >= 0 && $0.isNumber
                    }), range.contains(number)
            else { throw mismatch }
            return number
        }
        while let sign = rest.popFirst() {
            guard sign == "%", let letter = rest.popFirst() else {
                if sign.isWhitespace {
                    cursor.skipSpace()
                } else if !cursor.take(String(sign)) {
                    throw mismatch
                }
                continue
            }
            switch letter {
            case "Y": parts[0] = try number(4, 0...9999)
            case "y": parts[0] = (try number(2, 0...99) + 31) % 100 + 1969
            case "m": parts[1] = try number(2, 1...12)
            case "d", "e": parts[2] = try number(2, 1...31)
            case "H": parts[3] = try number(2, 0...23)
            case "M": parts[4] = try number(2, 0...59)
            case "S": parts[5] = try number(2, 0...61)
            case "s": return try self.parts(JQValue(number(11, 0...Int.max)))
            case "b", "B", "h":
                guard
                    let month = CivilTime.monthNames.firstIndex(
                        where: cursor.take(while: \.isLetter).hasPrefix)
                else { throw mismatch }
                parts[1] = month + 1
            case "a", "A", "Z": cursor.take(while: \.isLetter)
            case "z": if cursor.take(while: "Z+-:0123456789".contains).isEmpty { throw mismatch }
            default: throw JQStop.unsupported("%\(letter) in strptime")
            }
        }
        guard cursor.isAtEnd else { throw mismatch }
        parts[1] -= 1
        return try self.parts(
            JQValue(
                Int(time(JQValue(parts.map(JQValue.init)), for: "strptime/1").secondsSinceEpoch)))
    }
}
