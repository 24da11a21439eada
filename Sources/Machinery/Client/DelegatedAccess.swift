package import API
import Encoding

/// Authentication and authorization for servers that delegate both to the API server, such as the
/// kubelet and the scheduler.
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

        package init(name: String, groups: [String]) {
            self.name = name
            self.groups = groups
        }

        /// The user for a request without credentials, if the server allows such requests.
        package static let anonymous = User(
            name: "system:anonymous", groups: ["system:unauthenticated"])
    }
    private let client: KubeClient
    private let holder: @Sendable ([[UInt8]]) -> User?

    /// `holder` returns the user of a client certificate; nil if no trusted authority signed it.
    package init(client: KubeClient, holder: @escaping @Sendable ([[UInt8]]) -> User?) {
        self.client = client
        self.holder = holder
    }

    /// Whether a request carries a bearer token, valid or not.
    package static func hasToken(_ request: APIRequest) -> Bool { token(of: request) != nil }

    /// The authenticated user; nil without valid credentials.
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
        let words = request.headers["Authorization"]?.parts(between: " ", omittingEmpty: true) ?? []
        guard words.count == 2, words[0].lowercased() == "bearer" else { return nil }
        return words[1]
    }

    /// Asks the API server whether `user` is authorized. `attributes` holds the
    /// `resourceAttributes` or `nonResourceAttributes` of a SubjectAccessReview.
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
