import Etcd
import Synchronization

/// The real address at which each member is served.
///
/// Inside the simulation, a member has an address such as `https://192.168.2.204:2379`. Real clients connect to
/// the addresses in a member list (`etcdctl endpoint status --cluster`), so gRPC responses name the real ports.
package final class ServedMembers: Sendable {
    private let addresses = Mutex<[UInt64: String]>([:])

    package init() {}

    /// Notes that the member called `id` is served on `port` of this machine.
    package func note(_ id: UInt64, port: Int) {
        addresses.withLock { $0[id] = "https://127.0.0.1:\(port)" }
    }

    /// Returns `list` with the addresses at which real clients can reach the members.
    func translated(_ list: MemberList) -> MemberList {
        let addresses = addresses.withLock { $0 }
        func translate(_ member: StoreMember) -> StoreMember {
            var member = member
            if let address = addresses[member.id] { member.clientURLs = [address] }
            return member
        }
        var list = list
        list.members = list.members.map(translate)
        list.changed = list.changed.map(translate)
        return list
    }
}
