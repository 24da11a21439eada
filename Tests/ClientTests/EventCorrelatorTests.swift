import Simulation
import TestSupport
import Testing

@testable import Client

@Suite("EventCorrelator", .contained)
struct EventCorrelatorTests {
    private let start = Simulation(seed: 1).now

    private func key(_ message: String, _ object: String = "Pod/a") -> EventCorrelator.Key {
        EventCorrelator.Key(object: object, severity: .normal, reason: "Made", message: message)
    }

    @Test("a repeated event increases the count")
    func repeated() {
        var correlator = EventCorrelator()
        let first = correlator.observe(key("x"), at: start)
        let second = correlator.observe(key("x"), at: start.advanced(by: .seconds(9)))
        #expect(first?.key == second?.key)
        #expect(first?.count == 1)
        #expect(second?.count == 2)
        #expect(second?.first == start)
    }

    @Test("similar events are combined, starting with the tenth distinct message")
    func similar() {
        var correlator = EventCorrelator()
        let told = (1...12).compactMap { correlator.observe(key("pod \($0)"), at: start) }
        #expect(told[8].message == "pod 9")
        #expect(told[9].message == "(combined from similar events): pod 10")
        #expect(told[9].key == told[11].key)
        #expect(told[11].count == 3)
        // A message that was recorded separately is still counted separately.
        let known = correlator.observe(key("pod 1"), at: start)
        #expect(known?.count == 2)
        // After eleven minutes, the earlier events are forgotten.
        let later = start.advanced(by: .minutes(11))
        let fresh = correlator.observe(key("pod 13"), at: later)
        #expect(fresh?.message == "pod 13")
    }

    @Test("an object may have a burst of 25 events, and then one every five minutes")
    func budget() {
        var correlator = EventCorrelator()
        let told = (1...30).compactMap { _ in correlator.observe(key("x"), at: start) }
        #expect(told.count == 25)
        let other = correlator.observe(key("x", "Pod/b"), at: start)
        #expect(other != nil)
        let later = start.advanced(by: .minutes(5))
        // The dropped events are still counted.
        let next = correlator.observe(key("x"), at: later)
        #expect(next?.count == 31)
        let last = correlator.observe(key("x"), at: later)
        #expect(last == nil)
    }
}
