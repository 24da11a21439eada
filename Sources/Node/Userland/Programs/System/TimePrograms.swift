import Machine
package import Simulation

/// `sleep`: waits in the cluster's time.
struct SleepProgram: Applet {
    static let usage = "[N]..."

    func main(_ call: Call) async throws -> Int32 {
        guard !call.arguments.isEmpty else {
            throw AppletFailure("", showsUsage: true)
        }
        var total = 0.0
        for word in call.arguments {
            if word == "infinity" || word == "inf" {
                total = .infinity
                continue
            }
            guard let seconds = Self.seconds(word) else {
                if word.hasPrefix("--") { throw AppletFailure.option(word) }
                throw AppletFailure(
                    "invalid \(call.says(gnu: "time interval", busyBox: "number")) '\(word)'",
                    showsUsage: call.isGNU)
            }
            total += seconds
        }
        // Cap the time at 200 years, so that it does not overflow the clock.
        try await call.sleep(.seconds(min(total, 200 * 365 * 86_400)))
        return 0
    }

    /// Parses a duration such as `1`, `0.5`, `2m`, `1h` or `1d` into seconds.
    static func seconds(_ word: String) -> Double? {
        let scale = ["s": 1.0, "m": 60, "h": 3600, "d": 86_400][String(word.suffix(1))]
        let digits = scale == nil ? word : String(word.dropLast())
        guard !digits.isEmpty, digits.utf8.allSatisfy({ $0.isDigit || $0 == UInt8(ascii: ".") }),
            let number = Double(digits), number.isFinite
        else { return nil }
        return number * (scale ?? 1)
    }
}

/// `date`: the cluster's time.
struct DateProgram: Applet {
    static let usage = "[-Ru] [-I[SPEC]] [-d TIME] [+FMT]"

    func main(_ call: Call) async throws -> Int32 {
        let options = try Options(
            call,
            "u,utc,universal R,rfc-email,rfc-2822 d,date= r,reference= I,iso-8601=? rfc-3339= s,set="
        )
        try options.expectOperands(...1)
        if options.has("s") { throw failureToSet(call) }
        if options.has("u") { call.process.environment["TZ"] = "UTC" }
        if call.process.zoneOfTZ == nil {
            try await call.warn(
                "the time zone \(call.process.environment["TZ"] ?? "") is not supported by Kubarium; this is the machine's time"
            )
        }
        var instant =
            try options["d"].map { try DateText.instant($0, from: call.simulation.now, call) }
            ?? call.simulation.now
        if let path = options["r"] {
            instant = try call.attempt(path) { () throws(FileError) in
                try call.files.stat(call.process.resolve(path)).modified
            }
        }
        let iso = [
            "date": "%F", "hours": "%FT%H%:z", "minutes": "%FT%H:%M%:z", "seconds": "%FT%T%:z",
            "ns": "%FT%T,%N%:z",
        ]
        var format = try options.choice(
            "I", iso.merging(iso.map { (String($0.prefix(1)), $1) } + [("", "%F")]) { $1 })
        format =
            try options.choice(
                "rfc-3339", ["date": "%F", "seconds": "%F %T%:z", "ns": "%F %T.%N%:z"]) ?? format
            ?? (options.has("R") ? "%a, %d %b %Y %T %z" : nil)
        if let operand = options.operands.first {
            guard operand.hasPrefix("+") else {
                if !call.isGNU, operand.first?.isNumber == true { throw failureToSet(call) }
                throw AppletFailure("invalid date '\(operand)'")
            }
            format = String(operand.dropFirst())
        }
        return try await call.succeed(
            TimeFormat.render(
                CivilTime(instant, secondsFromUTC: call.process.secondsFromUTC),
                format ?? "%a %b %e %T %Z %Y"))
    }

    /// `date -s` fails, because all machines share one clock. If the kernel denies the change, BusyBox exits with 0.
    private func failureToSet(_ call: Call) -> AppletFailure {
        call.process.credentials.capabilities.contains(.systemTime)
            ? .unsupported("setting the clock")
            : AppletFailure(
                "\(call.cannot) set date: Operation not permitted", status: call.isGNU ? 1 : 0)
    }
}

/// Formats times like strftime(3).
package enum TimeFormat {
    private static let days = [
        "Sunday", "Monday", "Tuesday", "Wednesday", "Thursday", "Friday", "Saturday",
    ]
    private static let months = [
        "January", "February", "March", "April", "May", "June", "July", "August", "September",
        "October", "November", "December",
    ]

    package static func render(_ time: CivilTime, _ format: String) -> String {
        var result = ""
        var rest = format[...]
        while let character = rest.popFirst() {
            let flags = rest.prefix { "-_^:".contains($0) || $0.isNumber }
            guard character == "%", let letter = rest.dropFirst(flags.count).first else {
                result.append(character)
                continue
            }
            rest.removeFirst(flags.count + 1)
            var shown = field(time, letter, hasColon: flags.contains(":"))
            let width = Int(flags.filter(\.isNumber).prefix(3)) ?? 0
            let bare = String(shown.dropLast().drop { $0 == "0" || $0 == " " } + shown.suffix(1))
            if letter == "N", width > 0 {
                shown = String(shown.prefix(width))
            } else if flags.contains("-") || flags.contains("_") {
                shown = bare.rightAligned(flags.contains("-") ? 0 : max(width, shown.count))
            } else if width > 0 || flags.contains("0") {
                shown =
                    bare.allSatisfy(\.isNumber)
                    ? bare.zeroPadded(max(width, shown.count)) : shown.rightAligned(width)
            }
            result += flags.contains("^") ? shown.uppercased() : shown
        }
        return result
    }

    /// The day of the year, counted from 0.
    private static func dayOfYear(_ time: CivilTime) -> Int {
        Int(
            time.secondsSinceEpoch
                - CivilTime(year: time.year, month: 1, day: 1, secondsFromUTC: time.secondsFromUTC)
                .secondsSinceEpoch) / 86_400
    }

    private static func field(_ time: CivilTime, _ letter: Character, hasColon: Bool) -> String {
        switch letter {
        case "Y": return String(time.year)
        case "y": return padded(time.year % 100, 2)
        case "C": return padded(time.year / 100, 2)
        case "m": return padded(time.month, 2)
        case "d": return padded(time.day, 2)
        case "e": return String(time.day).rightAligned(2)
        case "H": return padded(time.hour, 2)
        case "k": return String(time.hour).rightAligned(2)
        case "I": return padded((time.hour + 11) % 12 + 1, 2)
        case "M": return padded(time.minute, 2)
        case "S": return padded(time.second, 2)
        case "N": return padded(time.nanosecond, 9)
        case "p": return time.hour < 12 ? "AM" : "PM"
        case "P": return time.hour < 12 ? "am" : "pm"
        case "l": return String((time.hour + 11) % 12 + 1).rightAligned(2)
        case "q": return String((time.month + 2) / 3)
        case "s": return String(time.secondsSinceEpoch)
        case "j": return padded(dayOfYear(time) + 1, 3)
        case "U", "W":
            return padded(
                (dayOfYear(time) + 7 - (letter == "U" ? time.weekday : (time.weekday + 6) % 7)) / 7,
                2)
        case "V", "G":
            // An ISO week belongs to the year of its Thursday.
            let thursday = CivilTime(
                secondsSinceEpoch: time.secondsSinceEpoch + Int64(3 - (time.weekday + 6) % 7)
                    * 86_400, secondsFromUTC: time.secondsFromUTC)
            return letter == "G" ? String(thursday.year) : padded(dayOfYear(thursday) / 7 + 1, 2)
        case "u": return String(time.weekday == 0 ? 7 : time.weekday)
        case "w": return String(time.weekday)
        case "a": return String(days[time.weekday].prefix(3))
        case "A": return days[time.weekday]
        case "b", "h": return String(months[time.month - 1].prefix(3))
        case "B": return months[time.month - 1]
        case "z": return zone(time.secondsFromUTC, colon: hasColon)
        case "Z": return zoneName(time.secondsFromUTC)
        case "F": return render(time, "%Y-%m-%d")
        case "T": return render(time, "%H:%M:%S")
        case "R": return render(time, "%H:%M")
        case "D": return render(time, "%m/%d/%y")
        case "r": return render(time, "%I:%M:%S %p")
        case "c": return render(time, "%a %b %e %H:%M:%S %Y")
        case "x": return render(time, "%m/%d/%y")
        case "X": return render(time, "%H:%M:%S")
        case "n": return "\n"
        case "t": return "\t"
        case "%": return "%"
        default: return "%\(letter)"
        }
    }

    static func zone(_ seconds: Int, colon: Bool) -> String {
        let minutes = abs(seconds) / 60
        return (seconds < 0 ? "-" : "+") + padded(minutes / 60, 2) + (colon ? ":" : "")
            + padded(minutes % 60, 2)
    }

    static func zoneName(_ seconds: Int) -> String {
        switch seconds {
        case 0: "UTC"
        case 28_800: "CST"
        default: zone(seconds, colon: false)
        }
    }
}

extension Process {
    /// The process's time zone, in seconds east of UTC.
    package var secondsFromUTC: Int { zoneOfTZ ?? machine.secondsFromUTC }

    /// The UTC offset of `$TZ`, or the machine's offset if `$TZ` is unset; nil for an unknown zone.
    var zoneOfTZ: Int? {
        switch environment["TZ"] {
        case nil: machine.secondsFromUTC
        case "", "UTC", "UTC0", "GMT", "Etc/UTC": 0
        case "Asia/Shanghai", "Asia/Chongqing", "Asia/Taipei", "PRC", "CST-8": 28_800
        default: nil
        }
    }
}
