/// Computes the maximum number of devices of each class that a ResourceClaim can get.
///
/// Upstream: kubernetes pkg/quota/v1/evaluator/core/resource_claims.go.
enum DeviceUsage {
    static let resource = GroupResource(group: "resource.k8s.io", resource: "resourceclaims")
    /// The suffix of the name in a quota: `gpu.example.com.deviceclass.resource.k8s.io/devices`.
    static let suffix = ".deviceclass.resource.k8s.io/devices"
    /// The most devices that one claim can get. A request for all devices is charged this amount.
    private static let devicesMax = 32

    static func amounts(of devices: Value?) -> ResourceAmounts {
        (devices["requests"].array ?? []).reduce(into: ResourceAmounts()) { sum, request in
            // It is not known yet which alternative will be chosen, so charge the maximum.
            let worst = (request["firstAvailable"].array ?? []).map(amount)
                .reduce(ResourceAmounts()) { $0.maximum($1) }
            sum = sum + worst + amount(request["exactly"])
        }
    }

    private static func amount(_ request: Value?) -> ResourceAmounts {
        guard let name = request["deviceClassName"].string else { return ResourceAmounts() }
        let isAll = request["allocationMode"] == "All"
        let count = isAll ? devicesMax : request["count"].int ?? 1
        return ResourceAmounts([name + suffix: Quantity(count)])
    }
}
