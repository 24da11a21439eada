import Machine

/// Charges containers for the requests that `traffic` counts without sending them.
///
/// The sent requests are a sample. If 20 of 50 have reached one container, and each costs 100 ms,
/// then ten unsent requests a second keep it busy with 0.4 CPUs.
struct TrafficLoad {
    private struct Charge {
        let cpu: CPUGroup
        var perSecond: Duration
    }

    /// The container that each request since the last change has reached; nil where none has.
    var sample: [CPUGroup?] = []
    private var charges: [Charge] = []

    /// Spreads `rate` unsent requests a second like the sample, in place of the earlier load.
    mutating func spread(rate: Double) {
        var next: [Charge] = []
        for case let cpu? in sample where cpu.requestCost > .zero && rate > 0 {
            let part = cpu.requestCost * (rate / Double(sample.count))
            if let index = next.firstIndex(where: { $0.cpu === cpu }) {
                next[index].perSecond += part
            } else {
                next.append(Charge(cpu: cpu, perSecond: part))
            }
        }
        for charge in charges { charge.cpu.addLoad(perSecond: .zero - charge.perSecond) }
        for charge in next { charge.cpu.addLoad(perSecond: charge.perSecond) }
        charges = next
    }
}
