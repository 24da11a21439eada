package import Simulation

/// How much one object counts against the quotas of its namespace.
///
/// The API server computes the usage before it stores an object. The quota controller computes it again when it
/// recounts. Both must get the same numbers.
///
/// Upstream: kubernetes pkg/quota/v1/evaluator/core.
package struct QuotaUsage: Sendable {
    /// The API group and the plural resource name. The core group's name is empty.
    package let resource: GroupResource

    package init(_ resource: GroupResource) { self.resource = resource }

    /// The resources that a quota can count under their plain name, in addition to their `count/...` name.
    private static let counted: Set<String> = [
        "pods", "services", "replicationcontrollers", "resourcequotas", "secrets", "configmaps",
        "persistentvolumeclaims",
    ]
    private static let classSuffix = ".storageclass.storage.k8s.io/"

    private var isCore: Bool { resource.group.isEmpty }
    /// The quota entry that counts these objects, such as `count/deployments.apps`.
    package var countName: String { "count/\(resource)" }

    /// Whether the quota entry `name` applies to this resource.
    package func isMeasured(by name: String) -> Bool {
        if name == countName { return true }
        if resource == DeviceUsage.resource { return name.hasSuffix(DeviceUsage.suffix) }
        guard isCore else { return false }
        if Self.counted.contains(resource.resource), name == resource.resource { return true }
        switch resource.resource {
        case "pods": return Self.isCompute(name)
        case "services": return ["services.nodeports", "services.loadbalancers"].contains(name)
        case "persistentvolumeclaims":
            return name == "requests.storage" || name.contains(Self.classSuffix)
        default: return false
        }
    }

    /// Whether `name` is like `cpu`, `requests.memory`, `limits.cpu`, `requests.example.com/gpu` or `hugepages-2Mi`.
    private static func isCompute(_ name: String) -> Bool {
        if name == "requests.storage" || name.contains(classSuffix) { return false }
        return ["cpu", "memory", "ephemeral-storage"].contains(name)
            || name.hasPrefix("requests.") || name.hasPrefix("limits.")
            || name.hasPrefix("hugepages-")
    }

    /// The amounts that `object` counts against a quota at the time `now`.
    package func amounts(of object: Value, now: SimulatedInstant) -> ResourceAmounts {
        var amounts = ResourceAmounts([countName: Quantity(1)])
        if resource == DeviceUsage.resource {
            return amounts + DeviceUsage.amounts(of: object["spec"]["devices"])
        }
        guard isCore else { return amounts }
        if resource.resource == "pods" {
            // A pod that has ended, or is past its grace period, counts only toward `count/pods`.
            guard Self.isLive(object, now: now) else { return amounts }
            addPod(object["spec"], to: &amounts)
        }
        if Self.counted.contains(resource.resource) { amounts[resource.resource] = Quantity(1) }
        switch resource.resource {
        case "services": addService(object["spec"], to: &amounts)
        case "persistentvolumeclaims": addClaim(object, to: &amounts)
        default: break
        }
        return amounts
    }

    private static func isLive(_ pod: Value, now: SimulatedInstant) -> Bool {
        if Pod(pod).isTerminal { return false }
        // `deletionTimestamp` already includes the grace period.
        guard let end = pod["metadata"]["deletionTimestamp"].string else { return true }
        return end > CivilTime(now).rfc3339
    }

    private func addPod(_ spec: Value?, to amounts: inout ResourceAmounts) {
        let requests = PodResources.requests(spec)
        for name in requests.names {
            amounts["requests." + name] = requests[name]
            // A quota can also name these resources without the `requests.` prefix. Extended resources always need the
            // prefix.
            if ["cpu", "memory", "ephemeral-storage"].contains(name)
                || name.hasPrefix("hugepages-")
            {
                amounts[name] = requests[name]
            }
        }
        let limits = PodResources.limits(spec)
        for name in limits.names where ["cpu", "memory", "ephemeral-storage"].contains(name) {
            amounts["limits." + name] = limits[name]
        }
    }

    private func addService(_ spec: Value?, to amounts: inout ResourceAmounts) {
        let ports = spec["ports"].array ?? []
        switch spec["type"].string {
        case "NodePort": amounts["services.nodeports"] = Quantity(ports.count)
        case "LoadBalancer":
            amounts["services.loadbalancers"] = Quantity(1)
            let numbered = ports.filter { $0["nodePort"].int ?? 0 != 0 }
            let all = spec["allocateLoadBalancerNodePorts"].bool ?? true
            amounts["services.nodeports"] = Quantity(all ? ports.count : numbered.count)
        default: break
        }
    }

    private func addClaim(_ claim: Value, to amounts: inout ResourceAmounts) {
        let spec = claim["spec"]
        let storage = spec["resources"]["requests"]["storage"].flatMap { Quantity($0) }
        amounts["requests.storage"] = storage
        let legacy = claim["metadata"]["annotations"]["volume.beta.kubernetes.io/storage-class"]
        guard let name = spec["storageClassName"].string ?? legacy.string, !name.isEmpty else {
            return
        }
        amounts[name + Self.classSuffix + "persistentvolumeclaims"] = Quantity(1)
        amounts[name + Self.classSuffix + "requests.storage"] = storage
    }

    /// The error text for containers that omit a resource in `limited`, such as
    /// `must specify cpu for: a,b; memory for: a`. Nil if no container does.
    package func missing(in object: Value, limited: [String]) -> String? {
        guard isCore, resource.resource == "pods" else { return nil }
        let basic = [
            "cpu", "memory", "requests.cpu", "requests.memory", "limits.cpu", "limits.memory",
        ]
        let required = basic.filter { limited.contains($0) }.sorted()
        let spec = object["spec"]
        let containers = (spec["containers"].array ?? []) + (spec["initContainers"].array ?? [])
        var texts: [String] = []
        for name in required {
            let names = containers.filter { !Self.sets(name, $0) && !Self.sets(name, spec) }
                .map { $0["name"].string ?? "" }
            if !names.isEmpty {
                texts.append("\(name) for: \(Set(names).sorted().joined(separator: ","))")
            }
        }
        return texts.isEmpty ? nil : "must specify " + texts.joined(separator: "; ")
    }

    private static func sets(_ name: String, _ owner: Value?) -> Bool {
        let isLimit = name.hasPrefix("limits.")
        let plain = name.split(separator: ".").last.map(String.init) ?? name
        return owner["resources"][isLimit ? "limits" : "requests"][plain] != nil
    }
}
