import API

/// Validates a Node and updates to it.
///
/// Upstream: kubernetes pkg/apis/core/validation/validation.go ValidateNode, ValidateNodeUpdate.
enum NodeValidation {
    @Findings
    static func problems(_ object: Value) -> [FieldError] {
        // Upstream reports errors in taints under the path `metadata`.
        taints(Field(object["spec"]["taints"], "metadata.taints"))
        let ranges = Field(object)["spec"]["podCIDRs"]
        for range in ranges.items { range.mustBeBlock() }
        if ranges.items.count > 2 {
            ranges.invalid("may specify no more than one CIDR for each IP family")
        }
        resources(object)
    }

    @Findings
    private static func taints(_ list: Field) -> [FieldError] {
        var seen: Set<String> = []
        for taint in list.items {
            taint["key"].mustObey(Names.qualifiedName)
            taint["value"].mustObey(Names.labelValue)
            taint["effect"].mustBeOneOf(Allowed.Taint.effect)
            if !seen.insert("\(taint["key"].text):\(taint["effect"].text)").inserted {
                FieldError(
                    .duplicate, taint.path, value: GoStruct.shown(taint.value, as: "core/v1.Taint"),
                    detail: "taints must be unique by key and effect pair")
            }
        }
    }

    @Findings
    static func resources(_ object: Value) -> [FieldError] {
        let status = Field(object)["status"]
        for member in ["capacity", "allocatable"] {
            for name in status[member].keys { status[member][name].mustBeAmount(of: name) }
        }
        let addresses = Seen()
        for address in status["addresses"].items {
            addresses.mustBeNew(
                address, as: "\(address["type"].text) \(address["address"].text)",
                showing: GoStruct.shown(address.value, as: "core/v1.NodeAddress"))
        }
    }

    /// Labels, taints and `unschedulable` may change. Other spec fields are immutable once they are set.
    @Findings
    static func change(_ new: Value, _ old: Value) -> [FieldError] {
        let spec = Field(new)["spec"]
        let before = old["spec"]
        if before["podCIDRs"].array?.isEmpty == false, spec["podCIDRs"].value != before["podCIDRs"]
        {
            spec["podCIDRs"].forbidden(
                "node updates may not change podCIDR except from \"\" to valid")
        }
        if let identifier = before["providerID"].string, !identifier.isEmpty,
            spec["providerID"].text != identifier
        {
            spec["providerID"].forbidden(
                "node updates may not change providerID except from \"\" to valid")
        }
    }
}
