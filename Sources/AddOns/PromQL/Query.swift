package import API

/// A PromQL query. Times are in milliseconds since 1970.
///
/// Differs: PromQL refuses subqueries, `@`, `group_left`, `group_right` and the rarer functions by name.
package struct Query: Sendable {
    private let expression: Expression

    /// A query ignores a series whose last value is older than this many milliseconds.
    package static let lookback = 300_000

    /// Parses `text`.
    package init(_ text: String) throws(QueryError) { expression = try QueryParser.parse(text) }

    /// The name of the result type if it is a matrix or a string, which graphs and rules cannot use.
    package var unplottableType: String? {
        [.matrix, .string].contains(expression.kind) ? expression.kind.rawValue : nil
    }

    /// Evaluates the query at `time`.
    package func evaluate(in store: SeriesStore, at time: Int) throws(QueryError) -> QueryResult {
        try Self.evaluate(expression, store, time)
    }

    /// Evaluates the query at each `step` of `span`, and returns a matrix.
    package func evaluate(in store: SeriesStore, over span: ClosedRange<Int>, step: Int)
        throws(QueryError) -> QueryResult
    {
        var windows: [Labels: Window] = [:]
        for time in stride(from: span.lowerBound, through: span.upperBound, by: step) {
            for sample in try evaluate(in: store, at: time).samples {
                windows[
                    sample.labels, default: Window(labels: sample.labels, span: span, points: [])
                ].points.append((time, sample.value))
            }
        }
        return .matrix(windows.values.sorted { $0.labels < $1.labels })
    }

    /// Whether the query is a selector that matches `labels`.
    package func selects(_ labels: Labels) -> Bool {
        if case .selector(let matchers, _, _) = expression {
            matchers.allSatisfy { $0.matches(labels) }
        } else {
            false
        }
    }

    /// Whether the query has a range or an offset, or may read a metric with one of these `names`.
    package func readsRangeOrMetric(named names: [String]) -> Bool {
        expression.leaves.contains { leaf in
            guard case .selector(let matchers, let range, let offset) = leaf else { return false }
            let ofName = matchers.filter { $0.name == Labels.name }
            return range != nil || offset != 0
                || names.contains { name in
                    ofName.allSatisfy { $0.matches(Labels([Labels.name: name])) }
                }
        }
    }

    /// Whether the query reads only series that were constant during `span`. False if the query uses older points or
    /// the current time.
    package func isConstant(in store: SeriesStore, over span: ClosedRange<Int>) -> Bool {
        expression.leaves.allSatisfy { leaf in
            switch leaf {
            case .number, .string: true
            case .selector(let matchers, let range, let offset):
                (0..<span.count).contains(offset) && offset + (range ?? 0) < span.count
                    && store.select(matchers, in: span).allSatisfy { _, points in
                        points.allSatisfy { $0.value == points.first?.value }
                    }
            // `time()` is a call without arguments.
            case .call, .aggregate, .binary: false
            }
        }
    }

    private static func evaluate(_ expression: Expression, _ store: SeriesStore, _ time: Int)
        throws(QueryError) -> QueryResult
    {
        func value(_ inner: Expression) throws(QueryError) -> QueryResult {
            try evaluate(inner, store, time)
        }
        switch expression {
        case .number(let number): return .scalar(number)
        case .string(let text): return .string(text)
        case .selector(let matchers, let range, let offset):
            let span = time - offset - (range ?? lookback)...time - offset
            let series = store.select(matchers, in: span)
            if range == nil {
                return .vector(
                    series.compactMap { labels, points in
                        points.last?.value.map { Sample(labels, $0) }
                    })
            }
            let windows = series.map {
                Window(
                    labels: $0, span: span,
                    points: $1.compactMap { point in point.value.map { (point.time, $0) } })
            }
            return .matrix(windows.filter { !$0.points.isEmpty })
        case .call(let function, let arguments):
            return function.body(
                .init(arguments: try arguments.map(value), expressions: arguments, time: time))
        case .aggregate(let aggregation, let grouping, let arguments):
            return .vector(aggregation.apply(try arguments.map(value), grouping))
        case .binary(let operation, let left, let right):
            return try operation.apply(value(left), value(right))
        }
    }
}

/// The answer to a query.
package enum QueryResult: Sendable {
    case scalar(Double)
    case string(String)
    case vector([Sample])
    case matrix([Window])

    /// The samples of a vector. A scalar gives one sample without labels.
    package var samples: [Sample] {
        switch self {
        case .vector(let samples): samples
        case .scalar(let number): [Sample(Labels(), number)]
        case .string, .matrix: []
        }
    }

    var number: Double { samples.count == 1 ? samples[0].value : .nan }

    /// The `data` of the HTTP API's response.
    package func json(at time: Int) -> Value {
        func point(_ time: Int, _ text: String) -> Value {
            [.double(Double(time) / 1000), .string(text)]
        }
        func data(_ type: Value, _ result: Value) -> Value {
            ["resultType": type, "result": result]
        }
        switch self {
        case .scalar(let number): return data("scalar", point(time, PromText.number(number)))
        case .string(let text): return data("string", point(time, text))
        case .vector(let samples):
            return data(
                "vector",
                .array(
                    samples.map {
                        ["metric": $0.labels.json, "value": point(time, PromText.number($0.value))]
                    }))
        case .matrix(let windows):
            return data(
                "matrix",
                .array(
                    windows.map {
                        [
                            "metric": $0.labels.json,
                            "values": .array($0.points.map { point($0, PromText.number($1)) }),
                        ]
                    }))
        }
    }
}
