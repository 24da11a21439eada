package import API
import Encoding

/// The fields of one kind that the API server stores but no component acts on.
///
/// ```
/// spec.containers[].securityContext.procMount=Default   any value but this one
/// spec.ports[].protocol!SCTP                            only this value, in any item of the list
/// ```
package struct UnsimulatedFields: Sendable {
    package let kind: String
    package let resource: GroupVersionResource
    private let rules: [Rule]

    private struct Rule: Sendable {
        /// The field's name as the prompt shows it.
        let name: String
        let path: [(member: String, isList: Bool)]
        let value: String
        /// If true, `value` is the only unsimulated value. If false, `value` is the only simulated value.
        let isOnlyGap: Bool

        init(_ text: String) {
            let (path, value) = text.splitOnce("=") ?? text.splitOnce("!") ?? (text, "")
            self.path = path.parts(between: ".").map {
                $0.hasSuffix("[]") ? (String($0.dropLast(2)), true) : ($0, false)
            }
            self.value = value
            isOnlyGap = text.hasPart("!")
            name = "spec." + path + (isOnlyGap ? ": " + value : "")
        }

        func applies(to spec: Value, from step: Int = 0) -> Bool {
            guard step < path.count else {
                return ![.null, [], [:]].contains(spec)
                    && ((spec.string ?? JSONWriter.text(spec)) == value) == isOnlyGap
            }
            guard let member = spec[path[step].member] else { return false }
            guard path[step].isList else { return applies(to: member, from: step + 1) }
            return member.array?.contains { applies(to: $0, from: step + 1) } == true
        }
    }

    private init(_ kind: String, _ resource: String, _ rules: [String]) {
        self.kind = kind
        self.rules = rules.map(Rule.init)
        self.resource = GroupVersionResource(group: "", version: "v1", resource: resource)
    }

    package static let all = [
        UnsimulatedFields(
            "Pod", "pods",
            [
                "imagePullSecrets", "schedulingGroup",
                "securityContext.seLinuxChangePolicy",
            ] + security
                + ["containers[].", "initContainers[]."].flatMap { list in
                    (anyContainer + ["ports[].protocol!SCTP", "resources.claims"]).map { list + $0 }
                } + anyContainer.map { "ephemeralContainers[]." + $0 }),
        UnsimulatedFields("Service", "services", ["ports[].protocol!SCTP"]),
        UnsimulatedFields("PersistentVolume", "persistentvolumes", ["mountOptions"]),
        UnsimulatedFields(
            "PersistentVolumeClaim", "persistentvolumeclaims", ["volumeAttributesClassName"]),
    ]

    private static let security = [
        "appArmorProfile.type!RuntimeDefault", "seLinuxOptions", "windowsOptions",
    ].map { "securityContext." + $0 }

    private static let anyContainer =
        security + [
            "securityContext.procMount=Default", "volumeDevices",
            "volumeMounts[].mountPropagation=None", "volumeMounts[].recursiveReadOnly=Disabled",
        ]

    /// The fields as the prompt names them.
    package var names: [String] { rules.map(\.name) }

    /// The entries of `names` that `object` uses.
    package func used(by object: Value) -> [String] {
        let spec = object["spec"] ?? [:]
        return rules.filter { $0.applies(to: spec) }.map(\.name)
    }
}
