import API

/// Validates a ResourceSlice, in which a driver publishes its devices.
///
/// Upstream: kubernetes pkg/apis/resource/validation/validation.go ValidateResourceSlice.
enum DeviceSliceValidation {
    private static let devicesMax = 128
    private static let attributesMax = 32
    /// The maximum length of an attribute's value, in bytes. Source: `DeviceAttributeMaxValueLength`.
    private static let attributeBytesMax = 64
    private static let places = ["nodeName", "nodeSelector", "allNodes", "perDeviceNodeSelection"]
    private static let placeText =
        "exactly one of " + places.map { "`\($0)`" }.joined(separator: ", ") + " is required"

    @Findings
    static func problems(_ object: Value) -> [FieldError] {
        let spec = Field(object)["spec"]
        spec["driver"].mustBeDriverName()
        pool(spec["pool"])
        place(spec)
        let devices = spec["devices"]
        if devices.items.count > devicesMax { devices.tooMany(devicesMax) }
        let names = Seen()
        for device in devices.items {
            Self.device(device)
            place(of: device, isOwn: spec["perDeviceNodeSelection"].isTrue)
            names.mustBeNew(device["name"])
        }
        let sets = Seen()
        for set in spec["sharedCounters"].items {
            counters(set, "name")
            sets.mustBeNew(set["name"])
        }
    }

    @Findings
    static func change(_ new: Value, _ old: Value) -> [FieldError] {
        let spec = Field(new)["spec"]
        let before = old["spec"]
        spec["pool"]["name"].mustNotChange(from: before["pool"]["name"])
        spec["driver"].mustNotChange(from: before["driver"])
        spec["nodeName"].mustNotChange(from: before["nodeName"])
    }

    /// Validates the slice's pool. A newer pool generation replaces all existing slices of the pool.
    @Findings
    private static func pool(_ pool: Field) -> [FieldError] {
        poolName(pool["name"])
        if pool["resourceSliceCount"].number ?? 0 <= 0 {
            pool["resourceSliceCount"].invalid("must be greater than zero")
        }
        if pool["generation"].number ?? 0 < 0 {
            pool["generation"].invalid("must be greater than or equal to zero")
        }
    }

    @Findings
    static func poolName(_ name: Field) -> [FieldError] {
        if name.isEmpty {
            name.required()
        } else {
            if name.text.utf8.count > 253 { .tooLong(name.path, limit: 253) }
            for part in name.text.split(separator: "/", omittingEmptySubsequences: false) {
                Field(.string(String(part)), name.path).mustObey(Names.dns1123Subdomain)
            }
        }
    }

    /// Validates the fields that say which nodes can reach the devices.
    @Findings
    private static func place(_ spec: Field) -> [FieldError] {
        if spec["nodeName"].isSet, spec["nodeName"].isEmpty {
            spec["nodeName"].invalid("must be either unset or set to a non-empty string")
        }
        selection(spec)
        let terms = spec["nodeSelector"]["nodeSelectorTerms"]
        if spec["nodeSelector"].isSet, terms.items.count != 1 {
            terms.invalid("must have exactly one node selector term")
        }
        oneOf(places, spec, placeText, ifSeveral: placeText + ", but multiple fields are set")
    }

    private static let placesOfDevice = ["nodeName", "nodeSelector", "allNodes"]
    private static let ownPlace = "`nodeName`, `nodeSelector`"

    /// A device may select its own nodes only if the slice enables per-device node selection.
    @Findings
    private static func place(of device: Field, isOwn: Bool) -> [FieldError] {
        if isOwn {
            if device["nodeName"].isSet, device["nodeName"].isEmpty {
                device["nodeName"].invalid("must not be empty")
            }
            selection(device)
            let text =
                "exactly one of \(ownPlace), or `allNodes` is required when "
                + "`perDeviceNodeSelection` is set to true in the ResourceSlice spec"
            oneOf(placesOfDevice, device, text, ifSeveral: text)
        } else if placesOfDevice.contains(where: { device[$0].isSet }) {
            device.invalid(
                "\(ownPlace) and `allNodes` can only be set if `perDeviceNodeSelection` is set to "
                    + "true in the ResourceSlice spec", showing: .null)
        }
    }

    /// Validates the node selection fields, which both a slice and a device can have.
    @Findings
    private static func selection(_ owner: Field) -> [FieldError] {
        owner["nodeName"].mayObey(Names.dns1123Subdomain)
        if owner["nodeSelector"].isSet { AffinityValidation.nodeSelector(owner["nodeSelector"]) }
        for name in ["allNodes", "perDeviceNodeSelection"] where owner[name].value.bool == false {
            owner[name].invalid("must be either unset or set to true")
        }
    }

    private static func oneOf(
        _ names: [String], _ owner: Field, _ text: String, ifSeveral several: String
    ) -> [FieldError] {
        // An empty name and `false` count as not set.
        let given = names.filter { name in
            owner[name].isTrue || !owner[name].text.isEmpty || owner[name].value.object != nil
        }
        if given.isEmpty { return [owner.required(text)] }
        if given.count == 1 { return [] }
        return [
            owner.invalid(
                several,
                showing: .string("{" + given.map { "`\($0)`" }.joined(separator: ", ") + "}"))
        ]
    }

    /// Validates a set of shared counters, or the counters that a device consumes from such a set.
    @Findings
    private static func counters(_ set: Field, _ name: String) -> [FieldError] {
        set[name].mustBeSetAndObey(Names.dns1123Label)
        set["counters"].mustBeSet()
        for counter in set["counters"].keys {
            for problem in Names.dns1123Label(counter) {
                set["counters"].entry(counter).invalid(problem, showing: .string(counter))
            }
        }
    }

    @Findings
    private static func device(_ device: Field) -> [FieldError] {
        device["name"].mustObey(Names.dns1123Label)
        let attributes = device["attributes"]
        let capacity = device["capacity"]
        if attributes.keys.count + capacity.keys.count > attributesMax {
            device.invalid(
                "the total number of attributes and capacities must not exceed \(attributesMax)",
                showing: .int(Int64(attributes.keys.count + capacity.keys.count)))
        }
        for name in attributes.keys {
            let attribute = attributes.entry(name)
            Field(.string(name), attribute.path).mustBeAttributeName()
            if attribute["string"].text.utf8.count > attributeBytesMax {
                .tooLong(attribute["string"].path, limit: attributeBytesMax)
            }
            let values = (attribute.value.object ?? Object()).names
            if values.isEmpty {
                attribute.required("exactly one value must be specified")
            } else if values.count > 1 {
                attribute.invalid("exactly one value must be specified")
            }
        }
        for name in capacity.keys {
            Field(.string(name), capacity.entry(name).path).mustBeAttributeName()
        }
        for taint in device["taints"].items {
            taint["key"].mustObey(Names.qualifiedName)
            taint["value"].mayObey(Names.labelValue)
            taint["effect"].mustBeOneOf(Allowed.DeviceTaint.effect)
            if taint["effect"].text == "NoExecute" {
                taint["effect"].forbidden(
                    "evicting pods by a NoExecute device taint is not supported by Kubarium")
            }
        }
        let sets = Seen()
        for use in device["consumesCounters"].items {
            counters(use, "counterSet")
            sets.mustBeNew(use["counterSet"])
        }
    }
}
