import API
import Cluster
import Encoding
import Foundation
import Kubeadm
import Kubectl
import PKI
import UserFiles

/// The kubeconfig file to which `serve` or a session adds its cluster. All other content is preserved.
///
/// ```
///   file                                 names of cluster, user and context
///   new, or without these names          kubernetes   kubernetes-admin   kubernetes-admin@kubernetes
///   has them, for this address           the same: replaced
///   has them, for another cluster        kubarium-6443, with the port, for all three
/// ```
/// A cluster on a random port has a new address at each start, so it also replaces Kubarium's last entry if nothing
/// listens at that entry's address. A session's bridge follows this rule too, under the name `kubarium`.
///
/// The previous current context is saved in an extension of the new context, so that `withdraw` can
/// restore it, even in a later run.
///
/// Upstream: kind merges in the same way; kubectl and kind both lock with `FILE.lock`.
struct KubeconfigFile {
    /// The kubeconfig data for a served cluster.
    struct Entry {
        var port: Int
        /// False if the system chose the port.
        var hasFixedPort: Bool
        var authority: SocketAuthority
        var admin: Identity
        /// Whether the credentials are valid only for this run.
        var isOfSession = false
    }
    private struct Names {
        var cluster = "kubernetes"
        var user = "kubernetes-admin"
        var context = "kubernetes-admin@kubernetes"

        static let ofSession = Names(cluster: "kubarium", user: "kubarium", context: "kubarium")

        static func ofPort(_ port: Int) -> Names {
            let name = "kubarium-\(port)"
            return Names(cluster: name, user: name, context: name)
        }
    }
    let path: String

    /// - Throws: If `path` exists and is not a kubeconfig.
    func check() throws(GatewayError) {
        let lock = try FileLock(path)
        defer { lock.release() }
        _ = try read()
    }

    /// The name of a served cluster's context, unless the file already uses this name for another cluster.
    static let usualContext = Names().context

    /// Adds or replaces the cluster and makes its context current. Returns the context's name if it
    /// is not `usualContext`. Fields that the user has set in an earlier entry are kept.
    ///
    /// - Throws: If the file is not a kubeconfig or cannot be written; the file stays unchanged.
    func add(_ entry: Entry) throws(GatewayError) -> String? {
        let lock = try FileLock(path)
        defer { lock.release() }
        let old = try read()
        let names = Self.names(for: entry, in: old ?? [:])
        var text = KubeconfigText(
            server: Self.address(entry.port), authorityPEM: entry.authority.certificatePEM,
            user: names.user, identity: entry.admin)
        text.cluster = names.cluster
        text.context = names.context
        var yaml = text.yaml
        if let old { yaml = YAMLWriter.write(try merge(yaml, into: old), sortedKeys: false) }
        try PrivateFile.write(yaml, to: path, what: "the kubeconfig")
        return names.context == Self.usualContext ? nil : names.context
    }

    /// Makes the earlier context the current one again, unless the user has chosen another meanwhile.
    ///
    /// If `isDead` is true, also removes the entries of `context`. The entries are kept if the user has set a field in
    /// them, or if other entries refer to them.
    func withdraw(_ context: String, isDead: Bool) throws(GatewayError) {
        let lock = try FileLock(path)
        defer { lock.release() }
        guard let old = try read() else { return }
        var file = KubeconfigEntries(old)
        file.withdraw(context, isDead: isDead)
        guard file.value != old else { return }
        try PrivateFile.write(
            YAMLWriter.write(file.value, sortedKeys: false), to: path, what: "the kubeconfig")
    }

    /// Calls `withdraw`, and prints a warning if it fails. Use it when the process is exiting.
    func withdrawOrWarn(_ context: String, isDead: Bool) {
        do { try withdraw(context, isDead: isDead) } catch {
            let text =
                "kubarium: \(error); choose your context again with: kubectl config use-context\n"
            try? FileHandle.standardError.write(contentsOf: Data(text.utf8))
        }
    }

    private static func address(_ port: Int) -> String { "https://127.0.0.1:\(port)" }

    // MARK: - The file

    /// Returns the file's content, or nil if the file is missing or empty.
    private func read() throws(GatewayError) -> Value? {
        // A special file, such as /dev/stdout, is only written, never read.
        guard PrivateFile.isRegular(path) else { return nil }
        let bytes: [UInt8]
        do { bytes = try RealFile(path).read() } catch {
            throw GatewayError("cannot read the kubeconfig \(path): \(error)")
        }
        guard let text = TextFile.decode(bytes) else {
            throw GatewayError(UnreadableText(bytes, named: path).description)
        }
        let document: KubeconfigDocument
        do { document = try KubeconfigDocument(parsing: text) } catch {
            throw refusal(error.message)
        }
        let isEmpty = document.written.isNull
        // Refuse a file with several YAML documents, because rewriting it would keep only the first.
        guard (try? Manifest.documents(text))?.count == (isEmpty ? 0 : 1) else {
            throw refusal("it has several documents")
        }
        return isEmpty ? nil : document.written
    }

    private func refusal(_ why: String) -> GatewayError {
        GatewayError(
            "\(path) is not a kubeconfig, and is left unchanged: \(why); name another file with "
                + "--kubeconfig")
    }

    private func merge(_ yaml: String, into old: Value) throws(GatewayError) -> Value {
        guard let own = try? KubeconfigDocument(parsing: yaml).written else {
            throw GatewayError("the cluster's kubeconfig cannot be read")
        }
        var merged = KubeconfigEntries(old)
        merged.merge(own)
        return merged.value
    }

    // MARK: - Names

    private static func names(for entry: Entry, in file: Value) -> Names {
        let plain = entry.isOfSession ? .ofSession : Names()
        func find(_ list: String, _ name: String) -> Value? {
            file[list].array?.first { $0["name"].string == name }
        }
        guard let cluster = find("clusters", plain.cluster)?["cluster"] else {
            let isFree =
                find("users", plain.user) == nil && find("contexts", plain.context) == nil
            return isFree ? plain : .ofPort(entry.port)
        }
        guard let server = cluster["server"].string, let authority = certificate(of: cluster),
            SocketAuthority.isOwn(authority)
        else { return .ofPort(entry.port) }
        if server == address(entry.port) { return plain }
        let oldPort = server.split(separator: ":").last.flatMap { Int($0) }
        let isLeft = oldPort.map { LoopbackPort.problem($0) == nil } ?? false
        return !entry.hasFixedPort && isLeft ? plain : .ofPort(entry.port)
    }

    /// Returns the DER certificate of the CA that a cluster entry trusts.
    private static func certificate(of cluster: Value) -> [UInt8]? {
        guard let text = cluster["certificate-authority-data"].string,
            let pem = Base64.decode(text)
        else { return nil }
        return PEM.decode(String(decoding: pem, as: UTF8.self), type: "CERTIFICATE").first
    }
}
