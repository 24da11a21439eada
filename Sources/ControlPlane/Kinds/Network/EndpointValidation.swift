import API
import Encoding

/// Validates EndpointSlices and the older Endpoints.
///
/// Upstream: kubernetes pkg/apis/discovery/validation/validation.go ValidateEndpointSlice and
/// pkg/apis/core/validation/validation.go ValidateEndpoints.
enum EndpointValidation {
    private static let endpointsMax = 1000
    private static let addressesMax = 100
    private static let portsMax = 20_000
    private static let hintsMax = 8

    // MARK: - EndpointSlice

    @Findings
    static func slice(_ object: Value) -> [FieldError] {
        let slice = Field(object)
        let endpoints = slice["endpoints"]
        slice["addressType"].mustBeOneOf(Allowed.EndpointSlice.addressType)
        if endpoints.items.count > endpointsMax {
            endpoints.tooMany(endpointsMax)
        } else {
            for endpoint in endpoints.items { Self.endpoint(endpoint, slice["addressType"].text) }
        }
        ports(slice["ports"])
    }

    @Findings
    private static func endpoint(_ endpoint: Field, _ type: String) -> [FieldError] {
        let addresses = endpoint["addresses"]
        if addresses.isEmpty {
            addresses.required("must contain at least 1 address")
        } else if addresses.items.count > addressesMax {
            addresses.tooMany(addressesMax)
        }
        for address in addresses.items { Self.address(address, type, in: addresses) }
        endpoint["nodeName"].mustObeyIfSet(Names.dns1123Subdomain)
        endpoint["hostname"].mustObeyIfSet(Names.dns1123Label)
        hints(endpoint["hints"]["forZones"], Names.labelValue)
        hints(endpoint["hints"]["forNodes"], Names.dns1123Subdomain)
    }

    /// Validates topology hints: each zone or node may appear only once.
    @Findings
    private static func hints(
        _ list: Field, _ rule: (String) -> [String]
    ) -> [FieldError] {
        if list.items.count > hintsMax { list.tooMany(hintsMax) }
        let seen = Seen()
        for item in list.items {
            seen.mustBeNew(item["name"])
            item["name"].mustObey(rule)
        }
    }

    @Findings
    private static func address(
        _ address: Field, _ type: String, in list: Field
    ) -> [FieldError] {
        switch type {
        case "IPv4", "IPv6":
            if let known = NetworkAddress(lenient: address.text) {
                if NetworkAddress(address.text)?.isMapped == true {
                    address.invalid("must not be an IPv4-mapped IPv6 address")
                } else if known.isLong, known.text != address.text {
                    address.invalid("must be in canonical form (\(GoText.quoted(known.text)))")
                } else if known.isLong != (type == "IPv6") {
                    list.invalid("must be an \(type) address", showing: address.value)
                } else {
                    address.mustBeReachable()
                }
            } else {
                address.mustBeAddress()
            }
        case "FQDN":
            if address.isEmpty { address.required() }
            address.mayObey(Names.dns1123Subdomain)
            if !address.isEmpty, !address.text.contains(".") {
                address.invalid("should be a domain with at least two segments separated by dots")
            }
        default: []
        }
    }

    @Findings
    private static func ports(_ ports: Field) -> [FieldError] {
        if ports.items.count > portsMax { ports.tooMany(portsMax) }
        let names = Seen()
        for port in ports.items {
            port["name"].mayObey(Names.dns1123Label)
            names.mustBeNew(port["name"])
            port["protocol"].mayBeOneOf(Allowed.EndpointPort.protocol)
            port["appProtocol"].mustObeyIfSet(Names.qualifiedName)
        }
    }

    static func warnings(ofSlice slice: Value) -> [String] {
        slice["addressType"].string == "FQDN"
            ? ["spec.addressType: FQDN endpoints are deprecated"]
            : Field(slice)["endpoints"].items.flatMap { $0["addresses"].items }
                .flatMap { $0.addressWarnings() }
    }

    // MARK: - Endpoints

    static func warnings(ofEndpoints object: Value) -> [String] {
        Field(object)["subsets"].items.flatMap {
            $0["addresses"].items + $0["notReadyAddresses"].items
        }.flatMap { $0["ip"].addressWarnings() }
    }

    @Findings
    static func endpoints(_ object: Value) -> [FieldError] {
        for subset in Field(object)["subsets"].items {
            if subset["addresses"].isEmpty, subset["notReadyAddresses"].isEmpty {
                subset.required("must specify `addresses` or `notReadyAddresses`")
            }
            for address in subset["addresses"].items + subset["notReadyAddresses"].items {
                address["ip"].mustBeAddress()
                address["hostname"].mayObey(Names.dns1123Label)
                address["nodeName"].mustObeyIfSet(Names.dns1123Subdomain)
                if NetworkAddress(lenient: address["ip"].text) == nil {
                    address["ip"].invalid(
                        "must be a valid IP address", showing: .string(address["ip"].text))
                }
                address["ip"].mustBeReachable()
            }
            for port in subset["ports"].items {
                if subset["ports"].items.count > 1, port["name"].isEmpty {
                    port["name"].required()
                }
                port["name"].mayObey(Names.dns1123Label)
                port["port"].mustBePortNumber()
                port["protocol"].mustBeOneOf(Allowed.EndpointPort.protocol)
                port["appProtocol"].mustObeyIfSet(Names.qualifiedName)
            }
        }
    }
}
