/// A request for a certificate, and its outcome.
package struct CertificateSigningRequest: APIObject {
    package static let resource = GroupVersionResource(
        group: "certificates.k8s.io", version: "v1", resource: "certificatesigningrequests")
    package static let kind = "CertificateSigningRequest"
    package static let isNamespaced = false

    package var value: Value
    package init(_ value: Value) { self.value = value }

    package var signerName: String { value["spec"]["signerName"].string ?? "" }
    /// Base64 of PEM text.
    package var request: String { value["spec"]["request"].string ?? "" }
    package var usages: [String] { value["spec"]["usages"].array?.compactMap(\.string) ?? [] }
    package var username: String { value["spec"]["username"].string ?? "" }
    package var groups: [String] { value["spec"]["groups"].array?.compactMap(\.string) ?? [] }
    /// The requested lifetime in seconds; nil lets the signer choose.
    package var expirationSeconds: Int? { value["spec"]["expirationSeconds"].int }
    /// The issued certificate as base64 of PEM text; nil until the request is signed.
    package var certificate: String? { value["status"]["certificate"].string }

    /// Whether a condition of this type is there and true.
    package func isMarked(_ type: String) -> Bool {
        (value["status"]["conditions"].array ?? []).contains {
            $0["type"].string == type && $0["status"].string ?? "True" == "True"
        }
    }
}
