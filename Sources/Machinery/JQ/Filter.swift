package import Simulation

/// A parsed jq program, or a part of one.
indirect enum Filter: Sendable {
    case identity
    case literal(JQValue)
    case variable(String)
    /// With `isOptional`, a failure of this one step gives no output: `.a?`.
    case index(Filter, Filter, isOptional: Bool = false)
    case iterate(Filter, isOptional: Bool = false)
    case pipe(Filter, Filter)
    case comma([Filter])
    case binary(Operator, Filter, Filter)
    /// `//`.
    case alternative(Filter, Filter)
    /// `|=`.
    case update(Filter, Filter)
    /// `=`, or a compound assignment such as `+=` if there is an operator.
    case assign(Filter, Operator?, Filter)
    case array(Filter)
    case object([(key: Filter, value: Filter)])
    case choice(Filter, Filter, Filter)
    case attempt(Filter, handler: Filter)
    /// `as`, with alternative patterns (`?//`). The patterns are tried in order until the body succeeds.
    case bind(Filter, [Pattern], Filter)
    /// `reduce`, or `foreach` if there is an `extract`.
    case fold(Filter, Pattern, start: Filter, update: Filter, extract: Filter?)
    case label(String, Filter)
    case leave(label: String)
    case define(Definition, Filter)
    case call(String, [Filter])

    static let empty = Filter.comma([])
}

enum Operator: String, Sendable {
    case add = "+", subtract = "-", multiply = "*", divide = "/", remainder = "%"
    case equal = "==", unequal = "!=", less = "<", lessOrEqual = "<=", greater = ">",
        greaterOrEqual = ">="
    case otherwise = "//"
}

/// What follows `as`: a variable, and patterns for the parts of the value.
struct Pattern: Sendable {
    var name: String?
    var parts: [(key: Filter, pattern: Pattern)] = []

    var names: [String] { (name.map { [$0] } ?? []) + parts.flatMap(\.pattern.names) }
}

/// `def name(parameters): body;`.
struct Definition: Sendable {
    var name: String
    var parameters: [String]
    var body: Filter

    /// The name and the number of parameters, such as `map/1`.
    var signature: String { "\(name)/\(parameters.count)" }
}

/// An error of a jq program, which `try` can catch.
package struct JQError: Error, CustomStringConvertible {
    package let value: JQValue

    init(value: JQValue) { self.value = value }

    init(_ text: String) { value = .string(text) }

    package var description: String { value.plain }
}

/// An error that ends a run, and that `try` cannot catch.
package enum JQStop: Error {
    /// `halt` and `halt_error`.
    case halt(status: Int32, message: String)
    /// A limit was exceeded, or the program uses a feature that Kubarium lacks.
    case refusal(String)

    static func unsupported(_ what: String) -> JQStop {
        .refusal("\(what) is not supported by Kubarium")
    }
}

/// The environment of a running filter, apart from its input.
package final class JQContext {
    /// The variables by name, without the `$`.
    package var variables: [String: JQValue] = [:]
    /// The remaining values that `input` reads.
    package var inputs: ArraySlice<JQValue> = []
    package var fileName: String?
    package var lineNumber = 0
    /// What `debug` and `stderr` have written.
    package var diagnostics = ""
    let now: CivilTime
    let strftime: (CivilTime, String) -> String

    /// `now` is in the local time zone.
    package init(now: CivilTime, strftime: @escaping (CivilTime, String) -> String) {
        self.now = now
        self.strftime = strftime
    }
}

/// A jq program that is ready to run.
///
/// `jq` refuses modules, streaming and a few rare mathematical functions by name.
package struct JQFilter: Sendable {
    package enum Dialect: Sendable {
        case jq
        /// yq's dialect: names may have dashes, missing paths are allowed, `==` supports `*`, and
        /// the functions are yq's.
        case yq
    }

    private let filter: Filter
    private let dialect: Dialect
    /// Whether the program calls `input` or `inputs`.
    package let takesInputs: Bool

    /// `variables` lists the names of the variables that the `JQContext` will provide.
    ///
    /// - Throws: `JQError` for a mistake, `JQStop` for a refusal.
    package init(_ source: String, variables: [String] = [], dialect: Dialect = .jq) throws {
        var parser = FilterParser(source, dialect: dialect, variables: variables)
        filter = try parser.program()
        self.dialect = dialect
        for signature in parser.called where !parser.defined.contains(signature) {
            try Prelude.check(signature, in: dialect)
        }
        takesInputs = parser.called.contains { $0 == "input/0" || $0 == "inputs/0" }
    }

    /// Calls `emit` with each output for `input`. In yq's dialect, `emit` also gets the output's path within the input,
    /// if the output has such a path.
    package func run(
        _ input: JQValue, in context: JQContext, emit: (JQValue, _ path: [JQValue]?) throws -> Void
    ) throws {
        try Evaluator(context, dialect).run(
            filter, Item(input, path: dialect == .yq ? [] : nil), nil
        ) { try emit($0.value, $0.path) }
    }
}
