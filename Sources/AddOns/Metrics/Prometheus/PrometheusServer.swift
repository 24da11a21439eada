import AddOnSupport
import Encoding
import PodNetwork
import PromQL
import Simulation
import Userland

/// Prometheus: scrapes its jobs, evaluates its rules, and answers queries on port 9090.
///
/// Differs: Prometheus keeps six hours of samples, in memory, and has no web interface.
struct PrometheusServer: Sendable {
    private let container: AddOnContainer
    private let store: Confined<SeriesStore>
    private let configuration: Confined<PrometheusConfiguration>
    private let requests: Confined<MetricFamily>
    private let reloads: Mailbox<Void>

    private static let forgetPeriod = Duration.hours(1)
    private static let oldestAge = Duration.milliseconds(SeriesStore.retention) + forgetPeriod

    private var now: SimulatedInstant { container.simulation.now }

    init(_ container: AddOnContainer) {
        self.container = container
        store = Confined(container.simulation, SeriesStore())
        configuration = Confined(container.simulation, PrometheusConfiguration())
        requests = Confined(
            container.simulation,
            MetricFamily(
                "prometheus_http_requests_total", .counter, labels: ["code", "handler"],
                help: "Requests to the API."))
        reloads = Mailbox(container.simulation)
    }

    func run() async throws {
        try load()
        await container.log("Server is ready to receive web requests.")
        try await together([
            { try await container.serve(on: 9090) { request, _ in await answer(request) } },
            {
                try await container.every(Self.forgetPeriod) {
                    store.value.forget(before: now.milliseconds - SeriesStore.retention)
                    return .repeats
                }
            },
            { while !Task.isCancelled { try await workUntilReload() } },
        ])
    }

    private func load() throws(StartFailure) {
        let path = container.process.flag("config.file").last ?? "/etc/prometheus/prometheus.yml"
        do { configuration.value = try PrometheusConfiguration(at: path, container.process) } catch
        { throw StartFailure("Error loading config (--config.file=\(path)): \(error)") }
    }

    private func workUntilReload() async throws {
        var tasks: [@Sendable () async throws -> Void] = [{ _ = try await reloads.next() }]
        for job in configuration.value.jobs {
            tasks.append {
                try await container.every(job.interval, as: .renewal, retention: Self.oldestAge) {
                    await job.scrape(into: store, container)
                    // With a longer interval, a series goes stale between scrapes, so results depend on the query time.
                    return job.interval < .milliseconds(Query.lookback) ? .repeats : .undecided
                }
            }
        }
        let derived = configuration.value.groups.flatMap(\.rules).map(\.metric)
        for group in configuration.value.groups {
            tasks.append {
                try await container.every(group.interval) {
                    group.evaluate(store, at: now)
                    let start = now.advanced(by: .zero - Self.forgetPeriod)
                    return container.simulation.hasChanged(since: start)
                        ? .undecided
                        : group.outcome(store.value, from: start, to: now, derived: derived)
                }
            }
        }
        try await together(tasks)
        store.value.endAll(at: now.milliseconds)
    }

    private func answer(_ request: HTTPRequest) async -> HTTPResponse {
        switch request.path {
        case "/", "/graph":
            return .text(
                "The web interface is not supported by Kubarium; try /api/v1/query?query=up\n")
        case "/-/healthy": return .text("Prometheus Server is Healthy.\n").repeatable
        case "/-/ready": return .text("Prometheus Server is Ready.\n").repeatable
        case "/metrics": return .text(requests.value.text).repeatable
        case "/-/reload":
            guard container.process.isOn("web.enable-lifecycle") == true else {
                return .text("Lifecycle API is not enabled.", status: 403)
            }
            guard request.method != "GET" else {
                return .text("Only POST or PUT requests allowed", status: 405)
            }
            do { try load() } catch {
                return .text("failed to reload config: \(error)\n", status: 500)
            }
            reloads.send(())
            return .text("")
        default:
            let response = PrometheusAPI(
                store: store.value, configuration: configuration.value, now: now.milliseconds,
                form: FormFields(request)
            ).answer(request.path)
            if response.status != 404 {
                requests.value.add(1, ["\(response.status)", request.path])
            }
            return response
        }
    }
}
