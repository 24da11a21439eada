package import API
package import Phrases

/// The state of a race: the stored objects, the undelivered events, and each actor's cached view.
package struct Board: Sendable {
    /// An object of the race, as the API server or a cache has it.
    package struct Item: Sendable {
        /// The plural name of its kind, such as `pods`.
        package var resource: String
        package var object: Value

        package init(resource: String, object: Value) {
            self.resource = resource
            self.object = object
        }
    }

    /// A watch event that has not been delivered to an actor yet.
    package struct Event: Sendable {
        package var type: WatchEvent.Kind
        package var item: Item
    }

    /// One actor's view of the cluster, and its next action.
    package struct Belief: Sendable {
        /// The actor's name in moves.
        package var name: String
        /// The race's resources that the actor watches.
        package var resources: [String]
        package var cache: [Item]
        /// The undelivered events, oldest first.
        package var events: [Event]
        /// The keys that wait in the work queue, such as `default/web`.
        package var queue: [String]
        /// What the actor remembers besides its cache: expectations, assumed pods, a Lease, a program's note.
        package var notes: [Phrase]
        /// The write that the actor's next move sends, such as "create a pod".
        package var nextWrite: Phrase?
        /// The names of the safeguards that this actor lacks.
        package var removedSafeguards: [String]
        /// The names of the safeguards that are in place, although the puzzle normally removes them.
        package var restoredSafeguards: [String] = []
        /// The learner's program that replaces this actor, such as `replicaset.py`.
        package var program: String?

        /// The actor's name in a drawing.
        package var title: String { program ?? name }
    }

    /// The rule of a puzzle.
    package struct Rule: Sendable {
        package var text: Phrase
        package var isBroken: Bool
        /// The facts that the rule compares, such as "web wants 1 pod, and has 2".
        package var finding: Phrase
        /// False while the verdict is pending, because an end-state rule is unmet but the actors still have work.
        package var isJudged = true
    }

    /// A machine's directory that a rule reads, such as the directory with the volumes' disks.
    package struct Directory: Sendable {
        /// Its name in the puzzle, such as `disks`.
        package var name: String
        package var host: String
        package var entries: [String]
    }

    /// A command that a puzzle offers besides the moves, such as a deletion or `clock advance 20s`.
    package struct Intervention: Sendable {
        package var command: String
        package var text: Phrase
    }

    /// The objects that the API server has now.
    package var truth: [Item] = []
    package var directories: [Directory] = []
    package var actors: [Belief] = []
    /// The moves that are possible now.
    package var moves: [Move] = []
    /// The interventions that the puzzle still offers.
    package var interventions: [Intervention] = []
    /// What each move so far has done, such as "replicaset has created pod/web-7x9p6".
    package var story: [Phrase] = []
    /// The puzzle's rule; nil in a race without a puzzle.
    package var rule: Rule?
    /// The length of the shortest known order that breaks the rule.
    package var par: Int?

    package init() {}
}
