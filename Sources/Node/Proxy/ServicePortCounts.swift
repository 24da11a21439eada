import API
import Client

/// The port numbers that Services use. Updating one Service does not require a scan of the other Services.
struct ServicePortCounts {
    /// For each port number in use, how many Service ports and node ports have that number.
    private var counts: [Int: Int] = [:]
    private(set) var numbers: Set<Int> = []
    /// The port numbers that each Service has contributed to `counts`.
    private var counted: [NamespacedName: [Int]] = [:]

    mutating func apply(_ change: Informer<Service>.Change) {
        let name = change.object.namespacedName
        for number in counted.removeValue(forKey: name) ?? [] { add(-1, to: number) }
        if case .deleted = change { return }
        let own = change.object.spec.ports.flatMap { [$0.port, $0.nodePort ?? $0.port] }
        for number in own { add(1, to: number) }
        counted[name] = own
    }

    private mutating func add(_ difference: Int, to number: Int) {
        let count = counts[number, default: 0] + difference
        counts[number] = count == 0 ? nil : count
        if count == 0 { numbers.remove(number) } else { numbers.insert(number) }
    }
}
