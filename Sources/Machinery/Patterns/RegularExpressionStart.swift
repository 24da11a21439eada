/// The bytes with which a match can begin. The matcher uses this set to skip most positions of a long text.
struct RegularExpressionStart {
    /// Indexed by ASCII code; nil if a match can be empty, and so can begin anywhere.
    private let bytes: [Bool]?

    init(_ node: RegularExpression.Node) {
        var found = [Bool](repeating: false, count: 128)
        bytes = Self.collect(node, into: &found) ? nil : found
    }

    func allows(_ text: [UInt8], _ position: Int) -> Bool {
        guard position < text.count else { return bytes == nil }
        // No match begins inside a character.
        if text[position] >= 128 {
            return text[position] >= 0xc0 || position == 0 || text[position - 1] < 128
        }
        return bytes?[Int(text[position])] ?? true
    }

    /// Adds the bytes with which `node` can begin. Returns true if its match can be empty.
    private static func collect(_ node: RegularExpression.Node, into found: inout [Bool]) -> Bool {
        switch node {
        case .set(let set):
            for byte in 0..<128 as Range<UInt8> where set.contains(ascii: byte) {
                found[Int(byte)] = true
            }
            return false
        case .place, .look, .keep: return true
        case .backreference:
            found = [Bool](repeating: true, count: 128)
            return true
        case .group(_, let inner), .atomic(let inner): return collect(inner, into: &found)
        case .sequence(let nodes): return nodes.allSatisfy { collect($0, into: &found) }
        case .choice(let nodes): return nodes.map { collect($0, into: &found) }.contains(true)
        case .repetition(let inner, let counts, _):
            return collect(inner, into: &found) || counts.lowerBound == 0
        }
    }
}
