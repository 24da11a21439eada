import API
import Client
import ContainerRuntime
import Encoding
import Machine
import PodNetwork
import Simulation
import Userland

/// Starts one container of a pod: pulls the image, builds the configuration, calls the runtime, and runs the hook.
///
/// Upstream: kubernetes pkg/kubelet/kuberuntime/kuberuntime_container.go startContainer.
final class ContainerLauncher: Sendable {
    /// The back-off key: changing a container's image resets its back-off.
    private struct Key: Hashable {
        var podUID: String
        var container: String
        var image: String

        init(_ container: Container, of pod: Pod) {
            podUID = pod.metadata.uid
            self.container = container.name
            image = container.image
        }
    }
    let context: KubeletContext
    let images: ImageManager
    private let backoff: Confined<BackoffTable<Key>>

    init(_ context: KubeletContext) {
        self.context = context
        images = ImageManager(context.simulation, runtime: context.runtime)
        backoff = Confined(
            context.simulation,
            BackoffTable(first: Defaults.containerBackoff, limit: Defaults.backoffMax))
    }

    /// The pod, sandbox and volumes with which a container is started.
    struct Place: Sendable {
        var pod: Pod
        var sandbox: CRI.PodSandboxStatus
        var volumes: PodVolumes

        var podIPs: [String] { sandbox.addresses.map(\.description) }
    }

    /// - Throws: The reason why the container must wait. Events are recorded before the error is thrown.
    func start(_ container: Container, in place: Place) async throws(KubeletFailure) {
        let pod = place.pod
        try rest(container, of: pod)
        let context = context
        do throws(KubeletFailure) {
            for image in [container] + imageVolumes(of: container, pod) {
                try await images.ensure(image, of: pod) { isWarning, reason, message in
                    context.record(pod, container, isWarning ? .warning : .normal, reason, message)
                }
            }
            let configuration = try await configure(container, in: place)
            let id = try create(configuration, in: place)
            context.record(pod, container, .normal, "Created", "Container created")
            do throws(CRI.Failure) {
                try await RaceActor.apart { () async throws(CRI.Failure) in
                    try await context.runtime.startContainer(id)
                }
            } catch {
                throw KubeletFailure(reason: "RunContainerError", message: error.description)
            }
            context.record(pod, container, .normal, "Started", "Container started")
            removeOldContainers(container.name, of: pod)
            try await postStart(container, id, of: place)
        } catch {
            let isImage = error.reason.contains("Image")
            if error.reason != "PostStartHookError" {
                context.record(
                    pod, container, .warning, "Failed",
                    "Error: \(isImage ? error.reason : error.message)")
            }
            throw error
        }
    }

    /// Returns a copy of `container` for each image volume that it mounts. Each copy uses the volume's image.
    private func imageVolumes(of container: Container, _ pod: Pod) -> [Container] {
        let mounted = Set(container.volumeMounts.map(\.name))
        return pod.spec.volumes.filter { mounted.contains($0.name) }.compactMap(\.image).map {
            var copy = container
            copy.image = $0.reference
            copy.imagePullPolicy = $0.pullPolicy
            return copy
        }
    }

    /// Applies the restart back-off to a container that has exited.
    private func rest(_ container: Container, of pod: Pod) throws(KubeletFailure) {
        let key = Key(container, of: pod)
        guard let latest = context.state(of: pod).latest(container.name),
            latest.state == .exited, let end = latest.finishedAt
        else { return }
        let now = context.simulation.now
        if backoff.value.remaining(key, since: end, now: now) != nil {
            context.record(
                pod, container, .warning, "BackOff",
                "Back-off restarting failed container \(container.name) in pod \(formatted(pod))")
            let delay = GoDuration.text(backoff.value.delay(key))
            throw KubeletFailure(
                reason: "CrashLoopBackOff",
                message: "back-off \(delay) restarting failed container=\(container.name) "
                    + "pod=\(formatted(pod))")
        }
        backoff.value.next(key, now: end)
    }

    /// The container's remaining back-off; nil if it is not in back-off.
    func retryDelay(_ container: Container, of pod: Pod) -> Duration? {
        guard let end = context.state(of: pod).latest(container.name)?.finishedAt else {
            return nil
        }
        return backoff.value.remaining(
            Key(container, of: pod), since: end, now: context.simulation.now)
    }

    func forget(podUID: String) {
        images.forget(podUID: podUID)
        backoff.value.forget { $0.podUID == podUID }
    }

    // MARK: - Configuration

    private func configure(
        _ container: Container, in place: Place
    ) async throws(KubeletFailure) -> CRI.ContainerConfig {
        let pod = place.pod
        let services = context.serviceEnvironment.variables(for: pod)
        let maker = ContainerEnvironment(
            source: context.downwardSource(pod, podIPs: place.podIPs), services: services,
            objects: context.objects, volumes: place.volumes)
        let environment = try await maker.variables(of: container)
        let expand = { (text: String) in VariableExpansion.expand(text) { environment[$0] } }

        var config = CRI.ContainerConfig(name: container.name, image: container.image)
        config.attempt = nextAttempt(of: container, pod)
        config.command = container.command.map(expand)
        config.arguments = container.args.map(expand)
        config.workingDirectory = container.workingDir ?? ""
        config.environment = environment.variables
        config.resources = CRI.Resources(container, of: pod)
        let security = container.securityContext
        config.userID = security?.runAsUser ?? pod.spec.securityContext.runAsUser
        config.groupID = security?.runAsGroup ?? pod.spec.securityContext.runAsGroup
        let groups = pod.spec.securityContext
        config.supplementalGroups =
            groups.supplementalGroups + (groups.fsGroup.map { [$0] } ?? [])
        config.mergesGroups = groups.value["supplementalGroupsPolicy"].string != "Strict"
        config.privileges.isPrivileged = security?.privileged ?? false
        config.privileges.hasNoNewPrivileges = security?.allowPrivilegeEscalation == false
        config.privileges.addedCapabilities = security?.capabilities?.value.texts("add") ?? []
        config.privileges.droppedCapabilities = security?.capabilities?.value.texts("drop") ?? []
        let profile = security?.seccompProfile ?? groups.seccompProfile
        let fallback = context.configuration.hasSeccompDefault ? "RuntimeDefault" : "Unconfined"
        config.privileges.isFiltered =
            !config.privileges.isPrivileged && profile["type"].string ?? fallback != "Unconfined"
        config.profileProblem = LocalProfiles.problem(
            of: container, in: pod, host: context.configuration.hostFiles,
            gaps: context.simulation.gaps)
        config.isRootReadOnly = security?.readOnlyRootFilesystem ?? false
        config.hasTerminal = container.tty
        config.hasInput = container.stdin
        config.inputOnce = container.stdinOnce
        config.stopSignal = container.lifecycle?.stopSignal
        config.terminationMessagePath = container.terminationMessagePath
        config.fallsBackToLog = container.terminationMessagePolicy == "FallbackToLogsOnError"
        config.standInRole = StandInServer.Role(container, of: pod)
        config.mounts = try mounts(container, in: place, environment)
        if let name = container.value["targetContainerName"].string {
            guard let target = context.state(of: pod).latest(name), target.state == .running else {
                throw .config("unable to find target container \(name)")
            }
            config.target = target.id
        }
        if security?.runAsNonRoot ?? pod.spec.securityContext.runAsNonRoot ?? false {
            try checkNonRoot(config, pod)
        }
        return config
    }

    /// The container's next `restartCount`. After `RestartAllContainers`, only the pod's status
    /// still has the count.
    private func nextAttempt(of container: Container, _ pod: Pod) -> Int {
        if let latest = context.state(of: pod).latest(container.name) { return latest.attempt + 1 }
        let status = context.statuses.status(pod.metadata.uid)?.containerStatus(
            named: container.name)
        return status.flatMap { $0.wasRemoved ? $0.restartCount : nil } ?? 0
    }

    /// Rejects a container that would run as root although `runAsNonRoot` is set.
    ///
    /// Upstream: kubernetes pkg/kubelet/kuberuntime/security_context.go verifyRunAsNonRoot.
    private func checkNonRoot(
        _ config: CRI.ContainerConfig, _ pod: Pod
    ) throws(KubeletFailure) {
        let place = "(pod: \"\(formatted(pod))\", container: \(config.name))"
        if let user = config.userID {
            if user != 0 { return }
            throw .config("container's runAsUser breaks non-root policy \(place)")
        }
        let user = context.runtime.imageStatus(config.image)?.user.prefix { $0 != ":" } ?? ""
        if user.isEmpty || user == "0" {
            throw .config("container has runAsNonRoot and image will run as root \(place)")
        }
        if Int(user) == nil {
            throw .config(
                "container has runAsNonRoot and image has non-numeric user (\(user)), cannot verify "
                    + "user is non-root \(place)")
        }
    }

    private func mounts(
        _ container: Container, in place: Place, _ environment: Environment
    ) throws(KubeletFailure) -> [CRI.Mount] {
        var mounts: [CRI.Mount] = []
        for mount in container.volumeMounts {
            let subPath = try SubPath.of(mount, environment)
            if let image = place.pod.spec.volumes.first(where: { $0.name == mount.name })?.image,
                let files = context.runtime.imageFiles(image.reference)
            {
                mounts.append(try self.mount(files, at: mount.mountPath, subPath: subPath))
                continue
            }
            let found: CRI.Mount?
            do { found = try place.volumes.mount(mount, subPath: subPath, of: place.pod) } catch {
                // The message omits the cause, which could reveal the host's files.
                throw .config(
                    "failed to prepare subPath for volumeMount \"\(mount.name)\" of container "
                        + "\"\(container.name)\"")
            }
            guard let found else {
                throw .config(
                    "cannot find volume \"\(mount.name)\" to mount into container "
                        + "\"\(container.name)\"")
            }
            mounts.append(found)
        }
        if place.pod.spec.hostIPC, !mounts.contains(where: { $0.containerPath == "/dev/shm" }) {
            let host = context.configuration.hostFiles
            try? host.makeDirectory("/dev/shm", withParents: true, mode: 0o1777)
            mounts.append(
                CRI.Mount(
                    "/dev/shm", source: host, sourcePath: "/dev/shm", device: "shm", type: "tmpfs"))
        }
        let files = place.volumes.files
        let hasHosts = container.volumeMounts.contains { $0.mountPath == "/etc/hosts" }
        if !hasHosts {
            let spec = place.pod.spec
            let name = PodHostname(place.pod, clusterDomain: context.configuration.clusterDomain)
            let text: String
            if spec.hostNetwork {
                let host = (try? context.configuration.hostFiles.read("/etc/hosts")) ?? []
                text = HostsFile.text(
                    host: String(decoding: host, as: UTF8.self), aliases: spec.hostAliases)
            } else {
                text = HostsFile.text(
                    podIPs: place.podIPs, hostname: name.host, domain: name.domain,
                    aliases: spec.hostAliases)
            }
            try? files.beforeUse(files: ["/etc-hosts"]) { files throws(FileError) in
                try files.write("/etc-hosts", Array(text.utf8))
            }
            mounts.append(CRI.Mount("/etc/hosts", source: files, sourcePath: "/etc-hosts"))
        }
        let messages = "/termination/\(container.name)"
        try? files.beforeUse(files: [messages]) { files throws(FileError) in
            try files.put(messages, "", mode: 0o666)
        }
        mounts.append(
            CRI.Mount(container.terminationMessagePath, source: files, sourcePath: messages))
        return mounts
    }

    private func mount(
        _ image: FileSystem, at path: String, subPath: String
    ) throws(KubeletFailure) -> CRI.Mount {
        let source = "/" + subPath
        guard image.exists(source) else {
            throw .config(
                "failed to stat \"\(subPath)\" of the image volume: no such file or directory")
        }
        return CRI.Mount(
            path, source: image, sourcePath: source, isReadOnly: true, device: "overlay",
            type: "overlay")
    }

    private func create(
        _ config: CRI.ContainerConfig, in place: Place
    ) throws(KubeletFailure) -> String {
        do {
            return try context.runtime.createContainer(in: place.sandbox.id, config)
        } catch {
            throw KubeletFailure(reason: "CreateContainerError", message: error.description)
        }
    }

    /// Keeps the container's last run for `logs --previous`, and removes older runs.
    private func removeOldContainers(_ name: String, of pod: Pod) {
        let all = context.state(of: pod).containers.filter { $0.name == name }
        for old in all.dropLast(2) { context.runtime.removeContainer(old.id) }
    }

    private func postStart(
        _ container: Container, _ id: String, of place: Place
    ) async throws(KubeletFailure) {
        guard let hook = container.lifecycle?.postStart else { return }
        let runner = HookRunner(context: context)
        guard let problem = await runner.run(hook, container, id, podIP: place.podIPs.first) else {
            return
        }
        context.record(
            place.pod, container, .warning, "FailedPostStartHook", "PostStartHook failed")
        context.record(
            place.pod, container, .normal, "Killing", "FailedPostStartHook")
        await context.runtime.stopContainer(
            id, gracePeriod: .seconds(Defaults.minimumGracePeriodSeconds))
        throw KubeletFailure(reason: "PostStartHookError", message: problem)
    }
}
