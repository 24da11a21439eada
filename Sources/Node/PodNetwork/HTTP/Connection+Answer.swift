import Encoding
import Simulation

extension Connection {
    /// Runs `body`, in which a server answers `request`, and attributes the work to the sender. If a typed command sent
    /// the request, the work is an effect of that command. If a `Routine` sent it, the work belongs to the current
    /// pass, and an answer without `isRepeatable` is treated as a change. If a lab's state check sent it, the work and
    /// any forwarded requests belong to the check.
    package func answer<Answer>(
        _ request: HTTPRequest, status: (Answer) -> Int, isRepeatable: (Answer) -> Bool,
        _ body: () async -> Answer
    ) async -> Answer {
        if let quietPeek {
            return await Peek.$current.withValue(quietPeek) {
                await Peek.$isQuiet.withValue(true) { await body() }
            }
        }
        if let pass {
            let answer = await pass.adopting(body)
            if !isRepeatable(answer) { simulation.noteChange() }
            return answer
        }
        guard let passage else { return await body() }
        return await passage.answering(body) { answer in
            var effect = Effect.WebRequest()
            effect.method = request.method
            effect.target = request.target
            effect.host = request.host.lowercased()
            effect.isSecure = tlsSession != nil
            effect.headers = request.headers.fields.map { name, value in
                "\(name.lowercased()):\(value)"
            }
            effect.body = String(decoding: request.body.prefix(Effect.keptBody), as: UTF8.self)
            effect.status = status(answer)
            return effect
        }
    }
}
