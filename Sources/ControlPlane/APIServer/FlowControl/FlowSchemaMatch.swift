import API

/// Matches a request's user and action against the rules of a FlowSchema.
///
/// Upstream: kubernetes apiserver/pkg/util/flowcontrol/rule.go matchesFlowSchema.
struct FlowSchemaMatch {
    let user: UserInfo
    let info: RequestInfo

    /// Sorts by precedence, then by name. A request belongs to the first schema that matches.
    static func sorted(_ schemas: [Value]) -> [Value] { schemas.sorted { order($0) < order($1) } }

    private static func order(_ schema: Value) -> (Int, String) {
        (
            schema["spec"]["matchingPrecedence"].int ?? 0,
            schema["metadata"]["name"].string ?? ""
        )
    }

    func matches(_ schema: Value) -> Bool {
        (schema["spec"]["rules"].array ?? []).contains { rule in
            (rule["subjects"].array ?? []).contains(where: isMeant)
                && (info.isResourceRequest
                    ? (rule["resourceRules"].array ?? []).contains(where: isAboutResource)
                    : (rule["nonResourceRules"].array ?? []).contains(where: isAboutPath))
        }
    }

    private func isMeant(_ subject: Value) -> Bool {
        switch subject["kind"].string {
        case "User":
            let name = subject["user"]["name"].string
            return name == "*" || name == user.username
        case "Group":
            let name = subject["group"]["name"].string ?? ""
            return name == "*" || user.groups.contains(name)
        case "ServiceAccount":
            let account = subject["serviceAccount"]
            let home = "system:serviceaccount:\(account["namespace"].string ?? ""):"
            let name = account["name"].string ?? ""
            return name == "*" ? user.username.hasPrefix(home) : user.username == home + name
        default: return false
        }
    }

    private func isAboutResource(_ rule: Value) -> Bool {
        let place =
            info.namespace.isEmpty
            ? rule["clusterScope"] == true : Self.lists(rule["namespaces"], info.namespace)
        let resource =
            info.subresource.isEmpty ? info.resource : "\(info.resource)/\(info.subresource)"
        return place && Self.lists(rule["verbs"], info.verb)
            && Self.lists(rule["apiGroups"], info.group) && Self.lists(rule["resources"], resource)
    }

    private func isAboutPath(_ rule: Value) -> Bool {
        let paths = rule["nonResourceURLs"].array?.compactMap(\.string) ?? []
        return Self.lists(rule["verbs"], info.verb)
            && paths.contains { path in
                path == info.path || path.hasSuffix("*") && info.path.hasPrefix(path.dropLast())
            }
    }

    private static func lists(_ names: Value?, _ name: String) -> Bool {
        (names.array ?? []).contains { $0.string == "*" || $0.string == name }
    }
}
