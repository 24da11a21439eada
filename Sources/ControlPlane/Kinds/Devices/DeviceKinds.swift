import API
import Simulation

/// Strategies for `resource.k8s.io`: the devices of nodes, and the claims that request them.
///
/// Upstream: kubernetes pkg/apis/resource/v1/defaults.go and pkg/registry/resource.
enum DeviceKinds {
    private static let group = "resource.k8s.io"

    static let rules: [String: any Strategy] = [
        "deviceclasses.\(group)": KindRules(
            hasStatus: false, generationMembers: ["spec"],
            validation: { DeviceValidation.deviceClass($0) }),
        "resourceclaims.\(group)": KindRules(
            initialStatus: [:], metadataKeptByStatus: Metadata.ofClients,
            defaults: { $0.edit("spec", fillClaim) },
            validation: { DeviceValidation.claim(Field($0)["spec"]) },
            updateValidation: {
                Field($0)["spec"].mustNotChange(
                    from: $1["spec"], shownAs: "resource/v1.ResourceClaimSpec")
            },
            statusValidation: { DeviceStatusValidation.problems($0, $1) }),
        "resourceclaimtemplates.\(group)": KindRules(
            hasStatus: false, defaults: { $0.edit("spec") { $0.edit("spec", fillClaim) } },
            validation: { DeviceValidation.template($0) },
            updateValidation: {
                Field($0)["spec"].mustNotChange(
                    from: $1["spec"], shownAs: "resource/v1.ResourceClaimTemplateSpec")
            }),
        "resourceslices.\(group)": KindRules(
            hasStatus: false, generationMembers: ["spec"], stamp: stampTaints,
            validation: { DeviceSliceValidation.problems($0) },
            updateValidation: { DeviceSliceValidation.change($0, $1) }),
    ]

    private static let taint = DefaultFields("resource/v1.DeviceTaint")

    /// A taint's `timeAdded` defaults to now.
    @Sendable private static func stampTaints(
        _ slice: inout Value, _ old: Value?, _ context: StrategyContext
    ) {
        let now = Value.string(CivilTime(context.now).rfc3339)
        slice.editObject {
            $0.edit("spec") {
                $0.editItems("devices") {
                    $0.editItems("taints") { taint.setDefault("timeAdded", now, in: &$0) }
                }
            }
        }
    }

    private static let exact = DefaultFields("resource/v1.ExactDeviceRequest")
    private static let alternative = DefaultFields("resource/v1.DeviceSubRequest")

    private static let toleration = DefaultFields("resource/v1.DeviceToleration")

    /// A request without a count asks for one device.
    @Sendable private static func fillClaim(_ spec: inout Object) {
        spec.edit("devices") { devices in
            devices.editItems("requests") { request in
                request.edit("exactly") { fill(&$0, exact) }
                request.editItems("firstAvailable") { fill(&$0, alternative) }
            }
        }
    }

    private static func fill(_ request: inout Object, _ fields: DefaultFields) {
        fields.fill(&request)
        if request["allocationMode"].string == "ExactCount", request["count"].int ?? 0 == 0 {
            fields.set("count", 1, in: &request)
        }
        request.editItems("tolerations", toleration.fill)
    }
}
