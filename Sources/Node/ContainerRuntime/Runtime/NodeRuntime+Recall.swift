import Machine
package import Simulation

/// A container from before a reboot, as recorded on the node's disk.
package struct PersistedContainer: Sendable {
    package var id: String
    package var name: String
    package var attempt: Int
    /// The image name as written in the container's configuration.
    package var image: String
    package var startedAt: SimulatedInstant?
    /// Nil if the container was running when the node went down.
    package var end: End?

    /// The exit status of a container that ended before the reboot.
    package struct End: Sendable {
        package var finishedAt: SimulatedInstant
        package var exitCode: Int
        package var reason: String
        package var message: String

        package init(
            finishedAt: SimulatedInstant, exitCode: Int, reason: String, message: String
        ) {
            self.finishedAt = finishedAt
            self.exitCode = exitCode
            self.reason = reason
            self.message = message
        }
    }

    package init(
        id: String, name: String, attempt: Int, image: String, startedAt: SimulatedInstant?,
        end: End?
    ) {
        self.id = id
        self.name = name
        self.attempt = attempt
        self.image = image
        self.startedAt = startedAt
        self.end = end
    }
}

extension NodeRuntime {
    /// Restores a pod from before a reboot: its sandbox is gone and its containers have exited.
    ///
    /// A container that was running gets exit code 255, the reason `Unknown`, and the current time
    /// as its finish time. Its image is still on the node. `containers` is ordered oldest first.
    ///
    /// Upstream: containerd internal/cri/server/restart.go.
    package func recall(_ config: CRI.PodSandboxConfig, containers: [PersistedContainer]) {
        let sandboxID = newID()
        let sandbox = Sandbox(
            status: CRI.PodSandboxStatus(
                id: sandboxID, config: config, isReady: false, createdAt: simulation.now,
                addresses: []),
            network: nil, files: FileSystem(simulation), processes: nil)
        enter(sandbox, containers.compactMap { recalled($0, config.uid, sandboxID) })
    }

    /// Returns nil if the container's image is neither on the node nor in a registry.
    private func recalled(
        _ container: PersistedContainer, _ podUID: String, _ sandboxID: String
    ) -> Container? {
        if image(container.image) == nil { preload(container.image) }
        guard let image = image(container.image) else { return nil }
        var status = CRI.ContainerStatus(
            id: container.id, sandboxID: sandboxID, podUID: podUID, name: container.name,
            attempt: container.attempt, state: .exited,
            createdAt: container.startedAt ?? simulation.now, requestedImage: container.image,
            image: image.reference.description, imageID: image.repositoryDigest)
        status.startedAt = container.startedAt
        status.finishedAt = container.end?.finishedAt ?? simulation.now
        status.exitCode = container.end?.exitCode ?? 255
        status.reason = container.end?.reason ?? "Unknown"
        status.message = container.end?.message ?? ""
        let console = ContainerConsole(simulation, hasInput: false, hasTerminal: false)
        console.close()
        var config = CRI.ContainerConfig(name: container.name, image: container.image)
        config.attempt = container.attempt
        return Container(status: status, config: config, image: image, console: console)
    }
}
