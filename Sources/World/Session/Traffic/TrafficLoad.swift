import Machine

/// Charges containers for the requests that `traffic` counts without sending them.
///
/// The requests that are sent serve as a sample. For example, if 20 of 50 reached one container and
/// each costs 100 ms, then ten unsent requests per second add 0.4 CPUs to that container's load.
struct TrafficLoad {
    private struct Charge {
        let cpu: CPUGroup
        var perSecond: Duration
    }

    /// The cost of each request since the last change. An element is nil if its request cost nothing.
    var sample: [RequestCost?] = []
    private var charges: [Charge] = []

    /// Replaces the load with `rate` unsent requests per second, distributed like the sample.
    mutating func spread(rate: Double) {
        var next: [Charge] = []
        for case let cost? in sample where rate > 0 {
            let part = cost.duration * (rate / Double(sample.count))
            if let index = next.firstIndex(where: { $0.cpu === cost.cpu }) {
                next[index].perSecond += part
            } else {
                next.append(Charge(cpu: cost.cpu, perSecond: part))
            }
        }
        for charge in charges { charge.cpu.addLoad(perSecond: .zero - charge.perSecond) }
        for charge in next { charge.cpu.addLoad(perSecond: charge.perSecond) }
        charges = next
    }
}
