import Encoding

/// Kubarium's controllers. The names are those of `--controllers`, without the suffix `-controller`.
///
/// Upstream: kubernetes cmd/kube-controller-manager/names/controller_names.go.
package enum ControllerName: String, CaseIterable, Sendable {
    case attachDetach = "persistentvolume-attach-detach"
    case attributesClassProtection = "volumeattributesclass-protection"
    case autoscaler = "horizontal-pod-autoscaler"
    case binder = "persistentvolume-binder"
    case bootstrapSigner = "bootstrap-signer"
    case certificateApproving = "certificatesigningrequest-approving"
    case certificateCleaner = "certificatesigningrequest-cleaner"
    case certificateSigning = "certificatesigningrequest-signing"
    case claimProtection = "persistentvolumeclaim-protection"
    case clusterRoleAggregation = "clusterrole-aggregation"
    case cronjob, daemonset, deployment, disruption, endpoints, endpointslice, job, namespace
    case endpointSliceMirroring = "endpointslice-mirroring"
    case ephemeralVolume = "ephemeral-volume"
    case garbageCollector = "garbage-collector"
    case nodeIPAM = "node-ipam"
    case nodeLifecycle = "node-lifecycle"
    case podGarbageCollector = "pod-garbage-collector"
    case replicaset, replicationcontroller, resourceclaim, resourcequota, serviceaccount
    case rootCAPublisher = "root-ca-certificate-publisher"
    case serviceAccountToken = "serviceaccount-token"
    case statefulset, ttl
    case taintEviction = "taint-eviction"
    case tokenCleaner = "token-cleaner"
    case ttlAfterFinished = "ttl-after-finished"
    case volumeProtection = "persistentvolume-protection"

    /// The controllers that can be actors of a race.
    ///
    /// The others work on objects that are outside the scope of a race, such as nodes and
    /// certificates. `ttl-after-finished` is a part of the Job controller here.
    package static let actors = allCases.filter {
        ![
            .attributesClassProtection, .bootstrapSigner, .certificateApproving,
            .certificateCleaner,
            .certificateSigning, .clusterRoleAggregation, .nodeIPAM, .nodeLifecycle,
            .rootCAPublisher, .serviceaccount, .tokenCleaner, .ttl, .ttlAfterFinished,
        ].contains($0)
    }

    /// The short name that upstream also accepts for this controller.
    private var alias: String? {
        switch self {
        case .attachDetach: "attachdetach"
        case .autoscaler: "horizontalpodautoscaling"
        case .bootstrapSigner: "bootstrapsigner"
        case .certificateApproving: "csrapproving"
        case .certificateCleaner: "csrcleaner"
        case .certificateSigning: "csrsigning"
        case .claimProtection: "pvc-protection"
        case .endpoints: "endpoint"
        case .endpointSliceMirroring: "endpointslicemirroring"
        case .garbageCollector: "garbagecollector"
        case .nodeIPAM: "nodeipam"
        case .nodeLifecycle: "nodelifecycle"
        case .podGarbageCollector: "podgc"
        case .resourceclaim: "resource-claim-controller"
        case .rootCAPublisher: "root-ca-cert-publisher"
        case .tokenCleaner: "tokencleaner"
        case .volumeProtection: "pv-protection"
        case .taintEviction, .attributesClassProtection: nil
        default: rawValue
        }
    }

    /// The names of the upstream controllers that Kubarium does not simulate.
    private static let others =
        [
            "cloud-node-lifecycle", "persistentvolume-expander", "route", "service",
            "storage-version-gc",
        ]
        + [
            "cloud-node-lifecycle", "device-taint-eviction",
            "kube-apiserver-serving-clustertrustbundle-publisher",
            "legacy-serviceaccount-token-cleaner", "node-route", "persistentvolume-expander",
            "podcertificaterequest-cleaner", "selinux-warning", "service-cidr", "service-lb",
            "storage-version-migrator", "storageversion-garbage-collector",
            "validatingadmissionpolicy-status",
        ].map { $0 + "-controller" }

    /// Upstream's message for a name that it does not know.
    package struct Unknown: Error, CustomStringConvertible { package let description: String }

    /// Parses `--controllers`. Returns the enabled controllers. Also returns the items whose controllers
    /// Kubarium does not simulate. If several items refer to the same controller, the first item applies.
    package static func selection(_ items: [String]) throws(Unknown) -> (
        running: Set<ControllerName>, unsimulated: [String]
    ) {
        var decided = [ControllerName: Bool]()
        var unsimulated = [String]()
        for item in items where item != "*" {
            let name = String(item.trimmingPrefix("-"))
            if let known = allCases.first(where: {
                [$0.rawValue + "-controller", $0.alias].contains(name)
            }) {
                decided[known] = decided[known] ?? (name == item)
            } else if others.contains(name) {
                unsimulated.append(item)
            } else {
                throw Unknown(
                    description: "\(GoText.quoted(name)) is not in the list of known controllers")
            }
        }
        let running = allCases.filter {
            decided[$0] ?? (items.contains("*") && ![.bootstrapSigner, .tokenCleaner].contains($0))
        }
        return (Set(running), unsimulated)
    }
}
