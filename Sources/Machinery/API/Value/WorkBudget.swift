/// Bounds the time and memory of a program that a user wrote, such as a template or a jq filter.
///
/// The limits count work, not time, so a program fails in the same place on every machine.
package struct WorkBudget {
    /// A limit was exceeded. The text names the limit.
    package struct Exceeded: Error, CustomStringConvertible {
        package let description: String
    }

    /// The maximum size of a text or value, in bytes. Each node of a tree counts as `nodeBytes`.
    package static let valueBytes = 64 << 20
    private static let nodeBytes = 16
    private static let stepBytes = 1024
    private static let deepestCall = 300
    private static let deepestValue = 200

    private var left = 3_000_000 * stepBytes
    private var depth = 0

    /// A budget of three million steps.
    package init() {}

    /// Counts one step, and enters a nesting level that `leave` ends.
    package mutating func enter() throws(Exceeded) {
        guard depth < Self.deepestCall else {
            throw Exceeded(description: "calls are nested more than \(Self.deepestCall) deep")
        }
        try charge(bytes: Self.stepBytes)
        depth += 1
    }

    /// Ends the innermost step.
    package mutating func leave() { depth -= 1 }

    /// Charges the budget for `times` pieces of `bytes` each. Call this before allocating the pieces.
    package mutating func charge(bytes: Int, times: Int = 1) throws(Exceeded) {
        guard times <= Self.valueBytes / max(bytes, 1) else { throw Self.tooLarge }
        left -= bytes * max(times, 0)
        if left < 0 {
            throw Exceeded(description: "the program takes more than three million steps")
        }
    }

    /// Counts a value that the program has built, and returns it.
    package mutating func charged(_ value: Value) throws(Exceeded) -> Value {
        var size = 0
        try Self.measure(value, depth: 0, into: &size)
        try charge(bytes: size)
        return value
    }

    private static let tooLarge = Exceeded(
        description:
            "a value is larger than \(valueBytes >> 20) MB or nested more than \(deepestValue) deep"
    )

    private static func measure(_ value: Value, depth: Int, into size: inout Int) throws(Exceeded) {
        size += nodeBytes
        guard size <= valueBytes, depth <= deepestValue else { throw tooLarge }
        switch value {
        case .string(let text): size += text.utf8.count
        case .array(let items):
            for item in items { try measure(item, depth: depth + 1, into: &size) }
        case .object(let members):
            for member in members {
                size += member.name.utf8.count
                try measure(member.value, depth: depth + 1, into: &size)
            }
        default: break
        }
    }
}
