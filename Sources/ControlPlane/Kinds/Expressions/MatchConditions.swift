package import API
package import CEL
import Encoding

/// The CEL expressions that must all be true for a webhook or a policy to apply to a request.
///
/// Upstream: kubernetes apiserver/pkg/admission/plugin/webhook/matchconditions/matcher.go.
package struct MatchConditions: Sendable {
    private let programs: [(expression: String, program: Program)]

    package var isEmpty: Bool { programs.isEmpty }

    /// Compiles the already validated `list`. Conditions that do not compile are omitted.
    package init(_ list: [Value], variables: [String: CELType] = AdmissionExpressions.variables()) {
        programs = list.compactMap { item in
            let expression = item["expression"].string ?? ""
            let program = try? Program(
                expression, variables: variables, functions: AdmissionExpressions.functions)
            return program.map { (expression, $0) }
        }
    }

    /// Whether all conditions are true.
    ///
    /// - Throws: The evaluation error, if a condition cannot be evaluated and no other condition is false.
    package func hold(_ lookup: Evaluator.Lookup, _ budget: inout Budget) throws(CELError) -> Bool {
        var failures: [String] = []
        for (expression, program) in programs {
            do throws(CELError) {
                if try program.evaluate(lookup, budget: &budget).bool == false { return false }
            } catch {
                failures.append("expression '\(expression)' resulted in error: \(error)")
            }
        }
        guard failures.isEmpty else { throw CELError(failures.joined(separator: ", ")) }
        return true
    }

    /// Validates the match conditions in a configuration.
    static func problems(
        _ list: [Value], _ path: FieldPath,
        variables: [String: CELType] = AdmissionExpressions.variables()
    ) -> [FieldError] {
        var errors: [FieldError] = []
        if list.count > 64 { errors.append(.tooMany(path, count: list.count, limit: 64)) }
        let names = Seen()
        for item in Field(.array(list), path).items {
            let expression = item["expression"]
            errors +=
                expression.text.trimmed.isEmpty
                ? [expression.required()]
                : AdmissionExpressions.problems(
                    expression.text, expression.path, variables: variables)
            errors += item["name"].mustBeSetAndObey(Names.qualifiedName)
            errors += names.mustBeNew(item["name"])
        }
        return errors
    }
}
