package import API
package import PodNetwork
import Simulation

/// An HAProxy port for simulated components, which send whole messages instead of bytes.
package final class Frontend: Sendable {
    let backend: Backend?
    private let isHTTP: Bool
    private let closed: Confined<Bool>

    init(_ backend: Backend?, isHTTP: Bool, _ simulation: Simulation) {
        self.backend = backend
        self.isHTTP = isHTTP
        closed = Confined(simulation, false)
    }

    package var isOpen: Bool { !closed.value }

    package var isPassing: Bool { !isHTTP && backend?.hasServer == true }

    func close() { closed.value = true }

    /// The route from HAProxy to an API server.
    package func route(keeping kept: PodNetwork.Endpoint?) async throws(TransportError)
        -> SimulatedNetwork.Route
    {
        if isHTTP { throw .unreachable("http: server gave HTTP response to HTTPS client") }
        guard let route = await backend?.route(keeping: kept) else {
            throw Task.isCancelled ? .cancelled : .unreachable("EOF")
        }
        return route
    }
}
