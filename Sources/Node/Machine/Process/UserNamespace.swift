/// Maps the user IDs of a container to those of its host.
///
/// Files need no mapping: the runtime mounts them so that both sides see the same owner.
///
/// Upstream: Linux user_namespaces(7).
package struct UserNamespace: Sendable, Hashable {
    /// The host's user namespace, which most containers use too.
    package static let host = UserNamespace(number: 0)

    /// How many IDs a pod's namespace has. Source: the kubelet's `userNamespaces.idsPerPod`.
    private static let size = 65_536
    private let number: Int

    /// The namespace of a pod that is mapped to ID range `number` of the host.
    package init(number: Int) { self.number = number }

    /// The text of `/proc/PID/uid_map` and `gid_map`.
    package var map: String {
        [0, number * Self.size, self == .host ? 4_294_967_295 : Self.size]
            .map { String(repeating: " ", count: 10 - "\($0)".count) + "\($0)" }
            .joined(separator: " ") + "\n"
    }

    /// The target of the link `/proc/PID/ns/user`.
    package var link: String { "user:[\(self == .host ? 4_026_531_837 : 4_026_532_200 + number)]" }

    /// The name under which the host's `ps` lists the processes of `user`.
    func nameOnHost(of user: SimulatedMachine.User) -> String {
        self == .host ? user.listedName : String(number * Self.size + user.id)
    }
}
