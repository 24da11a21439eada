import API
import Encoding

/// Validates the status of a ResourceClaim: its allocated devices and their consumers.
///
/// Upstream: kubernetes pkg/apis/resource/validation/validation.go
/// ValidateResourceClaimStatusUpdate.
enum DeviceStatusValidation {
    private static let usersMax = 256
    private static let interfaceNameMax = 256
    private static let hardwareAddressMax = 128
    /// The value that upstream prints for its internal device ID type.
    private static let shownDevice: Value = [
        "Driver": [:], "Pool": [:], "Device": [:], "ShareID": [:],
    ]

    @Findings
    static func problems(_ claim: Value, _ old: Value) -> [FieldError] {
        let status = Field(claim)["status"]
        let allocation = status["allocation"]
        if allocation.isSet {
            if let before = old["status"]["allocation"] {
                allocation.mustNotChange(from: before, shownAs: "resource/v1.AllocationResult")
            } else {
                let requests = DeviceValidation.names(
                    of: Field(claim)["spec"]["devices"]["requests"])
                for result in allocation["devices"]["results"].items {
                    Self.result(result, requests)
                }
            }
        }
        users(status["reservedFor"], isAllocated: allocation.isSet)
        devices(status["devices"], allocation["devices"]["results"])
    }

    @Findings
    private static func result(_ result: Field, _ requests: [String]) -> [FieldError] {
        let request = result["request"]
        for part in request.text.split(separator: "/", omittingEmptySubsequences: false) {
            Field(.string(String(part)), request.path).mustObey(Names.dns1123Label)
        }
        DeviceValidation.mustBeKnown(request, requests)
        result["driver"].mustBeDriverName()
        DeviceSliceValidation.poolName(result["pool"])
        result["device"].mustObey(Names.dns1123Label)
    }

    /// Validates `reservedFor`, which must be empty until the claim is allocated and must have no duplicates.
    @Findings
    private static func users(_ users: Field, isAllocated: Bool) -> [FieldError] {
        if users.items.count > usersMax { users.tooMany(usersMax) }
        let seen = Seen()
        for user in users.items {
            for name in ["resource", "name", "uid"] { user[name].mustBeSet() }
            seen.mustBeNew(user["uid"])
        }
        if !users.isEmpty, !isAllocated {
            users.forbidden("may not be specified when `allocated` is not set")
        }
    }

    /// Validates the device statuses that drivers report for the claim.
    @Findings
    private static func devices(_ devices: Field, _ results: Field) -> [FieldError] {
        let allocated = Set(results.items.map(identity))
        let seen = Seen()
        for device in devices.items {
            let identity = identity(device)
            seen.mustBeNew(device["deviceID"], as: identity, showing: shownDevice)
            if !allocated.contains(identity) {
                device.invalid("must be an allocated device in the claim", showing: shownDevice)
            }
            device["conditions"].mustBeConditions()
            if device["data"].isSet, device["data"].value.object == nil {
                device["data"].invalid("must be a valid JSON object", showing: "<value omitted>")
            }
            network(device["networkData"])
        }
    }

    private static func identity(_ device: Field) -> String {
        ["driver", "pool", "device", "shareID"].map { device[$0].text }.joined(separator: "/")
    }

    @Findings
    private static func network(_ data: Field) -> [FieldError] {
        if data["interfaceName"].text.utf8.count > interfaceNameMax {
            .tooLong(data["interfaceName"].path, limit: interfaceNameMax)
        }
        if data["hardwareAddress"].text.utf8.count > hardwareAddressMax {
            .tooLong(data["hardwareAddress"].path, limit: hardwareAddressMax)
        }
        let seen = Seen()
        for address in data["ips"].items {
            if AddressBlock(address.text) == nil {
                address.invalid(
                    "must be a valid address in CIDR form, (e.g. 10.9.8.7/24 or 2001:db8::1/64)")
            }
            seen.mustBeNew(address)
        }
    }
}
