import API
import Encoding

/// An APIService that delegates its group and version to another server.
struct RemoteAPIService: Hashable, Sendable {
    /// The name of the object: `v1alpha1.wardle.example.com`.
    let name: String
    let groupVersion: GroupVersion
    let namespace: String
    let service: String
    let port: Int
    /// The PEM certificates of the CAs that verify the server's certificate; nil to skip
    /// verification.
    let authorities: String?
    let isAvailable: Bool

    /// Returns nil if this server serves the group itself.
    init?(_ value: Value) {
        let spec = value["spec"]
        guard let target = spec["service"] else { return nil }
        name = value["metadata"]["name"].string ?? ""
        groupVersion = GroupVersion(
            group: spec["group"].string ?? "", version: spec["version"].string ?? "")
        namespace = target["namespace"].string ?? ""
        service = target["name"].string ?? ""
        port = target["port"].int ?? 443
        let bundle = spec["caBundle"].string.flatMap { Base64.decode($0) } ?? []
        authorities =
            spec["insecureSkipTLSVerify"].bool == true
            ? nil : String(decoding: bundle, as: UTF8.self)
        isAvailable = (value["status"]["conditions"].array ?? []).contains {
            $0["type"].string == "Available" && $0["status"].string == "True"
        }
    }

    /// The path prefix that is forwarded to the other server.
    var path: String { "/apis/\(groupVersion)" }
    /// The host name that the other server's certificate must be valid for.
    var serverName: String { "\(service).\(namespace).svc" }
}
