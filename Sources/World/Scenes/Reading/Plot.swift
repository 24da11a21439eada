import API
import Diagnosis
import Scheduler
import Simulation

/// What has happened since the last command that changed something, in steps that a film can show.
///
/// ```
/// record   you: create web │ controller: create a, create b │ scheduler: bind a │ kubelet: start a │ scheduler: bind b
/// steps    you create web  │ the controller creates a and b │ the scheduler binds a and b │ the kubelet starts a
/// ```
/// Each step consists of writes or refused reconciles from the `History`. A write that only updates a status is
/// included only if the map shows that status.
///
/// **Invariants**
/// 1. Steps are ordered by the position of their first write in the history.
/// 2. A step comes after the steps that have caused it, and not before an earlier write to the same object.
struct Plot {
    /// The author of a write.
    enum Actor: Hashable {
        /// A typed command, or a client outside.
        case user
        /// A part of the controller manager, such as `deployment-controller`.
        case controller(String)
        case scheduler, kubelet
        /// Any other client, such as a controller that runs in a pod.
        case other(String)
    }

    /// What a write means.
    enum Deed: Hashable {
        case creates, changes, binds
        /// Sets the `deletionTimestamp`.
        case marks
        case removes
        /// A kubelet has begun to work on a pod.
        case starts
        case reports(PodMark.Stage)
        /// A controller's write was rejected at gate number `gate`. The step then lists reconciles instead of writes.
        case isRefused(gate: Int)
    }

    /// A group of nearly simultaneous writes by one actor. All of them make the same change to objects of one kind.
    struct Step {
        let actor: Actor
        let deed: Deed
        let kind: String
        var entries: [History.Entry]
        /// The reconciles that have made the writes.
        var reconciles: [History.Entry] = []
        /// The writes whose watch events have started those reconciles.
        var triggers: [History.Entry] = []

        var writes: [History.Write] { entries.compactMap(\.write) }
    }

    /// The id of the command that starts the plot; nil if no command has done anything.
    private(set) var start: Int?
    private(set) var steps: [Step] = []
    /// Whether some activity was omitted because the plot reached its size limit.
    private(set) var isCutShort = false

    /// The most steps of a plot.
    private static let stepsMax = 28
    /// The most entries of the history that are read.
    private static let entriesMax = 2500
    private static let simultaneous = Duration.seconds(10)
    /// Kinds whose writes are only side effects of other writes.
    private static let minorKinds = [
        "Event", "Lease", "Endpoints", "ControllerRevision", "IPAddress",
    ]

    private let entries: [History.Entry]

    /// A plot without steps.
    init() { entries = [] }

    /// Starts the plot at the command `first`, or else at the last command that changed something
    /// or was refused. The plot is empty if that command's ID is below `earliest`.
    init(_ history: History, _ exchanges: [Exchange], from first: Int?, notBefore earliest: Int) {
        entries = history.entries
        start = (first ?? lastActing(exchanges)).flatMap { $0 < earliest ? nil : $0 }
        if let start, let oldest = entries.first?.id, start >= oldest {
            gather(entries[(start - oldest)...])
        }
    }

    private func entry(_ id: Int) -> History.Entry? {
        entries.first.flatMap { entries.indices.contains(id - $0.id) ? entries[id - $0.id] : nil }
    }

    /// Like `CausalChain.parent`, but searches backwards from `child`, and so needs no index.
    private func parent(of child: History.Entry) -> History.Entry? {
        switch child.cause {
        case .command(let id), .reconcile(let id): return entry(id)
        case .list, nil: return nil
        case .event(_, let version):
            let revision = Int64(version) ?? 0
            let found = entries[..<(child.id - entries[0].id)].last {
                $0.write.map { $0.revision <= revision } ?? false
            }
            return found?.write?.revision == revision ? found : nil
        }
    }

    // MARK: - The beginning

    /// Returns the last command that wrote something, was refused, or caused changes indirectly. An indirect cause is a
    /// command without a write, such as `power off` or `sleep`, after which the cluster wrote something by itself.
    private func lastActing(_ exchanges: [Exchange]) -> Int? {
        let refused = Set(exchanges.filter(\.isRefused).map(\.command))
        let readers = Set(exchanges.filter { $0.request?.isWrite == false }.map(\.command))
        var writers = Set<Int>()
        var end = entries.count
        for index in entries.indices.reversed() {
            let entry = entries[index]
            switch entry.action {
            case .write: if let id = entry.command { writers.insert(id) }
            case .reconcile: break
            case .command, .visit:
                if writers.contains(entry.id) || refused.contains(entry.id) { return entry.id }
                if !readers.contains(entry.id),
                    let next = entries[index..<end].first(where: { deed(of: $0) != nil }),
                    sequence(first: next, next: parent).allSatisfy({ $0.action.subject != nil })
                {
                    return entry.id
                }
                end = index
            }
        }
        return nil
    }

    // MARK: - The steps

    private mutating func gather(_ window: ArraySlice<History.Entry>) {
        // `origins` maps each entry to the last step that it depends on. `touches` maps each object to its last step.
        var origins: [Int: Int] = [:]
        var touches: [History.Subject: Int] = [:]
        var told: Set<Int> = []
        var refused: Set<History.Subject> = []
        isCutShort = window.count > Self.entriesMax
        for entry in window.prefix(Self.entriesMax) where entry.write?.subject.kind != "Event" {
            let cause = parent(of: entry)
            origins[entry.id] = cause.flatMap { origins[$0.id] }
            if let reconcile = entry.reconcile, let gate = Self.gate(refusing: reconcile),
                refused.insert(reconcile.subject).inserted, steps.count < Self.stepsMax
            {
                let triggers = cause?.write == nil ? [] : [cause].compactMap(\.self)
                steps.append(
                    Step(
                        actor: .controller(reconcile.component), deed: .isRefused(gate: gate),
                        kind: reconcile.subject.kind, entries: [entry], reconciles: [entry],
                        triggers: triggers))
            }
            guard let write = entry.write, let deed = deed(of: entry) else { continue }
            let actor = Self.actor(of: write, because: cause)
            // A reconcile reads its object, so it also depends on the last write to that object.
            let read = cause?.reconcile.flatMap {
                $0.subject == write.subject ? nil : touches[$0.subject]
            }
            let earliest = max(
                max(origins[entry.id] ?? -1, read ?? -1) + 1, touches[write.subject] ?? 0)
            let known = steps.indices.dropFirst(earliest).last {
                (steps[$0].actor, steps[$0].deed, steps[$0].kind) == (
                    actor, deed, write.subject.kind
                )
                    && steps[$0].entries[0].instant.duration(to: entry.instant) < Self.simultaneous
            }
            if known == nil {
                guard steps.count < Self.stepsMax else { return isCutShort = true }
                steps.append(Step(actor: actor, deed: deed, kind: write.subject.kind, entries: []))
            }
            let index = known ?? steps.count - 1
            steps[index].entries.append(entry)
            origins[entry.id] = index
            touches[write.subject] = index
            guard let cause, cause.reconcile != nil else { continue }
            steps[index].reconciles.append(cause)
            // Leave out watch events about the component's own writes.
            if told.insert(cause.id).inserted, let trigger = parent(of: cause),
                let heard = trigger.write, heard.user != write.user,
                !steps[index].triggers.contains(where: { $0.id == trigger.id })
            {
                steps[index].triggers.append(trigger)
            }
        }
    }

    /// Returns the index of the gate that refused a write of `reconcile`, based on the error; nil if no gate did.
    private static func gate(refusing reconcile: History.Reconcile) -> Int? {
        guard let failure = reconcile.failure else { return nil }
        if failure.contains("is forbidden: User") { return 1 }
        return failure.contains("is forbidden") || failure.contains("admission webhook")
            ? 2 : failure.contains("is invalid") ? 3 : nil
    }

    private static func actor(of write: History.Write, because cause: History.Entry?) -> Actor {
        if let cause, cause.action.subject == nil { return .user }
        if write.user.hasPrefix("system:node:") { return .kubelet }
        if cause?.reconcile?.report is CycleReport || write.user == "system:kube-scheduler" {
            return .scheduler
        }
        let account = String(write.user.split(separator: ":").last ?? "")
        // The node lifecycle controller uses the service account `node-controller`.
        let name =
            cause?.reconcile?.component
            ?? (account == "node-controller" ? "node-lifecycle-controller" : account)
        let isBuiltIn =
            write.user == "system:kube-controller-manager"
            || write.user.hasPrefix("system:serviceaccount:kube-system:")
        return isBuiltIn ? .controller(name) : .other(name)
    }

    /// Nil if `entry` is not a write, or is a write that a film leaves out.
    private func deed(of entry: History.Entry) -> Deed? {
        guard let write = entry.write else { return nil }
        let kind = write.subject.kind
        let isTyped = entry.command != nil
        let isMirror =
            kind == Pod.kind
            && PodMark.isComponent(Item((write.new ?? write.old) as? Value ?? [:], kind: kind))
        // A controller creates its own account before its first write.
        let isAccount = kind == ServiceAccount.kind && write.subject.namespace == "kube-system"
        guard isTyped || !Self.minorKinds.contains(kind) && !isMirror && !isAccount else {
            return nil
        }
        guard let old = (write.old as? Value).map({ Item($0, kind: kind) }) else { return .creates }
        guard let new = write.after.map({ Item($0, kind: kind) }) else { return .removes }
        if new.metadata.isBeingDeleted, !old.metadata.isBeingDeleted { return .marks }
        if new.kind == .pod, old.spec["nodeName"] != new.spec["nodeName"] { return .binds }
        if isTyped { return .changes }
        guard new.kind == .pod else {
            return Self.essence(of: old) == Self.essence(of: new) ? nil : .changes
        }
        let before = PodMark(old).stage
        let after = PodMark(new).stage
        if before != after {
            return before == .bound && after == .starting ? .starts : .reports(after)
        }
        return old.metadata.value["ownerReferences"] == new.metadata.value["ownerReferences"]
            ? nil : .changes
    }

    /// Returns the parts of an object that matter to a film. A change to one of these parts becomes a step.
    private static func essence(of item: Item) -> [Value?] {
        [item.spec, item.value["data"], item.status["phase"]]
            + (item.kind == .node ? [item.condition("Ready")["status"]] : [])
            + item.value.list("endpoints").filter { $0.isReadyEndpoint }.map {
                $0["addresses"]
            }
    }
}

extension History.Reconcile {
    /// The error with which the reconcile ended; nil if it succeeded.
    var failure: String? {
        findings.last { $0.hasPrefix("failed: ") }.map { String($0.dropFirst(8)) }
    }
}

extension History.Entry {
    /// The ID of the typed command that directly caused this entry; nil for any other cause.
    var command: Int? { if case .command(let id)? = cause { id } else { nil } }
}

extension Exchange {
    /// Whether the API server has refused the request or not answered. A 404 for a read does not count.
    var isRefused: Bool {
        if case .noAnswer? = failure { return true }
        guard let request, let station = request.effect.refusedBy else { return false }
        return request.isWrite || station != .storage || request.effect.status >= 500
    }
}
