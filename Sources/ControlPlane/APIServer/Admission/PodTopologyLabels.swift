import API
import Kinds

/// Copies a node's zone and region labels to its pods, where the downward API can expose them.
///
/// A pod that sets `nodeName` gets the labels when it is created. Other pods get them when they are bound.
///
/// Upstream: kubernetes plugin/pkg/admission/podtopologylabels.
struct PodTopologyLabels: AdmissionPlugin {
    let registry: Registry
    let name = "PodTopologyLabels"
    let seesParts = true

    private static let keys = ["topology.kubernetes.io/region", "topology.kubernetes.io/zone"]

    func handles(_ request: AdmissionRequest, in phase: AdmissionPhase) -> Bool {
        phase == .mutating && request.operation == .create && Self.node(in: request) != nil
    }

    func mutate(_ request: inout AdmissionRequest) async throws(Status) {
        guard let name = Self.node(in: request),
            var object = request.object
        else { return }
        let labels = try await registry.node(name)?.metadata.labels ?? [:]
        object.editObject {
            $0.edit("metadata") {
                Metadata.addLabels(labels.filter { Self.keys.contains($0.key) }, to: &$0)
            }
        }
        request.object = object
    }

    /// The name of the node in a new pod or in a binding; nil for all other requests.
    private static func node(in request: AdmissionRequest) -> String? {
        guard request.resource.resource == "pods" else { return nil }
        switch request.subresource {
        case "": return request.object["spec"]["nodeName"].string
        case "binding": return request.object["target"]["name"].string
        default: return nil
        }
    }
}
