/// One step of a compiled expression. Targets are positions in the program.
///
/// Slots hold positions in the text: two for each group, then one for each loop.
enum Instruction: Sendable {
    case set(ScalarSet)
    case place(RegularExpression.Place)
    case save(slot: Int)
    /// Tries `first`, and `second` if that fails.
    case split(first: Int, second: Int)
    case jump(Int)
    /// Jumps to `again` unless the current iteration matched nothing. `slot` holds the position where it started.
    case loop(slot: Int, again: Int)
    case backreference(Int, ignoresCase: Bool)
    /// A lookahead or lookbehind. Its instructions end at the matching `accept`; `next` follows them.
    case look(isBehind: Bool, isNegated: Bool, next: Int)
    case atomic(next: Int)
    case accept

    static func program(_ root: RegularExpression.Node, groups: Int) throws(RegularExpression
        .Failure) -> [Instruction]
    {
        var compiler = Compiler(slots: 2 * groups + 2)
        try compiler.add(.group(0, root))
        return compiler.program + [.accept]
    }

    private struct Compiler {
        var slots: Int
        var program: [Instruction] = []

        /// Keeps a place for an instruction whose target is not known yet.
        private mutating func reserve() -> Int {
            program.append(.accept)
            return program.count - 1
        }

        mutating func add(_ node: RegularExpression.Node) throws(RegularExpression.Failure) {
            guard program.count < 100_000 else { throw .tooHard }
            switch node {
            case .set(let set): program.append(.set(set))
            case .place(let place): program.append(.place(place))
            case .keep: program.append(.save(slot: 0))
            case .backreference(let number, let ignoresCase):
                program.append(.backreference(number, ignoresCase: ignoresCase))
            case .sequence(let nodes): for node in nodes { try add(node) }
            case .group(let number, let inner):
                program.append(.save(slot: 2 * number))
                try add(inner)
                program.append(.save(slot: 2 * number + 1))
            case .choice(let nodes):
                var exits: [Int] = []
                for node in nodes.dropLast() {
                    let split = reserve()
                    try add(node)
                    exits.append(reserve())
                    program[split] = .split(first: split + 1, second: program.count)
                }
                try add(nodes.last ?? .sequence([]))
                for exit in exits { program[exit] = .jump(program.count) }
            case .look(let inner, let isBehind, let isNegated):
                let head = reserve()
                try add(inner)
                program.append(.accept)
                program[head] = .look(isBehind: isBehind, isNegated: isNegated, next: program.count)
            case .atomic(let inner):
                let head = reserve()
                try add(inner)
                program.append(.accept)
                program[head] = .atomic(next: program.count)
            case .repetition(let inner, let counts, let isLazy): try add(inner, counts, isLazy)
            }
        }

        private mutating func add(
            _ inner: RegularExpression.Node, _ counts: ClosedRange<Int>, _ isLazy: Bool
        ) throws(RegularExpression.Failure) {
            for _ in 0..<counts.lowerBound { try add(inner) }
            var splits: [Int] = []
            if counts.upperBound < .max {
                for _ in counts.lowerBound..<counts.upperBound {
                    splits.append(reserve())
                    try add(inner)
                }
            } else if case .set(let set) = inner {
                splits = [reserve()]
                program += [.set(set), .jump(splits[0])]
            } else {
                let slot = slots
                slots += 1
                splits = [reserve()]
                program.append(.save(slot: slot))
                try add(inner)
                program.append(.loop(slot: slot, again: splits[0]))
            }
            for split in splits {
                program[split] =
                    isLazy
                    ? .split(first: program.count, second: split + 1)
                    : .split(first: split + 1, second: program.count)
            }
        }
    }
}
