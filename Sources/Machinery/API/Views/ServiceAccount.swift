/// The identity of the processes in pods.
package struct ServiceAccount: APIObject {
    package static let resource = GroupVersionResource(
        group: "", version: "v1", resource: "serviceaccounts")
    package static let kind = "ServiceAccount"
    package static let isNamespaced = true

    package var value: Value
    package init(_ value: Value) { self.value = value }
}

/// A request for a token, and its result. This is the `token` subresource of a service account.
package struct TokenRequest: APIObject {
    package static let resource = GroupVersionResource(
        group: "authentication.k8s.io", version: "v1", resource: "serviceaccounts")
    package static let kind = "TokenRequest"
    package static let isNamespaced = true

    package var value: Value
    package init(_ value: Value) { self.value = value }
}

/// The audiences, lifetime and bound object of a requested token.
package struct TokenRequestSpec: ValueView {
    package var value: Value
    package init(_ value: Value) { self.value = value }
}

/// The pod, secret or node whose deletion invalidates a token.
package struct BoundObjectReference: ValueView {
    package var value: Value
    package init(_ value: Value) { self.value = value }
}

/// The token and when it expires.
package struct TokenRequestStatus: ValueView {
    package var value: Value
    package init(_ value: Value) { self.value = value }
}
