/// An error from etcd.
package enum EtcdError: Error, Hashable, Sendable, CustomStringConvertible {
    // Keys and revisions.
    case emptyKey
    case keyNotFound
    case valueProvided
    case leaseProvided
    case tooManyOperations
    case duplicateKey
    case invalidSortOption
    /// The revision asked for has been compacted away; `compactRevision` is the oldest one left.
    case compacted(compactRevision: Int64)
    case futureRevision
    case requestTooLarge

    // Leases.
    case leaseNotFound
    case leaseExists
    case leaseTooLong

    // Members.
    case memberExists
    case peerURLExists
    case notEnoughStartedMembers
    case unhealthyCluster
    case badMemberURLs
    case memberNotFound
    case memberNotLearner
    case learnerNotReady
    case tooManyLearners
    case notSupportedForLearner
    case badLeaderTransferee

    // Users and roles.
    case rootUserNotFound
    case rootRoleNotGranted
    case userExists
    case userEmpty
    case userNotFound
    case roleExists
    case roleNotFound
    case roleEmpty
    case authFailed
    case permissionDenied
    case roleNotGranted
    case permissionNotGranted
    case authNotEnabled
    case invalidAuthToken
    case invalidAuthManagement
    case oldAuthRevision

    // The state of the cluster.
    case noSpace
    case corrupt
    /// The member that served the request has no leader, or has just died.
    case unavailable
    case notLeader
    case leaderChanged
    case stopped
    /// The server timed out because it had no quorum.
    case requestTimedOut
    case tooManyRequests
    case notCapable

    // Errors that the client generates.
    /// No response arrived in time, because there is no quorum or the member is down.
    case timeout
    case cancelled
    /// No server answers at etcd's address. The text is gRPC's error message.
    case unreachable(String)
    /// The disk rejected an operation or is damaged. The text names the file and the reason.
    case disk(String)
    /// An unrecognized error from a real etcd.
    case other(GRPCCode, String)

    /// The message that etcd uses for this error.
    package var description: String {
        switch self {
        case .compacted: EtcdError.compactedText
        case .unreachable(let why), .disk(let why), .other(_, let why): why
        default: EtcdError.known[self]?.text ?? ""
        }
    }

    /// The gRPC status code of the error.
    package var grpcCode: GRPCCode {
        switch self {
        case .compacted: .outOfRange
        case .unreachable: .unavailable
        case .disk: .unknown
        case .other(let code, _): code
        default: EtcdError.known[self]?.code ?? .unknown
        }
    }

    /// Creates the error from a gRPC status code and message.
    ///
    /// The message for a compacted range does not include `compactRevision`, so that value is set to 0.
    package init(_ code: GRPCCode, _ message: String) {
        if message == EtcdError.compactedText {
            self = .compacted(compactRevision: 0)
        } else {
            self = EtcdError.byText[message] ?? .other(code, message)
        }
    }
}

/// The codes of gRPC, with their numbers on the wire.
package enum GRPCCode: Int, Sendable {
    case ok, cancelled, unknown, invalidArgument, deadlineExceeded, notFound, alreadyExists
    case permissionDenied, resourceExhausted, failedPrecondition, aborted, outOfRange
    case unimplemented, internalError, unavailable, dataLoss, unauthenticated

    /// The code's name, as Go's gRPC library prints it.
    package var name: String {
        switch self {
        case .ok: "OK"
        case .cancelled: "Canceled"
        case .unknown: "Unknown"
        case .invalidArgument: "InvalidArgument"
        case .deadlineExceeded: "DeadlineExceeded"
        case .notFound: "NotFound"
        case .alreadyExists: "AlreadyExists"
        case .permissionDenied: "PermissionDenied"
        case .resourceExhausted: "ResourceExhausted"
        case .failedPrecondition: "FailedPrecondition"
        case .aborted: "Aborted"
        case .outOfRange: "OutOfRange"
        case .unimplemented: "Unimplemented"
        case .internalError: "Internal"
        case .unavailable: "Unavailable"
        case .dataLoss: "DataLoss"
        case .unauthenticated: "Unauthenticated"
        }
    }
}
