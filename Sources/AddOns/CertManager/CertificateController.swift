import API
import AddOnSupport
import Client
import Encoding
import PKI
import Simulation

/// Keeps the Secret of each Certificate up to date. Each pass performs one step, and the resulting
/// change triggers the next pass.
///
/// The controller reads from the API server, because its caches may not show its last write yet.
struct CertificateController: Sendable {
    let container: AddOnContainer
    let events: EventRecorder
    private var client: KubeClient { container.client }
    private var now: SimulatedInstant { container.simulation.now }

    /// The delay before a failed request is retried. Source: cert-manager's first back-off.
    private static let pauseAfterFailure = Duration.hours(1)
    private static let nextKeyField = "nextPrivateKeySecretName"
    private static let ownLabel = "controller.cert-manager.io/fao"

    func addLoop(
        to loops: Operator, _ secrets: Informer<Secret>, _ requests: Informer<SigningRequest>
    ) {
        let certificates = loops.watch(Certificate.self)
        let slot = Confined<WorkQueue<NamespacedName>?>(container.simulation, nil)
        let queue = loops.reconcile(certificates) { cached in
            let rivals = certificates.list(namespace: cached.metadata.namespace)
            guard
                let current = try await find(
                    Certificate.self, cached.metadata.name, beside: cached),
                let next = try await sync(current, among: rivals)
            else { return }
            slot.value?.add(cached.namespacedName, after: now.duration(to: next))
        }
        slot.value = queue
        let wake: @Sendable (String) -> Void = { namespace in
            for certificate in certificates.list(namespace: namespace) {
                queue.add(certificate.namespacedName)
            }
        }
        secrets.onChange { wake($0.object.metadata.namespace) }
        requests.onChange { wake($0.object.metadata.namespace) }
        certificates.onChange { wake($0.object.metadata.namespace) }
    }

    /// Reconciles a Certificate. Returns the time of the next check, which applies if nothing changes before then.
    private func sync(_ original: Certificate, among rivals: [Certificate]) async throws
        -> SimulatedInstant?
    {
        let wish = CertificateSpec(certificate: original)
        wish.unsimulated.forEach(container.announce)
        var certificate: Certificate = original
        var next: SimulatedInstant? = nil
        let owner = rivals.filter { CertificateSpec(certificate: $0).secretName == wish.secretName }
            .min { $0.age < $1.age }
        if let owner, owner.metadata.name != original.metadata.name {
            let message = "Secret was issued for \"\(owner.metadata.name)\""
            certificate.set("Ready", false, Cause("IncorrectCertificate", message), at: now)
        } else if original.holds("Issuing") {
            try await issue(&certificate, wish)
        } else {
            next = try await review(&certificate, wish)
        }
        if certificate.value != original.value { try await update(certificate, from: original) }
        return next
    }

    /// Writes the status.
    ///
    /// If another replica has updated the status first, deletes the Secret that holds this replica's new key, because
    /// no status refers to that Secret.
    private func update(_ certificate: Certificate, from original: Certificate) async throws {
        do { _ = try await client.updateStatus(certificate) } catch {
            let known = original.value["status"][Self.nextKeyField].string
            if error.reason == .conflict,
                let key = certificate.value["status"][Self.nextKeyField].string, key != known
            {
                try await remove(Secret.self, key, beside: certificate)
            }
            throw error
        }
    }

    /// Sets the Ready condition. Also sets the Issuing condition if the Secret needs a new certificate.
    private func review(_ certificate: inout Certificate, _ wish: CertificateSpec) async throws
        -> SimulatedInstant?
    {
        let secret = try await find(Secret.self, wish.secretName, beside: certificate)
        let last = try await find(
            SigningRequest.self, certificate.requestName(certificate.revision), beside: certificate)
        let need: Cause
        switch Result(catching: { () throws(Cause) in try wish.contents(of: secret, from: last) }) {
        case .failure(let cause):
            need = cause
            certificate.set("Ready", false, cause, at: now)
        case .success(let leaf):
            let renewal = wish.renewalTime(of: leaf)
            for (field, time) in [
                ("notAfter", leaf.notAfter), ("notBefore", leaf.notBefore),
                ("renewalTime", renewal),
            ] { certificate.setStatus(field, .string(CivilTime(time).rfc3339)) }
            let ready =
                now > leaf.notAfter
                ? Cause("Expired", "Certificate expired on \(CivilTime(leaf.notAfter).httpDate)")
                : Cause("Ready", "Certificate is up to date and has not expired")
            certificate.set("Ready", now <= leaf.notAfter, ready, at: now)
            if let secret { try await save(secret, as: wish) }
            guard now >= renewal else { return renewal }
            need = Cause(
                "Renewing",
                "Renewing certificate as renewal was scheduled at \(CivilTime(renewal).rfc3339)")
        }
        if let failure = certificate.condition("Issuing"),
            failure["observedGeneration"] == certificate.value["metadata"]["generation"],
            let again = CivilTime(rfc3339: failure.text("lastTransitionTime"))?.instant
                .advanced(by: Self.pauseAfterFailure), now < again
        {
            return again
        }
        certificate.set("Issuing", true, need, at: now)
        events.record(certificate, .normal, reason: "Issuing", message: need.message)
        return nil
    }

    /// Generates a key, creates a signing request, and stores the certificate that the issuer has signed.
    private func issue(_ certificate: inout Certificate, _ wish: CertificateSpec) async throws {
        let keyName = certificate.value["status"][Self.nextKeyField].string ?? ""
        guard
            let keyText = try await find(Secret.self, keyName, beside: certificate)?.text(
                "tls.key"),
            let key = PEM.ed25519PrivateKey(keyText)
        else { return try await makeKey(for: &certificate, wish) }
        let name = certificate.requestName(certificate.revision + 1)
        guard let request = try await find(SigningRequest.self, name, beside: certificate) else {
            return try await makeRequest(name, key: (keyName, key), wish)
        }
        guard request.metadata.annotation(SigningRequest.keyAnnotation) == keyName,
            wish.differences(from: request).isEmpty
        else { return try await remove(SigningRequest.self, name, beside: certificate) }
        guard request.isSettled else { return }
        if request.hasFailed {
            let message =
                "The certificate request has failed to complete and will be retried: "
                + (request.condition("Ready")["message"].string ?? "")
            certificate.set("Issuing", false, Cause("Failed", message), at: now)
            events.record(certificate, .warning, reason: "Failed", message: message)
        } else {
            try await store(request, key: keyText, wish)
            certificate.removeCondition("Issuing")
            certificate.setStatus("revision", Value(count: certificate.revision + 1))
            let old = certificate.revision - max(1, wish.spec["revisionHistoryLimit"].int ?? 1)
            try await remove(SigningRequest.self, certificate.requestName(old), beside: certificate)
            events.record(
                certificate, .normal, reason: "Issuing",
                message: "The certificate has been successfully issued")
        }
        certificate.setStatus(Self.nextKeyField, nil)
        try await remove(Secret.self, keyName, beside: certificate)
    }

    private func makeKey(for certificate: inout Certificate, _ wish: CertificateSpec) async throws {
        let kept =
            wish.spec["privateKey"]["rotationPolicy"] == "Never"
            ? try await find(Secret.self, wish.secretName, beside: certificate)
                .flatMap { PEM.ed25519PrivateKey($0.text("tls.key")) } : nil
        let key = kept ?? container.simulation.secretRandom("cert-manager").bytes(32)
        var metadata = certificate.metadataOfDependent
        metadata["generateName"] = .string(certificate.metadata.name + "-")
        metadata["labels"] = ["cert-manager.io/next-private-key": "true"]
        let data: Value = [
            "tls.key": Self.encoded(Identity(chain: [], privateKey: key).privateKeyPEM)
        ]
        let name = try await client.create(
            Secret(["apiVersion": "v1", "kind": "Secret", "metadata": metadata, "data": data])
        ).metadata.name
        certificate.setStatus(Self.nextKeyField, .string(name))
        events.record(
            certificate, .normal, reason: kept == nil ? "Generated" : "Reused",
            message: kept == nil
                ? "Stored new private key in temporary Secret resource \"\(name)\""
                : "Reusing private key stored in existing Secret resource \"\(wish.secretName)\"")
    }

    private func makeRequest(
        _ name: String, key: (name: String, bytes: [UInt8]), _ wish: CertificateSpec
    ) async throws {
        let certificate = wish.certificate
        var metadata: Value = certificate.metadataOfDependent
        var spec: Value = [:]
        metadata["name"] = .string(name)
        var annotations: Value = [
            "cert-manager.io/certificate-name": .string(certificate.metadata.name),
            "cert-manager.io/certificate-revision": .string(String(certificate.revision + 1)),
        ]
        annotations[SigningRequest.keyAnnotation] = .string(key.name)
        metadata["annotations"] = annotations
        for field in ["duration", "isCA", "issuerRef", "usages"] { spec[field] = wish.spec[field] }
        spec["request"] = Self.encoded(try wish.request(with: key.bytes))
        _ = try await client.create(
            SigningRequest([
                "apiVersion": certificate.value["apiVersion"] ?? .null,
                "kind": .string(SigningRequest.kind), "metadata": metadata, "spec": spec,
            ]))
        events.record(
            certificate, .normal, reason: "Requested",
            message: "Created new CertificateRequest resource \"\(name)\"")
    }

    private func store(_ request: SigningRequest, key: String, _ wish: CertificateSpec) async throws
    {
        let metadata: Value = [
            "name": .string(wish.secretName), "namespace": .string(request.metadata.namespace),
        ]
        let stored = try await find(Secret.self, wish.secretName, beside: request)
        var secret =
            stored
            ?? Secret([
                "apiVersion": "v1", "kind": "Secret", "metadata": metadata,
                "type": "kubernetes.io/tls",
            ])
        var data = secret.value["data"] ?? [:]
        data["ca.crt"] = request.value["status"]["ca"]
        data["tls.crt"] = request.value["status"]["certificate"]
        data["tls.key"] = Self.encoded(key)
        secret.value["data"] = data
        secret = Self.adding(wish.secretAnnotations, to: "annotations", of: secret)
        secret = Self.withTemplate(secret, of: wish)
        _ = try await stored == nil ? client.create(secret) : client.update(secret)
    }

    /// Gives `secret` the labels and annotations of the template, and removes those of an earlier template.
    private func save(_ secret: Secret, as wish: CertificateSpec) async throws {
        let new = Self.withTemplate(secret, of: wish)
        if new.value != secret.value { _ = try await client.update(new) }
    }

    private static func withTemplate(_ secret: Secret, of wish: CertificateSpec) -> Secret {
        let template = wish.spec["secretTemplate"]
        var secret = adding([ownLabel: "true"], to: "labels", of: secret)
        for field in ["labels", "annotations"] {
            for key in ownKeys(in: field, of: secret)
            where template[field][key] == nil && key != ownLabel
                && wish.secretAnnotations[key] == nil
            {
                secret.value["metadata"]?[field]?[key] = nil
            }
            secret = adding(template[field], to: field, of: secret)
        }
        return secret
    }

    /// The keys of the labels or annotations that `managedFields` attributes to this controller.
    private static func ownKeys(in field: String, of secret: Secret) -> [String] {
        let owned = (secret.value["metadata"]?.list("managedFields") ?? [])
            .compactMap { $0["fieldsV1"]["f:metadata"] }
            .first { $0["f:labels"]["f:" + ownLabel] != nil }
        return owned["f:" + field].object?.map(\.name).filter { $0.hasPrefix("f:") }
            .map { String($0.dropFirst(2)) } ?? []
    }

    private static func adding(_ pairs: Value?, to field: String, of secret: Secret) -> Secret {
        guard let pairs = pairs.object, !pairs.isEmpty else { return secret }
        var secret = secret
        var all = secret.value["metadata"][field] ?? [:]
        for (key, value) in pairs { all[key] = value }
        secret.value["metadata"]?[field] = all
        return secret
    }

    private static func encoded(_ text: String) -> Value {
        .string(Base64.encode(Array(text.utf8)))
    }

    /// The object `name` in the namespace of `other`; nil if the object does not exist.
    private func find<Kind: APIObject>(_: Kind.Type, _ name: String, beside other: some APIObject)
        async throws(Status) -> Kind?
    {
        guard !name.isEmpty else { return nil }
        do {
            return try await client.get(Kind.self, namespace: other.metadata.namespace, name: name)
        } catch {
            if error.code == 404 { return nil }
            throw error
        }
    }

    private func remove<Kind: APIObject>(_: Kind.Type, _ name: String, beside other: some APIObject)
        async throws(Status)
    {
        guard try await find(Kind.self, name, beside: other) != nil else { return }
        try await client.delete(Kind.self, namespace: other.metadata.namespace, name: name)
    }
}

extension Certificate {
    /// How many times a certificate has been issued for this Certificate.
    fileprivate var revision: Int { min(value["status"]["revision"].int ?? 0, Int(Int32.max)) }

    /// A sort key by creation time. If two Certificates name the same Secret, the older one owns it.
    fileprivate var age: String {
        (value["metadata"]["creationTimestamp"].string ?? "") + metadata.name
    }

    fileprivate func requestName(_ revision: Int) -> String {
        revision > 0 ? "\(metadata.name)-\(revision)" : ""
    }

    /// The metadata for an object that is garbage-collected with the Certificate.
    fileprivate var metadataOfDependent: Value {
        [
            "namespace": .string(metadata.namespace),
            "ownerReferences": [OwnerReference(controller: self).value],
        ]
    }
}
