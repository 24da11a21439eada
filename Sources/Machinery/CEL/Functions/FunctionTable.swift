/// One overload of a function: its parameter types, result type and implementation.
///
/// The checker reads the types; the evaluator calls the first overload whose parameters fit the
/// arguments.
package struct Overload: Sendable {
    package typealias Body =
        @Sendable (_ arguments: [CELValue], _ budget: inout Budget) throws(CELError) -> CELValue

    let isMember: Bool
    let parameters: [CELType]
    let result: CELType
    let body: Body
}

/// The overloads of all functions, member functions and operators, keyed by name.
package struct FunctionTable: Sendable {
    package private(set) var overloads: [String: [Overload]] = [:]
    /// Looks up the message types that an expression may construct.
    package var message: @Sendable (_ name: String) -> ObjectType? = { _ in nil }

    /// The functions that every expression may use.
    package static let shared: FunctionTable = {
        var table = FunctionTable()
        table.addOperators()
        table.addConversions()
        table.addStrings()
        table.addLists()
        table.addArrangements()
        table.addTimes()
        table.addOptionals()
        table.addQuantities()
        table.addVersions()
        table.addAddresses()
        table.addLocators()
        table.addFormats()
        return table
    }()

    package init() {}

    /// Adds a function, as in `add("size", [.string], .int) { … }`.
    package mutating func add(
        _ name: String, _ parameters: [CELType], _ result: CELType,
        _ body: @escaping Overload.Body
    ) {
        overloads[name, default: []].append(
            Overload(isMember: false, parameters: parameters, result: result, body: body))
    }

    /// Adds a member function, whose first parameter is the receiver.
    package mutating func addMember(
        _ name: String, _ parameters: [CELType], _ result: CELType,
        _ body: @escaping Overload.Body
    ) {
        overloads[name, default: []].append(
            Overload(isMember: true, parameters: parameters, result: result, body: body))
    }

    func call(
        _ name: String, isMember: Bool, _ arguments: [CELValue], _ budget: inout Budget
    ) throws(CELError) -> CELValue {
        for overload in overloads[name] ?? []
        where overload.isMember == isMember && overload.parameters.count == arguments.count
            && zip(arguments, overload.parameters).allSatisfy({ $0.fits($1) })
        {
            return try overload.body(arguments, &budget)
        }
        throw .noOverload
    }
}

/// The remaining cost budget of an evaluation.
///
/// Differs: a CEL step costs 1 at run time, plus a tenth of the length for a function that reads a
/// whole string or list; upstream has a cost formula for each function.
package struct Budget: Sendable {
    package private(set) var left: Int

    package init(_ limit: Int) { left = limit }

    /// Subtracts a cost that was incurred elsewhere.
    package mutating func take(_ cost: Int) { left -= cost }

    mutating func spend(_ cost: Int = 1) throws(CELError) {
        left -= cost
        if left < 0 { throw .costLimit }
    }

    /// Charges the cost of reading `size` characters or items.
    mutating func spend(reading size: Int) throws(CELError) { try spend(size / 10) }
}
