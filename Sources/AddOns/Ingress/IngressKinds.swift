import API

/// Rules that route HTTP requests to Services.
struct IngressObject: APIObject {
    static let resource = GroupVersionResource(
        group: "networking.k8s.io", version: "v1", resource: "ingresses")
    static let kind = "Ingress"
    static let isNamespaced = true
    var value: Value

    init(_ value: Value) { self.value = value }

    var spec: Value? { value["spec"] }
    var className: String? {
        spec["ingressClassName"].string ?? metadata.annotations["kubernetes.io/ingress.class"]
    }
}

/// The API object that names the controller of an Ingress.
struct IngressClass: APIObject {
    static let resource = GroupVersionResource(
        group: "networking.k8s.io", version: "v1", resource: "ingressclasses")
    static let kind = "IngressClass"
    static let isNamespaced = false
    var value: Value

    init(_ value: Value) { self.value = value }
}
