/// Limits the total resources that the objects in a namespace may use.
package struct ResourceQuota: APIObject {
    package static let resource = GroupVersionResource(
        group: "", version: "v1", resource: "resourcequotas")
    package static let kind = "ResourceQuota"
    package static let isNamespaced = true

    package var value: Value
    package init(_ value: Value) { self.value = value }

    /// The limits, from `spec.hard`.
    package var hard: ResourceAmounts { ResourceAmounts(value["spec"]["hard"]) }
    /// The current usage, from `status.used`.
    package var used: ResourceAmounts { ResourceAmounts(value["status"]["used"]) }
}
