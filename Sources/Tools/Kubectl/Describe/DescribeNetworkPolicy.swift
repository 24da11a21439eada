import API
import Simulation

/// `describe networkpolicy`: the traffic allowed for the selected pods, in sentences.
enum DescribeNetworkPolicy {
    static func write(_ policy: Value, _ out: inout Description) {
        let metadata = policy["metadata"]
        let spec = policy["spec"]
        out.field(0, "Name", metadata["name"].string ?? "")
        out.field(0, "Namespace", metadata["namespace"].string ?? "")
        out.field(0, "Created on", time(metadata["creationTimestamp"].string ?? ""))
        out.labels(0, "Labels", metadata["labels"].stringMap)
        out.annotations(0, metadata["annotations"].stringMap)
        out.line(0, "Spec:")
        let pods = Formats.labelSelector(spec["podSelector"])
        let everyone = "<none> (Allowing the specific traffic to all pods in this namespace)"
        out.line(1, "PodSelector:     \(pods == "<none>" ? everyone : pods)")
        let types = (spec["policyTypes"].array ?? []).compactMap(\.string)
        write(.ingress, spec, types, &out)
        write(.egress, spec, types, &out)
        out.line(1, "Policy Types: \(types.joined(separator: ", "))")
    }

    /// `2026-11-22 11:10:06 +0000 UTC`, as Go prints a time.
    private static func time(_ rfc3339: String) -> String {
        rfc3339.replacing("T", with: " ").replacing("Z", with: " +0000 UTC")
    }

    /// Ingress or egress, with the words that describe it.
    private struct Direction {
        /// The spec's field for this direction: `ingress` or `egress`.
        var name: String
        var type: String
        /// The field of a rule that lists the peers: `from` or `to`.
        var peers: String
        var preposition: String
        var other: String

        static let ingress = Direction(
            name: "ingress", type: "Ingress", peers: "from", preposition: "From", other: "source")
        static let egress = Direction(
            name: "egress", type: "Egress", peers: "to", preposition: "To", other: "destination")
    }

    private static func write(
        _ direction: Direction, _ spec: Value?, _ types: [String], _ out: inout Description
    ) {
        guard types.contains(direction.type) else {
            return out.line(1, "Not affecting \(direction.name) traffic")
        }
        out.line(1, "Allowing \(direction.name) traffic:")
        let rules = spec[direction.name].array ?? []
        if rules.isEmpty {
            out.line(2, "<none> (Selected pods are isolated for \(direction.name) connectivity)")
        }
        for (index, rule) in rules.enumerated() {
            if index > 0 { out.line(2, "----------") }
            write(ports: rule["ports"].array ?? [], &out)
            write(rule[direction.peers].array ?? [], direction, &out)
        }
    }

    private static func write(ports: [Value], _ out: inout Description) {
        if ports.isEmpty { out.line(2, "To Port: <any> (traffic allowed to all ports)") }
        for port in ports {
            let proto = port["protocol"].string ?? "TCP"
            let first = port["port"].map(Formats.plain) ?? ""
            if let last = port["endPort"].int {
                out.line(2, "To Port Range: \(first)-\(last)/\(proto)")
            } else {
                out.line(2, "To Port: \(first)/\(proto)")
            }
        }
    }

    private static func write(
        _ peers: [Value], _ direction: Direction, _ out: inout Description
    ) {
        let preposition = direction.preposition
        if peers.isEmpty {
            out.line(2, "\(preposition): <any> (traffic not restricted by \(direction.other))")
        }
        for peer in peers {
            out.line(2, "\(preposition):")
            if let namespaces = peer["namespaceSelector"] {
                out.line(3, "NamespaceSelector: \(Formats.labelSelector(namespaces))")
            }
            if let pods = peer["podSelector"] {
                out.line(3, "PodSelector: \(Formats.labelSelector(pods))")
            }
            if let block = peer["ipBlock"] {
                let except = (block["except"].array ?? []).compactMap(\.string)
                out.line(3, "IPBlock:")
                out.line(4, "CIDR: \(block["cidr"].string ?? "")")
                out.line(4, "Except: \(except.joined(separator: ", "))")
            }
        }
    }
}

extension Formats {
    /// Formats a selector as `app=web,tier in (a,b)`, or as `<none>` if it matches everything.
    static func labelSelector(_ selector: Value?) -> String {
        let text = selector.flatMap { try? LabelSelector($0).selector().description } ?? ""
        return text.isEmpty ? "<none>" : text
    }
}
