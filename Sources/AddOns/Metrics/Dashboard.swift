import API
package import AddOnSupport
import Client
import Encoding
import PKI
import PodNetwork
import Userland

/// The Kubernetes Dashboard. It asks for a token, and lists the objects that the token's user may read.
///
/// Differs: the dashboard is one page of tables and changes nothing.
struct Dashboard {
    let container: AddOnContainer

    func run() async throws {
        let identity = try Identity.selfMade(
            for: "kubernetes-dashboard", addresses: [], container.simulation)
        try await together(
            [(8443, TLSServerOptions(certificateChain: identity.chain)), (9090, nil)].map {
                port, tls in
                { @Sendable in
                    try await container.serve(on: port, tls: tls) { request, _ in
                        await page(request)
                    }
                }
            })
    }

    private func page(_ request: HTTPRequest) async -> HTTPResponse {
        var html =
            "<!doctype html><title>Kubernetes Dashboard</title><h1>Kubernetes Dashboard</h1>\n"
        guard
            let credential = FormFields(request)["token"].map({
                "Bearer " + $0.filter { !$0.isWhitespace }
            }) ?? request.headers["Authorization"]
        else {
            return .text(
                html
                    + "<form method=post><label>Token from kubectl create token: <input name=token></label> <button>Sign in</button></form>\n"
            )
        }
        let headers = HTTPHeaders([
            ("Authorization", credential),
            ("Accept", "application/json;as=Table;v=v1;g=meta.k8s.io"),
        ])
        for (group, resource) in [
            ("api", "nodes"), ("apis/apps", "deployments"), ("api", "pods"), ("api", "services"),
        ] {
            let response = try? await container.web.send(
                "GET", "https://kubernetes.default.svc/\(group)/v1/\(resource)", headers: headers)
            let table =
                (try? JSONParser.parse(response?.body ?? [])) ?? [
                    "message": "the API server does not answer"
                ]
            let rows =
                [["Namespace"] + table.list("columnDefinitions").map { $0.text("name") }]
                + table.list("rows").map {
                    [$0["object"]["metadata"]["namespace"].string ?? ""]
                        + $0.list("cells").map(GoText.plain)
                }
            let text =
                table["message"].string
                ?? TabWriter.align(
                    rows.map { $0.prefix(6).joined(separator: "\t") + "\n" }.joined())
            html +=
                "<h2>\(resource)</h2><pre>\n\(text.replacing("&", with: "&amp;").replacing("<", with: "&lt;"))</pre>\n"
        }
        return .text(html)
    }
}

extension AddOn {
    /// The add-on that shows the cluster's workloads on a web page.
    package static let dashboard = AddOn(
        "dashboard",
        url:
            "https://raw.githubusercontent.com/kubernetes/dashboard/v2.7.0/aio/deploy/recommended.yaml",
        programs: ["dashboard": { try await Dashboard(container: $0).run() }],
        manifest: Embedded.dashboard)
}
