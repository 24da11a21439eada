package import API

/// An expression that selects devices by the properties that their driver publishes.
///
/// ```
///   device.driver == "gpu.example.com"
///   device.attributes["gpu.example.com"].model == "A100"
///   device.capacity["gpu.example.com"].memory.compareTo(quantity("40Gi")) >= 0
/// ```
/// Upstream: kubernetes k8s.io/dynamic-resource-allocation/cel/compile.go.
///
/// Differs: in a device selector, version attributes are strings.
package struct DeviceSelector: Sendable {
    private let program: Program
    /// The domains that the expression looks up. If the device lacks such a domain, the expression gets an empty map,
    /// so that `has(device.attributes["nic.example.com"].speed)` is false instead of an error. Domains that the
    /// expression tests with `in` are not listed, because that test must be able to return false.
    private let domains: [String]

    /// Source: kubernetes api/resource/v1 CELSelectorExpressionMaxCost.
    private static let budget = 1_000_000

    /// The variables available to an expression.
    package static let variables: [String: CELType] = {
        let fields: [String: CELType] = [
            "driver": .string, "attributes": .map(.string, .map(.string, .dyn)),
            "capacity": .map(.string, .map(.string, .quantity)),
            "allowMultipleAllocations": .bool,
        ]
        let device = ObjectType(name: "kubernetes.DRADevice") { name in
            fields[name].map { .init(name: name, type: $0) }
        }
        return ["device": .object(device)]
    }()

    package init(_ source: String) throws(CompileIssues) {
        program = try Program(source, variables: Self.variables)
        domains = source.split(separator: "[").dropFirst().compactMap { rest in
            let text = rest.drop { $0 == " " }
            guard let quote = text.first, quote == "'" || quote == "\"" else { return nil }
            let domain = String(text.dropFirst().prefix { $0 != quote })
            let isTested = ["'", "\""].contains { source.contains("\($0)\(domain)\($0) in ") }
            return isTested ? nil : domain
        }
    }

    /// Whether the expression selects `device`, an entry in a ResourceSlice of `driver`.
    ///
    /// - Throws: If the expression fails, for example on an attribute that the device lacks.
    package func selects(_ device: Value, of driver: String) throws(CELError) -> Bool {
        var attributes = Value.object(Object())
        var capacity = Value.object(Object())
        for domain in [driver] + domains {
            attributes[domain] = .object(Object())
            capacity[domain] = .object(Object())
        }
        for (name, value) in device["attributes"].object ?? Object() {
            let (domain, name) = Self.split(name, driver)
            attributes[domain][name] = value.object?.first?.value
        }
        for (name, value) in device["capacity"].object ?? Object() {
            let (domain, name) = Self.split(name, driver)
            capacity[domain][name] = value["value"]
        }
        let known: Value = [
            "driver": .string(driver), "attributes": attributes, "capacity": capacity,
            "allowMultipleAllocations": device["allowMultipleAllocations"] ?? false,
        ]
        var budget = Budget(Self.budget)
        let types = Self.variables
        let found = try program.evaluate(
            ["device": CELValue(known, as: types["device"] ?? .dyn)], budget: &budget)
        return found.bool ?? false
    }

    /// Splits `example.com/model` into `example.com` and `model`. The default domain is the driver's name.
    private static func split(_ name: String, _ driver: String) -> (domain: String, name: String) {
        let parts = name.split(separator: "/", maxSplits: 1).map(String.init)
        return parts.count == 2 ? (parts[0], parts[1]) : (driver, name)
    }
}
