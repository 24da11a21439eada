package import API
import Encoding

/// Decides how much of a request the audit log records. The first matching rule applies.
///
/// Upstream: kubernetes apiserver/pkg/audit/policy/checker.go.
package struct AuditPolicy: Sendable {
    enum Level: String, CaseIterable, Sendable {
        case nothing = "None"
        case metadata = "Metadata"
        case request = "Request"
        case requestResponse = "RequestResponse"
    }

    struct Rule: Sendable {
        let level: Level
        let omittedStages: [Value]
        fileprivate let fields: Value
    }

    private let rules: [Rule]

    /// Reads a Policy of `audit.k8s.io/v1`.
    package init(_ file: Value) throws(Status) {
        guard file["kind"] == "Policy", let entries = file["rules"].array, !entries.isEmpty else {
            throw .badRequest("loaded illegal policy with 0 rules")
        }
        rules = try entries.enumerated().map { index, rule throws(Status) in
            let name = rule["level"].string ?? ""
            guard let level = Level(rawValue: name) else {
                let known = Level.allCases.map { GoText.quoted($0.rawValue) }.joined(
                    separator: ", ")
                throw .badRequest(
                    "rules[\(index)].level: Unsupported value: \(GoText.quoted(name)): supported values: \(known)"
                )
            }
            return Rule(
                level: level, omittedStages: [file, rule].flatMap { $0["omitStages"].array ?? [] },
                fields: rule)
        }
    }

    func rule(for info: RequestInfo, by user: UserInfo) -> Rule? {
        rules.first { Self.matches($0.fields, info, user) }
    }

    private static func matches(_ rule: Value, _ info: RequestInfo, _ user: UserInfo) -> Bool {
        guard admits(rule["users"], [user.username]), admits(rule["userGroups"], user.groups),
            admits(rule["verbs"], [info.verb])
        else { return false }
        if let paths = rule["nonResourceURLs"].array?.compactMap(\.string), !paths.isEmpty {
            return !info.isResourceRequest
                && paths.contains {
                    $0.hasSuffix("*") ? info.path.hasPrefix($0.dropLast()) : $0 == info.path
                }
        }
        let groups = rule["resources"].array ?? []
        if groups.isEmpty, rule["namespaces"] == nil { return true }
        guard info.isResourceRequest, admits(rule["namespaces"], [info.namespace]) else {
            return false
        }
        let names =
            ["*", info.resource + "/*"]
            + (info.subresource.isEmpty
                ? [info.resource]
                : ["\(info.resource)/\(info.subresource)", "*/" + info.subresource])
        return groups.isEmpty
            || groups.contains {
                $0["group"].string ?? "" == info.group && admits($0["resources"], names)
                    && admits($0["resourceNames"], [info.name])
            }
    }

    /// Whether `list` contains any of `words`. An empty list matches everything.
    private static func admits(_ list: Value?, _ words: [String]) -> Bool {
        let list = list.array ?? []
        return list.isEmpty || words.contains { list.contains(.string($0)) }
    }
}
