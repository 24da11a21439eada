package import API
import Encoding

/// The fields of one kind that the API server stores, but that nothing acts on.
///
/// ```
/// spec.hostPID=false                  any value but this one
/// spec.ports[].protocol!SCTP          only this value, in any item of the list
/// ```
package struct UnsimulatedFields: Sendable {
    package let kind: String
    package let resource: GroupVersionResource
    private let rules: [String]

    private init(_ kind: String, _ resource: String, _ rules: [String]) {
        (self.kind, self.rules) = (kind, rules)
        self.resource = GroupVersionResource(group: "", version: "v1", resource: resource)
    }

    package static let all = [
        UnsimulatedFields(
            "Pod", "pods",
            [
                "hostIPC=false", "hostPID=false", "imagePullSecrets",
                "securityContext.fsGroupChangePolicy=Always", "securityContext.seLinuxChangePolicy",
            ] + security
                + ["containers[].", "initContainers[]."].flatMap { list in
                    (security + [
                        "securityContext.procMount=Default", "ports[].protocol!SCTP",
                        "volumeDevices",
                        "volumeMounts[].mountPropagation=None",
                        "volumeMounts[].recursiveReadOnly=Disabled",
                    ]).map { list + $0 }
                }),
        UnsimulatedFields(
            "Service", "services",
            ["loadBalancerSourceRanges", "ports[].protocol!SCTP", "trafficDistribution"]),
        UnsimulatedFields("PersistentVolume", "persistentvolumes", ["mountOptions"]),
        UnsimulatedFields(
            "PersistentVolumeClaim", "persistentvolumeclaims", ["volumeAttributesClassName"]),
    ]

    private static let security = [
        "appArmorProfile", "seLinuxOptions", "seccompProfile.localhostProfile", "windowsOptions",
    ].map { "securityContext." + $0 }

    /// The fields as the prompt names them.
    package var names: [String] { rules.map(Self.name) }

    /// Those of `names` that `object` uses.
    package func used(by object: Value) -> [String] {
        rules.filter { rule in
            let (path, value) = rule.splitOnce("=") ?? rule.splitOnce("!") ?? (rule, "")
            var found = [object["spec"] ?? [:]]
            for step in path.parts(between: ".") where !found.isEmpty {
                found =
                    step.hasSuffix("[]")
                    ? found.flatMap { $0[String(step.dropLast(2))].array ?? [] }
                    : found.compactMap { $0[step] }
            }
            return found.contains {
                ![.null, [], [:]].contains($0)
                    && (($0.string ?? JSONWriter.text($0)) == value) == rule.contains("!")
            }
        }.map(Self.name)
    }

    private static func name(of rule: String) -> String {
        "spec." + (rule.splitOnce("=")?.0 ?? rule.replacing("!", with: ": "))
    }
}
