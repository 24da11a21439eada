/// The values of one series in a span of time.
package struct Window: Sendable {
    let labels: Labels
    /// The time span, in milliseconds.
    let span: ClosedRange<Int>
    var points: [(time: Int, value: Double)]

    var seconds: Double { Double(span.upperBound - span.lowerBound) / 1000 }

    /// Each pair of consecutive values.
    var steps: [(Double, Double)] { zip(points, points.dropFirst()).map { ($0.value, $1.value) } }

    /// The growth per second between the last two points.
    var lastRate: Double? {
        guard let last = points.last, let before = points.dropLast().last else { return nil }
        return (last.value - (last.value < before.value ? 0 : before.value))
            / (Double(last.time - before.time) / 1000)
    }

    /// The change from the first point to the last, extrapolated to the ends of the span.
    ///
    /// A decrease in a counter is treated as a restart at zero. A series that starts or ends far inside the span is
    /// extended by only half an interval, and a counter is never extrapolated below zero.
    func change(isCounter: Bool) -> Double? {
        guard points.count > 1, let first = points.first, let last = points.last else { return nil }
        let lost = steps.filter { isCounter && $1 < $0 }.reduce(0) { $0 + $1.0 }
        let change = last.value - first.value + lost
        let covered = Double(last.time - first.time)
        let interval = covered / Double(points.count - 1)
        var gaps = [Double(first.time - span.lowerBound), Double(span.upperBound - last.time)]
        if isCounter, change > 0, first.value >= 0 {
            gaps[0] = min(gaps[0], covered * first.value / change)
        }
        return change
            * (gaps.reduce(covered) { $0 + ($1 < interval * 1.1 ? $1 : interval / 2) } / covered)
    }
}
