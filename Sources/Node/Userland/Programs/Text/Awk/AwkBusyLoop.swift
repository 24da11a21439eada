/// Detects an awk loop that never ends and has no visible effect, as `BusyLoop` does for the shell.
///
/// ```
/// while (1) {}        for (;;) i++        do x = sqrt(rand()) while (1)
/// ```
enum AwkBusyLoop {
    private static let arithmetic: Set = [
        "int", "sqrt", "exp", "log", "sin", "cos", "atan2", "rand",
    ]

    /// Whether the loop is endless and has no effect. `turn` is the code of one iteration.
    static func isBusy(while condition: AwkScript.Expression?, _ turn: AwkScript.Statement?...)
        -> Bool
    {
        guard case .number(let number) = condition ?? .number(1) else { return false }
        return number != 0 && turn.allSatisfy(isSilent)
    }

    private static func isSilent(_ statement: AwkScript.Statement?) -> Bool {
        switch statement {
        case nil, .leave(.continue)?: true
        case .expression(let expression)?: isSilent(expression)
        case .block(let statements)?: statements.allSatisfy(isSilent)
        case .choice(let condition, let then, let otherwise)?:
            isSilent(condition) && isSilent(then) && isSilent(otherwise)
        case .loop(let start, let condition, let step, let body)?:
            [start, condition.map { .expression($0) }, step, body].allSatisfy(isSilent)
        default: false
        }
    }

    /// Whether `expression` only computes. False for strings and arrays, which could exhaust memory, and for a
    /// division, which could fail.
    private static func isSilent(_ expression: AwkScript.Expression) -> Bool {
        switch expression {
        case .number, .string, .variable: true
        case .step(let inner, _, _), .negate(let inner), .not(let inner): isSilent(inner)
        case .assign(let place, let operation, let value):
            isSilent(.binary(operation ?? .add, place, value))
        case .binary(.divide, let left, .number(let divisor)),
            .binary(.remainder, let left, .number(let divisor)):
            divisor != 0 && isSilent(left)
        case .binary(let operation, let left, let right):
            ![.divide, .remainder, .join, .matches, .matchesNot].contains(operation)
                && isSilent(left) && isSilent(right)
        case .call(let name, let arguments):
            arithmetic.contains(name) && arguments.allSatisfy(isSilent)
        default: false
        }
    }
}
