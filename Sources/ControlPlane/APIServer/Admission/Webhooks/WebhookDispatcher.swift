import API
import CEL
import Encoding
import Kinds
import Simulation

/// Finds the webhooks that match a request and calls them.
///
/// Upstream: kubernetes apiserver/pkg/admission/plugin/webhook/generic/webhook.go.
struct WebhookDispatcher: Sendable {
    let registry: Registry
    let transport: any WebhookTransport
    let authorizer: any Authorizer
    /// The type of the webhooks: `admit` if they are mutating, otherwise `validating`.
    let type: Phase

    enum Phase: String { case admit, validating }

    private var resource: GroupVersionResource {
        GroupVersionResource(
            group: "admissionregistration.k8s.io", version: "v1",
            resource: type == .admit
                ? "mutatingwebhookconfigurations" : "validatingwebhookconfigurations")
    }

    var hasWebhooks: Bool { registry.hasAny(resource) }

    /// The webhooks that want to see `request`, in order.
    func webhooks(for request: AdmissionRequest) -> [Webhook] {
        // Webhooks never apply to admission configuration, so that a broken webhook can always be removed.
        guard request.resource.group != "admissionregistration.k8s.io" else { return [] }
        let configurations = registry.cachedList(resource)
        let labels =
            registry.namespaceObject(of: request)["metadata"]["labels"].stringMap ?? [:]
        return configurations.flatMap { $0["webhooks"].array ?? [] }.compactMap { value in
            registry.resource(
                wantedBy: RequestMatch(value, rules: "rules"), request, namespaceLabels: labels
            ).map { Webhook(value, seeing: $0) }
        }
    }

    /// Whether the webhook's match conditions are true.
    ///
    /// - Throws: 403 if a condition cannot be evaluated and the failure policy is `Fail`.
    private func isWanted(
        _ webhook: Webhook, _ request: AdmissionRequest
    ) throws(Status) -> Bool {
        let conditions = MatchConditions(webhook.value["matchConditions"].array ?? [])
        guard !conditions.isEmpty else { return true }
        let bindings = AdmissionExpressions.bindings(
            request, namespace: registry.namespaceObject(of: request), authorizer: authorizer)
        var budget = Budget(AdmissionExpressions.budget)
        do throws(CELError) {
            return try conditions.hold({ name, _ throws(CELError) in bindings[name] }, &budget)
        } catch {
            if webhook.ignoresFailures { return false }
            throw request.forbidden(error.description)
        }
    }

    /// Calls the webhook and returns its response. Returns nil if the webhook's match conditions
    /// are false. Also returns nil if the call fails and the failure policy is `Ignore`.
    ///
    /// `shown` is the request in the webhook's version.
    ///
    /// - Throws: The webhook's rejection, or 500 if the call fails and the policy is `Fail`.
    func ask(
        _ webhook: Webhook, _ request: AdmissionRequest, shown: AdmissionRequest
    ) async throws(Status) -> AdmissionReview.Answer? {
        guard try isWanted(webhook, shown) else { return nil }
        if request.isDryRun, !webhook.allowsDryRun {
            throw .badRequest(
                "admission webhook \(GoText.quoted(webhook.name)) does not support dry run")
        }
        let answer: AdmissionReview.Answer
        let start = registry.simulation.now
        let question = WebhookMetrics.Question(
            webhook: webhook.name, operation: request.operation.rawValue, type: type.rawValue)
        do throws(WebhookFailure) { answer = try await call(webhook, request, shown) } catch {
            let text = "failed calling webhook \(GoText.quoted(webhook.name)): \(error)"
            request.trace?.record(
                "admission", text + (webhook.ignoresFailures ? " (ignored)" : ""))
            registry.metrics.askedWebhook(
                question, .failed(isIgnored: webhook.ignoresFailures), since: start)
            if webhook.ignoresFailures { return nil }
            throw .internalError(text)
        }
        request.warnings?.add(answer.warnings)
        guard answer.isAllowed else {
            let denial = AdmissionReview.denial(webhook.name, answer.status)
            registry.metrics.askedWebhook(question, .denied(denial.code), since: start)
            throw denial
        }
        registry.metrics.askedWebhook(question, .allowed, since: start)
        request.trace?.record("admission", "webhook \(webhook.name): allowed")
        return answer
    }

    private func call(
        _ webhook: Webhook, _ request: AdmissionRequest, _ shown: AdmissionRequest
    ) async throws(WebhookFailure) -> AdmissionReview.Answer {
        let uid = registry.simulation.random("admission reviews").uuid()
        let question = JSONWriter.compact(
            AdmissionReview.question(shown, original: request, uid: uid))
        let target = webhook.target
        let bytes: [UInt8]
        do throws(WebhookFailure) { bytes = try await transport.post(question, to: target) } catch {
            let place = error.isAnswer ? "" : "Post \"\(target.url)\": "
            throw WebhookFailure("failed to call webhook: \(place)\(error)")
        }
        return try AdmissionReview.answer(bytes, uid: uid, mayPatch: type == .admit)
    }
}

/// Calls mutating webhooks, which may change objects before they are stored.
///
/// Webhooks are called one after another, sorted by configuration name. A webhook with
/// `reinvocationPolicy: IfNeeded` is called a second time if another webhook changed the object
/// after its first call, even if that change happened in the second round.
///
/// Upstream: kubernetes apiserver/pkg/admission/plugin/webhook/mutating/dispatcher.go.
struct MutatingAdmissionWebhook: AdmissionPlugin {
    let dispatcher: WebhookDispatcher
    let name = "MutatingAdmissionWebhook"
    let seesParts = true

    func handles(_ request: AdmissionRequest, in phase: AdmissionPhase) -> Bool {
        phase == .mutating && dispatcher.hasWebhooks
    }

    func mutate(_ request: inout AdmissionRequest) async throws(Status) {
        let webhooks = dispatcher.webhooks(for: request)
        var changed = -1
        for (index, webhook) in webhooks.enumerated()
        where try await isChanged(by: webhook, &request) {
            changed = index
        }
        var isChangedAgain = false
        for (index, webhook) in webhooks.enumerated()
        where webhook.isReinvoked && (index < changed || isChangedAgain) {
            if try await isChanged(by: webhook, &request) { isChangedAgain = true }
        }
    }

    private func isChanged(
        by webhook: Webhook, _ request: inout AdmissionRequest
    ) async throws(Status) -> Bool {
        let shown = try await dispatcher.registry.shown(
            request, as: webhook.resource)
        guard let answer = try await dispatcher.ask(webhook, request, shown: shown) else {
            return false
        }
        guard let patch = answer.patch, let object = shown.object else { return false }
        let patched: Value
        do throws(Status) { patched = try patch.apply(to: object) } catch {
            throw .internalError(error.message)
        }
        let decoded = canonical(patched, shown)
        request.object = try await dispatcher.registry.taken(decoded, from: shown, into: request)
        return decoded != object
    }

    /// Normalizes a patched object to the schema, which drops unknown fields.
    private func canonical(_ patched: Value, _ request: AdmissionRequest) -> Value {
        if request.bodyKind == nil,
            let custom = dispatcher.registry.resource(request.resource)?.custom
        {
            return custom.schema.pruned(patched).value
        }
        return (try? Schema.shared.decode(patched, as: request.shownKind))?.value ?? patched
    }
}

/// Calls validating webhooks, which see the final object and may reject it.
///
/// The webhooks are called in parallel. If several reject the request, the client gets the rejection that comes first
/// in configuration order, regardless of which arrived first.
///
/// Upstream: kubernetes apiserver/pkg/admission/plugin/webhook/validating/dispatcher.go.
struct ValidatingAdmissionWebhook: AdmissionPlugin {
    let dispatcher: WebhookDispatcher
    let name = "ValidatingAdmissionWebhook"
    let seesParts = true

    private typealias Verdict = Result<Void, Status>

    func handles(_ request: AdmissionRequest, in phase: AdmissionPhase) -> Bool {
        phase == .validating && dispatcher.hasWebhooks
    }

    func validate(_ request: inout AdmissionRequest) async throws(Status) {
        let webhooks = dispatcher.webhooks(for: request)
        if webhooks.isEmpty { return }
        let asked = request
        var verdicts = [Verdict](repeating: .success(()), count: webhooks.count)
        await withTaskGroup(of: (Int, Verdict).self) { group in
            for (index, webhook) in webhooks.enumerated() {
                group.addTask { [self] in (index, await verdict(of: webhook, asked)) }
            }
            for await (index, verdict) in group { verdicts[index] = verdict }
        }
        for verdict in verdicts { try verdict.get() }
    }

    private func verdict(of webhook: Webhook, _ request: AdmissionRequest) async -> Verdict {
        do throws(Status) {
            let shown = try await dispatcher.registry.shown(request, as: webhook.resource)
            _ = try await dispatcher.ask(webhook, request, shown: shown)
            return .success(())
        } catch { return .failure(error) }
    }
}
