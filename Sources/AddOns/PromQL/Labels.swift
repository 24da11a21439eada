package import API
import Encoding

/// The labels that identify a series; its name is the label `__name__`. An empty value is no label.
package struct Labels: Hashable, Comparable, Sendable, CustomStringConvertible {
    private var values: [String: String]

    /// The label that holds a metric's name.
    package static let name = "__name__"

    /// A set with these labels.
    package init(_ values: [String: String] = [:]) { self.values = values.filter { !$1.isEmpty } }

    /// The value of a label; empty if it is missing.
    package subscript(name: String) -> String {
        get { values[name] ?? "" }
        set { values[name] = newValue.isEmpty ? nil : newValue }
    }

    /// **Order**: by name.
    package var pairs: [(key: String, value: String)] { values.sorted(by: <) }

    /// The labels whose names pass the test.
    package func filter(_ isKept: (String) -> Bool) -> Labels {
        Labels(values.filter { isKept($0.key) })
    }

    /// These labels and `others`, which win.
    package func merging(_ others: [String: String]) -> Labels {
        Labels(values.merging(others) { $1 })
    }

    /// Without the metric's name.
    package var unnamed: Labels { filter { $0 != Self.name } }

    /// As the HTTP API has them.
    package var json: Value { .object(Object(pairs.map { ($0, .string($1)) })) }

    package var description: String {
        "{" + pairs.map { "\($0)=\(GoText.quoted($1))" }.joined(separator: ", ") + "}"
    }

    package static func < (left: Labels, right: Labels) -> Bool {
        left.pairs.lexicographicallyPrecedes(right.pairs, by: <)
    }
}

/// The value of one series at one time.
package struct Sample: Sendable {
    /// Of the series.
    package var labels: Labels
    /// May be infinite or NaN.
    package var value: Double

    /// A sample of the series `labels`.
    package init(_ labels: Labels, _ value: Double) { (self.labels, self.value) = (labels, value) }
}
