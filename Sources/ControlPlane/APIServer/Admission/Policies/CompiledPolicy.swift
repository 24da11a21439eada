import API
import CEL
import Kinds

/// The parts common to validating and mutating policies, with their expressions compiled.
struct CompiledPolicy: Sendable {
    let name: String
    let value: Value
    let conditions: MatchConditions
    /// The variables that the policy's expressions may use, with their types.
    let declared: [String: CELType]
    private let variables: [String: Program]

    var ignoresFailures: Bool { value["spec"]["failurePolicy"].string == "Ignore" }
    var match: RequestMatch {
        RequestMatch(value["spec"]["matchConstraints"] ?? [:], rules: "resourceRules")
    }

    init(_ value: Value) {
        self.value = value
        name = value["metadata"]["name"].string ?? ""
        let spec = value["spec"]
        (declared, variables) = AdmissionExpressions.variables(ofPolicy: spec)
        conditions = MatchConditions(spec["matchConditions"].array ?? [], variables: declared)
    }

    /// Compiles an expression of the policy. Returns nil if that fails, which validation normally prevents.
    func program(
        _ source: String?, _ functions: FunctionTable = AdmissionExpressions.functions
    ) -> Program? {
        source.flatMap { try? Program($0, variables: declared, functions: functions) }
    }

    /// The values of the variables. Each is evaluated on first use and then cached.
    func lookup(_ bindings: [String: CELValue]) -> PolicyVariables {
        PolicyVariables(bindings: bindings, programs: variables)
    }
}

/// The CEL variables of one policy for one request.
final class PolicyVariables {
    private let bindings: [String: CELValue]
    private let programs: [String: Program]
    private var known: [String: Result<CELValue, CELError>] = [:]

    init(bindings: [String: CELValue], programs: [String: Program]) {
        self.bindings = bindings
        self.programs = programs
    }

    /// Resolves a name. The evaluator asks for `variables.x` as a single name before it asks for `variables`.
    func value(of name: String, _ budget: inout Budget) throws(CELError) -> CELValue? {
        if let value = bindings[name] { return value }
        guard name.hasPrefix("variables.") else { return nil }
        if let result = known[name] { return try result.get() }
        guard let program = programs[String(name.dropFirst("variables.".count))] else { return nil }
        let result: Result<CELValue, CELError>
        do throws(CELError) {
            result = .success(
                try program.evaluate(
                    { [self] name, budget throws(CELError) in try value(of: name, &budget) },
                    budget: &budget))
        } catch { result = .failure(error) }
        known[name] = result
        return try result.get()
    }
}
