import API
import Kinds
import Simulation

/// Calls a webhook to convert custom resources between versions.
///
/// ```
///   definition: strategy Webhook            ConversionReview
///   stored v1 ───────────────▶ request: desiredAPIVersion v2, objects ───▶ webhook
///   served v2 ◀─────────────── response: convertedObjects ◀───────────────┘
/// ```
/// The webhook may change everything except the object's identity. Within the metadata, only
/// changes to labels and annotations are kept.
///
/// Upstream: kubernetes apiextensions-apiserver/pkg/apiserver/conversion/webhook_converter.go.
struct ConversionWebhook: Sendable {
    private let target: WebhookTarget
    /// The API version of the ConversionReview: `apiextensions.k8s.io/v1`, or an older version.
    private let reviewVersion: String
    private let transport: any WebhookTransport
    private let simulation: Simulation

    /// Returns nil if the definition needs no webhook, because its versions differ only in name.
    init?(
        _ definition: CustomDefinition, transport: any WebhookTransport, simulation: Simulation
    ) {
        let conversion = definition.value["spec"]["conversion"]
        guard conversion["strategy"].string == "Webhook" else { return nil }
        let webhook = conversion["webhook"]
        target = WebhookTarget(
            clientConfig: webhook["clientConfig"], timeout: APIServerDefaults.conversionTimeout)
        let known = (webhook["conversionReviewVersions"].array ?? []).compactMap(\.string)
            .first { ["v1", "v1beta1"].contains($0) }
        reviewVersion = "apiextensions.k8s.io/\(known ?? "v1")"
        self.transport = transport
        self.simulation = simulation
    }

    /// Converts `objects` to `version`. Objects that already have that version are not sent.
    ///
    /// - Throws: 500 if the webhook does not answer, reports a failure, or sends an invalid response.
    func convert(
        _ objects: [Value], to version: GroupVersion
    ) async throws(Status) -> [Value] {
        let wanted = version.description
        let others = objects.indices.filter { objects[$0]["apiVersion"].string != wanted }
        guard let first = others.first else { return objects }
        var result = objects
        do throws(WebhookFailure) {
            let converted = try await ask(others.map { objects[$0] }, wanted)
            for (place, index) in others.enumerated() {
                result[index] = try Self.checked(
                    converted[place], from: objects[index], version: wanted, at: place)
            }
        } catch {
            let kind = GroupVersionKind(
                apiVersion: objects[first]["apiVersion"].string ?? "",
                kind: objects[first]["kind"].string ?? "")
            throw .plainInternal("conversion webhook for \(kind) \(error)")
        }
        return result
    }

    private func ask(
        _ objects: [Value], _ version: String
    ) async throws(WebhookFailure) -> [Value] {
        let uid = simulation.random("conversion reviews").uuid()
        let question: Value = [
            "kind": "ConversionReview", "apiVersion": .string(reviewVersion),
            "request": [
                "uid": .string(uid), "desiredAPIVersion": .string(version),
                "objects": .array(objects),
            ],
        ]
        let bytes: [UInt8]
        do throws(WebhookFailure) {
            bytes = try await transport.post(JSONWriter.compact(question), to: target)
        } catch {
            let place = error.isAnswer ? "" : "Post \"\(target.url)\": "
            throw WebhookFailure("failed: \(place)\(error)")
        }
        return try answer(bytes, uid: uid, count: objects.count)
    }

    private func answer(
        _ bytes: [UInt8], uid: String, count: Int
    ) throws(WebhookFailure) -> [Value] {
        guard let review = try? JSONParser.parse(bytes), review.object != nil else {
            throw WebhookFailure(
                "failed: couldn't get version/kind; json parse error: the answer is no object")
        }
        let version = review["apiVersion"].string ?? ""
        let kind = review["kind"].string ?? ""
        guard version == reviewVersion, kind == "ConversionReview" else {
            throw WebhookFailure(
                "failed: expected webhook response of \(reviewVersion), Kind=ConversionReview, got "
                    + "\(version), Kind=\(kind)")
        }
        guard let response = review["response"] else {
            throw WebhookFailure("failed: no response provided")
        }
        let given = response["uid"].string ?? ""
        guard given == uid else {
            throw WebhookFailure(
                "failed: expected response.uid=\"\(uid)\", got \"\(given)\"")
        }
        let result = response["result"]
        guard result["status"].string == "Success" else {
            guard let message = result["message"].string, !message.isEmpty else {
                throw WebhookFailure(
                    "failed: response.result.status was '\(result["status"].string ?? "")', not 'Success'"
                )
            }
            throw WebhookFailure("failed: \(message)")
        }
        let converted = response["convertedObjects"].array ?? []
        guard converted.count == count else {
            throw WebhookFailure("returned \(converted.count) objects, expected \(count)")
        }
        return converted
    }

    /// Validates a converted object, and restores the metadata that a webhook may not change.
    private static func checked(
        _ converted: Value, from original: Value, version: String, at index: Int
    ) throws(WebhookFailure) -> Value {
        let problem = "returned invalid object at index \(index): "
        let given = converted["apiVersion"].string ?? ""
        guard given == version else {
            throw WebhookFailure(
                problem + "invalid groupVersion (expected \(version), received \(given))")
        }
        let kind = original["kind"].string ?? ""
        guard converted["kind"].string == kind else {
            throw WebhookFailure(
                problem + "invalid kind (expected \(kind), received "
                    + "\(converted["kind"].string ?? ""))")
        }
        func requireSame(_ name: String, _ old: Value?, _ new: Value?) throws(WebhookFailure) {
            guard old != new else { return }
            throw WebhookFailure(
                "returned invalid object: must have the same \(name): \(old.string ?? "") != "
                    + (new.string ?? ""))
        }
        for (member, name) in [("name", "name"), ("namespace", "namespace"), ("uid", "UID")] {
            try requireSame(name, original["metadata"][member], converted["metadata"][member])
        }
        let metadata = Field(converted)["metadata"]
        let problems =
            metadata["labels"].mustBeLabels() + metadata["annotations"].mustBeAnnotations()
        if let first = problems.first {
            throw WebhookFailure("returned invalid metadata: \(first)")
        }
        var result = converted
        result["metadata"] = original["metadata"]
        for name in ["labels", "annotations"] where original["metadata"].object != nil {
            result["metadata"][name] = converted["metadata"][name]
        }
        return result
    }
}
