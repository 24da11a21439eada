/// The values of `--addons` and of the options for admission plugins. A recording stores them.
package struct ClusterOptions: Hashable, Sendable {
    /// One of the options. The raw value is its name, on the command line and in a recording.
    package enum Name: String, CaseIterable, Sendable {
        case addOns = "addons"
        case enabledPlugins = "enable-admission-plugins"
        case disabledPlugins = "disable-admission-plugins"
    }

    private var lists: [Name: [String]] = [:]

    package init() {}

    package var isEmpty: Bool { lists.isEmpty }

    /// Sets an option from a comma-separated list of names.
    package mutating func set(_ name: Name, to list: String?) {
        let names = list?.split(separator: ",").map(String.init) ?? []
        lists[name] = names.isEmpty ? nil : names
    }

    /// The options that are set, each with its names separated by commas.
    package var values: [(name: Name, list: String)] {
        Name.allCases.compactMap { name in lists[name].map { (name, $0.joined(separator: ",")) } }
    }

    /// The options as command-line text, such as `--addons metrics-server`.
    package var asTyped: String {
        values.map { "--\($0.name.rawValue) \($0.list)" }.joined(separator: " ")
    }

    /// `topology` with these options.
    package func applied(to topology: Topology) -> Topology {
        var topology = topology
        topology.addOns += lists[.addOns] ?? []
        topology.enableAdmissionPlugins += lists[.enabledPlugins] ?? []
        topology.disableAdmissionPlugins += lists[.disabledPlugins] ?? []
        return topology
    }

    /// An error message if the options are invalid; otherwise nil.
    package var problem: String? {
        let topology = applied(to: .document)
        if let problem = topology.admissionProblem { return problem }
        for name in topology.addOns {
            do { _ = try AddOns.named(name) } catch { return error.description }
        }
        return nil
    }
}

extension Topology {
    /// Advice for the error message of a failed boot; empty if no option can be the cause.
    var bootAdvice: String {
        var options = ClusterOptions()
        let added = enableAdmissionPlugins.filter {
            !Topology.document.enableAdmissionPlugins.contains($0)
        }
        options.set(.enabledPlugins, to: added.joined(separator: ","))
        options.set(.disabledPlugins, to: disableAdmissionPlugins.joined(separator: ","))
        guard hasNodes, !options.isEmpty else { return "" }
        return ". The cluster's own pods may not work with \(options.asTyped); "
            + "leave that out, or add --nodes 0 for a control plane without pods"
    }
}
