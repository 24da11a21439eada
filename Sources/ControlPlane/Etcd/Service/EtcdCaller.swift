/// The credentials of an etcd request.
///
/// A token takes precedence over a certificate. While authentication is off, all requests are
/// allowed.
package struct EtcdCaller: Sendable, Hashable {
    /// What `authenticate` returned.
    package var token: String?
    /// The common name of the client's certificate.
    package var commonName: String?

    package init(token: String? = nil, commonName: String? = nil) {
        self.token = token
        self.commonName = commonName
    }

    package static let nobody = EtcdCaller()
}
