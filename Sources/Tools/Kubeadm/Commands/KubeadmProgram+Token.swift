import API
import Client
import Encoding
import Kubectl
import Machine
import PKI
import Simulation
import Userland

/// `kubeadm token`: bootstrap tokens are Secrets in kube-system.
extension KubeadmProgram {
    func token(_ arguments: [String], _ call: Call) async throws {
        let options = try Options(
            arguments, "pt:d:k:c:",
            long: [
                "print-join-command": "p", "ttl": "t", "description": "d", "kubeconfig": "k",
                "certificate-key": "c",
            ])
        if options.has("c"), !options.has("p") {
            throw KubeadmError("cannot use --certificate-key without --print-join-command")
        }
        let given = options.operands.dropFirst()
        let token = given.first ?? newToken()
        if options.operands == ["generate"] { return try await call.print(token) }
        let config: KubectlConfig
        do {
            let own =
                call.process.environment["KUBECONFIG"] ?? call.process.machine.user.home
                + "/.kube/config"
            let usual = [Self.adminKubeconfig, own].first(where: call.files.exists)
            config = try cluster.kubeconfig(
                at: options["k"] ?? usual ?? Self.adminKubeconfig, call.process)
        } catch {
            throw KubeadmError("failed to load admin kubeconfig: \(error.text)")
        }
        let client = try cluster.client(config, call.process, version: nil)
        switch options.operands.first {
        case "create":
            try await create(token, options, client)
            let pin = Self.pin(config.certificateAuthority ?? [])
            try await call.print(
                options.has("p")
                    ? "kubeadm join \(config.host) --token \(token) --discovery-token-ca-cert-hash \(pin)"
                        + (options["c"].map { " --control-plane --certificate-key " + $0 } ?? "")
                    : token)
        case "list": try await list(client, call)
        case "delete":
            for id in given.map({ $0.prefix { $0 != "." } }) {
                try await client.delete(
                    Secret.self, namespace: "kube-system",
                    name: BootstrapToken.secretNamePrefix + id)
                try await call.print("bootstrap token \"\(id)\" deleted")
            }
        default: throw AppletFailure("", showsUsage: true)
        }
    }

    func newToken() -> String {
        let random = cluster.simulation.secretRandom("kubeadm")
        return "\(random.nameSuffix(6)).\(random.nameSuffix(16))"
    }

    /// The two parts of `abcdef.0123456789abcdef`.
    static func parts(of token: String) throws -> (id: String, secret: String) {
        let parts = token.split(separator: ".").map(String.init)
        guard parts.map(\.utf8.count) == [6, 16],
            parts.joined().allSatisfy({ $0.isASCII && ($0.isLowercase || $0.isNumber) })
        else {
            throw KubeadmError(
                "the bootstrap token \"\(token)\" was not of the form "
                    + #""\\A([a-z0-9]{6})\\.([a-z0-9]{16})\\z""#)
        }
        return (parts[0], parts[1])
    }

    /// The first certificate in PEM text, as DER.
    package static func certificate(in pem: [UInt8]) -> [UInt8] {
        PEM.decode(String(decoding: pem, as: UTF8.self), type: "CERTIFICATE").first ?? []
    }

    /// The value of `--discovery-token-ca-cert-hash` for the CA in PEM text.
    static func pin(_ pem: [UInt8]) -> String {
        CertificateVerifier.publicKeyPin(ofDER: certificate(in: pem)) ?? ""
    }

    /// The remaining time, in its largest unit: `23h`, `364d`.
    static func residual(_ duration: Duration) -> String {
        let seconds = Int(duration.inSeconds)
        let unit = [(365 * 86_400, "y"), (86_400, "d"), (3600, "h"), (60, "m"), (1, "s")].first {
            seconds >= $0.0
        }
        return unit.map { "\(seconds / $0.0)\($0.1)" } ?? "<invalid>"
    }

    /// Builds a token's Secret. `life` defaults to one day. Nodes can join with it only if `isUsable` is true.
    func secret(of token: String, life: String?, description: String?, isUsable: Bool = true) throws
        -> Value
    {
        let (id, secret) = try Self.parts(of: token)
        guard let life = GoDuration.parse(life ?? "24h") else {
            throw KubeadmError("invalid argument \"\(life ?? "")\" for \"--ttl\" flag")
        }
        var data = ["token-id": id, "token-secret": secret]
        if isUsable {
            data["usage-bootstrap-authentication"] = "true"
            data["usage-bootstrap-signing"] = "true"
            data["auth-extra-groups"] = "system:bootstrappers:kubeadm:default-node-token"
        }
        data["description"] = description
        if life != .zero {
            data["expiration"] = CivilTime(cluster.simulation.now.advanced(by: life)).rfc3339
        }
        var object = Secret(namespace: "kube-system", name: BootstrapToken.secretNamePrefix + id)
            .value
        object["type"] = .string(BootstrapToken.secretType)
        object["data"] = Value(stringMap: data.mapValues { Base64.encode(Array($0.utf8)) })
        return object
    }

    private func create(_ token: String, _ options: Options, _ client: KubeClient) async throws {
        let id = try Self.parts(of: token).id
        let object = try secret(of: token, life: options["t"], description: options["d"])
        do { try await client.create(Secret(object)) } catch {
            throw KubeadmError(
                error.reason == .alreadyExists
                    ? "a token with id \"\(id)\" already exists" : error.message)
        }
    }

    private func list(_ client: KubeClient, _ call: Call) async throws {
        let rows = try await client.list(Secret.self, namespace: "kube-system").items.compactMap {
            secret in
            BootstrapToken(secret).map { token in
                let life = token.expiration.map {
                    Self.residual(call.simulation.now.duration(to: $0)) + "\t"
                        + CivilTime($0).rfc3339
                }
                let usages =
                    (token.authenticates ? ["authentication"] : [])
                    + (token.signs ? ["signing"] : [])
                let description = secret.bytes("description").map {
                    String(decoding: $0, as: UTF8.self)
                }
                return [
                    "\(token.id).\(token.secret)", life ?? "<forever>\t<never>",
                    usages.isEmpty ? "<none>" : usages.joined(separator: ","),
                    description ?? "<none>",
                    token.extraGroups.isEmpty ? "<none>" : token.extraGroups.joined(separator: ","),
                ].joined(separator: "\t")
            }
        }
        if !rows.isEmpty {
            try await call.printTable(
                ["TOKEN\tTTL\tEXPIRES\tUSAGES\tDESCRIPTION\tEXTRA GROUPS"] + rows, minimumWidth: 10,
                padding: 3)
        }
    }
}
