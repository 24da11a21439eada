import API
import Foundation
import Gateway
import TestSupport
import Testing

/// The gateway's TLS handshake with clients.
@Suite(
    "TLS of the gateway", .contained, .serialized,
    .enabled(if: FileManager.default.isExecutableFile(atPath: "/usr/bin/openssl")))
struct TLSTests {
    private func openssl(_ server: TestServer, _ arguments: [String]) throws -> String {
        let process = Process()
        process.executableURL = URL(fileURLWithPath: "/usr/bin/openssl")
        process.currentDirectoryURL = server.directory
        process.arguments = arguments
        process.standardInput = FileHandle.nullDevice
        process.standardOutput = Pipe()
        process.standardError = FileHandle.nullDevice
        try process.run()
        return try TestServer.output(of: process)
    }

    @Test("the handshake names the accepted client CAs")
    func authorities() throws {
        let server = try TestServer { _ in nil }
        defer { server.stop() }
        let said = try openssl(
            server, ["s_client", "-connect", "127.0.0.1:\(server.listener.port)"])
        let names = said.components(separatedBy: "Acceptable client certificate CA names\n")
        #expect(names.count == 2 && names[1].hasPrefix("CN = kubernetes"), "\(said)")
    }

    @Test("a client may have a key on any curve", arguments: ["P-256", "P-384", "P-521"])
    func curves(name: String) throws {
        let server = try TestServer { _ in
            { request in text("\(request.peer.certificateChain.count)") }
        }
        defer { server.stop() }
        _ = try openssl(
            server,
            [
                "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:\(name)", "-nodes",
                "-subj", "/CN=jane", "-keyout", "jane.key", "-out", "jane.crt",
            ])
        for version in ["--tlsv1.3", "--tls-max 1.2"] {
            let arguments = version.split(separator: " ").map(String.init)
            let answer = try server.curl(
                "/", arguments + ["--cert", "jane.crt", "--key", "jane.key"])
            #expect(answer == "1", "\(version)")
        }
    }
}
