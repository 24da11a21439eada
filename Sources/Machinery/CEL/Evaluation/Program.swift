/// An expression that has been read and checked, ready to run.
///
/// ```
/// source ─Lexer─▶ tokens ─Parser─▶ Expression ─Checker─▶ Program ─Evaluator─▶ CELValue
/// ```
package struct Program: Sendable {
    package let source: String
    /// The type of the result, as far as it is known.
    package let type: CELType
    let expression: Expression
    private let functions: FunctionTable

    /// - Throws: All issues found in `source`. If `isChecked` is false, only the syntax is checked. Wrong names and
    ///   types then fail at run time.
    package init(
        _ source: String, variables: [String: CELType], functions: FunctionTable = .shared,
        isChecked: Bool = true
    ) throws(CompileIssues) {
        do throws(CompileIssue) { expression = try Parser.parse(source, functions) } catch {
            throw CompileIssues(source: source, issues: [error])
        }
        self.source = source
        self.functions = functions
        guard isChecked else {
            type = .dyn
            return
        }
        var checker = Checker(variables: variables, functions: functions)
        type = checker.type(of: expression)
        guard checker.issues.isEmpty else {
            throw CompileIssues(source: source, issues: checker.issues)
        }
    }

    /// Whether the expression uses the variable `name`.
    package func mentions(_ name: String) -> Bool { expression.mentions(name) }

    /// Runs the program. `bindings` are the values of its variables.
    package func evaluate(
        _ bindings: [String: CELValue], budget: inout Budget
    ) throws(CELError) -> CELValue {
        try evaluate({ name, _ throws(CELError) in bindings[name] }, budget: &budget)
    }

    /// Runs the program. `lookup` returns a variable's value when it is first needed.
    package func evaluate(
        _ lookup: Evaluator.Lookup, budget: inout Budget
    ) throws(CELError) -> CELValue {
        try withoutActuallyEscaping(lookup) { (lookup) throws(CELError) in
            var evaluator = Evaluator(lookup: lookup, functions: functions, budget: budget)
            defer { budget = evaluator.budget }
            return try evaluator.value(of: expression)
        }
    }
}

/// The compile errors of an expression.
package struct CompileIssues: Error, Hashable, Sendable, CustomStringConvertible {
    package let source: String
    package let issues: [CompileIssue]

    package var description: String {
        issues.map { $0.text(in: source) }.joined(separator: "\n")
    }
}
