/// The outcome of one request of `traffic`.
package enum TrafficOutcome: Hashable, Sendable {
    case answered(by: Backend)
    case failed(Cause)

    /// A pod behind the Service.
    package struct Backend: Hashable, Sendable {
        package let pod: String
        /// The image of the container that has the port.
        package let version: String
    }

    /// Why a request has failed. Labs refer to a cause by its raw value.
    package enum Cause: String, Sendable, CaseIterable, Codable {
        /// The Service has no endpoint, so the node's rules refuse the connection.
        case noReadyPod
        /// The pod counts as ready, but no program in it listens.
        case notListening
        /// The rule leads to a pod that is being deleted, and whose server has exited.
        case podEnded
        /// The rule leads to a pod on a machine that is off or cut off.
        case nodeDown
        /// The rule leads to a pod whose container has exited, although the pod stays.
        case containerEnded
        /// The pod listens only on other ports or addresses.
        case wrongPort
        /// The server has answered with a status of 400 or more.
        case httpError
        /// The server has accepted the connection, but has sent no HTTP response in time.
        case noResponse
        /// A NetworkPolicy drops the request.
        case networkPolicy
        /// The Service has been deleted.
        case noService
        /// The sender's machine has no rule for the Service's address.
        case noRule
        /// Something else has stopped the packet, such as a missing route.
        case network
    }

    /// Nil if the request was answered.
    package var cause: Cause? { if case .failed(let cause) = self { cause } else { nil } }
}
