package import API
import Encoding
package import Simulation

/// Records what each stage of the API server did with one request.
///
/// Each stage adds to the trace as the request passes, and `lines` formats it. Only the requests
/// that the recorder keeps have a trace, so other requests have no overhead.
///
/// Upstream has no request traces; the closest is the audit log, which records who did
/// what but not why.
package final class RequestTrace: Sendable {
    /// One thing that a stage did.
    package struct Step: Hashable, Sendable {
        /// One of `authentication`, `authorization`, `admission`, `validation`, `storage` and `watch`.
        package var stage: String
        package var text: String
        /// Additional lines for this step, such as a diff.
        package var details: [String] = []
    }
    /// The method and path, such as `POST /api/v1/namespaces/default/pods`.
    package var request: String { "\(method) \(path)" }
    private let method: String
    private let path: String
    /// When the request came in.
    package let received: SimulatedInstant
    private let state: Confined<State>

    private struct State {
        var steps: [@Sendable () -> Step] = []
        var status: Int?
        var refusedBy: Effect.Station?
        var versions: (offered: UInt64, stored: Int64)?
        var selected: [String]?
    }

    /// Identifies the program run that sent the request (`TypedWork.run`).
    fileprivate let run: Int
    /// Whether this is a discovery request, which kubectl sends before most other requests.
    fileprivate let isDiscovery: Bool
    fileprivate var isWrite: Bool { method != "GET" && method != "HEAD" }

    init(_ simulation: Simulation, _ context: RequestContext, run: Int) {
        method = context.request.method
        path = context.request.path
        self.run = run
        isDiscovery = !context.info.isResourceRequest && context.userAgent.hasPrefix("kubectl")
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

    /// The HTTP status of the response; nil until the request has finished.
    package var status: Int? { state.value.status }

    /// The stage that rejected the request; nil if none did.
    package var refusedBy: Effect.Station? { state.value.refusedBy }

    /// The resourceVersion that an update was based on, and the stored resourceVersion at that time.
    package var versions: (offered: UInt64, stored: Int64)? { state.value.versions }

    /// The objects that a list, a watch or a creation returned, named as in an `Effect`.
    fileprivate var selected: [String]? { state.value.selected }

    func select(_ objects: [Value]) {
        state.value.selected = objects.map {
            Effect.Request.object(
                $0["metadata"]["name"].string ?? "", in: $0["metadata"]["namespace"].string ?? "")
        }
    }

    /// Records the versions that were compared for an update. The store may compare them again after a new read.
    func compared(offered: UInt64, stored: Int64) {
        let isKnown = state.value.versions.map { $0 == (offered, stored) } ?? false
        state.value.versions = (offered, stored)
        if offered != stored, !isKnown {
            record("storage", "has version \(stored), not \(offered)")
        }
    }

    /// Records the response status. `isAllowed` is the authorization decision; nil if authorization did not run.
    func end(status: Int, isAllowed: Bool?) {
        state.value.status = status
        guard status >= 400 else {
            state.value.refusedBy = nil
            return
        }
        if state.value.refusedBy != nil { return }
        state.value.refusedBy =
            if status == 401 {
                .authentication
            } else if status == 403 {
                isAllowed == true ? .admission : .authorization
            } else if [400, 413, 415, 422].contains(status) {
                .validation
            } else {
                .storage
            }
    }

    func record(_ stage: String, _ text: String, details: [String] = []) {
        recordLazily { Step(stage: stage, text: text, details: details) }
    }

    /// Adds a step whose texts are built only if the trace is shown.
    func recordLazily(_ step: @escaping @Sendable () -> Step) {
        // Limit the number of steps, because an update may be retried many times.
        guard state.value.steps.count < TraceDefaults.stepsMax else { return }
        if state.value.steps.isEmpty { state.value.steps.reserveCapacity(8) }
        state.value.steps.append(step)
    }

    func refused(by plugin: String, _ status: Status) {
        state.value.refusedBy = .admission
        record("admission", "\(plugin): refused: \(status.message)")
    }

    /// Records a plugin's changes and warnings.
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

    /// The trace, formatted as the `trace` command prints it.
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
    /// The maximum number of steps in one trace.
    static let stepsMax = 100
    /// The maximum number of lines in one step.
    static let linesMax = 60
    /// The width of the stage's name, in columns.
    static let stageWidth = 16
}

/// Keeps the traces of the most recent requests that the user's commands sent.
package final class TraceRecorder: Sendable {
    private let simulation: Simulation
    private let state: Confined<State>

    private struct State {
        var isOn = true
        var traces: [RequestTrace] = []
    }

    package init(_ simulation: Simulation) {
        self.simulation = simulation
        state = Confined(simulation, State())
    }

    package var isOn: Bool {
        get { state.value.isOn }
        set { state.value.isOn = newValue }
    }

    /// The most relevant request of the last program: its last write, or else its last request
    /// other than discovery.
    package var last: RequestTrace? {
        let traces = state.value.traces.filter { $0.run == state.value.traces.last?.run }
        return traces.last(where: \.isWrite) ?? traces.last { !$0.isDiscovery } ?? traces.last
    }

    /// Starts a trace for a write that an actor sends during its move in a race.
    func begin(_ context: RequestContext, ofActor actor: String) -> RequestTrace {
        // -1 is not the run number of any program.
        let trace = begin(context, run: -1)
        trace.record("client", "the actor \(actor)")
        return trace
    }

    /// A trace for the request; it is kept if the recorder is on.
    func begin(_ context: RequestContext, run: Int) -> RequestTrace {
        let trace = RequestTrace(simulation, context, run: run)
        guard state.value.isOn else { return trace }
        // Keep only the last program's requests. If the program wrote, its later reads must not displace that write.
        state.value.traces = [last, trace].compactMap { $0 }.filter { $0.run == run }
        return trace
    }
}

extension RequestContext {
    func effect(status: Int, of work: TypedWork) -> Effect.Request {
        var effect = Effect.Request(request, info, status: status, of: work)
        effect.user = user.username
        effect.refusedBy = trace?.refusedBy
        if let selected = trace?.selected {
            effect.objects = selected
        } else if status < 400, !info.name.isEmpty {
            let namespace = info.resource == "namespaces" ? "" : info.namespace
            effect.objects = [Effect.Request.object(info.name, in: namespace)]
        }
        return effect
    }

    /// Records in the trace which source served a read of `resource`, or why the store rejected the
    /// request. A successful write records its own step.
    func recordEnd(at resource: ServedResource, failure: Status?) {
        guard trace != nil, resource.verbs.contains("get") else { return }
        let key = resource.key(namespace: info.namespace, name: info.name)
        switch failure?.reason {
        case nil where ["log", "exec", "attach", "portforward"].contains(info.subresource):
            record("kubelet", "the kubelet of the pod's node answers")
        case nil where request.method == "GET" && info.subresource != "proxy":
            record("storage", info.name.isEmpty ? "read from the store" : "read \(key)")
        case .notFound? where !info.name.isEmpty && trace?.refusedBy == nil:
            record("storage", "no such key: \(key)")
        case .alreadyExists?: record("storage", "the key exists")
        default: break
        }
    }
}

extension Effect.Request {
    /// Describes `request` as an effect of `work`, using only the information that the sender has.
    package init(_ request: APIRequest, _ info: RequestInfo, status: Int, of work: TypedWork) {
        self.init()
        method = request.method
        path = request.path
        self.status = status
        verb = info.verb
        namespace = info.namespace
        name = info.name
        resource = [info.resource, info.subresource].filter { !$0.isEmpty }.joined(separator: "/")
        proxy = work.proxy
        isVerified = work.isVerified
        isDryRun = request.isDryRun
        query = request.query.map { "\($0.name)=\($0.value)" }.joined(separator: "&")
        body = request.bodyText
        servers = work.servers
    }

    fileprivate static func object(_ name: String, in namespace: String) -> String {
        namespace.isEmpty ? name : "\(namespace)/\(name)"
    }
}

extension APIRequest {
    fileprivate var bodyText: String {
        let bytes: [UInt8] =
            switch body {
            case .none: []
            case .bytes(let bytes): bytes
            case .value(let value): JSONWriter.compact(value)
            }
        return String(decoding: bytes.prefix(Effect.keptBody), as: UTF8.self)
    }

    /// Whether the request is a dry run. A delete request may also specify this in its body.
    fileprivate var isDryRun: Bool {
        guard parameters("dryRun").isEmpty else { return true }
        guard method == "DELETE" else { return false }
        return switch body {
        case .none: false
        case .bytes(let bytes): (try? JSONParser.parse(bytes))["dryRun"].array?.isEmpty == false
        case .value(let options): options["dryRun"].array?.isEmpty == false
        }
    }
}
