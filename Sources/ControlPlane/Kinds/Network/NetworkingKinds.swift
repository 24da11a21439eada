import API

/// Strategies for Services, their endpoints, and the kinds of `networking.k8s.io`.
///
/// Upstream: kubernetes pkg/apis/core, pkg/apis/discovery and pkg/apis/networking.
enum NetworkingKinds {
    static let rules: [String: any Strategy] = [
        "services": ServiceStrategy(),
        "endpoints": KindRules(
            hasStatus: false, allowsCreateOnUpdate: true,
            defaults: { $0.editItems("subsets") { $0.editItems("ports", endpointPort.fill) } },
            validation: { EndpointValidation.endpoints($0) },
            warningTexts: { object, _ in EndpointValidation.warnings(ofEndpoints: object) }),
        "endpointslices.discovery.k8s.io": KindRules(
            hasStatus: false, generationMembers: ["endpoints", "ports", "addressType"],
            generationMetadata: ["labels"],
            defaults: { object in
                object.editItems("ports", slicePort.fill)
                object.editItems("endpoints") { endpoint in
                    sliceEndpoint.fill(&endpoint)
                    // This field is from `v1beta1`, and is no longer stored.
                    endpoint["deprecatedTopology"] = nil
                }
            },
            validation: { EndpointValidation.slice($0) },
            updateValidation: {
                Field($0)["addressType"].mustNotChange(from: $1["addressType"])
            }, warningTexts: { slice, _ in EndpointValidation.warnings(ofSlice: slice) }),
        "ingresses.networking.k8s.io": KindRules(
            initialStatus: ["loadBalancer": [:]], generationMembers: ["spec"],
            validation: { IngressValidation.problems($0) },
            creationValidation: IngressValidation.annotation,
            statusValidation: { ingress, _ in LoadBalancerValidation.ingress(ingress) },
            warningTexts: IngressValidation.warnings),
        "ingressclasses.networking.k8s.io": KindRules(
            hasStatus: false, generationMembers: ["spec"], defaults: ingressClass,
            validation: { IngressValidation.ingressClass($0) },
            updateValidation: {
                Field($0)["spec"]["controller"].mustNotChange(from: $1["spec"]["controller"])
            }),
        "networkpolicies.networking.k8s.io": KindRules(
            hasStatus: false, generationMembers: ["spec"], defaults: networkPolicy,
            validation: { NetworkPolicyValidation.problems($0) },
            warningTexts: { policy, _ in ServiceWarnings.blocks(ofPolicy: policy) }),
        "servicecidrs.networking.k8s.io": KindRules(
            initialStatus: [:], metadataKeptByStatus: Metadata.ofClients,
            creationValidation: { AddressValidation.ranges($0) },
            updateValidation: { AddressValidation.rangeChange($0, $1) }),
        "ipaddresses.networking.k8s.io": KindRules(
            hasStatus: false, nameRule: AddressValidation.name,
            validation: { AddressValidation.parent(Field($0)["spec"]["parentRef"]) },
            updateValidation: {
                Field($0)["spec"]["parentRef"].mustNotChange(
                    from: $1["spec"]["parentRef"], shownAs: "networking/v1.ParentReference")
            }),
    ]

    private static let endpointPort = DefaultFields("core/v1.EndpointPort")
    private static let slicePort = DefaultFields("discovery/v1.EndpointPort")
    private static let sliceEndpoint = DefaultFields("discovery/v1.Endpoint")

    private static let classParameters = DefaultFields(
        "networking/v1.IngressClassParametersReference")

    @Sendable private static func ingressClass(_ object: inout Object) {
        object.edit("spec") { $0.edit("parameters", classParameters.fill) }
    }

    private static let policySpec = DefaultFields("networking/v1.NetworkPolicySpec")
    private static let policyPort = DefaultFields("networking/v1.NetworkPolicyPort")

    /// By default, a policy applies to ingress, and also to egress if it has egress rules.
    @Sendable private static func networkPolicy(_ object: inout Object) {
        object.edit("spec") { spec in
            policySpec.fill(&spec)
            for direction in ["ingress", "egress"] {
                spec.editItems(direction) { $0.editItems("ports", policyPort.fill) }
            }
            if spec["policyTypes"].array?.isEmpty ?? true {
                let egress = spec["egress"].array?.isEmpty == false
                policySpec.set(
                    "policyTypes", egress ? ["Ingress", "Egress"] : ["Ingress"], in: &spec)
            }
        }
    }
}
