import API
import Encoding

/// Arithmetic. These functions accept any type, and treat a non-numeric value as 0.
extension Sprig {
    private static func real(_ datum: Datum) -> Double {
        switch datum {
        case .float(let number): number
        case .bool(let flag): flag ? 1 : 0
        default: datum.integer.map(Double.init) ?? Double(datum.text ?? "") ?? 0
        }
    }

    static func whole(_ datum: Datum) -> Int {
        guard let text = datum.text else {
            return datum.integer ?? Int(exactly: real(datum).rounded(.towardZero)) ?? 0
        }
        let hasZerosOnly = text.drop { $0 != "." }.dropFirst().allSatisfy { $0 == "0" }
        return Int(
            (try? GoText.integer(hasZerosOnly ? String(text.prefix { $0 != "." }) : text, base: 0)
                .get()) ?? 0)
    }

    private static func numbers(
        from start: Int, to end: Int, by step: Int, _ call: Function.Arguments
    ) throws -> [Int] {
        guard step != 0 else { return [] }
        try call.run.budget.charge(
            bytes: 64, times: Int(max(0, min((Double(end) - Double(start)) / Double(step), 1e9))))
        return Array(stride(from: start, to: end, by: step))
    }

    mutating func addNumbers() {
        func fold(_ count: Int, orMore: Bool, _ step: @escaping @Sendable (Int, Int) -> Int?)
            -> Function
        {
            Function(count, orMore: orMore) { call in
                .int64(
                    try call.values.dropFirst().reduce(Self.whole(call[0])) {
                        guard let next = step($0, Self.whole($1)) else {
                            throw TemplateError("runtime error: integer divide by zero")
                        }
                        return next
                    })
            }
        }
        all["int"] = Function(1) { .int(Self.whole($0[0])) }
        all["int64"] = Function(1) { .int64(Self.whole($0[0])) }
        all["atoi"] = Function(1) { .int(Int(try $0.text(0)) ?? 0) }
        all["toDecimal"] = Function(1) { .int64(Int(try $0[0].printed(), radix: 8) ?? 0) }
        all["float64"] = Function(1) { .float(Self.real($0[0])) }
        all["floor"] = Function(1) { .float(Self.real($0[0]).rounded(.down)) }
        all["ceil"] = Function(1) { .float(Self.real($0[0]).rounded(.up)) }
        all["round"] = Function(2, orMore: true) {
            let scale = Double("1e\(try $0.int(1))") ?? 1
            let scaled = Self.real($0[0]) * scale
            return .float(
                scaled.rounded(
                    scaled - scaled.rounded(.towardZero)
                        >= ($0.values.count > 2 ? Self.real($0[2]) : 0.5) ? .up : .down) / scale)
        }
        all["add1"] = Function(1) { .int64(Self.whole($0[0]) &+ 1) }
        all["add"] = fold(1, orMore: true) { $0 &+ $1 }
        all["sub"] = fold(2, orMore: false) { $0 &- $1 }
        all["mul"] = fold(1, orMore: true) { $0 &* $1 }
        all["div"] = fold(2, orMore: false) {
            $1 == 0 ? nil : $0.dividedReportingOverflow(by: $1).partialValue
        }
        all["mod"] = fold(2, orMore: false) {
            $1 == 0 ? nil : $0.remainderReportingOverflow(dividingBy: $1).partialValue
        }
        all["max"] = fold(1, orMore: true) { max($0, $1) }
        all["min"] = fold(1, orMore: true) { min($0, $1) }
        addFractions()
        all["until"] = Function(1) {
            .list(
                try Self.numbers(from: 0, to: $0.int(0), by: $0.int(0) < 0 ? -1 : 1, $0).map(
                    Datum.int))
        }
        all["untilStep"] = Function(3) {
            .list(
                try Self.numbers(from: $0.int(0), to: $0.int(1), by: $0.int(2), $0).map(Datum.int))
        }
        all["seq"] = .text(1, orMore: true) { call in
            let given = try call.values.indices.map(call.int)
            let start = given.count > 1 ? given[0] : 1
            let end = given[given.count - 1]
            let direction = end < start ? -1 : 1
            return try Self.numbers(
                from: start, to: end &+ direction, by: given.count > 2 ? given[1] : direction, call
            ).map(String.init).joined(separator: " ")
        }
    }

    /// Sprig does float arithmetic in decimal, so `addf 0.1 0.2` is 0.3. These functions round to get the same digits.
    private mutating func addFractions() {
        @Sendable func places(_ number: Double) -> Int {
            GoNumber.json(number).contains("e")
                ? 30 : GoNumber.json(number).drop { $0 != "." }.dropFirst().count
        }
        func fold(_ step: @escaping @Sendable (Double, Double) -> (Double, places: Int)) -> Function
        {
            Function(1, orMore: true) { call in
                .float(
                    try call.values.dropFirst().reduce(Self.real(call[0])) {
                        guard $0.isFinite, Self.real($1).isFinite,
                            step($0, Self.real($1)).0.isFinite
                        else { throw TemplateError("decimal division by 0") }
                        let (result, places) = step($0, Self.real($1))
                        return Double(GoNumber.fixed(result, digits: places)) ?? result
                    })
            }
        }
        let add = fold { ($0 + $1, max(places($0), places($1))) }
        all["addf"] = add
        all["add1f"] = Function(1) {
            try add.body(Function.Arguments(values: $0.values + [.int(1)], run: $0.run))
        }
        all["subf"] = fold { ($0 - $1, max(places($0), places($1))) }
        all["mulf"] = fold { ($0 * $1, places($0) + places($1)) }
        all["divf"] = fold { ($0 / $1, 16) }
        all["maxf"] = Function(1, orMore: true) { .float($0.values.map(Self.real).max() ?? 0) }
        all["minf"] = Function(1, orMore: true) { .float($0.values.map(Self.real).min() ?? 0) }
    }
}
