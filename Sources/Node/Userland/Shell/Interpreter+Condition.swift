import Patterns

/// The conditions of `[[ ]]`.
extension Interpreter {
    func evaluate(_ condition: Condition, _ io: Descriptors) async throws -> Bool {
        switch condition {
        case .word(let word): return try await !singleText(word, io).isEmpty
        case .not(let inner): return try await !evaluate(inner, io)
        case .both(let left, let right):
            return try await evaluate(left, io) ? evaluate(right, io) : false
        case .either(let left, let right):
            return try await evaluate(left, io) ? true : evaluate(right, io)
        case .unary(let flag, let word): return try test([flag, try await singleText(word, io)])
        case .binary(let left, let sign, let right):
            let value = try await singleText(left, io)
            switch sign {
            case "=", "==", "!=": return try await glob(right, io).matches(value) != (sign == "!=")
            // Quoted characters are escaped, so they match literally.
            case "=~": return try match(value, await pattern(right, io))
            case "-eq", "-ne", "-lt", "-le", "-gt", "-ge":
                let other = try await singleText(right, io)
                return try test(
                    state.dialect.isBash
                        ? [
                            String(arithmetic(value, in: "[[")), sign,
                            String(arithmetic(other, in: "[[")),
                        ] : [value, sign, other])
            default: return try test([value, sign, try await singleText(right, io)])
            }
        }
    }

    /// A pattern of `case` or `[[ ]]`.
    func glob(_ word: Word, _ io: Descriptors) async throws -> Glob {
        Glob(try await pattern(word, io), ignoresCase: state.options.contains(.nocasematch))
    }

    private func match(_ value: String, _ expression: String) throws -> Bool {
        let match: RegularExpression.Match?
        do {
            match = try RegularExpression(
                expression, syntax: .extended,
                flags: .init(ignoresCase: state.options.contains(.nocasematch))
            ).firstMatch(in: value.bytes)
        } catch { throw ShellFailure("\(expression): \(error.text)", status: 2, isFatal: false) }
        try assign(
            "BASH_REMATCH",
            array: ShellArray(match?.groups.map { text(value.bytes[$0 ?? 0..<0]) } ?? []))
        return match != nil
    }

    private func test(_ words: [String]) throws -> Bool {
        do { return try TestExpression.evaluate(words, process, in: self) } catch {
            throw ShellFailure(error.text, status: 2, isFatal: false)
        }
    }
}
