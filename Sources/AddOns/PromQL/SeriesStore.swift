import Encoding

/// Prometheus' database: for each set of labels, values in the order of time.
///
/// Unit: all times are milliseconds since 1970.
package struct SeriesStore: Sendable {
    struct Point: Sendable {
        let time: Int
        /// Nil marks the series as stale: its target no longer reports it.
        let value: Double?
    }

    /// How long points are kept. Unit: milliseconds.
    package static let retention = 6 * 3_600_000

    /// By the metric's name.
    private var series: [String: [Labels: [Point]]] = [:]
    /// The series that each source wrote last.
    private var current: [String: Set<Labels>] = [:]

    /// An empty store.
    package init() {}

    /// The labels of all series, sorted.
    package var allLabels: [Labels] { series.values.flatMap(\.keys).sorted() }

    /// Stores what a target or a rule reports now; its series that are missing become stale.
    ///
    /// If the source reports once in each `interval`, the points that it has skipped are filled in.
    package mutating func write(
        _ samples: [Sample], from source: String, at time: Int, every interval: Int? = nil
    ) {
        let reported = Set(samples.map(\.labels))
        for labels in current[source, default: []].subtracting(reported) {
            append(Point(time: time, value: nil), to: labels, every: interval)
        }
        for sample in samples {
            append(Point(time: time, value: sample.value), to: sample.labels, every: interval)
        }
        current[source] = reported.isEmpty ? nil : reported
    }

    /// Marks the series of all sources as stale.
    package mutating func endAll(at time: Int) {
        for source in current.keys { write([], from: source, at: time) }
    }

    /// Deletes older points.
    package mutating func forget(before time: Int) {
        series = series.mapValues {
            $0.mapValues { Array($0.drop { $0.time < time }) }.filter { !$1.isEmpty }
        }
    }

    /// The times between `last` and `now` at which a report was due, as far as their points would be kept.
    package static func skippedTimes(from last: Int, to now: Int, every interval: Int)
        -> StrideTo<Int>
    {
        let forgotten = max(0, now - retention - last) / interval
        return stride(from: last + (forgotten + 1) * interval, to: now - interval / 2, by: interval)
    }

    private mutating func append(_ point: Point, to labels: Labels, every interval: Int?) {
        let name = labels[Labels.name]
        if let last = series[name]?[labels]?.last {
            if last.time > point.time || last.time == point.time && last.value != nil { return }
            if let interval,
                case let skipped = Self.points(between: last, and: point, every: interval),
                !skipped.isEmpty
            {
                series[name, default: [:]][labels, default: []] += skipped
            }
        }
        series[name, default: [:]][labels, default: []].append(point)
    }

    /// A value that has grown did so evenly, and a count stays a whole number. A value that has fallen or ended
    /// did so at the end, because each fall of a counter means a restart.
    private static func points(between first: Point, and last: Point, every interval: Int)
        -> [Point]
    {
        guard let start = first.value else { return [] }
        let end = last.value ?? start
        let isCount = start == start.rounded() && end == end.rounded()
        return skippedTimes(from: first.time, to: last.time, every: interval).map { time in
            guard end > start else { return Point(time: time, value: start) }
            let growth = (end - start) * Double(time - first.time) / Double(last.time - first.time)
            return Point(time: time, value: start + (isCount ? growth.rounded(.down) : growth))
        }
    }

    /// The points in `span` of each series that matches, sorted by labels.
    func select(_ matchers: [Matcher], in span: ClosedRange<Int>) -> [(
        labels: Labels, points: ArraySlice<Point>
    )] {
        let name = matchers.first { $0.name == Labels.name && $0.isEquality }?.value
        let candidates = name.map { [series[$0] ?? [:]] } ?? Array(series.values)
        let found = candidates.joined().filter { entry in
            matchers.allSatisfy { $0.matches(entry.key) }
        }
        return found.sorted { $0.key < $1.key }
            .map { labels, points in
                let first = Self.index(of: span.lowerBound, in: points)
                return (labels, points[first..<Self.index(of: span.upperBound + 1, in: points)])
            }
    }

    /// The first point at or after `time`.
    private static func index(of time: Int, in points: [Point]) -> Int {
        points.partitioningIndex { $0.time >= time }
    }
}
