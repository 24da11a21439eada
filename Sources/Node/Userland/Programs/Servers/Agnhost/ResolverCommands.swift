import Encoding
import Machine
import PodNetwork
import Simulation

/// The commands of `agnhost` that make one lookup or connection and exit.
enum ResolverCommands {
    typealias Command = AgnhostProgram.Command

    /// The search path of `/etc/resolv.conf`.
    static let suffixes: Command = { process, _ in
        await say(NameResolver(process).search.joined(separator: ","), process)
    }

    static let servers: Command = { process, _ in
        let servers = NameResolver(process).servers.map(\.description)
        return await say(servers.joined(separator: ","), process)
    }

    static let hosts: Command = { process, _ in
        let hosts = (try? process.files.read("/etc/hosts")) ?? []
        try? await process.output.write(hosts)
        return 0
    }

    private static func say(_ line: String, _ process: Process) async -> Int32 {
        try? await process.output.write(line + "\n")
        return 0
    }

    /// `connect HOST:PORT`: tries to connect, and prints a short reason if that fails.
    static let connect: Command = { process, flags in
        let target = flags.operands.first ?? ""
        guard let colon = target.lastIndex(of: ":"),
            let port = Int(target[target.index(after: colon)...])
        else { return await fail("OTHER: address \(target): missing port in address", process) }
        let limit = flags["timeout"].flatMap { GoDuration.parse($0) } ?? .seconds(5)
        do {
            let isOpen = try await TimeLimit.run(process.simulation, limit) {
                let client = WebClient(process: process)
                if flags["protocol"] == "udp" {
                    let address = try await client.resolve(String(target[..<colon]))
                    let remote = Endpoint(address, port)
                    do throws(SocketError) {
                        _ = try await process.network.ask("hostname".bytes, of: remote)
                    } catch {
                        throw try WebClient.failure(error, "read udp \(remote)")
                    }
                } else {
                    try await client.connect(String(target[..<colon]), port).close()
                }
                return true
            }
            return isOpen == nil ? await fail("TIMEOUT", process) : 0
        } catch let failure as WebClient.Failure {
            switch failure.kind {
            case .timedOut: return await fail("TIMEOUT", process)
            case .refused: return await fail("REFUSED", process)
            case .noSuchName: return await fail("DNS: \(failure.text)", process)
            case .other: return await fail("OTHER: \(failure.text)", process)
            }
        } catch {
            return AgnhostServer.ended
        }
    }

    private static func fail(_ word: String, _ process: Process) async -> Int32 {
        try? await process.error.write(word + "\n")
        return 1
    }
}
