import Encoding
package import Machine

/// The users listed in a container's `/etc/passwd` and `/etc/group`.
package struct UserDatabase {
    private let users: [[String]]
    private let groups: [[String]]

    /// Reads `/etc/passwd` and `/etc/group` from `files`.
    package init(_ files: FileSystem) {
        func table(_ path: String) -> [[String]] {
            let text = String(decoding: (try? files.read(path)) ?? [], as: UTF8.self)
            return text.parts(between: "\n").map { $0.parts(between: ":") }
        }
        users = table("/etc/passwd").filter { $0.count >= 6 }
        groups = table("/etc/group").filter { $0.count >= 3 }

    }

    /// Resolves an image's `USER`, such as `""`, `name`, `12` or `12:34`; nil if unknown.
    package func user(_ text: String) -> SimulatedMachine.User? {
        if text.isEmpty || text == "root" { return .root }
        let parts = text.split(separator: ":", maxSplits: 1)
        let name = parts.first ?? ""
        let groupID = parts.count == 2 ? group(parts[1]) : nil
        if let id = Int(name) { return user(id: id, groupID: groupID) }
        guard let entry = users.first(where: { $0[0] == name }), let id = Int(entry[2]) else {
            return nil
        }
        return user(id: id, groupID: groupID)
    }

    /// The user with this ID, even if `/etc/passwd` does not list the ID.
    func user(id: Int, groupID: Int?) -> SimulatedMachine.User {
        let entry = users.first { Int($0[2]) == id }
        let group = groupID ?? entry.flatMap { Int($0[3]) } ?? 0
        let groupName = groups.first { Int($0[2]) == group }.map { String($0[0]) } ?? ""
        return SimulatedMachine.User(
            name: entry.map { String($0[0]) } ?? "", id: id, groupID: group, groupName: groupName,
            home: entry.map { String($0[5]) } ?? "/")
    }

    func groups(of user: String) -> [Int] {
        groups.filter {
            $0.count > 3 && $0[3].parts(between: ",", omittingEmpty: true).contains(user)
        }
        .compactMap { Int($0[2]) }
    }

    private func group(_ text: Substring) -> Int? {
        Int(text) ?? groups.first { $0[0] == text }.flatMap { Int($0[2]) }
    }
}
