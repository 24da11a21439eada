/// Arithmetic for numbers that come from outside: manifests, flags, files, the wire.
///
/// Swift's `+`, `-` and `*` crash on overflow, whereas Go's operators wrap around. These methods clamp the result to
/// the nearest number that fits:
/// ```
///   Int64.max.addingOrClamped(1)               Int64.max
///   (-3).multipliedOrClamped(by: Int.max)      Int.min
/// ```
extension FixedWidthInteger {
    package func addingOrClamped(_ other: Self) -> Self {
        let (sum, overflow) = addingReportingOverflow(other)
        return overflow ? (other < 0 ? .min : .max) : sum
    }

    package func subtractingOrClamped(_ other: Self) -> Self {
        let (difference, overflow) = subtractingReportingOverflow(other)
        return overflow ? (other < 0 ? .max : .min) : difference
    }

    package func multipliedOrClamped(by other: Self) -> Self {
        let (product, overflow) = multipliedReportingOverflow(by: other)
        return overflow ? ((self < 0) == (other < 0) ? .max : .min) : product
    }

    /// The integer part of `number`, clamped to the type's range; 0 for NaN.
    package init(clamping number: Double) {
        if number.isNaN {
            self = 0
        } else {
            self = Self(exactly: number.rounded(.towardZero)) ?? (number < 0 ? .min : .max)
        }
    }
}
