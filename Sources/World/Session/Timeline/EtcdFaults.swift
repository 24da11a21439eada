/// Fault injection for machines and for the members of an etcd cluster, and the history of those members.
///
/// The session commands `partition`, `heal`, `crash`, `restart` and `timeline` use it.
protocol EtcdFaults: Sendable {
    /// The members' names, in the order in which the cluster lists them.
    var members: [String] { get }
    /// The machines that a partition can separate. External etcd machines come first.
    var hosts: [String] { get }
    /// Whether the members are pods of the control-plane nodes.
    var isStacked: Bool { get }
    var timeline: Timeline { get }
    /// The machines that form the remaining group if a partition lists only `named`.
    func rest(beside named: [String]) -> [String]
    /// The machine that stays connected to all groups if a partition lists only `named`.
    func bystander(of named: [String]) -> String?
    /// Lets packets pass only between machines of one group; undoes any earlier partition.
    func partition(_ groups: [[String]])
    /// Drops all packets from `source` to `target`. The opposite direction is not affected.
    func cut(from source: String, to target: String)
    func heal()
    /// Kills a member's process, but keeps its disk. Returns whether the member was running.
    func crash(_ member: String) -> Bool
    /// Starts a member's process. Returns true if the member was down and is running now.
    func restart(_ member: String) -> Bool
}
