package import Simulation

/// A time zone such as `Europe/Berlin`: its offset from UTC and its summer time rule.
///
/// ```
///   CET-1CEST,M3.5.0,M10.5.0/3
///   └┬┘│ └┬─┘ └─┬──┘ └──┬────┘
///    │ │  │     │       └ summer time ends on the last (5) Sunday (0) of October at 3:00
///    │ │  │     └ and begins on the last Sunday of March, at 2:00 if no hour is given
///    │ │  └ its name; an hour ahead, if no offset is given
///    │ └ one hour *east* of UTC, which POSIX writes as -1
///    └ the name of standard time
/// ```
/// Source: POSIX.1-2017, section 8.3, TZ. Go's time package reads the same lines.
///
/// Differs: time zones use their rules of 2025 for every year; historical rules are not kept.
package struct TimeZone: Sendable, Hashable {
    /// The offset of standard time, in seconds east of UTC.
    private let standard: Int
    private let summer: Summer?

    private struct Summer: Hashable {
        /// The offset in seconds east of UTC.
        var offset: Int
        var begin: Transition
        var end: Transition
    }
    /// When summer time begins or ends: a day of the year, and the time that clocks show just before they change.
    private struct Transition: Hashable {
        var month, week, weekday: Int
        /// The time in seconds after midnight. It may be negative, or fall on a later day.
        var time: Int
    }

    package static let utc = TimeZone()

    private init() {
        standard = 0
        summer = nil
    }

    /// Nil for a name that IANA's database does not have.
    package init?(named name: String) {
        guard let rule = TimeZoneData.rules[name], let zone = Self(rule: rule) else { return nil }
        self = zone
    }

    private init?(rule: String) {
        let parts = rule.split(separator: ",").map(String.init)
        var reader = RuleReader(parts[0])
        reader.skipName()
        guard let standard = reader.readTime() else { return nil }
        self.standard = -standard
        guard parts.count == 3 else {
            summer = nil
            return
        }
        reader.skipName()
        let offset = reader.readTime().map { -$0 } ?? self.standard + 3600
        guard let begin = Self.transition(parts[1]), let end = Self.transition(parts[2]) else {
            return nil
        }
        summer = Summer(offset: offset, begin: begin, end: end)
    }

    /// Parses a transition such as `M10.5.0/3`.
    private static func transition(_ text: String) -> Transition? {
        let halves = text.dropFirst().split(separator: "/", maxSplits: 1).map(String.init)
        let numbers = halves[0].split(separator: ".").compactMap { Int($0) }
        guard numbers.count == 3 else { return nil }
        var reader = RuleReader(halves.count > 1 ? halves[1] : "2")
        return reader.readTime().map {
            Transition(month: numbers[0], week: numbers[1], weekday: numbers[2], time: $0)
        }
    }

    /// The offset at `instant`, in seconds east of UTC.
    package func offset(at instant: SimulatedInstant) -> Int {
        guard let summer else { return standard }
        let year = CivilTime(instant, secondsFromUTC: standard).year
        let begin = self.instant(of: summer.begin, in: year, clock: standard)
        let end = self.instant(of: summer.end, in: year, clock: summer.offset)
        // In the southern hemisphere, summer time spans the new year.
        let isSummer =
            begin < end ? instant >= begin && instant < end : instant >= begin || instant < end
        return isSummer ? summer.offset : standard
    }

    /// The first clock change after `start`, up to and including `end`; nil if there is none.
    package func change(
        after start: SimulatedInstant, through end: SimulatedInstant
    ) -> SimulatedInstant? {
        guard let summer else { return nil }
        let years = CivilTime(start).year - 1...CivilTime(end).year + 1
        return years.lazy.flatMap { year in
            [
                instant(of: summer.begin, in: year, clock: standard),
                instant(of: summer.end, in: year, clock: summer.offset),
            ]
        }.filter { $0 > start && $0 <= end }.min()
    }

    private func instant(of transition: Transition, in year: Int, clock offset: Int)
        -> SimulatedInstant
    {
        let first = CivilTime(year: year, month: transition.month, day: 1, secondsFromUTC: offset)
        var day = 1 + (transition.weekday - first.weekday + 7) % 7 + (transition.week - 1) * 7
        // Week 5 means the last week. In many months, that is the fourth week.
        let next = CivilTime(
            year: transition.month == 12 ? year + 1 : year, month: transition.month % 12 + 1,
            day: 1,
            secondsFromUTC: offset)
        let length = first.instant.duration(to: next.instant) / .hours(24)
        while Double(day) > length { day -= 7 }
        return first.instant.advanced(by: .hours(24) * (day - 1) + .seconds(transition.time))
    }
}

/// Reads the names and times of a rule, one after another.
private struct RuleReader {
    private var rest: Substring

    init(_ text: String) { rest = Substring(text) }

    /// Skips a zone name such as `CET` or `<+0330>`.
    mutating func skipName() {
        if rest.first == "<" {
            rest = rest.drop { $0 != ">" }.dropFirst()
        } else {
            rest = rest.drop { $0.isLetter }
        }
    }

    /// Reads a time such as `-3:30`, and returns it in seconds; nil if no time comes next.
    mutating func readTime() -> Int? {
        let text = rest.prefix { $0.isNumber || $0 == ":" || $0 == "-" || $0 == "+" }
        rest = rest.dropFirst(text.count)
        let numbers = text.drop { $0 == "-" || $0 == "+" }.split(separator: ":")
            .compactMap { Int($0) }
        guard let hours = numbers.first else { return nil }
        let seconds = hours * 3600 + (numbers.count > 1 ? numbers[1] * 60 : 0)
        return text.first == "-" ? -seconds : seconds
    }
}
