import API
import Encoding

/// Handles the `Impersonate-*` headers, with which an authorized user acts as another user.
///
/// A user can be authorized in two ways. The older way needs the verb `impersonate` on each impersonated attribute:
/// user, groups, uid and extra. The newer, narrower way needs two permissions: a verb such as `impersonate:user-info`
/// (the mode) on the user, and a verb such as `impersonate-on:user-info:list` (the mode and the action) on the
/// requested resource.
///
/// Upstream: kubernetes apiserver/pkg/endpoints/filters/impersonation.
///
/// Differs: the constrained impersonation mode `associated-node` is missing.
struct Impersonation: Sendable {
    let authorizer: any Authorizer

    private static let group = "authentication.k8s.io"
    private static let extraPrefix = "impersonate-extra-"

    /// The user to impersonate; nil if the request names none.
    ///
    /// - Throws: 403 if the impersonation is not authorized.
    func user(_ context: RequestContext) async throws(Status) -> UserInfo? {
        let headers = context.request.headers
        guard Self.mayBeAsked(headers), let wish = Self.wish(headers) else { return nil }
        if await mayTakeOnAll(wish, context.user) { return Self.completed(wish) }
        try await checkConstrained(wish, context)
        return Self.completed(wish)
    }

    // MARK: - The headers

    /// Whether any header name begins with the letter I. This fast check rules out nearly all requests.
    private static func mayBeAsked(_ headers: HTTPHeaders) -> Bool {
        headers.fields.contains { ($0.name.utf8.first ?? 0) | 0x20 == UInt8(ascii: "i") }
    }

    /// The user specified in the impersonation headers; nil if the headers specify no user.
    private static func wish(_ headers: HTTPHeaders) -> UserInfo? {
        let wish = parts(headers)
        return wish.username.isEmpty ? nil : wish
    }

    private static func parts(_ headers: HTTPHeaders) -> UserInfo {
        var extra: [String: [String]] = [:]
        for field in headers.fields where field.name.lowercased().hasPrefix(extraPrefix) {
            let key = String(field.name.lowercased().dropFirst(extraPrefix.count))
            extra[URLQuery.decode(key) ?? key, default: []].append(field.value)
        }
        return UserInfo(
            username: headers["Impersonate-User"] ?? "", uid: headers["Impersonate-Uid"] ?? "",
            groups: headers.all("Impersonate-Group"), extra: extra)
    }

    /// The error message if the headers specify groups, a uid or extra fields but no user; otherwise nil. The message
    /// shows each of those values in Go's format for an ObjectReference.
    static func problem(_ headers: HTTPHeaders) -> String? {
        guard mayBeAsked(headers) else { return nil }
        let parts = parts(headers)
        guard parts.username.isEmpty else { return nil }
        var asked = parts.groups.map { "{Group  \($0)    }" }
        for (key, values) in parts.extra.sorted(by: { $0.key < $1.key }) {
            asked += values.map { "{UserExtra  \($0)  \(group)/v1  \(key)}" }
        }
        if !parts.uid.isEmpty { asked.append("{UID  \(parts.uid)  \(group)/v1  }") }
        if asked.isEmpty { return nil }
        return "requested [\(asked.joined(separator: " "))] without impersonating a user"
    }

    /// The user with its implied groups added.
    private static func completed(_ wish: UserInfo) -> UserInfo {
        var user = wish
        if let account = serviceAccount(user.username), user.groups.isEmpty {
            user.groups = ["system:serviceaccounts", "system:serviceaccounts:\(account.namespace)"]
        }
        if user.username == UserInfo.anonymous.username {
            if !user.groups.contains("system:unauthenticated") {
                user.groups.append("system:unauthenticated")
            }
        } else if !user.groups.contains("system:authenticated") {
            user.groups.append("system:authenticated")
        }
        return user
    }

    /// Extracts the namespace and the name from `system:serviceaccount:NAMESPACE:NAME`.
    static func serviceAccount(_ username: String) -> (namespace: String, name: String)? {
        let parts = username.split(separator: ":", omittingEmptySubsequences: false)
        guard parts.count == 4, parts[0] == "system", parts[1] == "serviceaccount" else {
            return nil
        }
        return (String(parts[2]), String(parts[3]))
    }

    // MARK: - The rights

    private func mayTakeOnAll(_ wish: UserInfo, _ user: UserInfo) async -> Bool {
        for question in Self.questions(wish, verb: "impersonate", user: user) {
            guard authorizer.decide(question).isAllowed else { return false }
        }
        return true
    }

    /// One authorization check for each attribute that `user` wants to impersonate.
    private static func questions(
        _ wish: UserInfo, verb: String, user: UserInfo, isConstrained: Bool = false
    ) -> [AccessRequest] {
        func about(
            _ resource: String, _ name: String, group: String, namespace: String = "",
            subresource: String = ""
        ) -> AccessRequest {
            AccessRequest(
                user: user, verb: verb, group: group, version: "v1", resource: resource,
                subresource: subresource, namespace: namespace, name: name)
        }
        let core = isConstrained ? group : ""
        var questions: [AccessRequest] = []
        if let account = serviceAccount(wish.username) {
            questions.append(
                about(
                    "serviceaccounts", account.name, group: core, namespace: account.namespace))
        } else if isConstrained, let node = nodeName(wish) {
            questions.append(about("nodes", node, group: core))
        } else {
            questions.append(about("users", wish.username, group: core))
        }
        questions += wish.groups.map { about("groups", $0, group: core) }
        if !wish.uid.isEmpty { questions.append(about("uids", wish.uid, group: group)) }
        for (key, values) in wish.extra.sorted(by: { $0.key < $1.key }) {
            questions += values.map {
                about("userextras", $0, group: group, subresource: key)
            }
        }
        return questions
    }

    private static func nodeName(_ wish: UserInfo) -> String? {
        let prefix = "system:node:"
        guard wish.username.hasPrefix(prefix) else { return nil }
        return String(wish.username.dropFirst(prefix.count))
    }

    private func checkConstrained(
        _ wish: UserInfo, _ context: RequestContext
    ) async throws(Status) {
        let mode: String
        if Self.serviceAccount(wish.username) != nil {
            mode = "serviceaccount"
        } else if Self.nodeName(wish) != nil {
            mode = "arbitrary-node"
        } else {
            mode = "user-info"
        }
        var info = context.info
        info.verb = "impersonate-on:\(mode):\(info.verb)"
        let decision = authorizer.decide(AccessRequest(user: context.user, info: info))
        guard decision.isAllowed else {
            throw .forbidden(info, user: context.user.username, why: decision.reason)
        }
        let questions = Self.questions(
            wish, verb: "impersonate:\(mode)", user: context.user, isConstrained: true)
        for question in questions {
            let decision = authorizer.decide(question)
            guard !decision.isAllowed else { continue }
            var about = RequestInfo(method: "GET", path: "/")
            about.isResourceRequest = true
            about.verb = question.verb
            about.group = question.group
            about.resource = question.resource
            about.subresource = question.subresource
            about.namespace = question.namespace
            about.name = question.name
            throw .forbidden(about, user: context.user.username, why: decision.reason)
        }
    }
}
