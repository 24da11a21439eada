import Encoding

/// Collects an object's members during parsing. A duplicate name keeps its first position.
struct MemberCollector {
    private(set) var members: [Object.Member] = []
    /// The position of each name. Filled only when a linear search would be slow.
    private var positions: [ExactString: Int] = [:]

    /// Adds a member. Returns false if the name already existed; its value is then replaced.
    mutating func add(_ name: String, _ value: Value) -> Bool {
        if let position = position(of: name) {
            members[position].value = value
            return false
        }
        if members.isEmpty { members.reserveCapacity(4) }
        members.append((name, value))
        if members.count == EncodingLimits.memberWalkMax {
            for (index, member) in members.enumerated() {
                positions[ExactString(member.name)] = index
            }
        } else if members.count > EncodingLimits.memberWalkMax {
            positions[ExactString(name)] = members.count - 1
        }
        return true
    }

    private func position(of name: String) -> Int? {
        if members.count >= EncodingLimits.memberWalkMax { return positions[ExactString(name)] }
        for index in members.indices where members[index].name.hasSameBytes(as: name) {
            return index
        }
        return nil
    }
}
