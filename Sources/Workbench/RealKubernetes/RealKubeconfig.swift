import API
package import Cluster
import Encoding
import Foundation
import Kubectl
import UserFiles

/// One context of a kubeconfig on the learner's machine.
package struct RealKubeconfig: Sendable {
    let context: String
    let server: String
    let isSecure: Bool
    let host: String
    let port: Int
    /// The path prefix before `/api`, as used by a proxy such as Rancher's.
    let prefix: String
    /// The CA certificates in PEM format, or nil to use the system's CAs.
    let authority: [UInt8]?
    let skipsVerification: Bool
    let serverName: String?
    let source: Credentials.Source

    /// Fields that change the server or the identity. They are refused, because ignoring them is unsafe.
    private static let unsupported = [
        "proxy-url", "auth-provider", "username", "password", "as", "as-uid", "as-groups",
        "as-user-extra",
    ]

    /// Reads the context `wanted`, or else the file's current context. Environment variables are ignored.
    ///
    /// - Throws: If an entry is missing or not supported. The message names it.
    package init(path: String, context wanted: String?) throws(ClusterError) {
        let file = try Self.document(at: path)
        func entry(_ kind: String, _ name: String) throws(ClusterError) -> Value {
            let all = file.list(kind + "s")
            guard let found = all.first(where: { $0["name"].string == name }) else {
                let names = all.map { $0.text("name") }.joined(separator: ", ")
                throw ClusterError("\(path) has no \(kind) \(name); it has: \(names)")
            }
            return found[kind] ?? [:]
        }
        context = wanted ?? file.text("current-context")
        guard !context.isEmpty else {
            throw ClusterError("\(path) has no current context; name one with --context")
        }
        let names = try entry("context", context)
        let cluster = try entry("cluster", names.text("cluster"))
        let user = names.text("user").isEmpty ? [:] : try entry("user", names.text("user"))
        if let field = Self.unsupported.first(where: { Self.isSet(cluster[$0] ?? user[$0]) }) {
            throw ClusterError(
                "\(path): `\(field)` is not supported by Kubarium; use a context with a certificate, a token "
                    + "or an exec plugin, or one whose server is the address of `kubectl proxy`")
        }
        // As in kubectl, an address without a scheme means plain HTTP.
        let written = cluster.text("server")
        server = written.contains("://") ? written : "http://" + written
        guard let url = URLComponents(string: server), ["https", "http"].contains(url.scheme),
            let name = url.host, !name.isEmpty, url.user == nil,
            (1...65_535).contains(url.port ?? 1)
        else {
            throw ClusterError(
                "\(path): the server of \(context) is no URL such as https://host:6443")
        }
        isSecure = url.scheme == "https"
        host = name.filter { $0 != "[" && $0 != "]" }
        port = url.port ?? (isSecure ? 443 : 80)
        prefix = String(url.percentEncodedPath.dropLast(url.path.hasSuffix("/") ? 1 : 0))
        let folder = URL(fileURLWithPath: path).deletingLastPathComponent()
        authority = try Self.contents("certificate-authority", of: cluster, in: folder)
        skipsVerification = cluster["insecure-skip-tls-verify"] == true
        guard !isSecure || authority == nil || !skipsVerification else {
            throw ClusterError(
                "\(path): specifying a root certificates file with the insecure flag is not allowed"
            )
        }
        serverName = Self.text("tls-server-name", of: cluster)
        // Like kubectl, send no credentials over plain HTTP, and run no plugin to get them.
        source = try Self.source(
            of: isSecure ? user : [:], for: Self.pluginInfo(cluster, authority: authority),
            in: folder)
    }

    private static func source(of user: Value, for cluster: Value, in folder: URL)
        throws(ClusterError)
        -> Credentials.Source
    {
        var plugin: ExecPlugin?
        if let exec = user["exec"], !exec.isNull {
            plugin = try ExecPlugin(exec, cluster: cluster, in: folder)
        }
        return Credentials.Source(
            certificate: try contents("client-certificate", of: user, in: folder),
            key: try contents("client-key", of: user, in: folder), token: text("token", of: user),
            tokenFile: text("tokenFile", of: user).map {
                URL(fileURLWithPath: $0, relativeTo: folder).path
            },
            plugin: plugin)
    }

    /// The cluster data for a plugin with `provideClusterInfo`. Upstream: client-go rest/exec.go `ConfigToExecCluster`.
    private static func pluginInfo(_ cluster: Value, authority: [UInt8]?) -> Value {
        var info: Value = [:]
        for field in [
            "server", "tls-server-name", "insecure-skip-tls-verify", "disable-compression",
        ]
        where isSet(cluster[field]) && cluster[field] != false {
            info[field] = cluster[field]
        }
        info["certificate-authority-data"] = authority.map { .string(Base64.encode($0)) }
        let own = cluster.list("extensions").first {
            $0.text("name") == "client.authentication.k8s.io/exec"
        }
        info["config"] = own?["extension"] ?? .null
        return info
    }

    /// An empty field counts as absent.
    private static func isSet(_ field: Value?) -> Bool {
        guard let field else { return false }
        return !field.isNull && field.string?.isEmpty != true && field.array?.isEmpty != true
            && field.object?.names.isEmpty != true
    }

    private static func text(_ field: String, of entry: Value) -> String? {
        isSet(entry[field]) ? entry[field].string : nil
    }

    private static func document(at path: String) throws(ClusterError) -> Value {
        let text = try Self.text(at: path)
        // Do not show the parser's error message, because it may quote a key.
        guard let file = try? KubeconfigDocument(parsing: text).written,
            file["contexts"].array != nil
        else {
            throw ClusterError(
                "\(path) is no kubeconfig with a context; check it with: kubectl config view --kubeconfig \(path)"
            )
        }
        return file
    }

    static func text(at path: String) throws(ClusterError) -> String {
        let bytes = try read(path)
        do { return try TextFile.text(bytes, named: path) } catch {
            throw ClusterError(error.description)
        }
    }

    /// Returns the content of `FIELD-data`, or else the content of the file that `FIELD` names.
    private static func contents(_ field: String, of entry: Value, in folder: URL)
        throws(ClusterError) -> [UInt8]?
    {
        if let text = entry[field + "-data"].string, !text.isEmpty { return Base64.decode(text) }
        guard let name = entry[field].string, !name.isEmpty else { return nil }
        return try read(URL(fileURLWithPath: name, relativeTo: folder).path)
    }

    static func read(_ path: String) throws(ClusterError) -> [UInt8] {
        do { return try RealFile(path).read() } catch {
            throw ClusterError("cannot read \(path): \(error)")
        }
    }
}
