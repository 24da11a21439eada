import API
import Encoding

/// The options of a write request. They are read from the query. A delete may give them in its body instead.
struct RequestOptions: Sendable {
    var isDryRun = false
    var validation = BodyDecoder.Validation.warn
    var force = false
    /// The options that webhooks and policies receive in addition to the kind and `dryRun`:
    /// `{"fieldManager":"kubectl"}`.
    var operationOptions: Value = [:]

    /// Parses the options. `kind` is used in error messages: `CreateOptions`, `UpdateOptions` or `PatchOptions`.
    ///
    /// - Throws: 422 for an unsupported value.
    init(_ request: APIRequest, kind: String) throws(Status) {
        var errors = Self.managerProblems(request, isPatch: kind == "PatchOptions")
        let dryRun = request.parameters("dryRun")
        if !dryRun.isEmpty {
            isDryRun = true
            if dryRun.contains(where: { $0 != "All" }) { errors.append(Self.dryRunError(dryRun)) }
        }
        if let text = request.parameter("fieldValidation"), !text.isEmpty {
            if let validation = BodyDecoder.Validation(rawValue: text) {
                self.validation = validation
            } else {
                errors.append(
                    .notSupported(
                        "fieldValidation", .string(text),
                        supported: ["", "Ignore", "Strict", "Warn"]))
            }
        }
        force = try ListOptions.flag(request.parameter("force")) ?? false
        for name in ["fieldManager", "fieldValidation"] {
            guard let text = request.parameter(name), !text.isEmpty else { continue }
            operationOptions[name] = .string(text)
        }
        if !errors.isEmpty {
            throw .invalid(group: "meta.k8s.io", kind: kind, name: "", errors)
        }
    }

    /// Validates `fieldManager` and `force`.
    ///
    /// Upstream: kubernetes apimachinery/pkg/apis/meta/v1/validation/validation.go.
    private static func managerProblems(_ request: APIRequest, isPatch: Bool) -> FieldErrorList {
        var errors: FieldErrorList = []
        let manager = request.parameter("fieldManager") ?? ""
        if isPatch {
            let isApply = request.isApply
            if !isApply, request.parameter("force") ?? "" != "" {
                errors.append(.forbidden("force", "may not be specified for non-apply patch"))
            } else if isApply, manager.isEmpty {
                errors.append(.required("fieldManager", "is required for apply patch"))
            }
        }
        if manager.utf8.count > MetadataRules.managerBytesMax {
            errors.append(.tooLong("fieldManager", limit: MetadataRules.managerBytesMax))
        }
        if manager.utf8.allSatisfy({ 0x20...0x7e ~= $0 }) { return errors }
        for (index, scalar) in zip(manager.unicodeScalars.indices, manager.unicodeScalars)
        where !(" "..."~").contains(scalar) && GoText.quoted(String(scalar)).hasPrefix("\"\\") {
            let place = manager.utf8.distance(from: manager.startIndex, to: index)
            let code = Hex.text(scalar.value, width: 4).uppercased()
            errors.append(
                .invalid(
                    "fieldManager", .string(manager),
                    "invalid character U+\(code) (at position \(place))"))
        }
        return errors
    }

    static func dryRunError(_ values: [String]) -> FieldError {
        .notSupported("dryRun", .array(values.map(Value.string)), supported: ["All"])
    }
}

extension APIRequest {
    /// The type of the body, without parameters.
    var bodyType: String {
        let header = headers["Content-Type"] ?? ""
        // A fast path: clients rarely send parameters or upper-case letters.
        if header.withBytes({ $0.allSatisfy { 0x2b...0x39 ~= $0 || 0x61...0x7a ~= $0 } }) {
            return header
        }
        return header.parts(between: ";", omittingEmpty: true).first?.lowercased() ?? ""
    }

    /// Whether the body is a configuration for server-side apply.
    var isApply: Bool { bodyType == MediaType.applyPatch }
}
