package import API

/// The strategy for Services. It does not allocate addresses or ports; the allocator does that.
///
/// Upstream: kubernetes pkg/registry/core/service/strategy.go, storage/alloc.go and
/// pkg/apis/core/v1/defaults.go SetDefaults_Service.
struct ServiceStrategy: Strategy {
    var hasStatus: Bool { true }
    var allowsCreateOnUpdate: Bool { true }
    var selectableFields: [String] { ["spec.clusterIP", "spec.type"] }

    func selectableField(_ field: String, of object: Value) -> String {
        SelectableFields.text(of: field, in: object)
    }

    /// Since 1.36 a name may begin with a digit.
    func nameProblems(_ name: String, isPrefix: Bool) -> [String] {
        Names.dns1123Label(NamePrefix.masked(name, isPrefix: isPrefix))
    }

    func setDefaults(_ object: inout Value) { object.editObject(ServiceDefaults.fill) }

    func prepareForCreate(_ object: inout Value, _ context: StrategyContext) {
        object["status"] = ["loadBalancer": [:]]
        object.editObject { service in
            ServiceDefaults.pairAddresses(&service)
            service.edit("spec") { spec in
                if spec["type"].string == "ExternalName" { spec["internalTrafficPolicy"] = nil }
                ServiceDefaults.fillFamilies(&spec)
            }
        }
    }

    func prepareForUpdate(_ object: inout Value, old: Value, _ context: StrategyContext) {
        guard context.subresource.isEmpty else { return }
        object.editObject { service in
            ServiceDefaults.carryAllocated(&service, old: old)
            service.edit("spec", ServiceDefaults.fillFamilies)
        }
        if old["spec"]["type"] == "LoadBalancer", object["spec"]["type"] != "LoadBalancer" {
            object["status"]["loadBalancer"] = [:]
        }
    }

    func validate(_ object: Value, _ context: StrategyContext) -> [FieldError] {
        ServiceValidation.problems(object)
    }

    func validateUpdate(
        _ object: Value, old: Value, _ context: StrategyContext
    ) -> [FieldError] {
        guard context.subresource.isEmpty else { return LoadBalancerValidation.service(object) }
        return ServiceAddressValidation.change(object, old: old)
            + ServiceValidation.problems(object)
    }

    func warnings(for object: Value, old: Value?, _ context: StrategyContext) -> [String] {
        context.subresource.isEmpty ? ServiceWarnings.problems(object) : []
    }
}

/// Sets the defaults of a Service.
package enum ServiceDefaults {
    private static let spec = DefaultFields("core/v1.ServiceSpec")
    private static let port = DefaultFields("core/v1.ServicePort")
    private static let service = DefaultFields("core/v1.Service")
    private static let status = DefaultFields("core/v1.ServiceStatus")
    private static let ingress = DefaultFields(
        "core/v1.LoadBalancerIngress", only: ["ipMode": "VIP"])

    static func fill(_ object: inout Object) {
        service.fill(&object)
        object.edit("status", status.fill)
        if object["spec"]["type"].string == "LoadBalancer" {
            object.edit("status") { $0.edit("loadBalancer", fillAddresses) }
        }
        object.edit("spec") { spec in
            self.spec.fill(&spec)
            fillAffinity(&spec)
            spec.editItems("ports") { port in
                self.port.fill(&port)
                let target = port["targetPort"]
                if target == nil || target.int == 0 || target.string == "",
                    let number = port["port"]
                {
                    self.port.set("targetPort", number, in: &port)
                }
            }
            fillPolicies(&spec)
        }
    }

    /// Defaults the `ipMode` of a load balancer's address to `VIP`.
    private static func fillAddresses(_ balancer: inout Object) {
        balancer.editItems("ingress") { entry in
            if entry["ip"].string?.isEmpty == false { ingress.fill(&entry) }
        }
    }

    /// With `sessionAffinity: None`, a leftover `sessionAffinityConfig` is dropped.
    private static func fillAffinity(_ spec: inout Object) {
        switch spec["sessionAffinity"].string {
        case "None": spec["sessionAffinityConfig"] = nil
        case "ClientIP":
            if spec["sessionAffinityConfig"]["clientIP"]["timeoutSeconds"] == nil {
                let seconds: Value = ["clientIP": ["timeoutSeconds": 10800]]
                self.spec.set("sessionAffinityConfig", seconds, in: &spec)
            }
        default: break
        }
    }

    private static func fillPolicies(_ spec: inout Object) {
        let type = spec["type"].string ?? ""
        guard ["ClusterIP", "NodePort", "LoadBalancer"].contains(type) else { return }
        self.spec.setDefault("internalTrafficPolicy", "Cluster", in: &spec)
        if type != "ClusterIP" || spec["externalIPs"].array?.isEmpty == false {
            self.spec.setDefault("externalTrafficPolicy", "Cluster", in: &spec)
        }
        if type == "LoadBalancer" {
            self.spec.setDefault("allocateLoadBalancerNodePorts", true, in: &spec)
        }
    }

    /// Sets the IP families. The server does this after field tracking, so they have no manager.
    static func fillFamilies(_ spec: inout Object) {
        guard ["ClusterIP", "NodePort", "LoadBalancer"].contains(spec["type"].string) else {
            return
        }
        if isListedByHand(spec) {
            self.spec.setDefault("ipFamilyPolicy", "RequireDualStack", in: &spec)
            let first = spec["ipFamilies"].array?.first ?? "IPv4"
            if spec["ipFamilyPolicy"].string != "SingleStack" {
                self.spec.set(
                    "ipFamilies", [first, first == "IPv4" ? "IPv6" : "IPv4"], in: &spec)
            }
        }
        self.spec.setDefault("ipFamilies", ["IPv4"], in: &spec)
        self.spec.setDefault("ipFamilyPolicy", "SingleStack", in: &spec)
    }

    /// Whether the Service is headless and has no selector. Its manually listed endpoints may be of
    /// any IP family, regardless of what the cluster supports.
    static func isListedByHand(_ spec: Object) -> Bool {
        (spec["clusterIP"] ?? spec["clusterIPs"].array?.first) == "None"
            && spec["selector"].object?.isEmpty != false
    }

    /// Keeps `clusterIP` equal to the first of `clusterIPs`.
    static func pairAddresses(_ object: inout Object) {
        object.edit("spec") { spec in
            if let address = spec["clusterIP"], address.string?.isEmpty == false {
                self.spec.setDefault("clusterIPs", [address], in: &spec)
            } else if let first = spec["clusterIPs"].array?.first {
                self.spec.set("clusterIP", first, in: &spec)
            }
        }
    }

    /// If an update omits values that the server allocated, copies them from the old Service.
    ///
    /// Upstream: `patchAllocatedValues`, `normalizeClusterIPs`, `dropTypeDependentFields`.
    package static func carryAllocated(_ object: inout Object, old: Value) {
        let before = old["spec"]
        object.edit("spec") { spec in
            let type = spec["type"].string ?? ""
            if type == "ExternalName" {
                if before["type"].string != "ExternalName" { dropAddresses(&spec, before) }
                return
            }
            if before["type"].string != "ExternalName" {
                carryAddress(&spec, before)
                for field in ["ipFamilies", "ipFamilyPolicy"] {
                    if let value = before[field] { self.spec.setDefault(field, value, in: &spec) }
                }
            }
            if hasNodePorts(.object(spec)), hasNodePorts(before) { carryNodePorts(&spec, before) }
            carryHealthCheck(&spec, before)
            if type == "ClusterIP", before["type"].string != "ClusterIP" {
                dropNodePorts(&spec, before)
            }
            dropUnwanted(&spec, before)
        }
    }

    /// The fields that only some Services have. Each is paired with a test for whether a Service should have it.
    private static let conditional: [(field: String, isWanted: @Sendable (Value?) -> Bool)] = [
        ("externalTrafficPolicy", isOpen), ("allocateLoadBalancerNodePorts", isBalanced),
        ("loadBalancerClass", isBalanced),
        (
            "healthCheckNodePort",
            { isBalanced($0) && $0["externalTrafficPolicy"].string == "Local" }
        ),
    ]

    @Sendable private static func isBalanced(_ spec: Value?) -> Bool {
        spec["type"].string == "LoadBalancer"
    }

    /// Whether the Service has node ports.
    package static func hasNodePorts(_ spec: Value?) -> Bool {
        spec["type"].string == "NodePort"
            || isBalanced(spec) && spec["allocateLoadBalancerNodePorts"].bool ?? true
    }

    /// Whether the Service can be reached from outside the cluster.
    @Sendable static func isOpen(_ spec: Value?) -> Bool {
        switch spec["type"].string {
        case "LoadBalancer", "NodePort": true
        case "ClusterIP": spec["externalIPs"].array?.isEmpty == false
        default: false
        }
    }

    /// Drops the fields that the new Service type no longer needs, unless the update changes those fields.
    private static func dropUnwanted(_ spec: inout Object, _ before: Value?) {
        for (field, isWanted) in conditional
        where isWanted(before) && !isWanted(.object(spec)) && spec[field] == before[field] {
            spec[field] = nil
        }
    }

    private static func carryAddress(_ spec: inout Object, _ before: Value?) {
        let address = spec["clusterIP"].string ?? ""
        if address.isEmpty, let old = before["clusterIP"] {
            self.spec.set("clusterIP", old, in: &spec)
            if let all = before["clusterIPs"] { self.spec.set("clusterIPs", all, in: &spec) }
        } else if spec["clusterIPs"] == nil || spec["clusterIPs"] == before["clusterIPs"] {
            // An update that changes only `clusterIP` also changes `clusterIPs`.
            self.spec.set("clusterIPs", [.string(address)], in: &spec)
        }
    }

    private static func dropAddresses(_ spec: inout Object, _ before: Value?) {
        for field in ["clusterIP", "clusterIPs", "ipFamilies", "ipFamilyPolicy"]
        where spec[field] == before[field] { spec[field] = nil }
        dropNodePorts(&spec, before)
        dropUnwanted(&spec, before)
        if spec["internalTrafficPolicy"] == before["internalTrafficPolicy"] {
            spec["internalTrafficPolicy"] = nil
        }
    }

    private static func carryNodePorts(_ spec: inout Object, _ before: Value?) {
        let old = before["ports"].array ?? []
        spec.editItems("ports") { port in
            guard port["nodePort"].int ?? 0 == 0 else { return }
            let match = old.first {
                $0["port"] == port["port"] && $0["protocol"] == port["protocol"]
            }
            if let number = match?["nodePort"] { self.port.set("nodePort", number, in: &port) }
        }
    }

    private static func carryHealthCheck(_ spec: inout Object, _ before: Value?) {
        if spec["healthCheckNodePort"] == nil, let number = before["healthCheckNodePort"],
            spec["externalTrafficPolicy"].string == "Local", spec["type"].string == "LoadBalancer"
        {
            self.spec.set("healthCheckNodePort", number, in: &spec)
        }
    }

    private static func dropNodePorts(_ spec: inout Object, _ before: Value?) {
        let old = (before["ports"].array ?? []).compactMap { $0["nodePort"] }
        spec.editItems("ports") { port in
            if let number = port["nodePort"], old.contains(number) { port["nodePort"] = nil }
        }
    }
}
