package import API
import Simulation

/// Sends the requests of one seed to a server, and collects the invalid responses.
package struct FuzzRun: Sendable {
    /// Response counts by status, to show that not every request failed the first check.
    package private(set) var answers: [Int: Int] = [:]
    /// The invalid responses, each with the number of its case.
    package private(set) var complaints: [String] = []

    /// Errors for which upstream also returns 500, in both JSON and protobuf: patches that do not
    /// fit the schema, a read at a non-numeric version, and malformed delete options.
    private static let blamedOnServer = [
        "failed to create typed patch object", "The order in patch list:",
        " does not contain declared merge key: ", "unknown patch type: ",
        "resourceVersion: Invalid value: ", "Go struct field DeleteOptions.",
        "/internalversion/scheme/register.go:27",
    ]

    package init() {}

    /// Sends `count` requests as the owner of `certificateChain`, one after the other.
    package mutating func run(
        seed: UInt64, count: Int, certificateChain: [[UInt8]],
        _ handle: (APIRequest) async -> APIResponse
    ) async {
        var fuzz = RequestFuzz(seed: seed)
        for number in 0..<count {
            let request = fuzz.next(certificateChain: certificateChain)
            let response = await handle(request)
            answers[response.status, default: 0] += 1
            if let complaint = Self.complaint(response) {
                complaints.append(
                    "seed \(seed), case \(number): \(request.method) \(request.path): \(complaint)")
            }
        }
    }

    /// Closes any stream that `response` opened; returns what is wrong with it, if anything.
    private static func complaint(_ response: APIResponse) -> String? {
        var bytes: [UInt8] = []
        switch response.body {
        case .bytes(let all): bytes = all
        case .watch(let stream): stream.stop()
        case .stream(let source): source.closeReading()
        case .value, .upgrade: break
        }
        guard !(100..<500).contains(response.status) else { return nil }
        let text = String(decoding: bytes, as: UTF8.self)
        return blamedOnServer.contains(where: text.contains)
            ? nil : "\(response.status) \(text.prefix(300))"
    }
}
