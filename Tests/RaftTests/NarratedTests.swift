import TestSupport
import Testing

@testable import Raft
@testable import RaftSimulation

/// Each file of `testdata` is a scenario: commands, each followed by the members' expected output or state.
@Suite("Raft, narrated", .contained)
struct NarratedTests {
    @Test(
        "the scenarios in testdata produce their expected output",
        arguments: [
            "election.txt", "prevote.txt", "replication.txt", "figure8.txt", "partition.txt",
            "readindex.txt", "transfer.txt", "membership.txt", "snapshot.txt",
        ])
    func stories(name: String) throws {
        var stage = Stage()
        try DataFile(name).check { line in
            let words = line.split(separator: " ").map(String.init)
            let found = try stage.carryOut(words)
            return found.isEmpty ? "ok" : found
        }
        #expect(stage.checker.violation == nil)
    }

    @Test("the checker detects the lost entry if the leader of figure 8 commits x")
    func figure8() throws {
        var stage = Stage()
        try stage.play("small-messages, group 5, campaign 1, deliver, part 1 2 / 3 4 5")
        try stage.play("propose 1 x, deliver, crash 1, tick 3 20, tick 4 20, lose")
        try stage.play("campaign 5, deliver 4, lose, propose 5 y, lose, crash 5, heal, restart 1")
        try stage.play("tick 2 20, tick 3 20, tick 4 20, lose, campaign 1, deliver")
        try stage.play("campaign 1, cut 1 4, deliver 8, lose")
        // Simulate the bug: apply x because three of five members have it, although it is from an earlier term.
        let leader = try #require(stage.actors[1]?.node)
        let reached = leader.membership.quorum.reached {
            leader.leadership.progress[$0]?.match ?? 0
        }
        let entry = try #require(leader.log[reached ?? 0])
        #expect(entry.term < leader.term)
        #expect(leader.log.commitIndex < entry.index)
        var actor = try #require(stage.actors[1])
        stage.apply(entry, at: 1, &actor)
        try stage.play("crash 1, heal, restart 5, tick 2 20, tick 3 20, tick 4 20, lose")
        try stage.play("campaign 5, deliver, campaign 5, deliver")
        let violation = try #require(stage.checker.violation)
        #expect(violation.hasPrefix("leader completeness: 5 leads"))
    }

    @Test("the checker detects the two leaders that are elected if a crash loses a vote")
    func forgottenVote() throws {
        var stage = Stage()
        try stage.play("group 3, campaign 1, campaign 2, deliver 2")
        // Member 2's request to 3 is late.
        let late = stage.letters.filter { $0.message.from == 2 && $0.message.to == 3 }
        stage.letters.removeAll { $0.message.from == 2 && $0.message.to == 3 }
        try stage.play("deliver 2, lose")
        #expect(stage.actors[1]?.node?.role == .leader)
        #expect(stage.checker.violation == nil)
        try stage.play("crash 3")
        stage.actors[3]?.hardState.vote = nil
        try stage.play("restart 3")
        stage.letters = late
        try stage.play("deliver 2")
        #expect(stage.checker.violation == "election safety: 1 and 2 both lead term 2")
    }
}

extension Stage {
    /// Runs several scenario lines and discards their output.
    mutating func play(_ lines: String) throws {
        for line in lines.split(separator: ",") {
            _ = try carryOut(line.split(separator: " ").map(String.init))
        }
    }

    /// Runs one line of a scenario.
    mutating func carryOut(_ words: [String]) throws -> String {
        let numbers = words.dropFirst().compactMap { UInt64($0) }
        let ids = numbers.map { NodeID($0) }
        told = []
        switch words[0] {
        case "group": found(Int(numbers[0]), spares: numbers.count > 1 ? Int(numbers[1]) : 0)
        case "small-messages": settings.maxMessageBytes = 1
        case "state": return Drawing.state(self)
        case "quorum": return actors[ids[0]]?.node.map { Drawing.quorum($0) } ?? "down"
        case "deliver": try deliver(words)
        case "lose": letters = []
        case "cut": cuts.formUnion([[ids[0], ids[1]]])
        case "part": part(words)
        case "heal": cuts = []
        case "crash":
            actors[ids[0]]?.node = nil
            letters.removeAll { $0.message.from == ids[0] }
        case "restart": start(ids[0])
        case "compact": compact(ids[0])
        default: try ask(words, ids)
        }
        return told.joined(separator: "\n")
    }

    /// `deliver` runs until no messages are left, `deliver 2` runs two rounds, and `deliver
    /// quietly` prints nothing.
    private mutating func deliver(_ words: [String]) throws {
        let rounds = words.count > 1 ? Int(words[1]) ?? 100 : 100
        for _ in 0..<rounds where !letters.isEmpty { deliverRound() }
        if words.last == "quietly" { told = [] }
    }

    /// Partitions the members. For example, `part 1 2 / 3 4 5` drops all messages between the two sides.
    private mutating func part(_ words: [String]) {
        let left = Set(words.dropFirst().prefix { $0 != "/" }.compactMap { UInt64($0) })
        for from in everyone {
            for to in everyone where left.contains(from.rawValue) != left.contains(to.rawValue) {
                cuts.insert([from, to])
            }
        }
    }

    /// Runs a command for one member, which the first number identifies.
    private mutating func ask(_ words: [String], _ ids: [NodeID]) throws {
        let id = ids[0]
        switch words[0] {
        case "campaign": actors[id]?.node?.campaign()
        case "tick":
            let times = words.count > 2 ? Int(words[2]) ?? 1 : 1
            for _ in 0..<times {
                actors[id]?.node?.tick()
                settle(id)
            }
        case "propose": tellOutcome(actors[id]?.node?.propose([Word(text: words[2])]))
        case "read": _ = actors[id]?.node?.readIndex(ReadID(UInt64(words[2]) ?? 0))
        case "transfer": actors[id]?.node?.transferLeadership(to: ids[1])
        case "add": tellOutcome(actors[id]?.node?.propose(.addVoter(ids[1])))
        case "learner": tellOutcome(actors[id]?.node?.propose(.addLearner(ids[1])))
        case "remove": tellOutcome(actors[id]?.node?.propose(.remove(ids[1])))
        default: throw UnknownVerb(word: words[0])
        }
        settle(id)
    }

    private mutating func tellOutcome(_ outcome: RaftNode<Word>.Outcome?) {
        switch outcome {
        case .dropped(let why): told.append("refused: \(why)")
        case .forwarded(let leader): told.append("passed on to \(leader)")
        case .appended, nil: break
        }
    }
}

struct UnknownVerb: Error {
    var word: String
}
