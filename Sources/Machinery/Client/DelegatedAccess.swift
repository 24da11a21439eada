package import API
import Encoding

/// Who may use a server that leaves the question to the API server: a kubelet's port, a scheduler's.
///
/// ```
///   certificate ── of an authority that we trust ──┐
///   token ─────── TokenReview ─────────────────────┴─▶ user ── SubjectAccessReview ─▶ yes or no
/// ```
/// Upstream: kubernetes apiserver/pkg/server/options/{authentication,authorization}.go.
package struct DelegatedAccess: Sendable {
    package struct User: Hashable, Sendable {
        package var name: String
        package var groups: [String]

        package init(name: String, groups: [String]) { (self.name, self.groups) = (name, groups) }

        /// Whoever says nothing of himself, where that is allowed.
        package static let anonymous = User(
            name: "system:anonymous", groups: ["system:unauthenticated"])
    }
    private let client: KubeClient
    private let holder: @Sendable ([[UInt8]]) -> User?

    /// `holder` tells whose certificate a connection has shown; nil if nobody we trust vouches.
    package init(client: KubeClient, holder: @escaping @Sendable ([[UInt8]]) -> User?) {
        (self.client, self.holder) = (client, holder)
    }

    /// Whether a request says who it is by, rightly or not.
    package static func hasToken(_ request: APIRequest) -> Bool { token(of: request) != nil }

    /// Who a request is by; nil if it does not say, or says what is not true.
    package func user(of request: APIRequest) async -> User? {
        if !request.peer.certificateChain.isEmpty, let user = holder(request.peer.certificateChain)
        {
            return user
        }
        guard let token = Self.token(of: request) else { return nil }
        let review = try? await client.value(
            "POST", "/apis/authentication.k8s.io/v1/tokenreviews",
            body: [
                "apiVersion": "authentication.k8s.io/v1", "kind": "TokenReview",
                "spec": ["token": .string(token)],
            ])
        guard let status = review?["status"], status["authenticated"].bool == true,
            let name = status["user"]["username"].string
        else { return nil }
        return User(name: name, groups: (status["user"]["groups"].array ?? []).compactMap(\.string))
    }

    private static func token(of request: APIRequest) -> String? {
        let words = request.headers["Authorization"]?.split(separator: " ") ?? []
        guard words.count == 2, words[0].lowercased() == "bearer" else { return nil }
        return String(words[1])
    }

    /// `attributes` is what the user wants, as a SubjectAccessReview's spec has it:
    /// `resourceAttributes` or `nonResourceAttributes`.
    package func isAllowed(_ user: User, _ attributes: Value) async -> Bool {
        var spec = attributes
        spec["user"] = .string(user.name)
        spec["groups"] = .array(user.groups.map(Value.string))
        let review = try? await client.value(
            "POST", "/apis/authorization.k8s.io/v1/subjectaccessreviews",
            body: [
                "apiVersion": "authorization.k8s.io/v1", "kind": "SubjectAccessReview",
                "spec": spec,
            ])
        return review?["status"]["allowed"].bool == true
    }
}
