extension Routine {
    /// Lengthens each pause of a routine by a random part of its period.
    package struct Jitter: Sendable {
        fileprivate let share: Double
        fileprivate let generator: SeededGenerator

        /// A pause lasts from one period to `1 + share` periods.
        package init(upTo share: Double, _ generator: SeededGenerator) {
            self.share = share
            self.generator = generator
        }
    }

    /// The times between the passes of a routine.
    ///
    /// Pauses with jitter repeat in a cycle, so the cost of skipping does not depend on the number of passes.
    struct Pauses {
        var period: Duration
        private let jitter: Jitter?
        private var generator = SeededGenerator(seed: 0)
        private var position = 0

        init(period: Duration, jitter: Jitter?) {
            self.period = period
            self.jitter = jitter
        }

        private var cycleLength: Int { jitter == nil ? 1 : Defaults.pausesPerCycle }

        mutating func next() -> Duration {
            let period = max(period, Defaults.shortestPeriod)
            guard let jitter else { return period }
            if position == 0 { generator = jitter.generator }
            position = (position + 1) % cycleLength
            return period * Double.random(in: 1..<1 + jitter.share, using: &generator)
        }

        /// Skips the passes in `due..<end`. Returns those passes and the time of the next pass; nil if none is skipped.
        mutating func skip(from due: SimulatedInstant, to end: SimulatedInstant)
            -> (skipped: Skipped, next: SimulatedInstant)?
        {
            guard due < end else { return nil }
            var skipped = Skipped(count: 0, last: due)
            var instant = due
            if due.duration(to: end) > period * cycleLength {
                // After a whole cycle of pauses, the generator is back in the same state.
                let cycle =
                    (0..<cycleLength).reduce(0) { sum, _ in
                        sum.addingOrClamped(next().nanoseconds)
                    } as Int64
                let cycles = (due.duration(to: end).nanoseconds - 1) / cycle
                skipped.count = Int(clamping: cycles * Int64(cycleLength))
                instant = due.advanced(byNanoseconds: cycles * cycle)
            }
            while instant < end {
                skipped = Skipped(count: skipped.count + 1, last: instant)
                instant = instant.advanced(by: next())
            }
            return (skipped, instant)
        }
    }
}
