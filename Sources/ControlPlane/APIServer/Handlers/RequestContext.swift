package import API
import Encoding
package import Kinds
package import Simulation

extension RequestInfo {
    /// Whether the response is a long-running stream, such as `log` or `exec`.
    var isStream: Bool {
        !subresource.isEmpty
            && ["attach", "exec", "log", "portforward", "proxy"].contains(subresource)
    }
}

/// What the stages of the pipeline have found out about one request so far.
///
/// ```
///   authentication ─▶ authorization ─▶ admission ─▶ validation ─▶ storage
///        user            decision          (inside the registry's verbs)
/// ```
package struct RequestContext: Sendable {
    /// This is a class, so that copying the context does not copy each field of the request.
    private final class Received: Sendable {
        let request: APIRequest
        let info: RequestInfo

        init(_ request: APIRequest) {
            self.request = request
            info = RequestInfo(request)
        }
    }

    private let fixed: Received
    package var request: APIRequest { _read { yield fixed.request } }
    package var info: RequestInfo { _read { yield fixed.info } }
    package let received: SimulatedInstant
    package var user = UserInfo.anonymous
    /// The authenticated user who is impersonating `user`; nil without impersonation.
    var impersonator: UserInfo?
    var decision: AccessDecision?
    /// Whether flow control has rejected the request.
    var hasNoSeat = false
    /// Records the decision of each stage; nil if the request is not traced.
    package var trace: RequestTrace?
    package let warnings: WarningRecorder
    /// Nil if the server writes no audit log.
    var audit: AuditAnnotations?

    package init(_ request: APIRequest, _ simulation: Simulation) {
        fixed = Received(request)
        received = simulation.now
        warnings = WarningRecorder(simulation)
    }

    package func record(_ stage: String, _ decision: @autoclosure () -> String) {
        trace?.record(stage, decision())
    }

    /// Notes the user in the trace: `alice (groups: dev, system:authenticated)`.
    func recordUser(_ stage: String) {
        trace?.recordLazily { [name = user.username, groups = user.groups] in
            RequestTrace.Step(
                stage: stage, text: "\(name) (groups: \(groups.joined(separator: ", ")))")
        }
    }

    package var userAgent: String { request.headers["User-Agent"] ?? "" }

    /// The user agent up to its first space, such as `kubectl/v1.36.4`.
    package var agentName: String { String(Substring(userAgent.utf8.prefix { $0 != 0x20 })) }

    /// The client's name in `managedFields`: the `fieldManager` parameter, or else the user agent
    /// up to the slash.
    package var fieldManager: String {
        if let manager = request.parameter("fieldManager"), !manager.isEmpty { return manager }
        let agent = userAgent.withBytes { bytes in
            String(
                decoding: UnsafeBufferPointer(rebasing: bytes.prefix { $0 != UInt8(ascii: "/") }),
                as: UTF8.self)
        }
        return agent.isEmpty
            ? "unknown" : agent.utf8.count > 128 ? String(agent.prefix(128)) : agent
    }

    /// Validates `timeout`, which long-running requests such as watches ignore.
    ///
    /// - Throws: 400 if it is not a duration.
    ///
    /// Upstream: kubernetes apiserver/pkg/endpoints/filters/request_deadline.go.
    func checkTimeout() throws(Status) {
        guard info.verb != "watch", !info.isStream,
            let text = request.parameter("timeout"), GoDuration.parse(text) == nil
        else { return }
        throw .badRequest(
            "invalid timeout specified in the request URL - "
                + "time: invalid duration \(GoText.quoted(text))")
    }
}
