import Raft
import Simulation

/// The parameters of a run, drawn from its seed so that each seed tries a different mix of faults.
package struct SwarmPlan: Sendable {
    var founders: Int
    /// The total number of members, including those that join later. Joiners are numbered after the founders.
    var nodes: Int
    /// The percentage of messages that are dropped or duplicated.
    var dropPercent: Int
    var duplicatePercent: Int
    /// A message's usual latency and the slow latency (one message in twenty), both in milliseconds.
    var latencyMilliseconds: Int
    var slowMilliseconds: Int
    /// The longest time that a disk write takes, in milliseconds.
    var diskMilliseconds: Int
    /// The longest time between two faults, in milliseconds.
    var faultMilliseconds: Int
    /// How many log entries a member keeps before it takes a snapshot.
    var logEntries: Int
    /// The enabled faults. Each seed enables only a few kinds of fault, so that each kind occurs more often.
    var faults: [Fault]
    var clients: Int
    var registers: Int
    /// The lengths in milliseconds of the phase with faults, and of the fault-free phase that follows.
    package var stormMilliseconds = 8000
    package var calmMilliseconds = 6000
    var settings = RaftSettings()
    /// The deliberate bug that the checkers should catch, if any.
    var sabotage: Sabotage?

    package init(seed: UInt64, sabotage: Sabotage? = nil) {
        var lot = SeededGenerator(seed: seed, stream: "plan")
        founders = [1, 2, 3, 3, 3, 4, 5, 5].randomElement(using: &lot) ?? 3
        nodes = founders + Int.random(in: 0...2, using: &lot)
        dropPercent = [0, 0, 1, 5, 20].randomElement(using: &lot) ?? 0
        duplicatePercent = [0, 1, 10].randomElement(using: &lot) ?? 0
        latencyMilliseconds = [2, 20, 80].randomElement(using: &lot) ?? 2
        slowMilliseconds = [2, 300, 1500].randomElement(using: &lot) ?? 2
        diskMilliseconds = [0, 5, 60].randomElement(using: &lot) ?? 0
        faultMilliseconds = [300, 1000, 3000].randomElement(using: &lot) ?? 1000
        logEntries = [5, 50, 10_000].randomElement(using: &lot) ?? 50
        faults = Fault.allCases.filter { _ in Bool.random(using: &lot) }
        clients = Int.random(in: 1...4, using: &lot)
        registers = Int.random(in: 1...4, using: &lot)
        settings.maxInflightMessages = [1, 3, 64].randomElement(using: &lot) ?? 3
        settings.maxMessageBytes = [1, 100, 10_000].randomElement(using: &lot) ?? 100
        settings.snapshotRetryTicks = 10
        self.sabotage = sabotage
        if sabotage == nil { return }
        // Use enough members and clients to trigger the bug often.
        founders = max(founders, 3)
        nodes = max(nodes, founders)
        clients = 4
        registers = 1
        faultMilliseconds = 1000
        switch sabotage {
        case .doubleVote:
            founders = 5
            nodes = 5
            latencyMilliseconds = 80
            faults = [.leap, .leap, .cutOff]
        case .lostFlush: faults = [.reboot, .crash, .crashLeader]
        case .forgottenVote:
            founders = 5
            nodes = 5
            latencyMilliseconds = 80
            slowMilliseconds = 300
            diskMilliseconds = 0
            dropPercent = 0
            faultMilliseconds = 1000
            stormMilliseconds = 30_000
            faults = [.crashLeader, .cutLeaderOff]
        case .oldTermCommit:
            founders = 3
            nodes = 3
            latencyMilliseconds = 80
            slowMilliseconds = 300
            diskMilliseconds = 0
            dropPercent = 0
            faultMilliseconds = 3000
            stormMilliseconds = 30_000
            settings.maxInflightMessages = 1
            settings.maxMessageBytes = 1
            settings.commitsEarlierTerms = true
            logEntries = 10_000
            faults = [.leap]
        case .staleRead: faults = [.cutLeaderOff, .leap, .leap]
        case nil: break
        }
    }
}

/// A kind of fault to inject.
enum Fault: CaseIterable {
    case crash, crashLeader, reboot, cutOff, cutLeaderOff, partition, cutOneWay, transfer, leap
    case changeMembership
}

/// A deliberate bug around a correct `RaftNode`, used to test the checkers.
///
/// Only the last case needs a switch in Raft itself. In the other cases, the driver, the disk or
/// the network breaks Raft's assumptions.
package enum Sabotage: String, CaseIterable, Sendable {
    /// A candidate hears each vote a second time, as if from another voter.
    case doubleVote
    /// The disk says that a write is safe before it is.
    case lostFlush
    /// A leader serves reads from its local state, without confirming that it is still the leader.
    case staleRead
    /// A restarted member remembers its term, but forgets its vote.
    case forgottenVote
    /// A leader treats an entry of an earlier term as committed once a majority has it.
    ///
    /// Source: Raft §5.4.2, figure 8.
    case oldTermCommit
}
