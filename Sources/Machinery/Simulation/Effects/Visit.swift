/// A batch of requests from an outside client. The `History` and goals treat it like a typed
/// command.
package struct Visit: Sendable {
    /// The host name that is recorded for a visit.
    package static let host = "outside"

    /// The visit's id in the `History`.
    package let id: Int
    private let work: TypedWork

    /// Begins a visit of the client that calls itself `userAgent`.
    package init(by userAgent: String, to simulation: Simulation) {
        id = simulation.history.append(.visit(userAgent), because: nil, at: simulation.now)
        work = TypedWork(
            visit: id, by: Self.program(userAgent), log: simulation.effects, trail: simulation.trail
        )
    }

    /// Runs `body` as a part of the visit.
    package func run(_ body: () async -> Void) async {
        await TypedWork.$current.withValue(work) {
            await Cause.$current.withValue(.command(id)) { await body() }
        }
    }

    /// Extracts the program from a user agent: `kubectl` from `kubectl/v1.36.4 (linux/amd64)`. A generated library puts
    /// its language last, as in `OpenAPI-Generator/37.0.0/python`.
    private static func program(_ userAgent: String) -> String {
        let parts = userAgent.prefix { $0 != " " }.lowercased().split(separator: "/")
        return String((parts.first == "openapi-generator" ? parts.last : parts.first) ?? "client")
    }
}
