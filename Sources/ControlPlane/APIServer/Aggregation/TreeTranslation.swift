import API
import Encoding
import Simulation

/// Lets the cluster's components use an extension API server in the same way as this server.
///
/// Inside the process, objects are passed as value trees. They are encoded as JSON for the other
/// server, and its response is decoded into trees. Requests that came as bytes pass unchanged.
struct TreeTranslation: Sendable {
    private let simulation: Simulation
    private let wantsTrees: Bool
    private let isWatch: Bool
    let request: APIRequest

    init(simulation: Simulation, _ request: APIRequest) {
        self.simulation = simulation
        wantsTrees = request.headers["Accept"] == MediaType.valueTree
        isWatch = ["true", "1"].contains(request.parameter("watch"))
        var encoded = request
        if wantsTrees { encoded.headers["Accept"] = MediaType.json }
        if case .value(let value) = request.body {
            encoded.body = .bytes(JSONWriter.compact(value))
            if encoded.headers["Content-Type"] == nil {
                encoded.headers["Content-Type"] = MediaType.json
            }
        }
        self.request = encoded
    }

    /// Converts the response to the format that the client accepts.
    ///
    /// - Throws: 500 if the response is not JSON.
    func response(_ response: APIResponse) async throws(Status) -> APIResponse {
        guard wantsTrees, case .stream(let source) = response.body else { return response }
        var translated = response
        if isWatch, response.status == 200 {
            translated.body = .watch(events(of: source))
            return translated
        }
        do {
            var bytes: [UInt8] = []
            while let more = try await source.read(upTo: 65_536) { bytes += more }
            translated.body = .value(try JSONParser.parse(bytes))
        } catch { throw .internalError("an extension API server answered: \(error)") }
        return translated
    }

    /// Decodes a watch stream, which has one event per line.
    private func events(of source: any ByteSource) -> WatchStream {
        let stream = WatchStream(simulation) { source.closeReading() }
        simulation.spawn("watch of an extension API server") {
            var line: [UInt8] = []
            while let bytes = try? await source.read(upTo: 65_536) {
                for byte in bytes {
                    guard byte == UInt8(ascii: "\n") else {
                        line.append(byte)
                        continue
                    }
                    if let event = try? JSONParser.parse(line),
                        let type = WatchEvent.Kind(rawValue: event["type"].string ?? "")
                    {
                        stream.send(WatchEvent(type: type, object: event["object"] ?? .null))
                    }
                    line = []
                }
            }
            stream.end()
        }
        return stream
    }
}
