import API
import Encoding

/// A list of Job completion indexes in increasing order: `0-2,5`.
///
/// Upstream: kubernetes pkg/apis/batch/validation/validation.go parseIndexInterval.
struct IndexList {
    private(set) var intervals: [ClosedRange<Int>] = []

    /// Why a string is not a valid index list.
    struct Problem: Error { let text: String }

    init(_ text: String, below completions: Int) throws(Problem) {
        guard !text.isEmpty else { return }
        for interval in text.split(separator: ",", omittingEmptySubsequences: false) {
            let ends = interval.split(separator: "-", omittingEmptySubsequences: false)
            guard ends.count <= 2 else {
                throw Problem(
                    text: "the fragment \(GoText.quoted(String(interval))) violates the "
                        + "requirement that an index interval can have at most two parts "
                        + "separated by '-'")
            }
            var limits: [Int] = []
            for end in ends {
                limits.append(
                    try Self.index(
                        end, after: limits.last ?? intervals.last?.upperBound, completions))
            }
            intervals.append(limits[0]...limits[limits.count - 1])
        }
    }

    private static func index(
        _ text: Substring, after previous: Int?, _ completions: Int
    ) throws(Problem) -> Int {
        guard let index = Int(text) else {
            throw Problem(
                text: "cannot convert string to integer for index: \(GoText.quoted(String(text)))")
        }
        if index >= completions {
            throw Problem(text: "too large index: \(GoText.quoted(String(text)))")
        }
        if let previous, index <= previous {
            throw Problem(text: "non-increasing order, previous: \(previous), current: \(index)")
        }
        return index
    }

    var count: Int { intervals.reduce(0) { $0 + $1.count } }

    /// The first index that is in both lists.
    func overlap(with other: IndexList) -> Int? {
        let common = intervals.flatMap { own in
            other.intervals.filter { $0.overlaps(own) }.map { $0.clamped(to: own).lowerBound }
        }
        return common.min()
    }
}

extension Field {
    /// Parses the listed indexes. If the list is invalid, `problems` explains why.
    func indexes(below completions: Int) -> (list: IndexList?, problems: [FieldError]) {
        guard isSet else { return (nil, []) }
        do {
            return (try IndexList(text, below: completions), [])
        } catch {
            let name = path.description.split(separator: ".").last.map(String.init) ?? ""
            return (nil, [invalid("error parsing \(name): \(error.text)")])
        }
    }
}
