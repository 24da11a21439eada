import API
import Etcd

extension Status {
    /// Converts an etcd error to the error that the client sees.
    ///
    /// Upstream: kubernetes apiserver/pkg/storage/errors, apiserver/pkg/endpoints/handlers/responsewriters/status.go.
    init(_ error: EtcdError) {
        switch error {
        case .timeout:
            self.init(
                code: 504, reason: .timeout,
                message:
                    "Timeout: request did not complete within requested timeout - context deadline exceeded"
            )
        default:
            self.init(code: 500, reason: nil, message: error.description)
        }
    }

    /// The error for a list at an exact version that is no longer available.
    static let listTooOld = Status(
        code: 410, reason: .expired,
        message: "The resourceVersion for the provided list is too old.")
}
