import API
import Cluster
import Encoding
import Foundation

/// The credentials that a client presents to a real server.
struct Credentials: Sendable {
    /// The client certificate, in PEM format.
    var certificate: [UInt8]?
    var key: [UInt8]?
    var token: String?
    /// When the credentials must be fetched again.
    var expiry = Date.distantFuture

    /// The credential fields of a kubeconfig's user entry.
    struct Source: Sendable {
        let certificate: [UInt8]?
        let key: [UInt8]?
        let token: String?
        let tokenFile: String?
        let plugin: ExecPlugin?

        /// Returns the credentials, and may block on a plugin. As in client-go, a token file is reread every minute.
        func fetch() throws(ClusterError) -> Credentials {
            var found = Credentials(certificate: certificate, key: key, token: token)
            if let tokenFile {
                found.token = try RealKubeconfig.text(at: tokenFile).filter { !$0.isWhitespace }
                found.expiry = Date(timeIntervalSinceNow: 60)
            }
            guard let plugin, certificate == nil, found.token?.isEmpty != false else {
                return found
            }
            return try plugin.run()
        }
    }
}

/// A program that prints credentials, such as `kubelogin`.
///
/// Upstream: client-go plugin/pkg/client/auth/exec.
struct ExecPlugin: Sendable {
    private let command: String
    private let arguments: [String]
    private let variables: [String: String]
    private let installHint: String

    /// The timeout in seconds, which is long enough for a login in a browser.
    private static let limit = 180.0

    /// A relative command with a slash is resolved against the kubeconfig's `folder`.
    init(_ exec: Value, cluster: Value, in folder: URL) throws(ClusterError) {
        guard exec["interactiveMode"] != "Always" else {
            throw ClusterError(
                "an exec plugin with `interactiveMode: Always` is not supported by Kubarium; "
                    + "run `kubectl proxy`, and use a context with its address")
        }
        let name = exec.text("command")
        command = name.contains("/") ? URL(fileURLWithPath: name, relativeTo: folder).path : name
        arguments = exec.texts("args")
        installHint = exec.text("installHint")
        var spec: Value = ["interactive": false]
        if exec["provideClusterInfo"] == true { spec["cluster"] = cluster }
        let info: Value = [
            "apiVersion": .string(exec.text("apiVersion")), "kind": "ExecCredential", "spec": spec,
        ]
        variables = Dictionary(
            exec.list("env").map { ($0.text("name"), $0.text("value")) }
                + [
                    (
                        "KUBERNETES_EXEC_INFO",
                        String(decoding: JSONWriter.compact(info), as: UTF8.self)
                    )
                ]
        ) { $1 }
    }

    func run() throws(ClusterError) -> Credentials {
        let process = Process()
        let output = Pipe()
        process.executableURL = URL(fileURLWithPath: "/usr/bin/env")
        process.arguments = ["--", command] + arguments
        process.environment = ProcessInfo.processInfo.environment.merging(variables) { $1 }
        process.standardInput = FileHandle.nullDevice
        process.standardOutput = output
        do { try process.run() } catch { throw failure("cannot be started") }
        let timeout = DispatchWorkItem { kill(process.processIdentifier, SIGKILL) }
        DispatchQueue.global().asyncAfter(deadline: .now() + Self.limit, execute: timeout)
        let printed = output.fileHandleForReading.readDataToEndOfFile()
        process.waitUntilExit()
        timeout.cancel()
        if process.terminationStatus == 127 { throw failure("not found. " + installHint) }
        guard process.terminationStatus == 0 else {
            throw failure("failed with exit code \(process.terminationStatus)")
        }
        let status = (try? JSONParser.parse(Array(printed)))["status"]
        var found = Credentials(
            certificate: status["clientCertificateData"].string.map { Array($0.utf8) },
            key: status["clientKeyData"].string.map { Array($0.utf8) },
            token: status["token"].string)
        guard found.token != nil || found.certificate != nil else {
            throw failure("has printed no ExecCredential with a token or a certificate")
        }
        found.expiry =
            status["expirationTimestamp"].string.flatMap { try? Date($0, strategy: .iso8601) }
            ?? .distantFuture
        return found
    }

    private func failure(_ what: String) -> ClusterError {
        ClusterError("getting credentials: exec: executable \(command) \(what)".trimmed)
    }
}
