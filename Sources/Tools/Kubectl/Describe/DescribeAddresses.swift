import API

/// `describe` of ServiceCIDRs and IPAddresses.
enum DescribeAddresses {
    static func write(range: Value, _ out: inout Description) {
        writeHead(range, &out)
        let ranges = (range["spec"]["cidrs"].array ?? []).compactMap(\.string)
        out.field(0, "CIDRs", ranges.joined(separator: ", "))
        guard let conditions = range["status"]["conditions"].array, !conditions.isEmpty else {
            return
        }
        out.line(0, "Status:")
        out.line(0, "Conditions:")
        out.line(1, "Type\tStatus\tLastTransitionTime\tReason\tMessage")
        out.line(1, "----\t------\t------------------\t------\t-------")
        for condition in conditions {
            out.line(
                1,
                [
                    condition["type"].string ?? "", condition["status"].string ?? "",
                    DescribeTime.text(condition["lastTransitionTime"].string),
                    condition["reason"].string ?? "", condition["message"].string ?? "",
                ].joined(separator: "\t"))
        }
    }

    static func write(address: Value, _ out: inout Description) {
        writeHead(address, &out)
        let parent = address["spec"]["parentRef"]
        out.line(0, "Parent Reference:")
        for (title, member) in [
            ("Group", "group"), ("Resource", "resource"), ("Namespace", "namespace"),
            ("Name", "name"),
        ] {
            out.field(1, title, parent[member].string ?? "")
        }
    }

    private static func writeHead(_ object: Value, _ out: inout Description) {
        out.field(0, "Name", object["metadata"]["name"].string ?? "")
        out.labels(0, "Labels", object["metadata"]["labels"].stringMap)
        out.annotations(0, object["metadata"]["annotations"].stringMap)
    }
}
