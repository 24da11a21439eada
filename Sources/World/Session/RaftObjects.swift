import API
import Cluster
import Diagnosis
import Encoding
import Etcd

/// Describes a multi-member etcd as objects, so that a goal can check it even while etcd serves no clients.
///
/// ```
/// raft/cluster has {.groups} = etcd1,etcd2 etcd3,etcd4,etcd5
/// raft/etcd1 has {.uncommitted.colour.red} = true
/// ```
struct RaftObjects {
    static let kind = "raft"
    private static let none = "none"

    private let group: EtcdGroup
    private let sides: EtcdSides

    /// Returns nil if etcd has a single member.
    init?(_ cluster: Cluster) {
        guard let group = cluster.etcdGroup, let sides = EtcdSides(cluster) else { return nil }
        self.group = group
        self.sides = sides
    }

    /// The fields of `raft/cluster`, each as `FIELD=VALUE`.
    var circumstances: [String] {
        whole.object?.map { "\($0.0)=\(JSONPath.text($0.1))" } ?? []
    }

    /// Returns the object `cluster`, or a member's object. Returns nil for any other name, and for a removed member.
    func object(named name: String) -> Value? {
        if name == "cluster" { return whole }
        guard sides.voters.contains(name), let member = group.member(name) else { return nil }
        let state = group.presentState
        let audience = sides.sides.joined().filter { other in
            leader.map { $0 == other || state.reaches($0, other) } == true
        }
        return [
            "running": .bool(member.isRunning),
            "hearsLeader": .bool(audience.contains(name) && audience.count >= sides.quorum),
            "uncommitted": Self.uncommitted(in: member),
        ]
    }

    private var whole: Value {
        let state = group.presentState
        let voters = sides.voters
        let isWhole = voters.allSatisfy { from in
            voters.allSatisfy { from == $0 || state.reaches(from, $0) }
        }
        return [
            "leader": .string(leader ?? Self.none),
            "members": .string(Self.list(voters)),
            "down": .string(Self.list(sides.down)),
            "running": .string(String(voters.count - sides.down.count)),
            "quorum": .bool(sides.sides.contains { $0.count >= sides.quorum }),
            "groups": .string(sides.sides.map(Self.list).joined(separator: " ")),
            "partitioned": .bool(!isWhole),
        ]
    }

    /// The leader with the latest term. There may be several leaders, because a leader that is cut off steps down late.
    private var leader: String? {
        let leaders = sides.sides.joined().compactMap { name in
            group.member(name)?.standing.flatMap {
                $0.role == .leader ? (name: name, term: $0.term) : nil
            }
        }
        return leaders.max { $0.term < $1.term }?.name
    }

    /// Returns, by key, the short values that are in the member's log but beyond its commit index.
    private static func uncommitted(in member: EtcdMember) -> Value {
        var values: Value = [:]
        guard let standing = member.standing, standing.lastIndex > standing.commitIndex else {
            return values
        }
        for line in member.lastEntries(Int(standing.lastIndex - standing.commitIndex)) {
            guard let key = line.key, let value = line.value else { continue }
            var written: Value = values[key] ?? [:]
            written[value] = .bool(true)
            values[key] = written
        }
        return values
    }

    private static func list(_ names: [String]) -> String {
        names.isEmpty ? none : names.joined(separator: ",")
    }
}
