import Etcd
import GRPCCore

/// Converts etcd's errors to their gRPC form, which is a status code and etcd's message.
extension RPCError {
    init(_ error: EtcdError) {
        let code = Status.Code(rawValue: error.grpcCode.rawValue).flatMap(RPCError.Code.init)
        self.init(code: code ?? .unknown, message: error.description)
    }
}

extension EtcdError {
    /// Converts an RPC error to the matching etcd error, or else to a gRPC error worded as in Go's client.
    init(_ error: any Error) {
        switch error {
        case let error as EtcdError: self = error
        case is CancellationError: self = .cancelled
        case let error as RPCError:
            let code = GRPCCode(rawValue: error.code.rawValue) ?? .unknown
            switch code {
            case .deadlineExceeded: self = .timeout
            case .cancelled where !error.message.hasPrefix("etcdserver"): self = .cancelled
            case .unavailable where !error.message.hasPrefix("etcdserver"):
                self = .unreachable(
                    "rpc error: code = Unavailable desc = error reading from server: EOF")
            default: self = EtcdError(code, error.message)
            }
        case let error as RuntimeError where error.code == .clientIsStopped:
            self = .unreachable("the connection was closed")
        default: self = .other(.unknown, "\(error)")
        }
    }

    /// Whether the error is a timeout or unavailability, so that a retry or another member may succeed.
    ///
    /// Upstream: etcd client/v3/retry.go `isSafeRetryImmutableRPC`.
    var isOfTheConnection: Bool { self == .timeout || grpcCode == .unavailable }
}
