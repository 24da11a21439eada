import API
import Client
import ContainerRuntime
import PodNetwork
import Simulation

/// Runs the hooks in a container's `lifecycle`.
///
/// Upstream: kubernetes pkg/kubelet/lifecycle/handlers.go.
struct HookRunner: Sendable {
    let context: KubeletContext

    /// Runs a hook until it finishes. Returns the error message, or nil on success.
    func run(
        _ hook: LifecycleHandler, _ container: Container, _ id: String, podIP: String?
    ) async -> String? {
        if let exec = hook.exec {
            do {
                let result = try await RaceActor.apart { () async throws(CRI.Failure) in
                    try await context.runtime.execSync(id, exec.command, timeout: .hours(1))
                }
                if result.exitCode == 0 { return nil }
                let command = exec.command.joined(separator: " ")
                return "command '\(command)' exited with \(result.exitCode): "
                    + String(decoding: result.output + result.error, as: UTF8.self)
            } catch {
                return error.description
            }
        }
        if let sleep = hook.sleep {
            try? await context.simulation.sleep(for: .seconds(min(max(sleep.seconds, 0), 86_400)))
            return nil
        }
        // The API accepts `tcpSocket` in a hook, but no kubelet runs it.
        guard let get = hook.httpGet else { return "cannot run handler: invalid handler" }
        let prober = Prober(
            simulation: context.simulation, runtime: context.runtime,
            network: context.configuration.hostNetwork)
        let outcome = await prober.get(get, container, podIP: podIP, timeout: .seconds(60))
        // Unlike a probe, a hook succeeds regardless of the response's status code.
        return outcome.isBadStatus ? nil : outcome.problem
    }

    /// Runs the container's `preStop` hook, if any, for at most `limit`. Returns how long the hook took.
    func preStop(
        _ container: Container, _ id: String, of pod: Pod, podIP: String?, limit: Duration
    ) async -> Duration {
        guard let hook = container.lifecycle?.preStop, limit > .zero else { return .zero }
        let start = context.simulation.now
        let run = context.simulation.spawn("preStop", returning: String?.self) {
            await self.run(hook, container, id, podIP: podIP)
        }
        let alarm = context.simulation.spawn("preStop limit") { [simulation = context.simulation] in
            guard (try? await simulation.sleep(for: limit)) != nil else { return }
            run.cancel()
        }
        let problem = await run.value
        alarm.cancel()
        if problem != nil {
            context.record(pod, container, .warning, "FailedPreStopHook", "PreStopHook failed")
        }
        return start.duration(to: context.simulation.now)
    }
}
