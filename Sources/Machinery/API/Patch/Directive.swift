/// The members of a strategic merge patch that are instructions instead of data.
enum Directive {
    static let patch = "$patch"
    static let retainKeys = "$retainKeys"
    static let deletionPrefix = "$deleteFromPrimitiveList/"
    static let orderPrefix = "$setElementOrder/"

    static let badRetainKeys = Status.badRequest("invalid patch format of retainKeys")
    static let badSetElementOrder = Status.badRequest(
        "invalid patch format of setElementOrder list")

    static func isListDirective(_ name: String) -> Bool {
        name.hasPrefix(deletionPrefix) || name.hasPrefix(orderPrefix)
    }

    /// The patch without directives and nulls, for a target that does not exist yet.
    static func dropped(from value: Value) throws(Status) -> Value {
        switch value {
        case .object(let object):
            var members: [Object.Member] = []
            members.reserveCapacity(object.count)
            for (name, member) in object where !member.isNull {
                if name == patch || name == retainKeys || isListDirective(name) { continue }
                members.append((name, try dropped(from: member)))
            }
            return .object(Object(uniqueMembers: members))
        case .array(let items):
            var result: [Value] = []
            for item in items {
                // A `delete` directive has nothing to delete here.
                if item[patch].string == "delete" { continue }
                result.append(try dropped(from: item))
            }
            return .array(result)
        default: return value
        }
    }
}
