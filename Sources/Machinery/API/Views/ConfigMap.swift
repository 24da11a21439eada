import Encoding

/// Configuration by key.
package struct ConfigMap: APIObject {
    package static let resource = GroupVersionResource(
        group: "", version: "v1", resource: "configmaps")
    package static let kind = "ConfigMap"
    package static let isNamespaced = true

    package var value: Value
    package init(_ value: Value) { self.value = value }
}

/// Confidential data by key.
package struct Secret: APIObject {
    package static let resource = GroupVersionResource(
        group: "", version: "v1", resource: "secrets")
    package static let kind = "Secret"
    package static let isNamespaced = true

    package var value: Value
    package init(_ value: Value) { self.value = value }

    /// The decoded bytes of one key; nil if it is missing or not base64.
    package func bytes(_ key: String) -> [UInt8]? {
        value["data"][key].string.flatMap(Base64.decode)
    }
}
