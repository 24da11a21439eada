import CStandard

/// An aggregation operator, such as `sum` or `topk`.
enum Aggregation: String, Sendable {
    case sum, avg, min, max, count, group, topk, bottomk

    var parameters: [Expression.Kind] {
        self == .topk || self == .bottomk ? [.scalar, .vector] : [.vector]
    }

    func apply(_ arguments: [QueryResult], _ grouping: Grouping) -> [Sample] {
        let groups = Dictionary(grouping: arguments[arguments.count - 1].samples) {
            grouping.key($0.labels)
        }
        return groups.sorted { $0.key < $1.key }.flatMap { labels, samples -> [Sample] in
            guard arguments.count == 2 else {
                return [Sample(labels, reduce(samples.map(\.value)))]
            }
            return samples.ranked(descending: self == .topk).enumerated().filter {
                Double($0.offset + 1) <= arguments[0].number
            }.map(\.element)
        }
    }

    func reduce(_ values: [Double]) -> Double {
        switch self {
        case .sum: values.reduce(0, +)
        case .avg: values.reduce(0, +) / Double(values.count)
        case .min, .bottomk: values.reduce(.nan, Double.minimum)
        case .max, .topk: values.reduce(.nan, Double.maximum)
        case .count: Double(values.count)
        case .group: 1
        }
    }
}

extension [Sample] {
    /// The samples sorted by value, with NaN last.
    func ranked(descending: Bool) -> [Sample] {
        filter { !$0.value.isNaN }.sorted { descending ? $0.value > $1.value : $0.value < $1.value }
            + filter(\.value.isNaN)
    }
}

/// Arithmetic, a comparison or a set operator, with its modifiers.
struct BinaryOperation: Sendable {
    let symbol: String
    var returnsBool = false
    var matching = Grouping(isExcluding: true)

    static let comparisons = ["==", "!=", "<=", ">=", "<", ">"]
    private var isSet: Bool { symbol.allSatisfy(\.isLetter) }
    /// Whether the operation keeps or drops samples, as a comparison without `bool` does.
    private var isFilter: Bool { Self.comparisons.contains(symbol) && !returnsBool }

    func problem(with kinds: [Expression.Kind]) -> String? {
        if kinds.contains(.matrix) || kinds.contains(.string) {
            return "binary expression must contain only scalar and instant vector types"
        }
        if isSet, kinds.contains(.scalar) {
            return "set operator \"\(symbol)\" not allowed in binary scalar expression"
        }
        return isFilter && !kinds.contains(.vector)
            ? "comparisons between scalars must use BOOL modifier" : nil
    }

    func apply(_ left: QueryResult, _ right: QueryResult) throws(QueryError) -> QueryResult {
        switch (left, right) {
        case (.scalar(let left), .scalar(let right)): .scalar(compute(left, right))
        case (.scalar(let left), _):
            .vector(right.samples.compactMap { result($0, compute(left, $0.value)) })
        case (_, .scalar(let right)):
            .vector(left.samples.compactMap { result($0, compute($0.value, right)) })
        default:
            .vector(
                isSet ? combine(left.samples, right.samples) : try join(left.samples, right.samples)
            )
        }
    }

    private func result(_ sample: Sample, _ value: Double) -> Sample? {
        isFilter ? (value == 1 ? sample : nil) : Sample(sample.labels.unnamed, value)
    }

    private func combine(_ left: [Sample], _ right: [Sample]) -> [Sample] {
        let keys = Set((symbol == "or" ? left : right).map { matching.key($0.labels) })
        if symbol == "or" { return left + right.filter { !keys.contains(matching.key($0.labels)) } }
        return left.filter { keys.contains(matching.key($0.labels)) == (symbol == "and") }
    }

    /// Pairs samples one to one.
    private func join(_ left: [Sample], _ right: [Sample]) throws(QueryError) -> [Sample] {
        var partners: [Labels: Sample] = [:]
        for sample in left.isEmpty ? [] : right {
            let key = matching.key(sample.labels)
            if let other = partners.updateValue(sample, forKey: key) {
                throw QueryError(
                    "found duplicate series for the match group \(key) on the right hand-side of the operation: [\(sample.labels), \(other.labels)];many-to-many matching not allowed: matching labels must be unique on one side"
                )
            }
        }
        var results = [Sample]()
        var matched = Set<Labels>()
        for sample in left {
            let key = matching.key(sample.labels)
            let labels = sample.labels.filter {
                matching.names.contains($0) != matching.isExcluding
            }
            guard let partner = partners[key],
                let result = result(
                    Sample(labels, sample.value), compute(sample.value, partner.value))
            else { continue }
            guard matched.insert(key).inserted else {
                throw QueryError(
                    "multiple matches for labels: many-to-one matching must be explicit (group_left/group_right)"
                )
            }
            results.append(result)
        }
        return results
    }

    private func compute(_ left: Double, _ right: Double) -> Double {
        switch symbol {
        case "+": left + right
        case "-": left - right
        case "*": left * right
        case "/": left / right
        case "%": left.truncatingRemainder(dividingBy: right)
        case "^": pow(left, right)
        case "==": left == right ? 1 : 0
        case "!=": left != right ? 1 : 0
        case "<=": left <= right ? 1 : 0
        case ">=": left >= right ? 1 : 0
        case "<": left < right ? 1 : 0
        default: left > right ? 1 : 0
        }
    }
}
