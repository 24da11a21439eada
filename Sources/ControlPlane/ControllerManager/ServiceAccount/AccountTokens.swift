import API
import Client
import Encoding

/// Fills in the token of each service account token Secret, and deletes such a Secret if its account is gone.
///
/// ```
///   type: kubernetes.io/service-account-token           data: ca.crt, namespace, token
///   annotations:                                  ──▶   annotations:
///     kubernetes.io/service-account.name: NAME            kubernetes.io/service-account.uid: UID
/// ```
/// Such a token does not expire. It is valid as long as the Secret and the account exist.
///
/// Upstream: kubernetes pkg/controller/serviceaccount/tokens_controller.go.
/// Source of the claims and their order: a recording of Kubernetes 1.36.
struct AccountTokens: Reconciler {
    let secrets: Informer<Secret>
    let accounts: Informer<ServiceAccount>
    let client: KubeClient
    /// The PEM text of the cluster's CA.
    let authority: String
    let sign: ControllerManagerProcess.TokenSigner

    static let type = "kubernetes.io/service-account-token"
    private static let nameKey = "kubernetes.io/service-account.name"
    private static let uidKey = "kubernetes.io/service-account.uid"

    static func start(
        _ informers: Informers, client: KubeClient, authority: String,
        sign: @escaping ControllerManagerProcess.TokenSigner, in group: inout TaskGroup<Void>
    ) {
        let controller = Controller(
            "serviceaccount-token-controller", of: Secret.kind, simulation: client.simulation,
            reconciler: Self(
                secrets: informers.tokenSecrets, accounts: informers.serviceAccounts,
                client: client, authority: authority, sign: sign))
        let queue = controller.queue
        informers.tokenSecrets.onChange { change in
            if case .deleted = change { return }
            queue.add(change.object.namespacedName)
        }
        informers.serviceAccounts.onChange { change in
            let account = change.object.metadata
            for secret in informers.tokenSecrets.list(namespace: account.namespace)
            where secret.metadata.annotation(Self.nameKey) == account.name {
                queue.add(secret.namespacedName)
            }
        }
        controller.start(informers, in: &group)
    }

    func reconcile(_ name: NamespacedName) async throws(Status) -> ReconcileResult {
        guard let present = secrets.get(name), !present.metadata.isBeingDeleted else {
            return .done
        }
        guard let account = try await account(of: present) else {
            try await client.delete(
                Secret.self, namespace: name.namespace, name: name.name,
                options: ["preconditions": ["uid": .string(present.metadata.uid)]])
            return .done
        }
        var secret = present
        secret.metadata.annotations[Self.uidKey] = account.metadata.uid
        secret.data["ca.crt"] = Base64.encode(Array(authority.utf8))
        secret.data["namespace"] = Base64.encode(Array(name.namespace.utf8))
        if secret.data["token"] ?? "" == "", let token = sign(claims(of: account, in: name)) {
            secret.data["token"] = Base64.encode(Array(token.utf8))
        }
        if secret.value != present.value { try await client.update(secret) }
        return .done
    }

    /// The account that a Secret names; nil if it does not exist or was recreated with a different uid.
    private func account(of secret: Secret) async throws(Status) -> ServiceAccount? {
        let metadata = secret.metadata
        let notes = secret.metadata.annotations
        let name = notes[Self.nameKey] ?? ""
        var found = accounts.get(namespace: metadata.namespace, name: name)
        if found == nil {
            // A new account may not be in the cache yet.
            do {
                found = try await client.get(
                    ServiceAccount.self, namespace: metadata.namespace, name: name)
            } catch {
                guard error.reason == .notFound else { throw error }
            }
        }
        let uid = notes[Self.uidKey] ?? ""
        return uid.isEmpty || uid == found?.metadata.uid ? found : nil
    }

    private func claims(of account: ServiceAccount, in secret: NamespacedName) -> [UInt8] {
        let prefix = "kubernetes.io/serviceaccount/"
        let name = account.metadata.name
        return JSONWriter.compact(
            .object(
                Object([
                    ("iss", "kubernetes/serviceaccount"),
                    (prefix + "namespace", .string(secret.namespace)),
                    (prefix + "secret.name", .string(secret.name)),
                    (prefix + "service-account.name", .string(name)),
                    (prefix + "service-account.uid", .string(account.metadata.uid)),
                    ("sub", .string("system:serviceaccount:\(secret.namespace):\(name)")),
                ])))
    }
}
