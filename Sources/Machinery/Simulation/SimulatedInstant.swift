/// A point of the cluster's time, counted in nanoseconds since 1970-01-01T00:00:00Z.
///
/// Objects may name any time from the year 0 to 9999. Times are clamped to the years 1677 to 2262,
/// and durations to 292 years, as in Go's `time.Since`. No arithmetic on instants and durations
/// traps.
package struct SimulatedInstant: InstantProtocol, Hashable, Sendable, Codable {
    /// The nanoseconds since the Unix epoch. The range ends in the year 2262.
    package var nanosecondsSinceEpoch: Int64

    /// The latest representable instant.
    package static let distantFuture = SimulatedInstant(nanosecondsSinceEpoch: .max)

    /// The earliest representable instant.
    package static let distantPast = SimulatedInstant(nanosecondsSinceEpoch: .min)

    package init(nanosecondsSinceEpoch: Int64) {
        self.nanosecondsSinceEpoch = nanosecondsSinceEpoch
    }

    /// The instant `seconds` after the Unix epoch.
    package init(secondsSinceEpoch seconds: Int64) {
        nanosecondsSinceEpoch = seconds.multipliedOrClamped(by: 1_000_000_000)
    }

    /// Whole seconds since the Unix epoch, rounded down.
    package var secondsSinceEpoch: Int64 {
        let (quotient, remainder) = nanosecondsSinceEpoch.quotientAndRemainder(
            dividingBy: 1_000_000_000)
        return remainder < 0 ? quotient - 1 : quotient
    }

    package func advanced(by duration: Duration) -> SimulatedInstant {
        advanced(byNanoseconds: duration.nanoseconds)
    }

    func advanced(byNanoseconds count: Int64) -> SimulatedInstant {
        SimulatedInstant(nanosecondsSinceEpoch: nanosecondsSinceEpoch.addingOrClamped(count))
    }

    package func duration(to other: SimulatedInstant) -> Duration {
        .nanoseconds(other.nanosecondsSinceEpoch.subtractingOrClamped(nanosecondsSinceEpoch))
    }

    package static func < (left: SimulatedInstant, right: SimulatedInstant) -> Bool {
        left.nanosecondsSinceEpoch < right.nanosecondsSinceEpoch
    }
}

extension Duration {
    /// The duration in whole nanoseconds, clamped to 292 years.
    package var nanoseconds: Int64 {
        Int64(clamping: attoseconds / 1_000_000_000)
    }

    /// The duration in fractional seconds, for ratios and display.
    package var inSeconds: Double {
        Double(components.seconds) + Double(components.attoseconds) / 1e18
    }

    package static func minutes(_ count: Int) -> Duration {
        .seconds(count.multipliedOrClamped(by: 60))
    }

    package static func hours(_ count: Int) -> Duration {
        .seconds(count.multipliedOrClamped(by: 3600))
    }
}
