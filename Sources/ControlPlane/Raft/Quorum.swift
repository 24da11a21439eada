/// Computes what a majority of the voters agrees on.
///
/// ```
/// match   1: 7   2: 5   3: 9        sorted downwards  9 7 5
///                                   the second of three: 7 is on two members, a majority
/// ```
package struct Quorum: Hashable, Sendable {
    package var voters: [NodeID]

    package init(voters: [NodeID]) { self.voters = voters }

    /// The size of a majority: more than half of the voters.
    package var size: Int { voters.count / 2 + 1 }

    /// The outcome of an election so far.
    package enum Verdict: Sendable {
        case won, lost, open
    }

    /// Counts the votes. Each voter counts once, even if its response is duplicated.
    package func verdict(_ votes: [NodeID: Bool]) -> Verdict {
        let granted = voters.count { votes[$0] == true }
        let refused = voters.count { votes[$0] == false }
        if granted >= size { return .won }
        return voters.count - refused < size ? .lost : .open
    }

    /// The highest number that a majority of the voters has reached.
    func reached<Number: Comparable>(_ number: (NodeID) -> Number) -> Number? {
        // A single voter, which is the usual case, needs no sorting.
        if voters.count == 1 { return number(voters[0]) }
        let numbers = voters.map(number).sorted(by: >)
        return numbers.isEmpty ? nil : numbers[size - 1]
    }
}
