/// Requests that a client outside sends in one go. They are to the `History` and to goals what a typed
/// command is.
package struct Visit: Sendable {
    /// What stands in the place of the machine on which a typed command runs.
    package static let host = "outside"

    /// Its id in the `History`.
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

    /// `kubectl` of `kubectl/v1.36.4 (linux/amd64)`. A generated library names its language last:
    /// `OpenAPI-Generator/37.0.0/python`.
    private static func program(_ userAgent: String) -> String {
        let parts = userAgent.prefix { $0 != " " }.lowercased().split(separator: "/")
        return String((parts.first == "openapi-generator" ? parts.last : parts.first) ?? "client")
    }
}
