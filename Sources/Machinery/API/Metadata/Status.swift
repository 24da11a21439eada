/// The API's only error type: the response to a request that failed.
///
/// The messages are upstream's, because learners will see them on real clusters. Constructors for the common errors are
/// in `Status+Makers.swift`.
package struct Status: Error, Hashable, Sendable {
    package var code: Int
    /// Nil for an internal error without a reason.
    package var reason: Reason?
    package var message: String
    package var details: Details?
    /// For an expired `continue` token, a new token to continue the list with; otherwise nil.
    package var continueToken: String?

    package init(
        code: Int, reason: Reason?, message: String, details: Details? = nil,
        continueToken: String? = nil
    ) {
        self.continueToken = continueToken
        self.code = code
        self.reason = reason
        self.message = message
        self.details = details
    }

    /// Upstream: kubernetes apimachinery/pkg/apis/meta/v1/types.go StatusReason.
    package enum Reason: String, Hashable, Sendable {
        case unauthorized = "Unauthorized"
        case forbidden = "Forbidden"
        case notFound = "NotFound"
        case alreadyExists = "AlreadyExists"
        case conflict = "Conflict"
        case gone = "Gone"
        case expired = "Expired"
        case invalid = "Invalid"
        case serverTimeout = "ServerTimeout"
        case timeout = "Timeout"
        case tooManyRequests = "TooManyRequests"
        case badRequest = "BadRequest"
        case methodNotAllowed = "MethodNotAllowed"
        case notAcceptable = "NotAcceptable"
        case requestEntityTooLarge = "RequestEntityTooLarge"
        case unsupportedMediaType = "UnsupportedMediaType"
        case internalError = "InternalError"
        case serviceUnavailable = "ServiceUnavailable"
    }

    package struct Details: Hashable, Sendable {
        package var name: String?
        package var group: String?
        /// The resource name or the kind, whichever upstream uses for this error.
        package var kind: String?
        package var uid: String?
        package var causes: [Cause]
        package var retryAfterSeconds: Int?

        package init(
            name: String? = nil, group: String? = nil, kind: String? = nil, uid: String? = nil,
            causes: [Cause] = [], retryAfterSeconds: Int? = nil
        ) {
            self.name = name
            self.group = group
            self.kind = kind
            self.uid = uid
            self.causes = causes
            self.retryAfterSeconds = retryAfterSeconds
        }
    }

    /// One cause of the error, and the field it concerns.
    package struct Cause: Hashable, Sendable {
        /// `FieldValueRequired`, `FieldValueInvalid`, ...
        package var reason: String
        package var message: String
        /// `spec.containers[0].image`; nil if the cause is not a field.
        package var field: String?

        package init(reason: String, message: String, field: String? = nil) {
            self.reason = reason
            self.message = message
            self.field = field
        }
    }
}
