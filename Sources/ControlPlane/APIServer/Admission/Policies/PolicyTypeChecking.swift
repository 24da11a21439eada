import API
import CEL
import Kinds

/// Type-checks a policy's expressions against the kinds that it matches, and writes the warnings to its status.
///
/// A policy is stored even if its expressions use fields that do not exist. This controller then checks the expressions
/// against the types of the objects listed in the policy's rules.
///
/// Here the API server does the type checking. Upstream, the controller manager does it.
///
/// Upstream: kubernetes apiserver/pkg/admission/plugin/policy/validating/typechecking.go.
final class PolicyTypeChecking: ServerController {
    private let registry: Registry
    private let follower: Follower

    static let resource = GroupVersionResource(
        group: "admissionregistration.k8s.io", version: "v1",
        resource: "validatingadmissionpolicies")
    /// Source: typechecking.go maxTypesToCheck.
    private static let typesMax = 10

    init(_ registry: Registry) {
        self.registry = registry
        follower = Follower(registry.simulation)
    }

    /// Watches the policies. Call it after the built-in resources are registered.
    func follow() {
        registry.store(Self.resource)?.cache.onChange { [follower] _ in follower.wake() }
    }

    func run() async {
        await follower.run { () async throws(Status) in try await self.reconcile() }
    }

    private func reconcile() async throws(Status) {
        for policy in registry.cachedList(Self.resource) {
            let generation = policy["metadata"]["generation"] ?? 1
            guard policy["status"]["observedGeneration"] != generation else { continue }
            let warnings = self.warnings(policy)
            do throws(Status) {
                try await registry.store(Self.resource)?.apply(
                    status: [
                        "observedGeneration": generation,
                        "typeChecking": warnings.isEmpty
                            ? [:] : ["expressionWarnings": .array(warnings)],
                    ], to: policy["metadata"]["name"].string ?? "",
                    as: "validatingadmissionpolicy-status")
            } catch { if error.reason != .notFound { throw error } }
        }
    }

    /// The policy's type-checking warnings, each in the form
    /// `{"fieldRef": "spec.validations[0].expression", "warning": "apps/v1, Kind=…: ERROR: …"}`.
    func warnings(_ policy: Value) -> [Value] {
        let kinds = kinds(in: policy["spec"]["matchConstraints"])
        let parameter = policy["spec"]["paramKind"].flatMap { registry.resource(of: $0) }
            .flatMap(registry.resource)
        var expressions: [(place: String, source: String)] = []
        for (index, item) in (policy["spec"]["validations"].array ?? []).enumerated() {
            for member in ["expression", "messageExpression"] {
                guard let source = item[member].string else { continue }
                expressions.append(("spec.validations[\(index)].\(member)", source))
            }
        }
        return expressions.compactMap { place, source in
            let found = kinds.compactMap { kind -> String? in
                let (declared, _) = AdmissionExpressions.variables(
                    ofPolicy: policy["spec"], object: type(of: kind),
                    parameter: parameter.map(type) ?? .dyn)
                do throws(CompileIssues) {
                    _ = try Program(
                        source, variables: declared, functions: AdmissionExpressions.functions)
                    return nil
                } catch {
                    return "\(kind.groupVersionKind): \(error)\n"
                }
            }
            guard !found.isEmpty else { return nil }
            return [
                "fieldRef": .string(place), "warning": .string(found.joined(separator: "\n")),
            ]
        }
    }

    /// The kinds listed in the resource rules. Wildcards are skipped, because they match too many kinds.
    private func kinds(in constraints: Value?) -> [ServedResource] {
        var found: [ServedResource] = []
        for rule in constraints["resourceRules"].array ?? [] {
            func list(_ member: String) -> [String] {
                (rule[member].array ?? []).compactMap(\.string)
            }
            guard !(list("apiGroups") + list("apiVersions")).contains("*") else { continue }
            for group in list("apiGroups") {
                for version in list("apiVersions") {
                    for name in list("resources") where !name.contains("*") && !name.contains("/") {
                        let resource = GroupVersionResource(
                            group: group, version: version, resource: name)
                        guard let served = registry.resource(resource),
                            !found.contains(where: { $0.resource == resource })
                        else { continue }
                        found.append(served)
                    }
                }
            }
        }
        return Array(found.prefix(Self.typesMax))
    }

    private func type(of served: ServedResource) -> CELType {
        if let custom = served.custom {
            return SchemaTypes.type(of: custom.schema, name: "object", isRoot: true) ?? .dyn
        }
        return BuiltInTypes.type(of: served.groupVersionKind) ?? .dyn
    }
}
