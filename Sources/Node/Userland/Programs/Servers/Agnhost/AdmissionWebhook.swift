import API
import Encoding
import Machine
import PodNetwork
import Simulation

/// `agnhost webhook`: an admission webhook; the URL path selects its behavior.
///
/// ```
///   /always-deny                  /always-allow-delay-5s     /add-label
///   /pods       /mutating-pods    /pods/attach               /mutating-pods-sidecar
///   /configmaps /mutating-configmaps
///   /custom-resource /mutating-custom-resource               /crd
/// ```
/// The handlers look for markers that Kubernetes' tests set, such as the key or label
/// `webhook-e2e-test` with the value `webhook-disallow`. See the handlers below for the others.
struct AdmissionWebhook: Sendable {
    private enum Decision: Sendable {
        case allowed
        case denied(String)
        /// Operations of a JSON patch.
        case changed([Value])
    }
    private typealias Handler = @Sendable (Value?) -> Decision

    private let process: Process
    private static let mark = "webhook-e2e-test"

    init(_ process: Process) { self.process = process }

    func run(_ flags: AgnhostFlags) async -> Int32 {
        await AgnhostServer(process).serveSecurely(flags) { request, _ in await answer(request) }
    }

    private func answer(_ request: HTTPRequest) async -> HTTPResponse {
        let path = request.path
        if path == "/readyz" { return .text("ok") }
        guard let judge = Self.judges[path] else {
            return .notFound
        }
        guard let review = try? JSONParser.parse(request.body),
            let question = review["request"]
        else { return .text("unexpected end of JSON input\n", status: 400) }
        if path == "/always-allow-delay-5s" {
            try? await process.simulation.sleep(for: .seconds(5))
        }
        if question["object"]["metadata"]["labels"][Self.mark].string == "wait-forever" {
            try? await process.simulation.sleep(for: .hours(24))
        }
        var response: Value = ["uid": question["uid"] ?? ""]
        switch judge(question) {
        case .allowed: response["allowed"] = true
        case .denied(let why):
            response["allowed"] = false
            response["status"] = ["metadata": [:], "message": .string(why)]
        case .changed(let operations):
            response["allowed"] = true
            response["patch"] = .string(Base64.encode(JSONWriter.compact(.array(operations))))
            response["patchType"] = "JSONPatch"
        }
        return .json([
            "kind": "AdmissionReview", "apiVersion": review["apiVersion"] ?? "",
            "response": response,
        ])
    }

    private static let judges: [String: Handler] = [
        "/always-allow-delay-5s": { _ in .allowed },
        "/always-deny": { _ in .denied("this webhook denies all requests") },
        "/add-label": addLabel,
        "/pods": judgePod, "/pods/attach": judgeAttachment,
        "/mutating-pods": { question in
            changePod(question, "webhook-to-be-mutated", "webhook-added-init-container", [:])
        },
        "/mutating-pods-sidecar": { question in
            changePod(
                question, "", "webhook-added-sidecar",
                ["restartPolicy": "Always", "command": ["sleep", "infinity"]])
        },
        "/configmaps": { judgeData($0, "configmap", "unwanted key and value") },
        "/custom-resource": { judgeData($0, "custom resource", "unwanted data") },
        "/mutating-configmaps": changeData, "/mutating-custom-resource": changeData,
        "/crd": { question in
            question["object"]["metadata"]["labels"][mark].string == "webhook-disallow"
                ? .denied("the crd contains unwanted label") : .allowed
        },
    ]

    // MARK: - Handlers

    private static let addLabel: Handler = { question in
        let labels = question["object"]["metadata"]["labels"]
        if labels["added-label"].string == "yes" { return .allowed }
        let hasLabels = !(labels.object ?? Object()).isEmpty
        return .changed([
            [
                "op": "add",
                "path": hasLabels ? "/metadata/labels/added-label" : "/metadata/labels",
                "value": hasLabels ? "yes" : ["added-label": "yes"],
            ]
        ])
    }

    private static let judgePod: Handler = { question in
        let pod = question["object"]
        var problems = ""
        if pod["metadata"]["labels"][mark].string == "webhook-disallow" {
            problems += "the pod contains unwanted label; "
        }
        for container in pod["spec"]["containers"].array ?? []
        where (container["name"].string ?? "").contains("webhook-disallow") {
            problems += "the pod contains unwanted container name; "
        }
        return problems.isEmpty ? .allowed : .denied(problems)
    }

    private static let judgeAttachment: Handler = { question in
        let name = "to-be-attached-pod"
        return question["name"].string == name
            ? .denied("attaching to pod '\(name)' is not allowed") : .allowed
    }

    /// Adds an init container to the pod called `name`, or to every pod if `name` is empty.
    private static func changePod(
        _ question: Value?, _ name: String, _ added: String, _ more: Value
    ) -> Decision {
        let pod = question["object"]
        let present = pod["spec"]["initContainers"].array ?? []
        guard name.isEmpty || pod["metadata"]["name"].string == name,
            !present.contains(where: { $0["name"].string == added })
        else { return .allowed }
        var container: Value = [
            "image": name.isEmpty
                ? pod["spec"]["containers"].array?.first?["image"] ?? "" : "webhook-added-image",
            "name": .string(added), "resources": [:],
        ]
        for (name, value) in more.object ?? Object() { container[name] = value }
        return .changed([
            ["op": "add", "path": "/spec/initContainers", "value": .array([container] + present)]
        ])
    }

    /// Rejects writes that carry the marker. Also rejects deleting objects marked `webhook-nondeletable`.
    private static func judgeData(_ question: Value?, _ what: String, _ found: String) -> Decision {
        if question["operation"].string == "DELETE" {
            let kept = question["oldObject"]["data"][mark].string == "webhook-nondeletable"
            return kept
                ? .denied(
                    "the \(what) cannot be deleted because it contains unwanted key and value")
                : .allowed
        }
        return question["object"]["data"][mark].string == "webhook-disallow"
            ? .denied("the \(what) contains \(found)") : .allowed
    }

    /// A two-stage mutation: each call adds the next stage's key if the previous key is present.
    private static let changeData: Handler = { question in
        let data = question["object"]["data"]
        for (before, after) in [
            ("mutation-start", "mutation-stage-1"), ("mutation-stage-1", "mutation-stage-2"),
        ] where data[before].string == "yes" && data[after] == nil {
            return .changed([
                ["op": "add", "path": .string("/data/\(after)"), "value": "yes"]
            ])
        }
        return .allowed
    }
}

extension HTTPResponse {
    /// A JSON text, as Go's encoder writes it.
    static func json(_ value: Value) -> HTTPResponse {
        var response = HTTPResponse.text("")
        response.body = JSONWriter.compact(value)
        response.headers["Content-Length"] = String(response.body.count)
        response.headers["Content-Type"] = "application/json"
        return response
    }
}
