import API
import Encoding

/// Validates the load balancer status of a Service or an Ingress.
///
/// Upstream: kubernetes pkg/apis/core/validation/validation.go ValidateLoadBalancerStatus and
/// pkg/apis/networking/validation/validation.go ValidateIngressLoadBalancerStatus.
enum LoadBalancerValidation {
    @Findings
    static func service(_ service: Value) -> [FieldError] {
        let entries = Field(service)["status"]["loadBalancer"]["ingress"]
        if !entries.isEmpty, service["spec"]["type"].string != "LoadBalancer" {
            entries.forbidden("may only be used when `spec.type` is 'LoadBalancer'")
        }
        for entry in entries.items {
            address(entry)
            let mode = entry["ipMode"]
            if mode.isSet, entry["ip"].isEmpty {
                mode.forbidden("may not be specified when `ip` is not set")
            } else {
                mode.mayBeOneOf("Proxy", "VIP")
            }
        }
    }

    @Findings
    static func ingress(_ ingress: Value) -> [FieldError] {
        for entry in Field(ingress)["status"]["loadBalancer"]["ingress"].items { address(entry) }
    }

    @Findings
    private static func address(_ entry: Field) -> [FieldError] {
        if !entry["ip"].isEmpty { entry["ip"].mustBeAddress() }
        let host = entry["hostname"]
        host.mayObey(Names.dns1123Subdomain)
        if NetworkAddress(host.text) != nil {
            host.invalid("must be a DNS name, not an IP address")
        }
    }
}
