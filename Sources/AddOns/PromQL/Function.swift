/// A function of PromQL: its types, and what it computes.
///
/// Source: the function reference of Prometheus 2.42; the tests compare results with that program's.
struct Function: Sendable {
    struct Call {
        let arguments: [QueryResult]
        let expressions: [Expression]
        let time: Int
    }

    let parameters: [Expression.Kind]
    var result = Expression.Kind.vector
    let body: @Sendable (Call) -> QueryResult

    /// Prometheus functions that are not supported. A query that uses one fails with an error that names it.
    static let missing = """
        absent_over_time acos acosh asin asinh atan atanh cos cosh day_of_month day_of_week day_of_year
        days_in_month deg deriv exp histogram_count histogram_fraction histogram_sum holt_winters hour
        idelta label_join label_replace last_over_time ln log10 log2 minute month pi predict_linear
        present_over_time quantile_over_time rad sgn sin sinh stddev_over_time stdvar_over_time tan tanh
        timestamp year clamp
        """.split(whereSeparator: \.isWhitespace)

    static func named(_ name: String) -> Function? {
        switch name {
        case "rate":
            overTime { window in window.change(isCounter: true).map { $0 / window.seconds } }
        case "increase": overTime { $0.change(isCounter: true) }
        case "delta": overTime { $0.change(isCounter: false) }
        case "irate": overTime { $0.lastRate }
        case "changes": overTime { Double($0.steps.count { $0 != $1 }) }
        case "resets": overTime { Double($0.steps.count { $1 < $0 }) }
        case "sum_over_time", "avg_over_time", "min_over_time", "max_over_time", "count_over_time":
            overTime {
                Aggregation(rawValue: String(name.prefix { $0 != "_" }))?.reduce(
                    $0.points.map(\.value))
            }
        case "abs": mapping { value, _ in abs(value) }
        case "ceil": mapping { value, _ in value.rounded(.up) }
        case "floor": mapping { value, _ in value.rounded(.down) }
        case "sqrt": mapping { value, _ in value.squareRoot() }
        case "round":
            mapping([.scalar]) { value, unit in
                (value * (1 / unit) + 0.5).rounded(.down) / (1 / unit)
            }
        case "clamp_min": mapping([.scalar]) { max($0, $1) }
        case "clamp_max": mapping([.scalar]) { min($0, $1) }
        case "sort", "sort_desc":
            Function(parameters: [.vector]) {
                .vector($0.arguments[0].samples.ranked(descending: name != "sort"))
            }
        case "time": Function(parameters: [], result: .scalar) { .scalar(Double($0.time) / 1000) }
        case "scalar":
            Function(parameters: [.vector], result: .scalar) { .scalar($0.arguments[0].number) }
        case "vector": Function(parameters: [.scalar]) { .vector($0.arguments[0].samples) }
        case "absent": Function(parameters: [.vector], body: absent)
        case "histogram_quantile": Function(parameters: [.scalar, .vector], body: quantiles)
        default: nil
        }
    }

    /// Creates a function that maps each sample. `body` gets the value and an optional argument (default 1).
    private static func mapping(
        _ more: [Expression.Kind] = [], _ body: @escaping @Sendable (Double, Double) -> Double
    ) -> Function {
        Function(parameters: [.vector] + more) { call in
            let number = call.arguments.dropFirst().first?.number ?? 1
            return .vector(
                call.arguments[0].samples.map { Sample($0.labels.unnamed, body($0.value, number)) })
        }
    }

    private static func overTime(_ body: @escaping @Sendable (Window) -> Double?) -> Function {
        Function(parameters: [.matrix]) { call in
            guard case .matrix(let windows) = call.arguments[0] else { return .vector([]) }
            return .vector(
                windows.compactMap { window in
                    body(window).map { Sample(window.labels.unnamed, $0) }
                })
        }
    }

    private static func absent(_ call: Call) -> QueryResult {
        var labels = Labels()
        if case .selector(let matchers, _, _) = call.expressions[0] {
            for matcher in matchers where matcher.isEquality {
                labels[matcher.name] = matcher.value
            }
        }
        return .vector(call.arguments[0].samples.isEmpty ? [Sample(labels.unnamed, 1)] : [])
    }

    private static func quantiles(_ call: Call) -> QueryResult {
        var histograms: [Labels: [(bound: Double, count: Double)]] = [:]
        for sample in call.arguments[1].samples {
            guard let bound = Double(sample.labels["le"]) else { continue }
            histograms[sample.labels.unnamed.filter { $0 != "le" }, default: []].append(
                (bound, sample.value))
        }
        return .vector(
            histograms.sorted { $0.key < $1.key }.map {
                Sample($0, quantile(call.arguments[0].number, of: $1.sorted(by: <)))
            })
    }

    /// Estimates a histogram's quantile, assuming that observations are spread evenly within each bucket.
    private static func quantile(_ share: Double, of buckets: [(bound: Double, count: Double)])
        -> Double
    {
        guard (0...1).contains(share) else { return share * .infinity }
        guard buckets.count > 1, let all = buckets.last, all.bound == .infinity, all.count > 0
        else { return .nan }
        let rank = share * all.count
        guard let index = buckets.dropLast().firstIndex(where: { $0.count >= rank }) else {
            return buckets[buckets.count - 2].bound
        }
        let lower = index > 0 ? buckets[index - 1] : (bound: min(0, buckets[0].bound), count: 0)
        let upper = buckets[index]
        return lower.bound + (upper.bound - lower.bound)
            * ((rank - lower.count) / (upper.count - lower.count))
    }
}
