package import API

/// What can go wrong with one write of an actor.
package enum WriteFault: Hashable, Sendable, CaseIterable {
    /// The API server gets the write, but the actor gets a timeout instead of the answer.
    case lostAnswer
    /// The API server never gets the write, and the actor gets the same timeout.
    case lostRequest
    /// The API server is overloaded, and refuses the write.
    case refusal

    /// Whether the API server handles the write as usual.
    package var isHandled: Bool { self == .lostAnswer }

    /// The error that the actor gets.
    package var status: Status {
        self == .refusal
            ? Status(
                code: 429, reason: .tooManyRequests,
                message: "Too many requests, please try again later.")
            : Status(code: 504, reason: .timeout, message: "no answer from the API server")
    }
}
