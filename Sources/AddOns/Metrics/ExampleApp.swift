import Userland
import Machine
import AddOnSupport
import Encoding
import PodNetwork
import Simulation

/// A web server that counts and times its requests for Prometheus. `/err` answers 404, and `/hash`
/// computes for 100 ms.
func runExampleApp(_ container: AddOnContainer) async throws {
    let simulation = container.simulation
    let labels = ["code", "method"]
    let requests = Confined(
        simulation,
        MetricFamily(
            "http_requests_total", .counter, labels: labels, help: "Requests that were answered."))
    let durations = Confined(
        simulation,
        MetricFamily(
            "http_request_duration_seconds", .histogram(bounds: [0.01, 0.1, 0.25, 0.5, 1, 2.5]),
            labels: labels, help: "How long answers took."))
    // Start the counters at zero. Otherwise `rate` would miss the first request.
    for code in ["200", "404"] { requests.value.set(0, [code, "get"]) }
    try await container.serve(on: 8080) { request, _ in
        if request.path == "/metrics" {
            return .text(MetricFamily.page([requests.value, durations.value])).repeatable
        }
        let start = simulation.now
        let cost = Duration.milliseconds(request.path == "/hash" ? 100 : 1)
        container.process.machine.cpu?.noteCost(
            cost, ofRequestFrom: request.headers[RequestCost.senderHeader])
        try? await container.process.work.compute(cost)
        let response =
            request.path == "/err"
            ? HTTPResponse.notFound : .text("Hello from \(container.process.machine.hostname)\n")
        let values = ["\(response.status)", request.method.lowercased()]
        requests.value.add(1, values)
        durations.value.observe(start.duration(to: simulation.now).inSeconds, values)
        if response.status != 200 {
            await container.log("error: no such page", ["path": request.path])
        }
        return response
    }
}
