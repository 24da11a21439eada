import API
import Encoding
import Simulation

/// Listens on local ports and forwards each connection to the pod.
///
/// Upstream: client-go tools/portforward/portforward.go. One failed connection ends all forwarding,
/// so that the user sees that the pod is gone.
struct PortForwarder {
    private let invocation: Invocation
    private let host: any KubectlHost
    private let ports: any PodPorts

    init(_ invocation: Invocation, host: any KubectlHost, ports: any PodPorts) {
        self.invocation = invocation
        self.host = host
        self.ports = ports
    }

    private struct OpenPort: Sendable {
        var listener: any KubectlListener
        var port: ForwardedPort
    }

    /// Forwards until Ctrl-C.
    ///
    /// - Throws: If no port can be opened or the pod is lost.
    func run(_ wanted: [ForwardedPort], at addresses: [ListenAddress]) async throws(KubectlError) {
        var openPorts: [OpenPort] = []
        for port in wanted { openPorts += try await open(port, at: addresses) }
        guard !openPorts.isEmpty else {
            let list = wanted.map { "{\($0.local) \($0.remote)}" }.joined(separator: " ")
            throw .message("unable to listen on any of the requested ports: [\(list)]")
        }
        guard let failure = await serve(openPorts) else { return }
        try await invocation.printError(failure)
        throw .message("lost connection to pod")
    }

    /// Listens on one port at each address, and prints the addresses. If all of them fail, prints the reasons.
    private func open(
        _ port: ForwardedPort, at addresses: [ListenAddress]
    ) async throws(KubectlError) -> [OpenPort] {
        var openPorts: [OpenPort] = []
        var failures: [String] = []
        for address in addresses {
            do throws(KubectlError) {
                let openPort = OpenPort(
                    listener: try host.listen(on: address.text, port: port.local), port: port)
                openPorts.append(openPort)
                try await invocation.print(
                    "Forwarding from \(address.with(port: openPort.listener.port)) -> \(port.remote)\n"
                )
            } catch {
                guard case .message(let reason) = error else { throw error }
                failures.append(
                    "unable to create listener: Error listen \(address.network) "
                        + "\(address.with(port: port.local)): \(reason)")
            }
        }
        if openPorts.isEmpty {
            try await invocation.printError(
                "Unable to listen on port \(port.local): Listeners failed to create with the"
                    + " following errors: [\(failures.joined(separator: " "))]\n")
        }
        return openPorts
    }

    // MARK: - Connections

    private enum Event: Sendable {
        case arrived(any ByteChannel, at: OpenPort)
        /// A connection has ended. The text is the error if it could not be established.
        case ended(String?)
    }

    /// Accepts connections until the task is cancelled or one fails. Returns that failure's reason.
    private func serve(_ openPorts: [OpenPort]) async -> String? {
        await withTaskGroup(of: Event.self) { group in
            for openPort in openPorts { group.addTask { await Self.wait(at: openPort) } }
            while let event = await group.next() {
                switch event {
                case .arrived(let connection, let openPort):
                    group.addTask { await join(connection, at: openPort) }
                    group.addTask { await Self.wait(at: openPort) }
                case .ended(nil): continue
                case .ended(let failure):
                    group.cancelAll()
                    return failure
                }
            }
            return nil
        }
    }

    private static func wait(at openPort: OpenPort) async -> Event {
        guard let connection = try? await openPort.listener.accept() else { return .ended(nil) }
        return .arrived(connection, at: openPort)
    }

    /// Copies bytes both ways until the pod closes. Returns the log line of a failure.
    private func join(_ connection: any ByteChannel, at openPort: OpenPort) async -> Event {
        defer {
            connection.closeReading()
            connection.closeWriting()
        }
        let local = openPort.listener.port
        let remote = openPort.port.remote
        try? await invocation.print("Handling connection for \(local)\n")
        let pod: any ByteChannel
        do throws(PortForwardFailure) {
            pod = try await Passage.continuing(connection) { () async throws(PortForwardFailure) in
                try await ports.connect(to: remote)
            }
        } catch {
            return .ended(
                LogLine.error(
                    "an error occurred forwarding \(local) -> \(remote): \(error.message)",
                    at: "portforward.go:424", invocation))
        }
        defer {
            pod.closeReading()
            pod.closeWriting()
        }
        await withTaskGroup(of: Void.self) { group in
            group.addTask {
                await connection.copy(to: pod)
                pod.closeWriting()
            }
            await pod.copy(to: connection)
            group.cancelAll()
        }
        return .ended(nil)
    }
}

/// A line of Kubernetes' own log format, which kubectl's libraries write on standard error.
enum LogLine {
    /// `E0315 22:10:00.000000     312 portforward.go:424] "Unhandled Error" err="..."`
    static func error(_ text: String, at place: String, _ invocation: Invocation) -> String {
        let time = CivilTime(
            invocation.now, secondsFromUTC: invocation.environment.host?.secondsFromUTC ?? 0)
        // The date, the time and the fraction are at fixed offsets: 2023-03-15T22:10:00.000000.
        let stamp = Array(time.rfc3339(fractionDigits: 6).utf8)
        func part(_ range: Range<Int>) -> String { String(decoding: stamp[range], as: UTF8.self) }
        let process = String(invocation.environment.host?.processID ?? 0)
        let padding = String(repeating: " ", count: max(0, 7 - process.count))
        return "E\(part(5..<7))\(part(8..<10)) \(part(11..<26)) \(padding)\(process) \(place)]"
            + " \"Unhandled Error\" err=\(GoText.quoted(text))\n"
    }
}
