import API
import Encoding
import Kinds
import Simulation

/// Allocates the cluster IPs and node ports of a Service before it is stored.
///
/// This plugin runs last among the mutating plugins and records each cluster IP in its Service. `ClusterIPs` then
/// creates the IPAddress. Upstream instead allocates an address after admission, when the Service registry creates the
/// IPAddress.
struct ServiceAllocation: AdmissionPlugin {
    let registry: Registry
    let addresses: ServiceAddresses
    let name = "ServiceAllocation"
    let resources: [String]? = ["services"]

    private static let services = GroupVersionResource(
        group: "", version: "v1", resource: "services")

    private let servicesByAddress: CacheIndex
    private let servicesByNodePort: CacheIndex

    init(registry: Registry, addresses: ServiceAddresses) {
        self.registry = registry
        self.addresses = addresses
        servicesByAddress = ClusterIPs.servicesByAddress(in: registry)
        servicesByNodePort = CacheIndex(Self.services, in: registry) {
            ServiceAddresses.nodePorts(of: $0).map { String($0) }
        }
    }

    func mutate(_ request: inout AdmissionRequest) async throws(Status) {
        guard request.isFor("services"), var service = request.object,
            let store = registry.store(Self.services)
        else { return }
        // Do not allocate an address for a Service that validation will reject.
        let type = service["spec"]["type"].string ?? "ClusterIP"
        guard ["ClusterIP", "NodePort", "LoadBalancer", "ExternalName"].contains(type),
            store.strategy.validate(service, store.context(WriteOptions(user: request.user)))
                .allSatisfy({ $0.path.description.hasPrefix("spec.clusterIP") })
        else { return }
        keepOld(&service, request)
        let asked = service["spec"]["clusterIP"].string ?? ""
        guard ["", "None"].contains(asked) || NetworkAddress(lenient: asked) != nil,
            !Self.changesWhatStays(service, request.oldObject)
        else { return }
        var addresses = addresses
        addresses.ranges += ServiceRanges.further(in: registry)
        let errors = addresses.allocate(
            &service, taken: taken(besides: request.oldObject["metadata"]["uid"]),
            random: registry.simulation.random("service addresses"))
        if !errors.isEmpty {
            let name = service["metadata"]["name"].string ?? ""
            throw .invalid(GroupVersionKind(apiVersion: "v1", kind: "Service"), name, errors)
        }
        request.object = service
    }

    private func taken(besides uid: Value?) -> ServiceAddresses.Taken {
        func isOther(_ service: Value) -> Bool { uid == nil || service["metadata"]["uid"] != uid }
        return ServiceAddresses.Taken(
            hasAddress: { number in
                let address = NetworkAddress(number: number).text
                return servicesByAddress.contains(address, where: isOther)
                    || ClusterIPs.isReserved(address, in: registry)
            }, hasPort: { servicesByNodePort.contains(String($0), where: isOther) })
    }

    /// Whether validation will reject the update for changing an immutable field, such as `clusterIP`.
    private static func changesWhatStays(_ service: Value, _ old: Value?) -> Bool {
        guard let old else { return false }
        var service = service
        service.editObject { ServiceDefaults.carryAllocated(&$0, old: old) }
        return !ServiceAddressValidation.change(service, old: old).isEmpty
    }

    /// Keeps the Service's addresses and node ports if an update omits them.
    private func keepOld(_ service: inout Value, _ request: AdmissionRequest) {
        guard request.operation == .update, let old = request.oldObject,
            service["spec"]["type"].string ?? "ClusterIP" != "ExternalName"
        else { return }
        for name in ["clusterIP", "clusterIPs"] where service["spec"][name] == nil {
            service["spec"][name] = old["spec"][name]
        }
        if service["spec"]["healthCheckNodePort"].int ?? 0 == 0,
            service["spec"]["externalTrafficPolicy"].string == "Local",
            service["spec"]["type"].string == "LoadBalancer"
        {
            service["spec"]["healthCheckNodePort"] = old["spec"]["healthCheckNodePort"]
        }
        guard ServiceDefaults.hasNodePorts(service["spec"]),
            ServiceDefaults.hasNodePorts(old["spec"]), var ports = service["spec"]["ports"].array
        else { return }
        for index in ports.indices where ports[index]["nodePort"].int ?? 0 == 0 {
            let same = old["spec"]["ports"].array?.first {
                $0["port"] == ports[index]["port"] && $0["protocol"] == ports[index]["protocol"]
            }
            ports[index]["nodePort"] = same["nodePort"]
        }
        service["spec"]["ports"] = .array(ports)
    }
}
