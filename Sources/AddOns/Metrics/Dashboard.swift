import API
package import AddOnSupport
import Client
import Encoding
import PKI
import PodNetwork
import Userland

/// The Kubernetes Dashboard: asks for a token, and lists what that token may see.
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

    fileprivate static let manifest = """
        apiVersion: v1
        kind: Namespace
        metadata: {name: kubernetes-dashboard}
        ---
        apiVersion: v1
        kind: ServiceAccount
        metadata: {name: kubernetes-dashboard, namespace: kubernetes-dashboard}
        ---
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: kubernetes-dashboard, namespace: kubernetes-dashboard} #-
        metadata: #+
          name: kubernetes-dashboard #+
          namespace: kubernetes-dashboard #+
          labels: {k8s-app: kubernetes-dashboard} #+
        spec:
          selector:
            matchLabels: {app: kubernetes-dashboard}
          template:
            metadata:
              labels: {app: kubernetes-dashboard} #-
              labels: {app: kubernetes-dashboard, k8s-app: kubernetes-dashboard} #+
            spec:
              serviceAccountName: kubernetes-dashboard
              containers:
              - name: kubernetes-dashboard
                image: kubernetesui/dashboard:v2.7.0
                ports: [{containerPort: 8443}] #+
        ---
        apiVersion: v1
        kind: Service
        metadata: {name: kubernetes-dashboard, namespace: kubernetes-dashboard} #-
        metadata: #+
          name: kubernetes-dashboard #+
          namespace: kubernetes-dashboard #+
          labels: {k8s-app: kubernetes-dashboard} #+
        spec:
          selector: {app: kubernetes-dashboard}
          ports: [{port: 443, targetPort: 8443}]

        """
}

extension AddOn {
    /// A web page of the cluster's workloads.
    package static let dashboard = AddOn(
        "dashboard",
        url:
            "https://raw.githubusercontent.com/kubernetes/dashboard/v2.7.0/aio/deploy/recommended.yaml",
        programs: ["dashboard": { try await Dashboard(container: $0).run() }],
        manifest: Dashboard.manifest)
}
