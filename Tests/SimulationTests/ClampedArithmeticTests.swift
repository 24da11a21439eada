import Simulation
import TestSupport
import Testing

@Suite("numbers and times from outside", .contained)
struct ClampedArithmeticTests {
    @Test("a result that would overflow is clamped to the nearest representable value")
    func clamped() {
        #expect(Int64.max.addingOrClamped(1) == .max)
        #expect(Int64.min.addingOrClamped(-1) == .min)
        #expect(Int64.min.subtractingOrClamped(1) == .min)
        #expect(Int64.max.subtractingOrClamped(-1) == .max)
        #expect((-3).multipliedOrClamped(by: .max) == Int.min)
        #expect((-3).multipliedOrClamped(by: .min) == Int.max)
        #expect(Int32(clamping: 1e300) == .max)
        #expect(Int32(clamping: -Double.infinity) == .min)
        #expect(Int32(clamping: Double.nan) == 0)
        #expect(Int32(clamping: -2.9) == -2)
    }

    @Test("extreme instants, and the durations between them, are clamped")
    func instants() {
        let first = SimulatedInstant(secondsSinceEpoch: .min)
        let last = SimulatedInstant(secondsSinceEpoch: .max)
        #expect(first.duration(to: last) == .nanoseconds(Int64.max))
        #expect(last.duration(to: first) == .nanoseconds(Int64.min))
        #expect(CivilTime(first).rfc3339(fractionDigits: 9) == "1677-09-21T00:12:43.145224192Z")
        #expect(CivilTime(last).rfc3339(fractionDigits: 9) == "2262-04-11T23:47:16.854775807Z")
        #expect(Duration.hours(.max) > .hours(24 * 365 * 10_000))
    }

    @Test(
        "a civil time keeps its year even outside the simulated clock's range",
        arguments: [
            "0001-01-01T00:00:00Z", "1600-02-29T23:59:59Z", "1969-12-31T23:59:59Z",
            "9999-12-31T23:59:59Z",
        ])
    func years(text: String) throws {
        let time = try #require(CivilTime(rfc3339: text))
        #expect(CivilTime(secondsSinceEpoch: time.secondsSinceEpoch).rfc3339 == text)
        #expect(time.inUTC == time)
    }

    @Test("a time with an offset converts to the same moment in UTC")
    func inUTC() throws {
        let time = try #require(CivilTime(rfc3339: "1600-01-01T05:00:00.25+08:00"))
        #expect(time.inUTC.rfc3339(fractionDigits: 2) == "1599-12-31T21:00:00.25Z")
    }
}
