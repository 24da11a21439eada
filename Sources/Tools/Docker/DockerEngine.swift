import API
import CNI
package import ContainerRuntime
import Encoding
package import Machine
import PodNetwork
import Simulation
import Userland

/// The images and containers that `docker` manages on one machine.
///
/// Differs: `docker` has one network and no layers, build cache or Compose.
package final class DockerEngine: Sendable {
    let runtime: NodeRuntime
    /// The runtime of the node's kubelet, which `nerdctl -n k8s.io` works on.
    let kubernetes: NodeRuntime
    let host: SimulatedMachine

    /// Creates an engine on `host` that uses the same registry and programs as the kubelet's runtime.
    package init(on host: SimulatedMachine, beside kubernetes: NodeRuntime) {
        self.host = host
        self.kubernetes = kubernetes
        var configuration = kubernetes.configuration
        // Each host gets its own subnet, because addresses must be unique in the whole simulated network.
        let subnet = "172.17.\(host.network.addresses[0].bytes[3]).0/24"
        configuration.plugin = CNINetwork(
            host,
            plugin: [
                "cniVersion": "1.0.0", "name": "docker", "type": "bridge", "bridge": "docker0",
                "isGateway": true, "ipMasq": true,
                "ipam": [
                    "type": "host-local", "subnet": .string(subnet),
                    "routes": [["dst": "0.0.0.0/0"]],
                ],
            ])
        runtime = NodeRuntime(host.simulation, configuration)
    }

    /// The images that were built, loaded or pulled here.
    package var images: any ImageStore { runtime }

    /// Ends all containers, as a loss of power does.
    package func halt() { runtime.halt() }

    /// Whether the image was built, loaded or pulled here.
    package func hasImage(_ name: String) -> Bool { runtime.image(name) != nil }

    /// The container with this name or ID prefix.
    func container(_ name: String) throws -> CRI.ContainerStatus {
        let all = runtime.containers(ofPod: nil)
        guard
            let found = all.first(where: { $0.name == name })
                ?? all.first(where: { !name.isEmpty && $0.id.hasPrefix(name) })
        else { throw AppletFailure("No such container: \(name)") }
        return found
    }

    func sandbox(of container: CRI.ContainerStatus) -> CRI.PodSandboxStatus? {
        runtime.podSandboxes(ofPod: container.podUID).first
    }

    /// The host ports that `run -P` may choose: Linux's ephemeral ports that no container uses.
    var freePorts: some Sequence<Int> {
        let taken = runtime.containers(ofPod: nil).compactMap(sandbox).flatMap {
            $0.config.portMappings.map(\.frontend.port)
        }
        return (32_768...60_999).lazy.filter { !taken.contains($0) }
    }

    /// Creates a container in its own sandbox. `ports` maps host ports to container ports.
    func create(
        _ config: CRI.ContainerConfig, ports: [(host: Int, container: Int)], usesHostNetwork: Bool
    ) async throws -> CRI.ContainerStatus {
        guard runtime.containers(ofPod: config.name).isEmpty else {
            throw AppletFailure(
                "Conflict. The container name \"/\(config.name)\" is already in use; remove that container first",
                status: 125)
        }
        var sandbox = CRI.PodSandboxConfig(
            name: config.name, namespace: "docker", uid: config.name,
            hostname: Hex.text(host.simulation.random("docker").bytes(6)))
        sandbox.resolverConfig = host.files.text("/etc/resolv.conf") ?? ""
        sandbox.usesHostNetwork = usesHostNetwork
        sandbox.portMappings = ports.map {
            HostPortMapping(frontend: Endpoint(.any, $0), containerPort: $1, transport: .tcp)
        }
        let id = try await runtime.runPodSandbox(sandbox)
        do { return try container(runtime.createContainer(in: id, config)) } catch {
            await remove(sandbox: id)
            throw error
        }
    }

    /// Starts a container and, like docker-proxy, forwards its published ports while it runs.
    func start(_ container: CRI.ContainerStatus) async throws {
        guard let sandbox = sandbox(of: container) else { return }
        var listeners: [Listener] = []
        do {
            for mapping in sandbox.config.portMappings {
                guard let listener = try? host.network.listen(mapping.frontend.port) else {
                    throw AppletFailure(
                        "Bind for \(mapping.frontend) failed: port is already allocated",
                        status: 125)
                }
                listeners.append(listener)
                forward(listener, to: Endpoint(sandbox.addresses[0], mapping.containerPort))
            }
            try await runtime.startContainer(container.id)
        } catch {
            for listener in listeners { listener.close() }
            throw error
        }
        host.simulation.spawn("docker") { [self, listeners] in
            _ = try? await wait(for: container)
            for listener in listeners { listener.close() }
        }
    }

    private func forward(_ listener: Listener, to target: PodNetwork.Endpoint) {
        host.simulation.spawn("docker-proxy") { [host] in
            await withDiscardingTaskGroup { group in
                while let outer = try? await listener.accept() {
                    group.addTask {
                        let inner = await Passage.continuing(outer) {
                            try? await host.network.connect(to: target)
                        }
                        if let inner {
                            await outer.splice(with: inner)
                        } else {
                            outer.close()
                        }
                    }
                }
            }
        }
    }

    /// The exit code, once the container has ended.
    func wait(for container: CRI.ContainerStatus) async throws -> Int32 {
        while let log = runtime.log(container.id), !log.isClosed { try await log.waitForMore() }
        return Int32(clamping: runtime.containerStatus(container.id)?.exitCode ?? 137)
    }

    func remove(sandbox id: String) async {
        await runtime.stopPodSandbox(id)
        runtime.removePodSandbox(id)
    }
}

extension NodeRuntime {
    /// Returns the image with this name, and pulls it first if the runtime does not have it.
    func obtain(_ name: String) async throws -> Image {
        if named(name) == nil { _ = try await pullImage(name) }
        return try local(name)
    }

    /// The image with this name, ignoring the `localhost/` prefix that Podman gives to the images it builds.
    ///
    /// Differs: `podman` shares Docker's images, and lists one that it has built without `localhost/`.
    private func named(_ name: String) -> Image? {
        image(name) ?? image(String(name.trimmingPrefix("localhost/")))
    }

    /// The image with this name or ID prefix.
    func local(_ name: String) throws -> Image {
        guard
            let found = named(name)
                ?? images().first(where: { name.count > 3 && $0.imageID.contains("sha256:" + name) }
                ).flatMap({ image($0.image) })
        else { throw AppletFailure("No such image: \(name)") }
        return found
    }

    func store(_ image: Image, as name: String) throws {
        guard let reference = ImageReference(name) else {
            throw AppletFailure("invalid tag \"\(name)\": \(ImageReference.mistake(in: name))")
        }
        var image = image
        image.reference = reference
        store(image)
    }
}
