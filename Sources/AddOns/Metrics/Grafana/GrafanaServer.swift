import Machine
import Encoding
import Simulation
import API
import AddOnSupport
import PodNetwork
import PromQL
import Userland

/// Shows dashboards whose panels query Prometheus: as a page to a browser, as text to other clients.
///
/// Differs: Grafana has no editor, and its only login is the administrator's, by basic authentication. It reads dashboards from `/var/lib/grafana/dashboards`, uses
/// the first provisioned data source, and draws every panel as a time series.
struct GrafanaServer: Sendable {
    let container: AddOnContainer

    func run() async throws {
        try await container.serve(on: 3000) { request, _ in
            do { return try await answer(request) } catch {
                return .text("\(error)\n", status: 500)
            }
        }
    }

    private func files(in directory: String) throws -> [Value] {
        try ((try? container.process.files.list(directory)) ?? []).filter { !$0.hasPrefix(".") }.map
        { try container.process.yaml(at: "\(directory)/\($0)") }
    }

    private func answer(_ request: HTTPRequest) async throws -> HTTPResponse {
        let words = request.path.split(separator: "/").map(String.init)
        if words == ["api", "health"] { return .json(["database": "ok"]) }
        if words == ["robots.txt"] { return .text("User-agent: *\nDisallow: /\n") }
        if words == ["login"] { return loginPage(for: request) }
        guard admits(request) else {
            return words.first == "api"
                ? .json(["message": "Unauthorized"], status: 401) : .redirect(to: "/login")
        }
        let dashboards = try files(in: "/var/lib/grafana/dashboards")
        if words == ["api", "search"] {
            return .json(
                .array(
                    dashboards.map {
                        [
                            "uid": $0["uid"] ?? "", "title": $0["title"] ?? "",
                            "url": .string("/d/" + ($0["uid"].string ?? "")),
                        ]
                    }))
        }
        guard
            let dashboard = dashboards.first(where: {
                words.isEmpty || words.starts(with: ["d", $0["uid"].string ?? ""])
            })
        else { return .notFound }
        let from = FormFields(request)["from"] ?? dashboard["time"]["from"].string ?? "now-15m"
        guard let length = PromText.duration(String(from.trimmingPrefix("now-"))) else {
            return .text("from must look like now-15m\n", status: 400)
        }
        var charts: [Chart] = []
        for panel in dashboard["panels"].array ?? [] {
            charts.append(await chart(panel, step: max(1, length / 1000 / (Chart.columns - 1))))
        }
        guard request.headers["Accept"]?.contains("text/html") == true else {
            return .text(charts.map(\.text).joined(separator: "\n"))
        }
        return .text(Chart.page(dashboard["title"].string ?? "Dashboard", charts))
    }

    /// Whether the request has the administrator's password. With anonymous access, a request may omit the password.
    private func admits(_ request: HTTPRequest) -> Bool {
        let environment = container.process.environment
        guard let login = PasswordFile.login(of: request) else {
            return environment["GF_AUTH_ANONYMOUS_ENABLED"]?.lowercased() == "true"
        }
        return login.user == environment["GF_SECURITY_ADMIN_USER"] ?? "admin"
            && login.password == environment["GF_SECURITY_ADMIN_PASSWORD"] ?? "admin"
    }

    /// There is no login form. A browser gets 401, which makes it prompt for the password. Other
    /// clients, such as probes, get 200.
    private func loginPage(for request: HTTPRequest) -> HTTPResponse {
        let advice = "Log in with a user and a password, as in: curl -u admin:PASSWORD\n"
        guard request.headers["Accept"]?.contains("text/html") == true else { return .text(advice) }
        if admits(request) { return .redirect(to: "/") }
        var response = HTTPResponse.text(advice, status: 401)
        response.headers["WWW-Authenticate"] = "Basic realm=\"Grafana\""
        return response
    }

    private func chart(_ panel: Value, step: Int) async -> Chart {
        let end = Int(container.simulation.now.secondsSinceEpoch)
        let start = end - step * (Chart.columns - 1)
        var chart = Chart(title: panel["title"].string ?? "", length: .seconds(end - start))
        do {
            let source = try files(in: "/etc/grafana/provisioning/datasources").flatMap {
                $0["datasources"].array ?? []
            }.first
            guard let url = source["url"].string else {
                throw QueryError("no data source is provisioned")
            }
            for target in panel["targets"].array ?? [] {
                let query = target["expr"].string ?? ""
                chart.queries.append(query)
                let data = try await PrometheusClient(url: url, web: container.web).ask(
                    "query_range",
                    [
                        ("query", query), ("start", "\(start)"), ("end", "\(end)"),
                        ("step", "\(step)"),
                    ])
                for series in data["result"].array ?? [] {
                    let labels = Labels(series.textMap("metric"))
                    let values = Dictionary(
                        (series["values"].array ?? []).map {
                            ($0.array?.first?.int, Double($0.array?.last?.string ?? "") ?? .nan)
                        }
                    ) { $1 }.filter { abs($1) < 1e100 }
                    chart.lines.append(
                        (
                            target["legendFormat"].string.map { expand($0) { labels[$0] } }
                                ?? labels.title,
                            (0..<Chart.columns).map { values[start + $0 * step] }
                        ))
                }
            }
        } catch { chart.failure = "\(error)" }
        return chart
    }
}
