import Client
import Simulation
import TestSupport
import Testing

@Suite("RateLimiter", .contained)
struct RateLimiterTests {
    @Test("a burst passes at once, later requests at the rate, and idle time refills the bucket")
    func burst() throws {
        let simulation = Simulation(seed: 1)
        let limiter = RateLimiter(simulation, perSecond: 20, burst: 30)
        let start = simulation.now
        func times(_ count: Int) throws -> [Duration] {
            try simulation.run {
                var times: [Duration] = []
                for _ in 0..<count {
                    try await limiter.wait()
                    times.append(start.duration(to: simulation.now))
                }
                return times
            }
        }
        let first = try times(32)
        #expect(first.prefix(30).allSatisfy { $0 == .zero })
        #expect(first.suffix(2) == [.milliseconds(50), .milliseconds(100)])
        try simulation.run { try await simulation.sleep(for: .seconds(10)) }
        #expect(Set(try times(30)).count == 1)
    }
}
