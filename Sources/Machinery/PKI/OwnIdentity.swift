package import Simulation

extension Identity {
    /// A self-signed server certificate, as Kubernetes components generate when not given one.
    ///
    /// Upstream: kubernetes client-go/util/cert/cert.go GenerateSelfSignedCertKey.
    package static func selfMade(
        for name: String, addresses: [String], _ simulation: Simulation
    ) throws(PKIError) -> Identity {
        let moment = simulation.now.secondsSinceEpoch
        let authority = try CertificateAuthority(
            commonName: "\(name)-ca@\(moment)", simulation: simulation)
        let own = try authority.issue(
            commonName: "\(name)@\(moment)", names: [name], addresses: addresses, for: .server)
        return Identity(chain: own.chain + [authority.certificate], privateKey: own.privateKey)
    }
}
