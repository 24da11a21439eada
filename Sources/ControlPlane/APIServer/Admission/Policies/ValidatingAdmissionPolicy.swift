import API
import CEL
import Encoding
import Kinds

/// The compiled validations of one ValidatingAdmissionPolicy.
struct ValidationRules: PolicyRules {
    struct Validation: Sendable {
        let expression: String
        let message: String
        let reason: String
        let program: Program
        let messageProgram: Program?
    }
    struct Annotation: Sendable {
        let key: String
        let expression: String
        let program: Program
    }
    let policy: CompiledPolicy
    let validations: [Validation]
    let auditAnnotations: [Annotation]

    init(_ value: Value) {
        let policy = CompiledPolicy(value)
        self.policy = policy
        auditAnnotations = (value["spec"]["auditAnnotations"].array ?? []).compactMap { item in
            policy.program(item["valueExpression"].string).map {
                Annotation(
                    key: item["key"].string ?? "",
                    expression: item["valueExpression"].string ?? "", program: $0)
            }
        }
        validations = (value["spec"]["validations"].array ?? []).compactMap { item in
            policy.program(item["expression"].string).map {
                Validation(
                    expression: item["expression"].string ?? "",
                    message: item["message"].string ?? "", reason: item["reason"].string ?? "",
                    program: $0,
                    messageProgram: policy.program(item["messageExpression"].string))
            }
        }
    }
}

/// Validates objects with the CEL expressions of ValidatingAdmissionPolicy objects.
///
/// A policy defines the conditions. A binding defines where they apply, which parameters they use,
/// and whether a violation causes a denial, a warning or only an audit entry.
///
/// Upstream: kubernetes apiserver/pkg/admission/plugin/policy/validating.
final class ValidatingAdmissionPolicy: AdmissionPlugin {
    let name = "ValidatingAdmissionPolicy"
    let seesParts = true
    private let registry: Registry
    private let authorizer: any Authorizer
    private let directory: PolicyDirectory<ValidationRules>

    init(registry: Registry, authorizer: any Authorizer) {
        self.registry = registry
        self.authorizer = authorizer
        directory = PolicyDirectory(
            registry, "validatingadmissionpolicies", bindings: "validatingadmissionpolicybindings")
    }

    func handles(_ request: AdmissionRequest, in phase: AdmissionPhase) -> Bool {
        phase == .validating && directory.hasBindings
    }

    func validate(_ request: inout AdmissionRequest) async throws(Status) {
        for hook in directory.matching(request) {
            let shown = try await registry.shown(request, as: hook.resource)
            try enforce(hook.rules, hook.binding, shown, registry.namespaceObject(of: request))
        }
    }

    // MARK: - One policy where one binding wants it

    /// A failed validation, with the message and reason for the rejection.
    private struct Breach {
        var message: String
        var reason: String
        /// The position of the validation in its policy.
        var index: Int
    }

    private func enforce(
        _ rules: ValidationRules, _ binding: Value, _ request: AdmissionRequest,
        _ namespace: Value?
    ) throws(Status) {
        let policy = rules.policy
        let bindingName = binding["metadata"]["name"].string ?? ""
        let denial =
            "ValidatingAdmissionPolicy '\(policy.name)' with binding '\(bindingName)' denied "
            + "request: "
        var breaches: [Breach] = []
        do throws(CELError) {
            let parameters = try PolicyParameters(policy.value, binding).find(
                in: registry, for: request)
            for parameter in parameters {
                breaches += try self.breaches(of: rules, request, namespace, parameter)
            }
        } catch {
            if policy.ignoresFailures { return }
            // The policy cannot be evaluated: deny, whatever the binding's actions are.
            throw refusal(request, denial + error.description, reason: "")
        }
        guard let first = breaches.first else { return }
        let actions = (binding["spec"]["validationActions"].array ?? []).compactMap(\.string)
        for breach in breaches where actions.contains("Audit") {
            let failure: Value = [
                "message": .string(breach.message), "policy": .string(policy.name),
                "binding": .string(bindingName), "expressionIndex": .int(Int64(breach.index)),
                "validationActions": .array(actions.map(Value.string)),
            ]
            request.audit?.add(JSONWriter.text(failure), for: AuditAnnotations.validationFailure)
        }
        if actions.contains("Warn") {
            request.warnings?.add(
                breaches.map {
                    "Validation failed for ValidatingAdmissionPolicy '\(policy.name)' with binding "
                        + "'\(bindingName)': \($0.message)"
                })
        }
        guard actions.contains("Deny") else { return }
        throw refusal(request, denial + first.message, reason: first.reason)
    }

    private func breaches(
        of rules: ValidationRules, _ request: AdmissionRequest, _ namespace: Value?,
        _ parameter: Value?
    ) throws(CELError) -> [Breach] {
        let policy = rules.policy
        var bindings = AdmissionExpressions.bindings(
            request, namespace: namespace, authorizer: authorizer)
        bindings["params"] = parameter.map { CELValue($0) } ?? .null
        let variables = policy.lookup(bindings)
        let lookup: Evaluator.Lookup = { name, budget throws(CELError) in
            try variables.value(of: name, &budget)
        }
        var budget = Budget(AdmissionExpressions.budget)
        guard try policy.conditions.hold(lookup, &budget) else { return [] }
        var breaches: [Breach] = []
        for (index, validation) in rules.validations.enumerated() {
            do throws(CELError) {
                if try validation.program.evaluate(lookup, budget: &budget).bool == true {
                    continue
                }
                breaches.append(
                    Breach(
                        message: Self.message(of: validation, lookup, &budget),
                        reason: validation.reason, index: index))
            } catch {
                guard !policy.ignoresFailures else { continue }
                breaches.append(
                    Breach(
                        message: "expression '\(validation.expression)' resulted in error: "
                            + error.description, reason: "", index: index))
            }
        }
        for annotation in rules.auditAnnotations {
            do throws(CELError) {
                let value = try annotation.program.evaluate(lookup, budget: &budget)
                guard let text = value.string?.trimmed, !text.isEmpty else { continue }
                request.audit?.add(text, for: "\(policy.name)/\(annotation.key)")
            } catch {
                guard !policy.ignoresFailures else { continue }
                throw CELError(
                    "expression '\(annotation.expression)' resulted in error: \(error.description)")
            }
        }
        return breaches
    }

    private static func message(
        of validation: ValidationRules.Validation, _ lookup: Evaluator.Lookup,
        _ budget: inout Budget
    ) -> String {
        if let text = try? validation.messageProgram?.evaluate(lookup, budget: &budget).string?
            .trimmed, !text.isEmpty, !text.contains(where: \.isNewline)
        {
            return text
        }
        return validation.message.isEmpty
            ? "failed expression: \(validation.expression.trimmed)" : validation.message.trimmed
    }

    private func refusal(
        _ request: AdmissionRequest, _ message: String, reason: String
    ) -> Status {
        var status = request.forbidden(message)
        status.reason = Status.Reason(rawValue: reason.isEmpty ? "Invalid" : reason)
        status.code =
            switch reason {
            case "Unauthorized": 401
            case "Forbidden": 403
            case "RequestEntityTooLarge": 413
            default: 422
            }
        status.details?.causes.append(Status.Cause(reason: "", message: message))
        return status
    }
}
