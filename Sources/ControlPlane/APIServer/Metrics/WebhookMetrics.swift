import API
import Encoding

/// The metrics of admission webhooks.
///
/// Upstream: kubernetes apiserver/pkg/admission/metrics/metrics.go.
struct WebhookMetrics: Sendable {
    /// One call to a webhook.
    struct Question: Sendable {
        var webhook: String
        var operation: String
        /// `admit` for a mutating webhook, otherwise `validating`.
        var type: String
    }
    /// The result of a call.
    enum Outcome: Sendable {
        case allowed
        /// The webhook denied the request. The value is the status code that the client gets.
        case denied(Int)
        /// The call failed, which rejects the request unless the failure policy is `Ignore`.
        case failed(isIgnored: Bool)
    }

    private static let labels = ["name", "operation", "rejected", "type"]
    private var durations = MetricFamily(
        "apiserver_admission_webhook_admission_duration_seconds",
        .histogram(bounds: [0.005, 0.025, 0.1, 0.5, 1, 2.5, 10, 25]), labels: labels,
        help: "[STABLE] How long admission webhooks took, and whether they refused.")
    private var requests = MetricFamily(
        "apiserver_admission_webhook_request_total", .counter, labels: ["code"] + labels,
        help: "[ALPHA] Questions to admission webhooks, by the HTTP status of the answer.")
    private var rejections = MetricFamily(
        "apiserver_admission_webhook_rejection_count", .counter,
        labels: ["error_type", "name", "operation", "rejection_code", "type"],
        help: "[ALPHA] Refusals by admission webhooks, and because of their failures.")
    private var failOpens = MetricFamily(
        "apiserver_admission_webhook_fail_open_count", .counter, labels: ["name", "type"],
        help: "[ALPHA] Failures of admission webhooks that were ignored.")

    var families: [MetricFamily] { [durations, requests, rejections, failOpens] }

    /// `seconds` is how long the answer took.
    mutating func count(_ question: Question, _ outcome: Outcome, seconds: Double) {
        let name = question.webhook
        let type = question.type
        var isRejected = true
        var code = "200"
        switch outcome {
        case .allowed: isRejected = false
        case .denied(let status):
            rejections.add(1, ["no_error", name, question.operation, String(status), type])
        case .failed(let isIgnored):
            code = "500"
            if isIgnored {
                failOpens.add(1, [name, type])
            } else {
                rejections.add(1, ["calling_webhook_error", name, question.operation, code, type])
            }
        }
        let values = [name, question.operation, String(isRejected), type]
        durations.observe(seconds, values)
        requests.add(1, [code] + values)
    }
}
