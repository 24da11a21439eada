import API
import Encoding
import Machine
import PKI
import Simulation
import Userland

/// `openssl`: makes keys, certificate requests and self-signed certificates, and shows certificates.
///
/// Differs: `openssl` makes only Ed25519 keys, whose signatures are the same in each run. Asked for
/// another kind, it says so and makes an Ed25519 key.
struct OpenSSLProgram: Applet {
    static let usage = """
        COMMAND
          genpkey -algorithm ed25519 [-out FILE] | genrsa [-out FILE] [BITS]
          req [-new|-x509] -subj /CN=NAME/O=GROUP {-key FILE|-newkey ed25519 -keyout FILE}
              [-out FILE] [-days N] [-addext subjectAltName=DNS:NAME]
          x509 [-in FILE] [-noout] [-subject] [-issuer] [-serial] [-dates] [-enddate] [-text]
              [-ext subjectAltName] [-checkend SECONDS] [-pubkey]
          x509 -req -in FILE -CA FILE -CAkey FILE [-out FILE] [-days N]
          req -in FILE [-noout] [-subject|-text]
          s_client -connect HOST:PORT [-servername NAME] [-CAfile FILE] [-showcerts]
          verify [-CAfile FILE] FILE
          {pkey|rsa} -pubin [-in FILE] [-outform pem|der]
          dgst [-sha256] [-hex] [FILE]
          rand {-base64|-hex} BYTES | version
        """

    /// The options by name. The operand is stored under the empty name.
    typealias Arguments = [String: String]

    func main(_ call: Call) async throws -> Int32 {
        switch call.arguments.first {
        case "genpkey", "genrsa":
            let arguments = try parse(call, values: "algorithm out pkeyopt")
            _ = try await makeKey(arguments["algorithm"] ?? "rsa", to: arguments["out"], call)
        case "s_client":
            try await connect(
                parse(call, values: "connect servername CAfile", switches: "showcerts"), call)
        case "x509" where call.arguments.contains("-req"):
            try await sign(
                parse(call, values: "in out CA CAkey days", switches: "req CAcreateserial sha256"),
                call)
        case "req" where call.arguments.contains("-in") || call.arguments.contains("-noout"):
            let request = try await readRequest(
                parse(call, values: "in", switches: "noout text subject verify"), call)
            try await call.print(
                (call.arguments.contains("-text")
                    ? "Certificate Request:\n    Data:\n        Subject: " : "subject=")
                    + request.subject)
        case "req":
            try await request(
                parse(
                    call, values: "key newkey keyout out subj days addext",
                    switches: "new x509 nodes noenc sha256"), call)
        case "x509":
            return try await show(
                parse(
                    call, values: "in ext checkend",
                    switches: "noout subject issuer serial dates enddate text pubkey"), call)
        case "verify": return try await verify(parse(call, values: "CAfile"), call)
        case "pkey", "rsa":
            try await convertPublicKey(
                parse(call, values: "in outform", switches: "pubin pubout"), call)
        case "dgst", "sha256": try await digest(parse(call, switches: "sha256 hex"), call)
        case "version":
            _ = try parse(call)
            try await call.print("OpenSSL 3 (Kubarium's built-in openssl, with Ed25519 keys only)")
        case "rand":
            let arguments = try parse(call, switches: "base64 hex")
            guard let count = Int(arguments[""] ?? ""), (1...65_536).contains(count),
                arguments.count == 2
            else { throw AppletFailure("", showsUsage: true) }
            let bytes = call.simulation.secretRandom("openssl").bytes(count)
            try await call.print(arguments["hex"] == nil ? Base64.encode(bytes) : Hex.text(bytes))
        case let command?: throw AppletFailure.unsupported("the command \(command)")
        case nil: throw AppletFailure("", showsUsage: true)
        }
        return 0
    }

    private func parse(_ call: Call, values: String = "", switches: String = "") throws -> Arguments
    {
        var arguments = Arguments()
        var rest = call.arguments.dropFirst()
        while let word = rest.popFirst() {
            let name = word.drop { $0 == "-" }
            if !word.hasPrefix("-") {
                guard arguments.updateValue(word, forKey: "") == nil else {
                    throw AppletFailure.unsupported("a second operand (\(word))")
                }
            } else if values.split(separator: " ").contains(name) {
                guard let value = rest.popFirst() else {
                    throw AppletFailure("Option \(word) needs a value")
                }
                arguments[String(name)] = value
            } else {
                guard switches.split(separator: " ").contains(name) else {
                    throw AppletFailure.unsupported("the option \(word)")
                }
                arguments[String(name)] = ""
            }
        }
        return arguments
    }

    private func makeKey(_ algorithm: String, to path: String?, _ call: Call) async throws
        -> [UInt8]
    {
        if algorithm.lowercased() != "ed25519" {
            try await call.warn("Kubarium makes an Ed25519 key instead of \(algorithm)")
            call.simulation.gaps.note(
                .standIn("a key of the kind \(algorithm): every key is Ed25519"))
        }
        let key = call.simulation.secretRandom("openssl").bytes(32)
        try await write(
            Identity(chain: [], privateKey: key).privateKeyPEM, to: path, mode: 0o600, call)
        return key
    }

    private func request(_ arguments: Arguments, _ call: Call) async throws {
        guard let subject = arguments["subj"] else {
            throw AppletFailure("give the name with -subj /CN=NAME")
        }
        let lifetime = try lifetime(arguments)
        let added = arguments["addext"]?.split { "=, ".contains($0) } ?? []
        if let name = added.first, name != "subjectAltName" {
            throw AppletFailure.unsupported("the extension \(name)")
        }
        func names(_ prefix: String) -> [String] {
            added.filter { $0.hasPrefix(prefix) }.map { String($0.dropFirst(prefix.count)) }
        }
        let key: [UInt8]
        if let path = arguments["key"] {
            guard let found = PEM.ed25519PrivateKey(try await call.text(of: path)) else {
                throw AppletFailure("Could not read an Ed25519 private key from \(path)")
            }
            key = found
        } else {
            key = try await makeKey(
                arguments["newkey"] ?? "ed25519", to: arguments["keyout"] ?? "privkey.pem", call)
        }
        let result: String
        do {
            let applicant = try Applicant(
                subject: subject, privateKey: key, names: names("DNS:"), addresses: names("IP:"))
            result =
                try arguments["x509"] == nil
                ? applicant.request()
                : PEM.encode(
                    applicant.certificate(from: call.simulation.now, lifetime: lifetime),
                    as: "CERTIFICATE")
        } catch { throw AppletFailure("\(error)") }
        try await write(result, to: arguments["out"], call)
    }

    /// Prints parts of a certificate. The exit code is 1 if it expires within `-checkend` seconds.
    private func show(_ arguments: Arguments, _ call: Call) async throws -> Int32 {
        if let name = arguments["ext"], name != "subjectAltName" {
            throw AppletFailure.unsupported("the extension \(name)")
        }
        let pem = try await call.text(of: arguments["in"] ?? "-")
        guard let der = PEM.decode(pem, type: "CERTIFICATE").first,
            let subject = CertificateVerifier.subject(ofDER: der),
            let facts = CertificateFacts(certificate: der)
        else {
            throw AppletFailure("Could not read certificate from \(arguments["in"] ?? "<stdin>")")
        }
        let name = facts.subject
        let dates = [subject.notBefore, subject.notAfter].map {
            TimeFormat.render(CivilTime($0), "%b %e %H:%M:%S %Y GMT")
        }
        let others =
            (subject.dnsNames.map { "DNS:" + $0 } + subject.addresses.map { "IP Address:" + $0 })
            .joined(separator: ", ")
        let data = [
            "Version: 3 (0x2)", "Serial Number:",
            "    " + facts.serialNumber.map { Hex.text([$0]) }.joined(separator: ":"),
            "Issuer: " + facts.issuer, "Validity", "    Not Before: " + dates[0],
            "    Not After : " + dates[1], "Subject: " + name,
        ]
        let constraints =
            facts.isAuthority.map {
                ["    X509v3 Basic Constraints: critical", "        CA:" + ($0 ? "TRUE" : "FALSE")]
            } ?? []
        let names =
            others.isEmpty ? [] : ["    X509v3 Subject Alternative Name:", "        " + others]
        let extensions =
            (constraints + names).isEmpty ? [] : ["X509v3 extensions:"] + constraints + names
        for word in call.arguments {
            switch word.drop(while: { $0 == "-" }) {
            case "subject": try await call.print("subject=" + name)
            case "issuer": try await call.print("issuer=" + facts.issuer)
            case "serial":
                try await call.print("serial=" + Hex.text(facts.serialNumber).uppercased())
            case "dates": try await call.print(["notBefore=" + dates[0], "notAfter=" + dates[1]])
            case "pubkey":
                let key = CertificateVerifier.publicKey(ofDER: der) ?? []
                try await write(PEM.encode(key, as: "PUBLIC KEY"), to: nil, call)
            case "enddate": try await call.print("notAfter=" + dates[1])
            case "ext" where others.isEmpty: _ = try await call.fail("No extensions in certificate")
            case "ext":
                try await call.print(["X509v3 Subject Alternative Name: ", "    " + others])
            case "text":
                call.simulation.gaps.note(
                    .standIn("openssl x509 -text, without the key, its usages and the signature"))
                try await call.print(
                    ["Certificate:", "    Data:"] + (data + extensions).map { "        " + $0 })
            default: break
            }
        }
        if let text = arguments["checkend"] {
            guard let seconds = UInt32(text) else {
                throw AppletFailure("-checkend needs a number of seconds")
            }
            let expires = call.simulation.now.duration(to: subject.notAfter) < .seconds(seconds)
            try await call.print(
                expires ? "Certificate will expire" : "Certificate will not expire")
            return expires ? 1 : 0
        }
        if arguments["noout"] == nil {
            try await write(PEM.encode(der, as: "CERTIFICATE"), to: nil, call)
        }
        return 0
    }

    func lifetime(_ arguments: Arguments) throws -> Duration {
        guard let days = Int(arguments["days"] ?? "30"), (1...36_500).contains(days) else {
            throw AppletFailure("-days must be from 1 to 36500")
        }
        return .hours(24 * days)
    }

    func write(_ text: String, to path: String?, mode: UInt16 = 0o644, _ call: Call)
        async throws
    {
        guard let path else { return try await call.write(text.utf8) }
        try call.attempt(path) { () throws(FileError) in
            try call.files.write(call.process.resolve(path), Array(text.utf8), mode: mode)
        }
    }
}
