import Encoding
import Machine
import PodNetwork
import Simulation

/// The server of the images `luksa/kubia`, which replies with the name of its pod.
///
/// Its variants show a version (for rolling updates), fail on purpose, or store data.
package struct KubiaProgram: Program {
    package enum Edition: Sendable, Hashable {
        case plain
        /// `luksa/kubia:v1` and later versions.
        case version(Int)
        /// A version that fails on the fifth request and on all later requests.
        case faulty(version: Int)
        /// `luksa/kubia-unhealthy`: after five requests, it responds with an error.
        case unhealthy
        /// `luksa/kubia-pet`: stores the posted data on its volume.
        case pet

        /// The program name by which images refer to this variant.
        package var name: String {
            switch self {
            case .plain: "kubia"
            case .version(let number), .faulty(let number): "kubia-v\(number)"
            case .unhealthy: "kubia-unhealthy"
            case .pet: "kubia-pet"
            }
        }
    }

    package static let editions: [Edition] = [
        .plain, .version(1), .version(2), .faulty(version: 3), .version(4), .unhealthy, .pet,
    ]
    private static let dataPath = "/var/data/kubia.txt"

    let edition: Edition

    func run(_ process: Process) async -> Int32 {
        try? await process.output.write("Kubia server starting...\n")
        guard let listener = try? process.listen(8080) else {
            try? await process.error.write(
                "Error: listen EADDRINUSE: address already in use :::8080\n")
            return 1
        }
        let count = Confined(process.simulation, 0)
        await HTTPServer(process.simulation) { request, connection in
            count.value += 1
            try? await process.output.write(
                "Received request from ::ffff:\(connection.remote.address)\n")
            let (status, text) = answer(request, count: count.value, process)
            var headers = HTTPHeaders()
            headers.append("Date", CivilTime(process.simulation.now).httpDate)
            headers.append("Connection", "keep-alive")
            let response = HTTPResponse(status: status, headers: headers, body: text.bytes)
            switch edition {
            case .plain, .version: return response.repeatable
            case .unhealthy, .faulty, .pet: return response
            }
        }.serve(listener)
        return 143
    }

    /// `count` is the number of requests so far, including this one.
    private func answer(
        _ request: HTTPRequest, count: Int, _ process: Process
    ) -> (status: Int, text: String) {
        let pod = process.machine.hostname
        switch edition {
        case .unhealthy where count > 5: return (500, "I'm not well. Please restart me!\n")
        case .plain, .unhealthy: return (200, "You've hit \(pod)\n")
        case .faulty where count > 4:
            return (500, "Some internal error has occurred! This is pod \(pod)\n")
        case .version(let number), .faulty(let number):
            return (200, "This is v\(number) running in pod \(pod)\n")
        case .pet where request.method == "POST":
            guard (try? process.files.write(Self.dataPath, request.body)) != nil else {
                return (500, "")
            }
            return (200, "Data stored on pod \(pod)\n")
        case .pet:
            let data = (try? process.files.read(Self.dataPath)) ?? "No data posted yet".bytes
            return (200, "You've hit \(pod)\nData stored on this pod: \(text(data))\n")
        }
    }
}
