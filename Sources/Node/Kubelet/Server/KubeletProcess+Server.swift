package import API
import ContainerRuntime
import Machine
package import PodNetwork
package import Simulation

/// Handles the API server's requests to a kubelet: logs, exec, attach and port forwarding.
///
/// Upstream: kubernetes pkg/kubelet/server/server.go, pkg/kubelet/kubelet_pods.go.
extension KubeletProcess {
    /// Whether a client with this certificate passes authentication.
    package func knows(_ chain: [[UInt8]]) -> Bool {
        chain.isEmpty
            ? context.configuration.acceptsAnonymous
            : KubeletAccess(context: context).holder(of: chain) != nil
    }

    /// The log of a container.
    package func logs(
        namespace: String, pod name: String, container: String, options: LogOptions
    ) throws(Status) -> any ByteSource {
        let pod = try pod(namespace, name)
        try check(container, of: pod)
        let state = context.state(of: pod)
        let latest = state.latest(container)
        let chosen: CRI.ContainerStatus?
        if options.previous {
            // While a container waits to be restarted, `lastState` describes its newest run.
            let last = status(of: container, in: pod)?.lastState.terminated?.value["containerID"]
                .string
            chosen = state.containers.last { $0.qualifiedID == last }
            if chosen == nil {
                throw .badRequest(
                    "previous terminated container \"\(container)\" in pod \"\(name)\" not found")
            }
        } else {
            chosen = latest
        }
        guard let chosen, chosen.state != .created, let log = context.runtime.log(chosen.id) else {
            throw waiting(container, of: pod)
        }
        return LogStream(context.simulation, log, options)
    }

    /// Runs a command in a container with the session's streams, and ends the session when the command exits.
    ///
    /// `route` is the network route from the caller to this kubelet; nil if no network lies between
    /// them. A command without a terminal keeps running when the caller disconnects.
    ///
    /// Differs: a command with a terminal ends when its client disconnects; containerd can leave it running.
    package func exec(
        namespace: String, pod name: String, container: String, command: [String], tty: Bool,
        session: RemoteSession, over route: SimulatedNetwork.Route? = nil
    ) {
        let simulation = context.simulation
        do throws(Status) {
            let id = try runningContainer(namespace, name, container)
            let remote = tty && session.terminal == nil ? StreamTerminal(simulation, session) : nil
            let streams = streams(of: session, terminal: session.terminal ?? remote, tty: tty)
            let connection = route.map { RemoteStreams(over: $0) }
            var carried = connection?.carrying(streams) ?? streams
            let output = ExecOutput(simulation, client: carried.output)
            let errors = ExecOutput(simulation, client: carried.error)
            // Two kinds of command end when their client disconnects. If a command has a terminal, the user needs that
            // terminal back. If a lab's check started the command, the check must leave no process behind.
            let outlivesClient = !tty && !Peek.isActive
            if outlivesClient {
                carried.output = output
                carried.error = errors
            }
            let process: RunningProcess
            do {
                process = try context.runtime.exec(id, command, streams: carried)
            } catch {
                // The runtime returns an internal error, and upstream wraps that error in a second internal error.
                let answer = Status.internalError("error executing command in container: \(error)")
                throw Status.internalError(answer.message)
            }
            let watcher = simulation.spawn("exec departure") {
                guard (try? await session.waitForDeparture()) != nil else { return }
                if outlivesClient {
                    session.finish(.failed(.internalError("the client has closed the connection")))
                } else {
                    process.signal(.kill)
                }
                connection?.close()
            }
            // A foreground shell handles Ctrl-C itself. Otherwise Ctrl-C sends SIGINT to the command.
            let token = remote?.interrupts.push { [weak remote] in
                remote?.show(Array("^C".utf8))
                process.signal(.interrupt)
            }
            simulation.spawn("exec") {
                let code = (try? await process.wait()) ?? 137
                output.close()
                errors.close()
                // If the route is broken, release the learner's terminal now: Ctrl-C could not
                // interrupt the wait.
                let isLost = tty && route?.path.isOpen == false
                if isLost { connection?.close() }
                try? await connection?.flush()
                watcher.cancel()
                if let token { remote?.interrupts.remove(token) }
                await remote?.flush()
                session.finish(
                    isLost
                        ? .failed(.internalError("lost the connection to the node"))
                        : .exited(code: Int(code)))
                remote?.hangUp()
            }
        } catch {
            session.finish(.failed(error))
        }
    }

    /// Opens a connection to a port of a pod.
    ///
    /// Upstream: kubernetes pkg/kubelet/kubelet_pods.go GetPortForward.
    package func forward(
        namespace: String, pod name: String, to port: Int
    ) async throws(PortForwardFailure) -> Connection {
        guard let pod = try? pod(namespace, name) else {
            throw PortForwardFailure("pod not found (\"\(name)_\(namespace)\")")
        }
        guard let sandbox = context.state(of: pod).readySandbox else {
            throw PortForwardFailure("cannot find pod sandbox for \(formatted(pod))")
        }
        do { return try await context.runtime.portForward(sandbox.id, port: port) } catch {
            throw PortForwardFailure(
                "error forwarding port \(port) to pod \(sandbox.id), uid : \(error)")
        }
    }

    /// Attaches the session to a container's main process until the session or the process ends.
    ///
    /// With `stdinOnce`, the end of the caller's input closes the container's input. Without `stdinOnce`, only the
    /// session ends, and another client can attach.
    package func attach(
        namespace: String, pod name: String, container: String, tty: Bool, session: RemoteSession
    ) {
        let simulation = context.simulation
        let (id, console): (String, ContainerConsole)
        do throws(Status) {
            id = try runningContainer(namespace, name, container)
            do { console = try context.runtime.console(id) } catch {
                throw Status.internalError("error attaching to container: \(error)")
            }
        } catch {
            return session.finish(.failed(error))
        }
        let remote =
            console.terminal == nil || session.terminal != nil
            ? nil : StreamTerminal(simulation, session)
        let leave = join(session, session.terminal ?? remote, to: console)
        let attached = simulation.spawn("attach") {
            while !console.log.isClosed, (try? await console.log.waitForMore()) != nil {}
            await simulation.yield()
            await remote?.flush()
            leave()
            // Attaching starts no command, so the session always reports success. The pod's status has the container's
            // exit code.
            session.finish(.exited(code: 0))
            remote?.hangUp()
        }
        let input = simulation.spawn("attach input") {
            guard session.hasInput, let pipe = console.input else { return }
            while let bytes = try? await session.standardInput.read(upTo: 4096) {
                guard (try? await pipe.write(bytes)) != nil else { return }
            }
            if console.isInputOnce { pipe.closeWriting() } else { attached.cancel() }
        }
        simulation.spawn("attach departure") {
            try? await session.waitForDeparture()
            input.cancel()
            attached.cancel()
        }
    }

    /// Connects the container's output to the session; returns a closure that disconnects it.
    private func join(
        _ session: RemoteSession, _ seat: (any Terminal)?, to console: ContainerConsole
    ) -> @Sendable () -> Void {
        if let terminal = console.terminal, let seat { return terminal.attach(seat) }
        let token = console.attach(
            output: session.standardOutput, error: session.standardError)
        return { console.detach(token) }
    }

    private func streams(
        of session: RemoteSession, terminal: (any Terminal)?, tty: Bool
    ) -> Process.Streams {
        guard tty, let terminal else {
            return Process.Streams(
                input: session.standardInput, output: session.standardOutput,
                error: session.standardError)
        }
        return Process.Streams(
            input: TerminalSource(context.simulation, terminal), output: TerminalSink(terminal),
            error: TerminalSink(terminal), terminal: terminal, isOutputTerminal: true)
    }

    // MARK: - Finding

    private func pod(_ namespace: String, _ name: String) throws(Status) -> Pod {
        guard context.runtime.isServing else { throw .internalError(NodeRuntime.dialError()) }
        guard let pod = workers.pod(namespace: namespace, name: name) else {
            throw .notFound(GroupResource(group: "", resource: "pods"), name)
        }
        return pod
    }

    private func check(_ container: String, of pod: Pod) throws(Status) {
        let isEphemeral = pod.spec.ephemeralContainers.contains { $0.name == container }
        guard !isEphemeral, ProbeManager.spec(container, in: pod) == nil else { return }
        throw .badRequest("container \(container) is not valid for pod \(pod.metadata.name)")
    }

    private func status(of container: String, in pod: Pod) -> ContainerStatus? {
        (context.statuses.status(pod.metadata.uid) ?? pod.status).containerStatus(named: container)
    }

    private func waiting(_ container: String, of pod: Pod) -> Status {
        let reason = status(of: container, in: pod)?.state.waiting?.reason ?? "ContainerCreating"
        let words: [String: String] = [
            "ContainerCreating": "is waiting to start: ContainerCreating",
            "PodInitializing": "is waiting to start: PodInitializing",
            "ErrImagePull": "is waiting to start: image can't be pulled",
            "ImagePullBackOff": "is waiting to start: trying and failing to pull image",
        ]
        let text = words[reason] ?? "is waiting to start: \(reason)"
        return .badRequest("container \"\(container)\" in pod \"\(pod.metadata.name)\" \(text)")
    }

    private func runningContainer(
        _ namespace: String, _ name: String, _ container: String
    ) throws(Status) -> String {
        let pod = try pod(namespace, name)
        try check(container, of: pod)
        guard let latest = context.state(of: pod).latest(container) else {
            throw .internalError(
                "unable to upgrade connection: container not found (\"\(container)\")")
        }
        guard latest.state == .running else {
            throw .internalError(
                "unable to upgrade connection: container not found (\"\(container)\")")
        }
        return latest.id
    }
}
