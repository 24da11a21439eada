import API
import Encoding

/// Builds the `admission.k8s.io/v1` request to a webhook and parses its response.
///
/// Upstream: kubernetes apiserver/pkg/admission/plugin/webhook/request/admissionreview.go.
enum AdmissionReview {
    /// `request` is converted to the webhook's version; `original` is the request as the client sent it.
    static func question(
        _ request: AdmissionRequest, original: AdmissionRequest, uid: String
    ) -> Value {
        var question: Value = [
            "uid": .string(uid), "kind": kind(request), "resource": resource(request),
        ]
        if !request.subresource.isEmpty { question["subResource"] = .string(request.subresource) }
        question["requestKind"] = kind(original)
        question["requestResource"] = resource(original)
        if !request.subresource.isEmpty {
            question["requestSubResource"] = .string(request.subresource)
        }
        if !request.name.isEmpty { question["name"] = .string(request.name) }
        if !request.namespace.isEmpty { question["namespace"] = .string(request.namespace) }
        question["operation"] = .string(request.operation.rawValue)
        question["userInfo"] = request.user.value
        question["object"] = request.object ?? .null
        question["oldObject"] = request.oldObject ?? .null
        question["dryRun"] = .bool(request.isDryRun)
        question["options"] = options(request)
        return [
            "kind": "AdmissionReview", "apiVersion": "admission.k8s.io/v1", "request": question,
        ]
    }

    private static func kind(_ request: AdmissionRequest) -> Value {
        let body = request.bodyKind
        return [
            "group": .string(body?.group ?? request.resource.group),
            "version": .string(body?.version ?? request.resource.version),
            "kind": .string(body?.kind ?? request.kind),
        ]
    }

    private static func resource(_ request: AdmissionRequest) -> Value {
        [
            "group": .string(request.resource.group),
            "version": .string(request.resource.version),
            "resource": .string(request.resource.resource),
        ]
    }

    /// Builds the review's options: `{"kind":"CreateOptions","apiVersion":"meta.k8s.io/v1","fieldManager":"kubectl"}`.
    /// Returns null for a stream request, because its options are sent as the review's object.
    private static func options(_ request: AdmissionRequest) -> Value {
        let kind: Value
        switch request.operation {
        case .create: kind = "CreateOptions"
        case .update: kind = "UpdateOptions"
        case .delete: kind = "DeleteOptions"
        case .connect: return .null
        }
        var options: Value = ["kind": kind, "apiVersion": "meta.k8s.io/v1"]
        if request.isDryRun { options["dryRun"] = ["All"] }
        for (name, value) in request.operationOptions.object ?? Object() { options[name] = value }
        return options
    }

    /// What the webhook decided.
    struct Answer: Sendable {
        var isAllowed: Bool
        var status: Value?
        /// The JSON patch; nil if the webhook sent none.
        var patch: JSONPatch?
        var warnings: [String]
    }

    /// Parses a webhook's response. A validating webhook may not send a patch.
    ///
    /// - Throws: Upstream's error message if the response is invalid.
    static func answer(
        _ bytes: [UInt8], uid: String, mayPatch: Bool
    ) throws(WebhookFailure) -> Answer {
        let review: Value
        do { review = try JSONParser.parse(bytes) } catch {
            throw WebhookFailure(
                "failed to call webhook: couldn't get version/kind; json parse error: \(error)")
        }
        guard review["kind"].string == "AdmissionReview",
            review["apiVersion"].string == "admission.k8s.io/v1"
        else {
            throw WebhookFailure(
                "expected webhook response of admission.k8s.io/v1, Kind=AdmissionReview, got "
                    + "\(review["apiVersion"].string ?? ""), Kind=\(review["kind"].string ?? "")")
        }
        let response = review["response"]
        guard response.object != nil else { throw invalid("webhook response was absent") }
        let given = response["uid"].string ?? ""
        guard given == uid else {
            throw invalid("expected response.uid=\"\(uid)\", got \"\(given)\"")
        }
        if !mayPatch {
            for member in ["patch", "patchType"] where response[member].string ?? "" != "" {
                throw invalid("validating webhook may not return response.\(member)")
            }
        }
        return Answer(
            isAllowed: response["allowed"].bool ?? false, status: response["status"],
            patch: try patch(response),
            warnings: (response["warnings"].array?.compactMap(\.string) ?? []).filter {
                !$0.isEmpty
            })
    }

    private static func invalid(_ problem: String) -> WebhookFailure {
        WebhookFailure("received invalid webhook response: \(problem)")
    }

    private static func patch(_ response: Value?) throws(WebhookFailure) -> JSONPatch? {
        let type = response["patchType"].string ?? ""
        guard let text = response["patch"].string, !text.isEmpty else {
            if type.isEmpty { return nil }
            throw invalid("webhook returned response.patchType but not response.patch")
        }
        guard !type.isEmpty else {
            throw invalid("webhook returned response.patch but not response.patchType")
        }
        do {
            return try JSONPatch(JSONParser.parse(Base64.decode(text) ?? []))
        } catch { throw WebhookFailure("received undecodable patch in webhook response: \(error)") }
    }

    /// The rejection that the client sees. Its code is at least 400, and its message names the webhook.
    static func denial(_ name: String, _ status: Value?) -> Status {
        let who = "admission webhook \(GoText.quoted(name)) denied the request"
        let message = status["message"].string ?? ""
        let reason = status["reason"].string ?? ""
        let text: String
        if !message.isEmpty {
            text = "\(who): \(message)"
        } else if !reason.isEmpty {
            text = "\(who): \(reason)"
        } else {
            text = who + " without explanation"
        }
        return Status(
            code: max(status["code"].int ?? 0, 400),
            reason: reason.isEmpty ? nil : Status.Reason(rawValue: reason), message: text)
    }
}
