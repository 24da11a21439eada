import API
import Encoding
import PKI
import Simulation

/// The strategy for CertificateSigningRequests. A request is created, then approved or denied, and then signed.
///
/// ```
///   POST ──▶ pending ──/approval──▶ Approved ──/status (certificate)──▶ issued
///                          └──────▶ Denied
/// ```
/// The requester is the authenticated user, regardless of the values in the object.
///
/// Upstream: kubernetes pkg/registry/certificates/certificates/strategy.go,
/// pkg/apis/certificates/validation/validation.go.
struct CertificateRequestStrategy: Strategy {
    let hasStatus = true
    /// Neither the status nor the immutable spec is tracked in `managedFields`.
    let unmanagedMembers = ["spec", "status"]
    private static let legacySigner = "kubernetes.io/legacy-unknown"
    private static let decisions: Set<String> = ["Approved", "Denied"]
    /// Conditions that can only be `True` and cannot be removed.
    private static let verdicts = decisions.union(["Failed"])

    func nameProblems(_ name: String, isPrefix: Bool) -> [String] {
        Names.pathSegment(NamePrefix.masked(name, isPrefix: isPrefix))
    }

    func prepareForCreate(_ object: inout Value, _ context: StrategyContext) {
        let user = context.user
        object["spec"]["username"] = .string(user.username)
        object["spec"]["uid"] = user.uid.isEmpty ? nil : .string(user.uid)
        object["spec"]["groups"] = .array(user.groups.map(Value.string))
        object["spec"]["extra"] =
            user.extra.isEmpty ? nil : user.value["extra"]
        object["status"] = [:]
    }

    func validate(_ object: Value, _ context: StrategyContext) -> [FieldError] {
        let spec = object["spec"]
        var errors: [FieldError] = []
        let request = spec["request"].string ?? ""
        if CertificateRequest(base64: request) == nil {
            errors.append(
                .invalid(
                    "spec.request", .string(request),
                    "PEM block type must be CERTIFICATE REQUEST"))
        }
        errors += usages(spec["usages"].array?.compactMap(\.string) ?? [])
        let signer = Field(object)["spec"]["signerName"]
        errors += signer.mustBeSignerName()
        if signer.text == Self.legacySigner {
            errors.append(
                signer.invalid("the legacy signerName is not allowed via this API version"))
        }
        if let seconds = spec["expirationSeconds"].int, seconds < 600 {
            errors.append(
                .invalid(
                    "spec.expirationSeconds", .int(Int64(seconds)),
                    "may not specify a duration less than 600 seconds (10 minutes)"))
        }
        return errors
    }

    private static let knownUsages: Set<String> = [
        "signing", "digital signature", "content commitment", "key encipherment", "key agreement",
        "data encipherment", "cert sign", "crl sign", "encipher only", "decipher only", "any",
        "server auth", "client auth", "code signing", "email protection", "s/mime",
        "ipsec end system", "ipsec tunnel", "ipsec user", "timestamping", "ocsp signing",
        "microsoft sgc", "netscape sgc",
    ]

    private func usages(_ usages: [String]) -> [FieldError] {
        if usages.isEmpty { return [.required("spec.usages")] }
        var errors: [FieldError] = []
        for (index, usage) in usages.enumerated() {
            let path = FieldPath("spec.usages").index(index)
            if usages[..<index].contains(usage) {
                errors.append(.duplicate(path, .string(usage)))
            } else if !Self.knownUsages.contains(usage) {
                errors.append(
                    .notSupported(path, .string(usage), supported: Self.knownUsages.sorted()))
            }
        }
        return errors
    }

    // MARK: - Changes

    func prepareForUpdate(_ object: inout Value, old: Value, _ context: StrategyContext) {
        let given = object
        let isDecision = { (condition: Value) in
            Self.decisions.contains(condition["type"].string ?? "")
        }
        let before = old["status"]["conditions"].array ?? []
        let wanted = given["status"]["conditions"].array ?? []
        switch context.subresource {
        case "approval":
            // This subresource may only add a decision. Validation later checks whether the
            // decision is allowed.
            var status = old["status"] ?? [:]
            status["conditions"] = .array(stamped(wanted, before: before, context))
            object = old
            object["metadata"] = given["metadata"]
            object["status"] = status
        case "status":
            // The signer may set conditions, but cannot change an earlier approval or denial.
            let conditions = wanted.map { condition in
                isDecision(condition)
                    ? before.first { $0["type"] == condition["type"] } ?? condition : condition
            }
            object["status"]["conditions"] =
                conditions.isEmpty ? nil : .array(stamped(conditions, before: before, context))
        default:
            object["spec"] = old["spec"]
        }
    }

    private func stamped(
        _ conditions: [Value], before: [Value], _ context: StrategyContext
    ) -> [Value] {
        let now = Value.string(CivilTime(context.now).rfc3339)
        return conditions.map { condition in
            var condition = condition
            let old = before.first { $0["type"] == condition["type"] }
            if condition["lastUpdateTime"].string == nil { condition["lastUpdateTime"] = now }
            if condition["lastTransitionTime"].string == nil {
                let isSame = old["status"] == condition["status"]
                condition["lastTransitionTime"] = isSame ? old["lastTransitionTime"] ?? now : now
            }
            return condition
        }
    }

    func validateUpdate(
        _ object: Value, old: Value, _ context: StrategyContext
    ) -> [FieldError] {
        let path: FieldPath = "status.conditions"
        let conditions = Field(object)["status"]["conditions"].items
        let types = conditions.map { $0["type"].text }
        var errors = conditions.filter { Self.verdicts.contains($0["type"].text) }
            .flatMap { $0["status"].mustBeOneOf("True") }
        for condition in conditions {
            errors += condition["type"].mustBeSet() + condition["status"].mustBeSet()
        }
        let decisions = types.filter(Self.decisions.contains)
        if let second = decisions.first(where: { $0 != decisions[0] }) {
            errors.append(
                .invalid(
                    path, .string(second), "Approved and Denied conditions are mutually exclusive"))
        }
        let before = (old["status"]["conditions"].array ?? []).compactMap { $0["type"].string }
        for type in before where Self.verdicts.contains(type) && !types.contains(type) {
            errors.append(
                .forbidden(path, "updates may not remove a condition of type \"\(type)\""))
        }
        if context.subresource == "status" {
            for type in decisions where !before.contains(type) {
                errors.append(
                    .forbidden(path, "updates may not add a condition of type \"\(type)\""))
            }
        }
        let certificate = old["status"]["certificate"]
        let given = object["status"]["certificate"]
        if given != certificate, let text = given.string, !Self.isCertificate(text) {
            errors.append(
                .invalid(
                    "status.certificate", "<certificate data>",
                    "must contain at least one CERTIFICATE PEM block"))
        }
        if certificate != nil, certificate != given {
            errors.append(
                .forbidden(
                    "status.certificate",
                    "updates may not modify certificate content once it is set"))
        }
        return errors
    }

    private static func isCertificate(_ base64: String) -> Bool {
        let text = Base64.decode(base64).map { String(decoding: $0, as: UTF8.self) } ?? ""
        return text.contains("-----BEGIN CERTIFICATE-----")
    }

    var selectableFields: [String] { ["spec.signerName"] }
}
