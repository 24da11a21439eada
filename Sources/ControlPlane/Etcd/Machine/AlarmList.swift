/// The active alarms. Each alarm blocks certain requests.
///
/// | alarm   | refused until it is disarmed                  |
/// | ------- | --------------------------------------------- |
/// | NOSPACE | puts and new leases; deleting makes space     |
/// | CORRUPT | everything that reads or writes keys          |
///
/// Upstream: etcd server/etcdserver/api/v3alarm/alarms.go, server/etcdserver/apply/.
struct AlarmList: Sendable, Hashable {
    /// The active alarms, sorted by kind and then by member.
    private(set) var active: [Alarm] = []

    init(_ active: [Alarm] = []) { self.active = active }

    func has(_ kind: Alarm.Kind) -> Bool { active.contains { $0.kind == kind } }

    /// Returns the alarms that the request listed or changed.
    mutating func apply(_ request: AlarmRequest) -> [Alarm] {
        switch request.action {
        case .get: return active.filter { $0.matches(request.alarm) }
        case .activate:
            guard request.alarm.kind != .none else { return [] }
            if !active.contains(request.alarm) {
                active.append(request.alarm)
                active.sort { ($0.kind, $0.memberID) < ($1.kind, $1.memberID) }
            }
            return [request.alarm]
        case .deactivate:
            let disarmed = active.filter { $0.matches(request.alarm) }
            active.removeAll { disarmed.contains($0) }
            return disarmed
        }
    }

    /// - Throws: `.corrupt`.
    func checkReadable() throws(EtcdError) { if has(.corrupt) { throw .corrupt } }

    /// - Throws: `.corrupt`, `.noSpace`.
    func check(_ action: EtcdCommand.Action) throws(EtcdError) {
        guard !active.isEmpty else { return }
        switch action {
        case .transaction(let request):
            try checkReadable()
            if request.puts, has(.noSpace) { throw .noSpace }
        case .grantLease:
            try checkReadable()
            if has(.noSpace) { throw .noSpace }
        case .compact, .revokeLease: try checkReadable()
        default: break
        }
    }
}

extension Alarm {
    /// Whether this alarm matches `wanted`, in which 0 and `.none` are wildcards.
    fileprivate func matches(_ wanted: Alarm) -> Bool {
        (wanted.kind == .none || wanted.kind == kind)
            && (wanted.memberID == 0 || wanted.memberID == memberID)
    }
}
