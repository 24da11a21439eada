import API
import Encoding
import PKI
import Simulation

/// The parsed spec of a Certificate.
struct CertificateSpec {
    let certificate: Certificate
    var spec: Value { certificate.value["spec"] ?? [:] }
    var secretName: String { spec.text("secretName") }

    private static let subjectParts = [
        ("countries", "C"), ("provinces", "ST"), ("localities", "L"), ("organizations", "O"),
        ("organizationalUnits", "OU"),
    ]
    private static let usualUsages = ["digital signature", "key encipherment"]

    /// The duration in the `spec` of a Certificate or a signing request. As in cert-manager, the default is 90 days and
    /// the minimum is one hour.
    static func duration(in spec: Value) -> Duration {
        max(.hours(1), GoDuration.parse(spec.text("duration")) ?? .hours(90 * 24))
    }

    static func usages(in spec: Value) -> [String] {
        spec.texts("usages").isEmpty ? usualUsages : spec.texts("usages")
    }

    /// The fields that the spec sets, but that are not simulated.
    var unsimulated: [String] {
        let top = [
            "additionalOutputFormats", "emailAddresses", "encodeUsagesInRequest", "keystores",
            "literalSubject", "nameConstraints", "otherNames", "signatureAlgorithm", "uris",
        ]
        let subject = ["postalCodes", "serialNumber", "streetAddresses"]
        let key = spec["privateKey"] ?? [:]
        let acting = Self.usualUsages + ["server auth", "client auth", "cert sign"]
        return top.filter { spec[$0] != nil }
            + subject.filter { spec["subject"][$0] != nil }.map { "subject." + $0 }
            + (["", "Ed25519"].contains(key.text("algorithm"))
                ? [] : ["privateKey.algorithm " + key.text("algorithm")])
            + (key.text("encoding") == "PKCS1" ? ["privateKey.encoding PKCS1"] : [])
            + spec.texts("usages").filter { !acting.contains($0) }.map { "the usage " + $0 }
            + (spec.texts("ipAddresses").contains { $0.contains(":") } ? ["an IPv6 address"] : [])
    }

    /// A PEM certificate request for the spec's names, made with `key`.
    func request(with key: [UInt8]) throws -> String {
        let name = spec.text("commonName")
        let subject =
            Self.subjectParts.flatMap { field, short in
                (spec["subject"] ?? [:]).texts(field).map { (short, $0) }
            } + (name.isEmpty ? [] : [("CN", name)])
        return try Applicant(
            attributes: subject, privateKey: key, names: spec.texts("dnsNames"),
            addresses: spec.texts("ipAddresses")
        ).request()
    }

    /// The fields in which `request` differs from this spec.
    func differences(from request: SigningRequest) -> [String] {
        let other = request.value["spec"] ?? [:]
        guard let asked = CertificateRequest(base64: other.text("request")), let wanted else {
            return []
        }
        return [
            ("commonName", asked.commonName == wanted.commonName),
            ("dnsNames", Set(asked.dnsNames) == Set(wanted.dnsNames)),
            ("duration", Self.duration(in: other) == Self.duration(in: spec)),
            ("ipAddresses", Set(asked.addresses) == Set(wanted.addresses)),
            ("isCA", (other["isCA"] == true) == (spec["isCA"] == true)),
            ("issuerRef", IssuerReference(of: request) == IssuerReference(of: certificate)),
            ("subject", asked.commonName != wanted.commonName || asked.subject == wanted.subject),
            ("usages", Set(Self.usages(in: other)) == Set(Self.usages(in: spec))),
        ].filter { !$0.1 }.map { "spec." + $0.0 }
    }

    /// The spec's names as they would appear in a certificate, obtained by building a request with a dummy key.
    private var wanted: CertificateRequest? {
        (try? request(with: Array(repeating: 1, count: 32))).flatMap(CertificateRequest.init(pem:))
    }

    /// Returns the certificate in `secret`.
    ///
    /// - Throws: The reason why a new certificate is needed. Expiry is not checked here.
    ///
    /// `request` is the request that produced the certificate, if it still exists.
    func contents(of secret: Secret?, from request: SigningRequest?) throws(Cause)
        -> CertificateVerifier.Subject
    {
        let opening = "Issuing certificate as Secret "
        guard let secret else { throw Cause("DoesNotExist", opening + "does not exist") }
        for (key, what) in [("tls.key", "a private key"), ("tls.crt", "a certificate")]
        where secret.text(key).isEmpty {
            throw Cause("MissingData", opening + "does not contain " + what)
        }
        let problem = Identity.problem(
            certificatePEM: secret.text("tls.crt"), keyPEM: secret.text("tls.key"))
        guard problem == nil,
            let leaf = PEM.decode(secret.text("tls.crt"), type: "CERTIFICATE").first
                .flatMap(CertificateVerifier.subject(ofDER:))
        else {
            throw Cause(
                "InvalidKeyPair", opening + "contains an invalid key-pair: \(problem ?? "")")
        }
        func note(_ name: String) -> String {
            secret.metadata.annotation("\(certManagerGroup)/issuer-\(name)") ?? ""
        }
        let last = IssuerReference(name: note("name"), kind: note("kind"), group: note("group"))
        guard last == IssuerReference(of: certificate) else {
            throw Cause(
                "IncorrectIssuer",
                opening + "was previously issued by \"\(last.kind).\(last.group)/\(last.name)\"")
        }
        if let fields = request.map(differences), !fields.isEmpty {
            throw Cause(
                "RequestChanged",
                "Fields on existing CertificateRequest resource not up to date: [\(fields.joined(separator: " "))]"
            )
        }
        if request == nil, let wanted, Set(leaf.dnsNames) != Set(wanted.dnsNames) {
            throw Cause(
                "SecretMismatch",
                "Existing issued Secret is not up to date for spec: [spec.dnsNames]")
        }
        return leaf
    }

    /// When to renew `leaf`: after two thirds of its lifetime, unless the spec says otherwise.
    func renewalTime(of leaf: CertificateVerifier.Subject) -> SimulatedInstant {
        let life = leaf.notBefore.duration(to: leaf.notAfter)
        let asked =
            GoDuration.parse(spec.text("renewBefore"))
            ?? spec["renewBeforePercentage"].int.map { life * min(100, max(0, $0)) / 100 }
        let before = asked.flatMap { (.zero..<life).contains($0) ? $0 : nil } ?? life / 3
        // Keep each certificate for at least a minute, or the controller would renew it continuously.
        return leaf.notBefore.advanced(by: .seconds(max(60, (life - before).components.seconds)))
    }

    /// The annotations that cert-manager puts on the Secret.
    var secretAnnotations: Value {
        let issuer = spec["issuerRef"] ?? [:]
        let own = [
            "alt-names": spec.texts("dnsNames").joined(separator: ","),
            "certificate-name": certificate.metadata.name, "common-name": spec.text("commonName"),
            "ip-sans": spec.texts("ipAddresses").joined(separator: ","),
            "issuer-group": issuer.text("group"), "issuer-kind": issuer.text("kind"),
            "issuer-name": issuer.text("name"), "uri-sans": "",
        ]
        return own.sorted { $0.key < $1.key }.reduce(into: [:]) {
            $0["\(certManagerGroup)/\($1.key)"] = .string($1.value)
        }
    }
}
