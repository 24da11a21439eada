import API

/// Validates a PersistentVolumeClaim and updates to it.
///
/// Upstream: kubernetes pkg/apis/core/validation/validation.go ValidatePersistentVolumeClaimSpec,
/// ValidatePersistentVolumeClaimUpdate.
enum ClaimValidation {
    private static let accessModes = [
        "ReadOnlyMany", "ReadWriteMany", "ReadWriteOnce", "ReadWriteOncePod",
    ]

    @Findings
    static func spec(_ spec: Field) -> [FieldError] {
        modes(spec["accessModes"], detail: "at least 1 access mode is required")
        spec["selector"].mustBeSelector()
        // Upstream leaves `requests` out of the path.
        let size = Field(
            spec["resources"]["requests"]["storage"].value, spec["resources"].path.key("storage"))
        if size.isSet { size.mustBePositive() } else { size.required() }
        spec["storageClassName"].mayObey(Names.dns1123Subdomain)
        spec["volumeMode"].mayBeOneOf(Allowed.PersistentVolumeClaimSpec.volumeMode)
        if spec["dataSource"].isSet { source(spec["dataSource"]) }
        if spec["dataSourceRef"].isSet { source(spec["dataSourceRef"]) }
        spec["volumeAttributesClassName"].mayObey(Names.dns1123Subdomain)
    }

    @Findings
    static func modes(_ modes: Field, detail: String = "") -> [FieldError] {
        if modes.isEmpty { modes.required(detail) }
        for mode in modes.items {
            // All errors are reported at the path of the list.
            Field(mode.value, modes.path).mayBeOneOf(accessModes)
        }
        if modes.texts.contains("ReadWriteOncePod"), Set(modes.texts).count > 1 {
            modes.forbidden("may not use ReadWriteOncePod with other access modes")
        }
    }

    /// Validates the data source from which a new volume is populated.
    @Findings
    private static func source(_ source: Field) -> [FieldError] {
        source["name"].mustBeSet()
        source["kind"].mustBeSet()
        if source["apiGroup"].isEmpty, source["kind"].text != "PersistentVolumeClaim" {
            source.invalid(
                "must be 'PersistentVolumeClaim' when referencing the default apiGroup",
                showing: source["kind"].value)
        }
        source["apiGroup"].mayObey(Names.dns1123Subdomain)
    }

    // MARK: - Status

    private static let resizeStates = [
        "ControllerResizeInProgress", "ControllerResizeInfeasible", "NodeResizeInProgress",
        "NodeResizeInfeasible", "NodeResizePending",
    ]

    /// Validates a claim's status: its capacity and the progress of a resize.
    @Findings
    static func status(_ status: Field) -> [FieldError] {
        for name in status["capacity"].keys {
            let amount = status["capacity"].entry(name)
            if let quantity = amount.quantity, quantity < .zero {
                amount.invalid(
                    "must be a valid resource quantity",
                    showing: .int(Int64(quantity.value)))
            }
        }
        let resources = status["allocatedResources"]
        let states = status["allocatedResourceStatuses"]
        for name in resources.keys where name != "storage" {
            resources.notSupported(["storage"], showing: .string(name))
        }
        for name in states.keys where !resizeStates.contains(states.entry(name).text) {
            // Upstream's error shows the resource name instead of the invalid state.
            states.notSupported(resizeStates, showing: .string(name))
        }
    }

    // MARK: - Changes

    /// Validates an update. The volume name can be set once. A bound claim's storage request may
    /// grow. The request may shrink again only if the volume has not been expanded yet.
    static func change(_ new: Value, _ old: Value) -> [FieldError] {
        let isBound = old["status"]["phase"].string == "Bound"
        var left = new["spec"] ?? .null
        if (old["spec"]["volumeName"].string ?? "").isEmpty {
            left["volumeName"] = old["spec"]["volumeName"]
            // A missing class may be set later, to the default class or to the deprecated annotation's value.
            if old["spec"]["storageClassName"] == nil { left["storageClassName"] = nil }
        }
        if isBound {
            left["resources"]["requests"] = old["spec"]["resources"]["requests"]
            left["volumeAttributesClassName"] = old["spec"]["volumeAttributesClassName"]
        }
        return frozen(left, old["spec"]) + size(Field(new), Field(old))
            // Upstream's error path omits `spec`.
            + Field(new["spec"]["volumeMode"], "volumeMode").mustNotChange(
                from: old["spec"]["volumeMode"])
    }

    private static func frozen(_ spec: Value, _ old: Value?) -> [FieldError] {
        if spec == old { return [] }
        let difference = GoStruct.difference(
            old, spec, as: "core/v1.PersistentVolumeClaimSpec")
        return [
            .forbidden(
                "spec",
                "spec is immutable after creation except resources.requests and "
                    + "volumeAttributesClassName for bound claims" + difference)
        ]
    }

    @Findings
    private static func size(_ new: Field, _ old: Field) -> [FieldError] {
        let size = new["spec"]["resources"]["requests"]["storage"]
        let capacity = old["status"]["capacity"]["storage"].quantity
        let wanted = size.quantity ?? .zero
        if let before = old["spec"]["resources"]["requests"]["storage"].quantity, wanted < before,
            capacity.map({ wanted <= $0 }) ?? true
        {
            size.forbidden("field can not be less than status.capacity")
        }
    }
}
