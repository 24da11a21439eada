package import API

/// A parsed jq program, or a part of one.
indirect enum Filter: Sendable {
    case identity
    case literal(Value)
    case variable(String)
    case index(Filter, Filter)
    case iterate(Filter)
    case pipe(Filter, Filter)
    case comma([Filter])
    case binary(String, Filter, Filter)
    case array(Filter)
    case object([(key: Filter, value: Filter)])
    case choice(Filter, Filter, Filter)
    case attempt(Filter, handler: Filter)
    case bind(Filter, String, Filter)
    /// `reduce`, or with `extract` `foreach`.
    case fold(Filter, String, start: Filter, update: Filter, extract: Filter?)
    case define(Definition, Filter)
    case call(String, [Filter])

    static let empty = Filter.comma([])
}

/// `def name(parameters): body;`.
struct Definition: Sendable {
    var name: String
    var parameters: [String]
    var body: Filter

    /// `map/1`.
    var signature: String { "\(name)/\(parameters.count)" }
}

/// An error of a jq program, which `try` can catch.
package struct JQError: Error, CustomStringConvertible {
    let value: Value

    init(value: Value) { self.value = value }
    init(_ text: String) { value = .string(text) }

    package var description: String { value.jqText }
}

/// A jq program that is ready to run.
///
/// Differs: `jq` has no modules, streaming, `input`, labels, destructuring or named groups, and few
/// functions for mathematics and dates; a missing function is reported as not defined.
package struct JQFilter: Sendable {
    private let filter: Filter

    /// **Throws** `JQError` for an error of syntax, or a function that is not defined.
    package init(_ source: String) throws {
        var parser = FilterParser(source)
        filter = try parser.program()
        if let unknown = parser.called.first(where: {
            !parser.defined.contains($0) && !Evaluator.knows($0)
        }) {
            throw JQError("\(unknown) is not defined")
        }
    }

    /// Hands each output for `input` to `emit`. `variables` should have `ENV`, and `now` as `__now`.
    package func run(_ input: Value, variables: [String: Value] = [:], emit: (Value) throws -> Void)
        throws
    {
        let evaluator = Evaluator(globals: variables)
        try evaluator.run(filter, Item(input), nil) { try emit(evaluator.budget.charged($0.value)) }
    }
}
