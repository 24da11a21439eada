/// One metric, with a separate series for each combination of label values.
///
/// ```
/// # HELP http_requests_total Requests that were answered.
/// # TYPE http_requests_total counter
/// http_requests_total{code="200",verb="GET"} 12
/// ```
package struct MetricFamily: Sendable {
    package enum Kind: Sendable {
        /// A sum that only grows.
        case counter
        /// A number that rises and falls.
        case gauge
        /// For each bound, counts the observations that do not exceed it. The bounds are in ascending order.
        case histogram(bounds: [Double])
    }

    /// The label values of one series. Their hash is computed once and then reused.
    package struct Series: Hashable, Sendable {
        private let digest: UInt64
        fileprivate let values: [String]

        /// `values` has one value for each of the family's `labels`, in the same order.
        package init(_ values: [String]) {
            var hash = FNV1a64()
            for value in values { hash.combine(number: value.byteHash) }
            digest = hash.value
            self.values = values
        }

        package func hash(into hasher: inout Hasher) { hasher.combine(digest) }

        package static func == (left: Series, right: Series) -> Bool {
            left.values.count == right.values.count
                && left.values.indices.allSatisfy {
                    left.values[$0].hasSameBytes(as: right.values[$0])
                }
        }
    }

    package let name: String
    /// The description: a stability level and one sentence, such as `[STABLE] Requests that were answered.`
    package let help: String
    package let kind: Kind
    /// The label names, sorted as the text format shows them.
    package let labels: [String]
    private var samples: [Series: Sample] = [:]
    /// The initial sample of a new series.
    private let empty: Sample

    private struct Sample: Sendable {
        /// The value of a counter or gauge, or the sum of a histogram's observations.
        var sum = 0.0
        /// For each bound, the number of observations between the previous bound and this one.
        var buckets: [Int]
        var count = 0
    }

    package init(_ name: String, _ kind: Kind, labels: [String] = [], help: String) {
        self.name = name
        self.kind = kind
        self.labels = labels
        self.help = help
        if case .histogram(let bounds) = kind {
            empty = Sample(buckets: Array(repeating: 0, count: bounds.count))
        } else {
            empty = Sample(buckets: [])
        }
    }

    /// Adds to a counter or gauge. `values` holds one value for each of `labels`, in the same order.
    package mutating func add(_ amount: Double = 1, _ values: [String] = []) {
        add(amount, to: Series(values))
    }

    /// Adds to one series of a counter or gauge.
    package mutating func add(_ amount: Double, to series: Series) {
        let empty = empty
        samples[series, default: empty].sum += amount
    }

    /// Sets a gauge.
    package mutating func set(_ value: Double, _ values: [String] = []) {
        let empty = empty
        samples[Series(values), default: empty].sum = value
    }

    /// Records one observation in a histogram.
    package mutating func observe(_ value: Double, _ values: [String] = []) {
        observe(value, in: Series(values), times: 1)
    }

    /// Records the same observation several `times` in one series of a histogram.
    package mutating func observe(_ value: Double, in series: Series, times: Int) {
        guard case .histogram(let bounds) = kind else { return }
        let place = bounds.firstIndex { value <= $0 }
        // Update in place: this runs for every request, and copying the sample would copy its buckets.
        func take(_ sample: inout Sample) {
            sample.sum += value * Double(times)
            sample.count += times
            if let place { sample.buckets[place] += times }
        }
        let empty = empty
        take(&samples[series, default: empty])
    }

    /// A copy of this family with another name, and with one label removed.
    package func renamed(
        _ name: String, without label: String, help: String
    ) -> MetricFamily {
        var family = MetricFamily(name, kind, labels: labels.filter { $0 != label }, help: help)
        let position = labels.firstIndex(of: label)
        for (series, sample) in samples {
            var values = series.values
            if let position { values.remove(at: position) }
            var sum = family.samples[Series(values), default: family.empty]
            sum.sum += sample.sum
            sum.count += sample.count
            for index in sum.buckets.indices { sum.buckets[index] += sample.buckets[index] }
            family.samples[Series(values)] = sum
        }
        return family
    }

    // MARK: - Text

    /// The samples in Prometheus' text format 0.0.4, sorted by their labels; empty if nothing has been measured.
    package var text: String {
        guard !samples.isEmpty else { return "" }
        var text = "# HELP \(name) \(help)\n# TYPE \(name) \(typeName)\n"
        text.reserveCapacity(128 * samples.count)
        let sorted = samples.sorted { $0.key.values.lexicographicallyPrecedes($1.key.values) }
        for (series, sample) in sorted {
            guard case .histogram(let bounds) = kind else {
                write("", series, sample.sum, to: &text)
                continue
            }
            var total = 0
            for (bound, count) in zip(bounds, sample.buckets) {
                total += count
                write("_bucket", series, atMost: Self.number(bound), Double(total), to: &text)
            }
            write("_bucket", series, atMost: "+Inf", Double(sample.count), to: &text)
            write("_sum", series, sample.sum, to: &text)
            write("_count", series, Double(sample.count), to: &text)
        }
        return text
    }

    private var typeName: String {
        switch kind {
        case .counter: "counter"
        case .gauge: "gauge"
        case .histogram: "histogram"
        }
    }

    /// Appends one line. `bound` is the upper bound of a histogram's bucket.
    private func write(
        _ suffix: String, _ series: Series, atMost bound: String? = nil, _ value: Double,
        to text: inout String
    ) {
        text += name
        text += suffix
        var hasLabel = false
        func write(label: String, _ value: String) {
            text += hasLabel ? "," : "{"
            text += label
            text += "=\""
            text += Self.escaped(value)
            text += "\""
            hasLabel = true
        }
        for (label, value) in zip(labels, series.values) { write(label: label, value) }
        if let bound { write(label: "le", bound) }
        text += hasLabel ? "} " : " "
        text += Self.number(value)
        text += "\n"
    }

    /// Formats a number as Go does: whole numbers have no fraction.
    private static func number(_ value: Double) -> String {
        if let whole = Int64(exactly: value), whole.magnitude < 1 << 53 { return String(whole) }
        return "\(value)"
    }

    private static func escaped(_ text: String) -> String {
        guard text.withBytes({ $0.contains { $0 == 0x5c || $0 == 0x22 || $0 == 0x0a } }) else {
            return text
        }
        return text.reduce(into: "") { result, character in
            switch character {
            case "\\": result += "\\\\"
            case "\"": result += "\\\""
            case "\n": result += "\\n"
            default: result.append(character)
            }
        }
    }
}
