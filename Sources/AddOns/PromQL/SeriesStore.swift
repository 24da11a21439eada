import Encoding

/// Prometheus' database: for each set of labels, a list of values in chronological order.
///
/// All times are in milliseconds since 1970.
package struct SeriesStore: Sendable {
    struct Point: Sendable {
        let time: Int
        /// Nil marks the series as stale: its target no longer reports it.
        let value: Double?
    }

    /// How long points are kept, in milliseconds.
    package static let retention = 6 * 3_600_000

    /// The points of each series, grouped by metric name.
    private var series: [String: [Labels: [Point]]] = [:]
    /// For each source, the series in its latest write.
    private var current: [String: Set<Labels>] = [:]

    /// An empty store.
    package init() {}

    /// The labels of all series, sorted.
    package var allLabels: [Labels] { series.values.flatMap(\.keys).sorted() }

    /// Stores the current samples of a target or a rule. Series that the source no longer reports become stale.
    package mutating func write(_ samples: [Sample], from source: String, at time: Int) {
        let reported = Set(samples.map(\.labels))
        for labels in current[source, default: []].subtracting(reported) {
            append(Point(time: time, value: nil), to: labels)
        }
        for sample in samples {
            append(Point(time: time, value: sample.value), to: sample.labels)
        }
        current[source] = reported.isEmpty ? nil : reported
    }

    /// Marks the series of all sources as stale.
    package mutating func endAll(at time: Int) {
        for source in current.keys { write([], from: source, at: time) }
    }

    /// Deletes the points before `time`.
    package mutating func forget(before time: Int) {
        series = series.mapValues {
            $0.mapValues { Array($0.drop { $0.time < time }) }.filter { !$1.isEmpty }
        }
    }

    private mutating func append(_ point: Point, to labels: Labels) {
        let name = labels[Labels.name]
        if let last = series[name]?[labels]?.last,
            last.time > point.time || last.time == point.time && last.value != nil
        {
            return
        }
        series[name, default: [:]][labels, default: []].append(point)
    }

    /// For each matching series, the points within `span`. The series are sorted by their labels.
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
