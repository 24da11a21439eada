package import API

/// Amounts of resources: CPU, memory, and others by name.
package struct Resources: Hashable, Sendable {
    /// CPU in thousandths of a core.
    package var milliCPU = 0
    /// Memory in bytes.
    package var memory = 0
    /// Ephemeral storage in bytes.
    package var ephemeralStorage = 0
    /// Extended resources (`example.com/gpu`), in units.
    package var others: [String: Int] = [:]

    package init() {}

    package init(_ quantities: [String: Quantity]) {
        for (name, quantity) in quantities {
            switch name {
            case "cpu": milliCPU = min(quantity.milliValue, Defaults.amountMax)
            case "memory": memory = min(quantity.value, Defaults.amountMax)
            case "ephemeral-storage": ephemeralStorage = min(quantity.value, Defaults.amountMax)
            case "pods": break
            default: others[name] = min(quantity.value, Defaults.amountMax)
            }
        }
    }

    package static func + (left: Resources, right: Resources) -> Resources {
        var sum = left
        sum += right
        return sum
    }

    package static func += (left: inout Resources, right: Resources) {
        left.milliCPU += right.milliCPU
        left.memory += right.memory
        left.ephemeralStorage += right.ephemeralStorage
        for (name, amount) in right.others { left.others[name, default: 0] += amount }
    }

    package static func -= (left: inout Resources, right: Resources) {
        left.milliCPU -= right.milliCPU
        left.memory -= right.memory
        left.ephemeralStorage -= right.ephemeralStorage
        for (name, amount) in right.others { left.others[name, default: 0] -= amount }
    }
}
