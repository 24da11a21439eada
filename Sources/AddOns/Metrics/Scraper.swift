import Encoding
import PodNetwork
import API
import Machine
import PKI
import PromQL
import Simulation
import Userland

/// Fetches and reads a page of metrics.
struct Scraper: Sendable {
    let process: Process
    var tokenFile: String?
    /// The CA file for verifying an HTTPS server; nil skips the verification.
    var authorityFile: String?

    func samples(at url: String) async throws -> [Sample] {
        var web = WebClient(process: process)
        web.authorities = authorityFile.map {
            PEM.decode(process.files.text($0) ?? "", type: "CERTIFICATE")
        }
        let response = try await web.get(
            url, bearer: tokenFile.flatMap(process.files.text)?.trimmed)
        guard response.status == 200 else {
            throw QueryError("server returned HTTP status \(response.status) \(response.reason)")
        }
        return try PromText.samples(response.body)
    }
}

extension SimulatedInstant {
    /// Milliseconds since 1970, which is how Prometheus represents time.
    var milliseconds: Int { Int(nanosecondsSinceEpoch / 1_000_000) }
}

extension Node {
    var kubeletAddress: String {
        let address = value["status"]["addresses"]?.item(where: "type", is: "InternalIP")
        return
            "\(address["address"].string ?? metadata.name):\(value["status"]["daemonEndpoints"]["kubeletEndpoint"]["Port"].int ?? 10_250)"
    }
}
