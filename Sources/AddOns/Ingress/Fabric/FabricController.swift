import PodNetwork
import Encoding
import API
import AddOnSupport
import Client
import Machine
import Simulation
import Userland

/// The program of NGINX Gateway Fabric's Deployment.
///
/// In version 1.x, the program is also the proxy for all Gateways. In 2.x, where the first argument is `controller`,
/// the program runs a separate proxy for each Gateway.
/// Differs: NGINX Gateway Fabric has no `nginx.conf`.
enum FabricController {
    static func run(_ container: AddOnContainer) async throws {
        let loops = Operator("nginx-gateway-fabric", in: container)
        let objects = GatewayObjects(
            loops, directory: ServiceDirectory(loops), secrets: loops.watch(Secret.self))
        let process = container.process
        let service = NamespacedName(
            namespace: process.environment["POD_NAMESPACE"] ?? "",
            name: process.flag("service").last ?? "")
        func start(_ dataPlane: any GatewayDataPlane) {
            GatewayController(
                name: process.flag("gateway-ctlr-name").last
                    ?? "gateway.nginx.org/nginx-gateway-controller",
                container: container, objects: objects, dataPlane: dataPlane
            ).start(in: loops)
        }
        if process.arguments.dropFirst().first == "controller" {
            let provisioner = FabricProvisioner(container, loops, objects, behind: service)
            start(provisioner)
            return try await loops.run(beside: [{ try await provisioner.answerAgents() }])
        }
        let proxy = GatewayProxy(container, secret: objects.secrets.get)
        defer { proxy.close() }
        start(
            OwnProxy(proxy: proxy, process: process, directory: objects.directory, service: service)
        )
        try await loops.run()
    }

    /// One proxy for all Gateways, in the controller's container.
    private struct OwnProxy: GatewayDataPlane {
        let proxy: GatewayProxy
        let process: Process
        let directory: ServiceDirectory
        let service: NamespacedName

        var limits: GatewayPlan.Limits { GatewayPlan.Limits() }
        var sources: [any ChangeSource] { [] }

        func serve(_ plan: GatewayPlan, of _: [Gateway]) async {
            proxy.take(plan, pods: directory.pods(of: plan.backends))
            await proxy.listen()
        }

        /// Returns the addresses of the load balancer for `service`, or the pod's address if there are none.
        func entrance(of _: Gateway) -> (addresses: [String], isReady: Bool) {
            let outside = directory.services.get(service)?.balancerAddresses ?? []
            return (
                outside.isEmpty ? process.network.addresses.prefix(1).map(\.description) : outside,
                true
            )
        }
    }
}
