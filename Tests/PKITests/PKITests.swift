import PKI
import Simulation
import TestSupport
import Testing

@Suite("PKI", .contained)
struct PKITests {
    let simulation = Simulation(seed: 1)

    @Test("a server certificate is valid only for its own names and with its own CA")
    func server() throws {
        let authority = try CertificateAuthority(commonName: "kubernetes", simulation: simulation)
        let other = try CertificateAuthority(commonName: "other", simulation: simulation)
        let identity = try authority.issue(
            commonName: "kube-apiserver", names: ["kubernetes"], addresses: ["10.96.0.1"],
            for: .server)
        let verifier = CertificateVerifier(roots: [authority.certificate])
        let now = simulation.now
        try verifier.verifyServer(chain: identity.chain, hostname: "kubernetes", now: now)
        try verifier.verifyServer(chain: identity.chain, hostname: "10.96.0.1", now: now)
        #expect(throws: CertificateVerifier.Failure.nameMismatch(hostname: "wrong.name")) {
            try verifier.verifyServer(chain: identity.chain, hostname: "wrong.name", now: now)
        }
        #expect(throws: CertificateVerifier.Failure.unknownIssuer) {
            try CertificateVerifier(roots: [other.certificate])
                .verifyServer(chain: identity.chain, hostname: "kubernetes", now: now)
        }
        #expect(throws: CertificateVerifier.Failure.expired) {
            try verifier.verifyServer(
                chain: identity.chain, hostname: "kubernetes", now: now.advanced(by: .hours(9000)))
        }
    }

    @Test(
        "a cached verification does not apply to a modified certificate, or to another CA of the same name"
    )
    func remembered() throws {
        let authority = try CertificateAuthority(commonName: "kubernetes", simulation: simulation)
        let namesake = try CertificateAuthority(
            commonName: "kubernetes", simulation: Simulation(seed: 99))
        let chain = try authority.issue(commonName: "alice", for: .client).chain
        let verifier = CertificateVerifier(roots: [authority.certificate])
        #expect(try verifier.verifyClient(chain: chain, now: simulation.now).commonName == "alice")
        #expect(throws: CertificateVerifier.Failure.unknownIssuer) {
            try CertificateVerifier(roots: [namesake.certificate]).verifyClient(
                chain: chain, now: simulation.now)
        }
        var changed = chain[0]
        changed[try #require(changed.firstRange(of: "alice".utf8)).lowerBound] = UInt8(ascii: "A")
        #expect(throws: CertificateVerifier.Failure.unknownIssuer) {
            try verifier.verifyClient(chain: [changed], now: simulation.now)
        }
    }

    /// Python 3.13 and later reject a certificate without an authority key identifier.
    @Test("a certificate names its authority's key")
    func keyIdentifiers() throws {
        let authority = try CertificateAuthority(commonName: "kubernetes", simulation: simulation)
        let leaf = try #require(
            try authority.issue(commonName: "kube-apiserver", for: .server).chain.first)
        /// Returns the 20-byte key hash that follows `start`, which is an extension's identifier and length fields.
        func key(in certificate: [UInt8], after start: [UInt8]) throws -> ArraySlice<UInt8> {
            let range = try #require(certificate.firstRange(of: start))
            return certificate[range.upperBound...].prefix(20)
        }
        let subject: [UInt8] = [0x55, 0x1d, 0x0e, 0x04, 0x16, 0x04, 0x14]
        let issuer: [UInt8] = [0x55, 0x1d, 0x23, 0x04, 0x18, 0x30, 0x16, 0x80, 0x14]
        #expect(
            try key(in: authority.certificate, after: subject) == key(in: leaf, after: issuer))
    }

    /// A real client may have created the certificate with a clock that is slightly ahead.
    @Test("a certificate is accepted seconds before its validity starts, but not a day before")
    func clockSkew() throws {
        let authority = try CertificateAuthority(commonName: "ca", simulation: simulation)
        let chain = try authority.issue(commonName: "a", names: ["a"], for: .server).chain
        let verifier = CertificateVerifier(roots: [authority.certificate])
        let birth = simulation.now
        try verifier.verifyServer(
            chain: chain, hostname: "a", now: birth.advanced(by: .seconds(-5)))
        #expect(throws: CertificateVerifier.Failure.notYetValid) {
            try verifier.verifyServer(
                chain: chain, hostname: "a", now: birth.advanced(by: .hours(-24)))
        }
    }

    @Test("a persistent cluster keeps its CA, and new leaf certificates are valid now")
    func laterLife() throws {
        let first = try CertificateAuthority(commonName: "kubernetes", simulation: simulation)
        func later(_ years: Int) throws -> (CertificateAuthority, SimulatedInstant) {
            let now = simulation.now.advanced(by: .hours(24 * 365 * years))
            let life = Simulation(seed: 9, start: now, life: 1)
            let authority = try CertificateAuthority(
                commonName: "kubernetes", simulation: life, birth: Simulation(seed: 1))
            let leaf = try authority.issue(commonName: "a", names: ["a"], for: .server)
            try CertificateVerifier(roots: [authority.certificate])
                .verifyServer(chain: leaf.chain, hostname: "a", now: now)
            return (authority, now)
        }
        #expect(try later(3).0.certificate == first.certificate)
        // The CA is renewed after ten years with the same key, so its certificates stay valid.
        let (renewed, now) = try later(12)
        #expect(renewed.certificate != first.certificate)
        let old = try later(11).0.issue(commonName: "b", for: .client)
        _ = try CertificateVerifier(roots: [renewed.certificate])
            .verifyClient(chain: old.chain, now: now.advanced(by: .hours(-24 * 360)))
    }

    @Test("a socket's certificate can be verified with the socket CA or with the cluster's CA")
    func socketAuthority() throws {
        let authority = try CertificateAuthority(commonName: "kubernetes", simulation: simulation)
        let now = simulation.now
        let wall = simulation.now.advanced(by: .hours(24 * 900))
        let sockets = try SocketAuthority(beside: authority, clientsNow: wall)
        let server = try sockets.issue(
            commonName: "kube-apiserver", addresses: ["127.0.0.1"], for: .server)
        for root in [sockets.certificate, authority.certificate] {
            let verifier = CertificateVerifier(roots: [root])
            for clock in [now, wall] {
                try verifier.verifyServer(chain: server.chain, hostname: "127.0.0.1", now: clock)
            }
        }
        #expect(server.privateKeyPEM.hasPrefix("-----BEGIN EC PRIVATE KEY-----\n"))
        #expect(PEM.decode(server.privateKeyPEM, type: "EC PRIVATE KEY").first?.count == 121)
        // After a restart, the server still accepts a client certificate from the earlier run.
        let admin = try sockets.issue(commonName: "admin", for: .client)
        let again = try SocketAuthority(
            beside: try CertificateAuthority(
                commonName: "kubernetes", simulation: Simulation(seed: 5, start: wall, life: 1),
                birth: Simulation(seed: 1)), clientsNow: wall)
        let subject = try CertificateVerifier(roots: [authority.certificate])
            .verifyClient(chain: admin.chain + [again.bridge], now: wall)
        #expect(subject.commonName == "admin")
        #expect(SocketAuthority.isOwn(sockets.certificate))
        #expect(SocketAuthority.isOwn(authority.certificate))
    }

    @Test("a client certificate names its user and groups, and is not valid for a server")
    func client() throws {
        let authority = try CertificateAuthority(commonName: "kubernetes", simulation: simulation)
        let identity = try authority.issue(
            commonName: "kubernetes-admin", organizations: ["system:masters"], for: .client)
        let verifier = CertificateVerifier(roots: [authority.certificate])
        let subject = try verifier.verifyClient(chain: identity.chain, now: simulation.now)
        #expect(subject.commonName == "kubernetes-admin")
        #expect(subject.organizations == ["system:masters"])
        #expect(throws: CertificateVerifier.Failure.wrongPurpose) {
            try verifier.verifyServer(
                chain: identity.chain, hostname: "kubernetes-admin", now: simulation.now)
        }
    }

    @Test("the same seed gives the same certificate, and another seed gives a different one")
    func seeded() throws {
        func make(_ seed: UInt64) throws -> [UInt8] {
            try CertificateAuthority(commonName: "kubernetes", simulation: Simulation(seed: seed))
                .certificate
        }
        #expect(try make(3) == make(3))
        #expect(try make(3) != make(4))
    }

    @Test("a signed token is accepted, and a modified token is rejected")
    func tokens() throws {
        let key = try SignedTokenKey(simulation: simulation)
        let token = try key.sign(claims: Array(#"{"sub":"x"}"#.utf8))
        #expect(key.verify(token) == Array(#"{"sub":"x"}"#.utf8))
        #expect(key.verify(token.replacing("e", with: "f", maxReplacements: 1)) == nil)
        #expect(key.verify("a.b") == nil)
    }

    @Test("PEM encoding survives a round trip")
    func pem() throws {
        let authority = try CertificateAuthority(commonName: "kubernetes", simulation: simulation)
        let identity = try authority.issue(commonName: "a", for: .client)
        #expect(PEM.decode(identity.certificatePEM, type: "CERTIFICATE") == identity.chain)
        #expect(PEM.ed25519PrivateKey(identity.privateKeyPEM) == identity.privateKey)
    }

    /// Made by `openssl req -new -subj "/O=dev/CN=jane"` with two alternative names.
    private static let request = """
        -----BEGIN CERTIFICATE REQUEST-----
        MIHRMIGEAgEAMB0xDDAKBgNVBAoMA2RldjENMAsGA1UEAwwEamFuZTAqMAUGAytl
        cAMhANU1XOHoNEnGJdLjXqRfNQHGeEQQ8OMczdlxQ6UQnc+voDQwMgYJKoZIhvcN
        AQkOMSUwIzAhBgNVHREEGjAYghBqYW5lLmV4YW1wbGUuY29thwTAAAIHMAUGAytl
        cANBANO9xUMxqmfiBIACtvR11c1R//Lb3Zbhy2nA/trumKMGUXSncPbjKf7iYvab
        WP9E3ztIkTA6GpxObihU0DA+XwQ=
        -----END CERTIFICATE REQUEST-----
        """

    @Test("a request made by openssl is parsed, and signed for its own name and key")
    func request() throws {
        let wish = try #require(CertificateRequest(pem: Self.request))
        #expect(wish.commonName == "jane")
        #expect(wish.organizations == ["dev"])
        #expect(wish.dnsNames == ["jane.example.com"])
        #expect(wish.addresses == ["192.0.2.7"])
        let authority = try CertificateAuthority(commonName: "kubernetes", simulation: simulation)
        let certificate = try authority.sign(
            wish, usages: ["digital signature", "client auth"], lifetime: .hours(1))
        let verifier = CertificateVerifier(roots: [authority.certificate])
        let subject = try verifier.verifyClient(chain: [certificate], now: simulation.now)
        #expect(subject.commonName == "jane")
        #expect(throws: CertificateVerifier.Failure.expired) {
            try verifier.verifyClient(
                chain: [certificate], now: simulation.now.advanced(by: .hours(2)))
        }
    }

    @Test("a certificate has no key usages if none were asked for")
    func keyUsages() throws {
        let wish = try #require(CertificateRequest(pem: Self.request))
        let authority = try CertificateAuthority(commonName: "kubernetes", simulation: simulation)
        let identifier: [UInt8] = [0x55, 0x1d, 0x0f]  // 2.5.29.15
        for (usages, isThere) in [(["client auth"], false), (["key encipherment"], true)] {
            let certificate = try authority.sign(wish, usages: usages, lifetime: .hours(1))
            #expect(certificate.contains(identifier) == isThere)
        }
    }

    @Test("a certificate request that was modified after signing is rejected")
    func forgedRequest() {
        let forged = Self.request.replacing(
            "MB0xDDAKBgNVBAoMA2Rldj", with: "MB0xDDAKBgNVBAoMA29wcz")
        #expect(forged != Self.request)
        #expect(CertificateRequest(pem: forged) == nil)
    }
}
