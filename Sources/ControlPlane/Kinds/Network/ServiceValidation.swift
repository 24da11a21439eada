import API
import Encoding

/// Validates a Service.
///
/// Upstream: kubernetes pkg/apis/core/validation/validation.go ValidateService.
enum ServiceValidation {
    private static let notWithoutName = "may not be set for ExternalName services"
    private static let onlyBalanced = "may only be used when `type` is 'LoadBalancer'"

    @Findings
    static func problems(_ service: Value) -> [FieldError] {
        let spec = Field(service)["spec"]
        let ports = spec["ports"]
        if ports.isEmpty, !isHeadless(spec), spec["type"].text != "ExternalName" {
            ports.required()
        }
        ofType(spec)
        portList(ports)
        spec["selector"].mustBeLabels()
        spec["sessionAffinity"].mustBeOneOf(Allowed.ServiceSpec.sessionAffinity)
        affinity(spec)
        ServiceAddressValidation.problems(spec)
        for address in spec["externalIPs"].items {
            address.mustBeAddress()
            address.mustBeReachable()
        }
        spec["type"].mustBeOneOf(Allowed.ServiceSpec.type)
        duplicates(ports, type: spec["type"].text)
        balancer(spec)
        policies(spec)
    }

    private static func isHeadless(_ spec: Field) -> Bool { spec["clusterIP"].text == "None" }

    /// Checks the fields that depend on the Service's type.
    @Findings
    private static func ofType(_ spec: Field) -> [FieldError] {
        let type = spec["type"].text
        switch type {
        case "LoadBalancer", "NodePort":
            for port in spec["ports"].items
            where type == "LoadBalancer" && port["port"].number == Node.kubeletPort {
                port.invalid(
                    "may not expose port \(Node.kubeletPort) externally since it is used by kubelet",
                    showing: port["port"].value)
            }
            if isHeadless(spec) {
                .invalid(
                    spec["clusterIPs"].path.index(0), "None",
                    "may not be set to 'None' for \(type) services")
            }
        case "ExternalName":
            for field in ["clusterIPs", "ipFamilies"] where !spec[field].isEmpty {
                spec[field].forbidden(notWithoutName)
            }
            if spec["clusterIPs"].isEmpty, !spec["clusterIP"].isEmpty {
                spec["clusterIPs"].forbidden(notWithoutName)
            }
            if spec["ipFamilyPolicy"].isSet { spec["ipFamilyPolicy"].forbidden(notWithoutName) }
            externalName(spec["externalName"])
        default: []
        }
    }

    /// Validates a DNS name. A trailing dot is allowed and marks a fully qualified name.
    private static func externalName(_ name: Field) -> [FieldError] {
        let text = name.text.hasSuffix(".") ? String(name.text.dropLast()) : name.text
        return Field(.string(text), name.path).mustBeSetAndObey(Names.dns1123Subdomain)
    }

    @Findings
    private static func portList(_ ports: Field) -> [FieldError] {
        let names = Seen()
        for port in ports.items {
            if !port["name"].isEmpty {
                port["name"].mustObey(Names.dns1123Label)
                names.mustBeNew(port["name"])
            } else if ports.items.count > 1 {
                port["name"].required()
            }
            port["port"].mustBePortNumber()
            port["protocol"].mustBeOneOf(Allowed.ServicePort.protocol)
            port["targetPort"].mustBePort()
            port["appProtocol"].mustObeyIfSet(Names.qualifiedName)
        }
    }

    @Findings
    private static func affinity(_ spec: Field) -> [FieldError] {
        let config = spec["sessionAffinityConfig"]
        if spec["sessionAffinity"].text == "ClientIP" {
            let seconds = config["clientIP"]["timeoutSeconds"]
            if !(1...86_400).contains(seconds.number ?? 0) {
                seconds.invalid(
                    "must be greater than 0 and less than 86400",
                    showing: .int(Int64(seconds.number ?? 0)))
            }
        } else if spec["sessionAffinity"].text == "None", config.isSet {
            config.forbidden("must not be set when session affinity is None")
        }
    }

    /// Checks that no node port or Service port is used twice with the same protocol.
    @Findings
    private static func duplicates(_ ports: Field, type: String) -> [FieldError] {
        let given = ports.items.filter { $0["nodePort"].number ?? 0 != 0 }
        if type == "ClusterIP" {
            for port in given {
                port["nodePort"].forbidden("may not be used when `type` is 'ClusterIP'")
            }
        }
        let nodePorts = Seen()
        for port in given {
            nodePorts.mustBeNew(
                port["nodePort"], as: "\(port["protocol"].text)/\(port["nodePort"].number ?? 0)")
        }
        let own = Seen()
        for port in ports.items {
            let transport = port["protocol"].text
            let number = port["port"].number ?? 0
            let key: Value = ["protocol": .string(transport), "port": .int(Int64(number))]
            own.mustBeNew(
                port, as: "\(transport)/\(number)",
                showing: GoStruct.shown(key, as: "core/v1.ServicePort"))
        }
    }

    /// Validates the fields that only a LoadBalancer Service may have.
    @Findings
    private static func balancer(_ spec: Field) -> [FieldError] {
        let isBalanced = spec["type"].text == "LoadBalancer"
        // Upstream's error path capitalizes this field name.
        let ranges = Field(spec["loadBalancerSourceRanges"].value, "spec.LoadBalancerSourceRanges")
        if !ranges.isEmpty, !isBalanced { ranges.forbidden(onlyBalanced) }
        for range in ranges.items {
            Field(.string(range.text.trimmed), range.path).mustBeBlock()
        }
        for name in ["allocateLoadBalancerNodePorts", "loadBalancerClass"]
        where spec[name].isSet && !isBalanced {
            spec[name].forbidden(onlyBalanced)
        }
        if isBalanced { spec["loadBalancerClass"].mustObeyIfSet(Names.qualifiedName) }
    }

    @Findings
    private static func policies(_ spec: Field) -> [FieldError] {
        let external = spec["externalTrafficPolicy"]
        let type = spec["type"].text
        if ServiceDefaults.isOpen(spec.value) {
            external.mustBeOneOf(Allowed.ServiceSpec.externalTrafficPolicy)
        } else if !external.isEmpty {
            external.invalid("may only be set for externally-accessible services")
        }
        let health = spec["healthCheckNodePort"]
        if health.number ?? 0 != 0 {
            if type == "LoadBalancer", external.text == "Local" {
                health.mustBePortNumber()
            } else {
                health.invalid(
                    "may only be set when `type` is 'LoadBalancer' and `externalTrafficPolicy` is "
                        + "'Local'")
            }
        }
        spec["internalTrafficPolicy"].mayBeOneOf(Allowed.ServiceSpec.internalTrafficPolicy)
        spec["trafficDistribution"].mayBeOneOf("PreferClose", "PreferSameZone", "PreferSameNode")
    }
}
