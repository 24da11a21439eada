import API
import Encoding
package import Simulation

/// What happened to one request, stage by stage: the request path made visible.
///
/// The stages write into it as the request passes; `lines` shows it. It exists only for requests
/// that the recorder keeps, so that nobody else pays for it.
///
/// Differs: upstream has no request traces; the closest is the audit log, which records who did
/// what but not why.
package final class RequestTrace: Sendable {
    /// One thing that a stage did.
    package struct Step: Hashable, Sendable {
        /// `authentication`, `authorization`, `admission`, `validation`, `storage`, `watch`.
        package var stage: String
        package var text: String
        /// Lines that belong to it, such as a diff.
        package var details: [String] = []
    }
    /// `POST /api/v1/namespaces/default/pods`.
    package var request: String { "\(method) \(path)" }
    private let method: String
    private let path: String
    /// When the request came in.
    package let received: SimulatedInstant
    private let state: Confined<State>

    private struct State {
        var steps: [@Sendable () -> Step] = []
        var status: Int?
    }

    init(_ simulation: Simulation, _ request: APIRequest) {
        (method, path) = (request.method, request.path)
        received = simulation.now
        state = Confined(simulation, State())
    }

    package var steps: [Step] {
        state.value.steps.map { make in
            var step = make()
            step.details = Array(step.details.prefix(TraceDefaults.linesMax))
            return step
        }
    }

    /// The HTTP status of the answer; nil while there is none.
    package internal(set) var status: Int? {
        get { state.value.status }
        set { state.value.status = newValue }
    }

    func record(_ stage: String, _ text: String, details: [String] = []) {
        recordLazily { Step(stage: stage, text: text, details: details) }
    }

    /// Adds a step whose texts are built only if the trace is shown.
    func recordLazily(_ step: @escaping @Sendable () -> Step) {
        // An update that is tried again and again must not grow without bounds.
        guard state.value.steps.count < TraceDefaults.stepsMax else { return }
        if state.value.steps.isEmpty { state.value.steps.reserveCapacity(8) }
        state.value.steps.append(step)
    }

    func refused(by plugin: String, _ status: Status) {
        record("admission", "\(plugin): refused: \(status.message)")
    }

    /// Notes what a plugin changed, and what it warned of.
    func passed(_ plugin: String, from old: Value?, to new: Value?, warnings: some Sequence<String>)
    {
        if let old, let new, old != new {
            recordLazily {
                Step(
                    stage: "admission", text: "\(plugin): changed",
                    details: ValueDiff.lines(old, new))
            }
        }
        for warning in warnings { record("admission", "\(plugin): warned: \(warning)") }
    }

    /// As `trace` prints it.
    package var lines: [String] {
        var lines = [request + (status.map { "  ->  \($0)" } ?? "")]
        for step in steps {
            let gap = String(
                repeating: " ", count: max(1, TraceDefaults.stageWidth - step.stage.count))
            lines.append("  \(step.stage)\(gap)\(step.text)")
            lines += step.details.map { "      \($0)" }
        }
        return lines
    }
}

/// The limits of traces.
enum TraceDefaults {
    /// **Unit**: steps of one trace.
    static let stepsMax = 100
    /// **Unit**: lines of one step.
    static let linesMax = 60
    /// **Unit**: traces that are kept.
    static let kept = 16
    /// **Unit**: columns for the stage's name.
    static let stageWidth = 16
}

/// Keeps the traces of the last requests that people made.
///
/// The cluster's own components send requests all the time; only those of others are kept, and of
/// these no discovery.
package final class TraceRecorder: Sendable {
    private let simulation: Simulation
    private let state: Confined<State>

    private struct State {
        var isOn = true
        var traces: [RequestTrace] = []
    }

    init(_ simulation: Simulation) {
        self.simulation = simulation
        state = Confined(simulation, State())
    }

    package var isOn: Bool {
        get { state.value.isOn }
        set { state.value.isOn = newValue }
    }

    /// The last request that is worth showing; of several at once the one that came last.
    package var last: RequestTrace? { state.value.traces.last }

    /// The kept requests, oldest first.
    package var all: [RequestTrace] { state.value.traces }

    /// Nil for a request that is not kept.
    func begin(_ context: RequestContext) -> RequestTrace? {
        guard state.value.isOn, Self.isOfPerson(context) else { return nil }
        let trace = RequestTrace(simulation, context.request)
        state.value.traces.append(trace)
        if state.value.traces.count > TraceDefaults.kept { state.value.traces.removeFirst() }
        return trace
    }

    /// How the user agents of people begin.
    private static let people = ["kubectl", "curl", "wget", "python", "kubarium-"].map {
        Array($0.utf8)
    }

    /// kubectl, curl and their like; components name themselves.
    private static func isOfPerson(_ context: RequestContext) -> Bool {
        guard context.info.isResourceRequest else { return false }
        return context.userAgent.withBytes { agent in
            // Setting the bit 0x20 turns an ASCII capital into its small letter.
            people.contains { name in
                agent.starts(with: name) { $0 == $1 || 0x41...0x5a ~= $0 && $0 | 0x20 == $1 }
            }
        }
    }
}
