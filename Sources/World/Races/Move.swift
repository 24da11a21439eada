import API
import Client

/// One action by one actor in a race. The learner or a search chooses each move.
package struct Move: Hashable, Sendable, CustomStringConvertible {
    /// What the actor does.
    package enum Action: Hashable, Sendable {
        /// Sends the pending write, or else takes the next key. The actor stops before its next write.
        case proceed
        /// Sends the pending write, but the actor gets a timeout instead of the API server's answer.
        case loseAnswer
        /// Drops the pending write before it reaches the API server. The actor gets a timeout.
        case loseRequest
        /// Makes the API server reject the pending write.
        case refuse
        /// Ends the watch of a resource. The actor relists, and sees only the differences from its cache.
        case expire(resource: String)
        /// Delivers the oldest event of a resource, such as `pods`, to the actor's cache.
        case hear(resource: String)
        /// Ends the actor at once, and starts a new instance, which lists the objects again.
        case crash

        /// The actions besides `proceed` that are possible while a write is pending.
        static let writeFaults: [Action] = [.loseAnswer, .loseRequest, .refuse]

        /// The fault that this action simulates, if any.
        var fault: Fault? {
            switch self {
            case .proceed, .hear: nil
            case .loseAnswer: .lose
            case .loseRequest: .drop
            case .refuse: .refuse
            case .expire: .expire
            case .crash: .crash
            }
        }

        /// The fault applied to the pending write; nil unless this action is one of ``writeFaults``.
        var writeFault: WriteFault? {
            switch self {
            case .loseAnswer: .lostAnswer
            case .loseRequest: .lostRequest
            case .refuse: .refusal
            case .proceed, .hear, .expire, .crash: nil
            }
        }
    }

    /// The actor's name, such as `replicaset` or `scheduler-2`.
    package var actor: String
    package var action: Action

    package init(_ actor: String, _ action: Action) {
        self.actor = actor
        self.action = action
    }

    /// Reads the words after `step`, such as `replicaset hear pods`; nil if they are not a move.
    package init?(words: [String]) {
        guard let actor = words.first, actor.first?.isLetter == true else { return nil }
        switch Array(words.dropFirst()) {
        case []: self.init(actor, .proceed)
        case ["lose"]: self.init(actor, .loseAnswer)
        case ["drop"]: self.init(actor, .loseRequest)
        case ["refuse"]: self.init(actor, .refuse)
        case ["crash"]: self.init(actor, .crash)
        case let rest where rest.count == 2 && rest[0] == "hear":
            self.init(actor, .hear(resource: rest[1]))
        case let rest where rest.count == 2 && rest[0] == "expire":
            self.init(actor, .expire(resource: rest[1]))
        default: return nil
        }
    }

    /// The command that makes this move, such as `step replicaset hear pods`.
    package var description: String {
        switch action {
        case .proceed: "step \(actor)"
        case .loseAnswer: "step \(actor) lose"
        case .loseRequest: "step \(actor) drop"
        case .refuse: "step \(actor) refuse"
        case .expire(let resource): "step \(actor) expire \(resource)"
        case .hear(let resource): "step \(actor) hear \(resource)"
        case .crash: "step \(actor) crash"
        }
    }
}

extension Move.Action {
    /// The actions that an actor can take.
    ///
    /// - Parameter lanes: The lanes that have events, in the order in which their moves are listed.
    static func possible(hasWork: Bool, hasWrite: Bool, lanes: [EventLane]) -> [Self] {
        let heard = lanes.map { Self.hear(resource: $0.resource.resource) }
        let expired = lanes.filter(\.canHideEvent).map {
            Self.expire(resource: $0.resource.resource)
        }
        let all = (hasWork ? [.proceed] : []) + heard + (hasWrite ? writeFaults : []) + expired
        return all.reduce(into: []) { if !$0.contains($1) { $0.append($1) } } + [.crash]
    }
}
