import Digests
import Encoding
import Machine
import Simulation

/// `agnhost inclusterclient`: polls the API server's `/healthz` and logs a hash of the pod's token. The hash shows when
/// the kubelet rotates the token.
///
/// ```
/// I1218 05:47:22.000000       1 main.go:63] calling /healthz
/// I1218 05:47:22.000000       1 main.go:88] authz_header=7mXr…
/// ```
struct InClusterClient: Sendable {
    private let process: Process
    private let period: Duration

    init(_ process: Process, _ flags: AgnhostFlags) {
        self.process = process
        period = .seconds(flags.number("poll-interval", 60))
    }

    func run() async -> Int32 {
        let environment = process.environment
        guard let host = environment["KUBERNETES_SERVICE_HOST"],
            let port = environment["KUBERNETES_SERVICE_PORT"]
        else {
            await log("E", 46, "err: unable to load in-cluster configuration")
            return 1
        }
        let client = AccountClient(process: process)
        while (try? await process.simulation.sleep(for: period)) != nil {
            await log("I", 63, "calling /healthz")
            do {
                let digest = Digest.sha256.bytes(of: Array("Bearer \(try client.token)".utf8))
                await log("I", 88, "authz_header=" + Base64.encodeURL(digest))
                _ = try await client.get("https://\(host):\(port)/healthz")
            } catch {
                await log("E", 66, "status=failed")
                let text = (error as? AccountClient.Failure)?.text ?? "\(error)"
                await log("E", 67, "error checking /healthz: \(text)")
            }
        }
        return AgnhostServer.ended
    }

    private func log(_ level: String, _ line: Int, _ text: String) async {
        let time = TimeFormat.render(CivilTime(process.simulation.now), "%m%d %H:%M:%S")
        try? await process.error.write("\(level)\(time).000000       1 main.go:\(line)] \(text)\n")
    }
}
