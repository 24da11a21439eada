/// The authenticated user of a request.
package struct UserInfo: Hashable, Sendable {
    /// `kubernetes-admin`, `system:serviceaccount:default:default`, `system:node:server5-node1`.
    package var username: String
    /// A service account's uid; empty for certificates.
    package var uid: String
    package var groups: [String]
    /// Further facts, such as the pod that a token is bound to. The names are in sorted order.
    package var extra: [String: [String]]

    package init(
        username: String, uid: String = "", groups: [String] = [], extra: [String: [String]] = [:]
    ) {
        self.username = username
        self.uid = uid
        self.groups = groups
        self.extra = extra
    }

    /// The user of requests without a certificate or token.
    package static let anonymous = UserInfo(
        username: "system:anonymous", groups: ["system:unauthenticated"])

    /// The API server itself, when it writes objects of its own.
    package static let apiServer = UserInfo(
        username: "system:apiserver", groups: ["system:masters", "system:authenticated"])

    /// The user in the form that reviews and certificate requests use.
    package var value: Value {
        var object = Object()
        object["username"] = .string(username)
        if !uid.isEmpty { object["uid"] = .string(uid) }
        if !groups.isEmpty { object["groups"] = .array(groups.map(Value.string)) }
        if !extra.isEmpty {
            object["extra"] = .object(
                Object(
                    extra.sorted { $0.key < $1.key }
                        .map { ($0.key, .array($0.value.map(Value.string))) }))
        }
        return .object(object)
    }
}
