import Encoding

/// A label selector in its string form: `app=web,tier!=db,env in (a,b),!legacy,gpu`.
///
/// Upstream: kubernetes apimachinery/pkg/labels/selector.go.
package struct Selector: Hashable, Sendable, CustomStringConvertible {
    /// The requirements, sorted by key.
    package private(set) var requirements: [LabelRequirement]

    /// Matches everything.
    package static let everything = Selector([])

    package init(_ requirements: [LabelRequirement]) {
        let ordered = requirements.enumerated().sorted {
            ($0.element.key, $0.offset) < ($1.element.key, $1.offset)
        }
        self.requirements = ordered.map(\.element)
    }

    /// Requires all of these labels, like the `spec.selector` of a Service.
    package init(matching labels: [String: String]) {
        self.init(
            labels.map { LabelRequirement(key: $0.key, operation: .equals, values: [$0.value]) })
    }

    /// The labels from the selector's `key=value` requirements. Every selected object has these labels.
    package var requiredLabels: [(String, String)] {
        requirements.compactMap { requirement in
            guard requirement.operation == .equals else { return nil }
            return requirement.values.first.map { (requirement.key, $0) }
        }
    }

    /// - Throws: With upstream's text when `text` is not a valid selector.
    package init(parsing text: String) throws(SelectorError) {
        var parser = SelectorParser(text)
        self.init(try parser.parse())
    }

    package var isEmpty: Bool { requirements.isEmpty }

    package func matches(_ labels: [String: String]) -> Bool {
        requirements.allSatisfy { $0.matches(labels) }
    }

    /// The selector as a request sends it: `a=b,c in (x,y)`.
    package var description: String { requirements.map(\.description).joined(separator: ",") }
}

/// One condition on one label.
package struct LabelRequirement: Hashable, Sendable, CustomStringConvertible {
    package enum Operation: Hashable, Sendable {
        case `in`, notIn, equals, doubleEquals, notEquals, exists, doesNotExist
        case greaterThan, lessThan
    }

    package var key: String
    package var operation: Operation
    /// The values, sorted and without duplicates.
    package private(set) var values: [String]

    package init(key: String, operation: Operation, values: [String] = []) {
        self.key = key
        self.operation = operation
        self.values = values.count < 2 ? values : Set(values).sorted()
    }

    package func matches(_ labels: [String: String]) -> Bool { accepts(labels[key]) }

    /// Whether the condition holds for this value of the label; nil stands for a missing label.
    package func accepts(_ label: String?) -> Bool {
        switch operation {
        case .in, .equals, .doubleEquals:
            return label.map { values.contains($0) } ?? false
        case .notIn, .notEquals:
            return label.map { !values.contains($0) } ?? true
        case .exists: return label != nil
        case .doesNotExist: return label == nil
        case .greaterThan, .lessThan:
            guard let number = label.flatMap({ Int64($0) }),
                let limit = values.first.flatMap({ Int64($0) })
            else { return false }
            return operation == .greaterThan ? number > limit : number < limit
        }
    }

    package var description: String {
        let list = values.joined(separator: ",")
        switch operation {
        case .in: return "\(key) in (\(list))"
        case .notIn: return "\(key) notin (\(list))"
        case .equals: return "\(key)=\(list)"
        case .doubleEquals: return "\(key)==\(list)"
        case .notEquals: return "\(key)!=\(list)"
        case .exists: return key
        case .doesNotExist: return "!\(key)"
        case .greaterThan: return "\(key)>\(list)"
        case .lessThan: return "\(key)<\(list)"
        }
    }

    /// Upstream's validation error for this requirement; nil if it is valid.
    func problem() -> String? {
        switch operation {
        case .in, .notIn:
            if values.isEmpty {
                return "values: Invalid value: []: for 'in', 'notin' operators, "
                    + "values set can't be empty"
            }
        case .greaterThan, .lessThan:
            if let number = values.first, Int64(number) == nil {
                return "values[0]: Invalid value: \(GoText.quoted(number)): "
                    + "for 'Gt', 'Lt' operators, the value must be an integer"
            }
        default: break
        }
        for (index, value) in values.enumerated() {
            let problems = Names.labelValue(value)
            if problems.isEmpty { continue }
            return "values[\(index)][\(key)]: Invalid value: \(GoText.quoted(value)): "
                + problems.joined(separator: "; ")
        }
        return nil
    }
}
