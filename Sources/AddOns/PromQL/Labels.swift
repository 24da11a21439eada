package import API
import Encoding

/// The labels that identify a series. The metric name is the label `__name__`. A label with an
/// empty value counts as absent.
package struct Labels: Hashable, Comparable, Sendable, CustomStringConvertible {
    /// One label.
    package struct Pair: Hashable, Sendable {
        package let key: String
        package let value: String
    }

    /// The labels, sorted by name.
    package private(set) var pairs: [Pair] = []

    /// The label that holds a metric's name.
    package static let name = "__name__"

    /// Creates a set of labels.
    package init(_ values: [String: String] = [:]) {
        for (name, value) in values { self[name] = value }
    }

    /// The value of a label; empty if it is missing.
    package subscript(name: String) -> String {
        get { pairs.first { $0.key == name }?.value ?? "" }
        set {
            let place = pairs.partitioningIndex { $0.key >= name }
            if place < pairs.count, pairs[place].key == name { pairs.remove(at: place) }
            if !newValue.isEmpty { pairs.insert(Pair(key: name, value: newValue), at: place) }
        }
    }

    /// The labels whose names pass the test.
    package func filter(_ isKept: (String) -> Bool) -> Labels {
        var kept = self
        kept.pairs.removeAll { !isKept($0.key) }
        return kept
    }

    /// Merges these labels with `others`, which take precedence.
    package func merging(_ others: [String: String]) -> Labels {
        others.reduce(into: self) { $0[$1.key] = $1.value }
    }

    /// The labels without the metric's name.
    package var unnamed: Labels { filter { $0 != Self.name } }

    /// The labels in the format of the HTTP API.
    package var json: Value { .object(Object(pairs.map { ($0.key, .string($0.value)) })) }

    package var description: String {
        "{" + pairs.map { "\($0.key)=\(GoText.quoted($0.value))" }.joined(separator: ", ") + "}"
    }

    package static func < (left: Labels, right: Labels) -> Bool {
        left.pairs.lexicographicallyPrecedes(right.pairs) {
            ($0.key, $0.value) < ($1.key, $1.value)
        }
    }
}

/// The value of one series at one time.
package struct Sample: Sendable {
    /// The labels of the series.
    package var labels: Labels
    /// The value, which may be infinite or NaN.
    package var value: Double

    /// A sample of the series `labels`.
    package init(_ labels: Labels, _ value: Double) {
        self.labels = labels
        self.value = value
    }
}
