import API
import Encoding
import Simulation

/// The older WebSocket protocol for port-forward, which uses two streams for each port in the query.
///
/// ```
///   ?ports=80&ports=443      0: data of 80   1: errors of 80   2: data of 443   3: errors of 443
/// ```
/// Each stream begins with the number of its port, the low byte first.
///
/// Upstream: kubernetes pkg/kubelet `cri/streaming/portforward/websocket.go`.
struct PortChannels: Sendable {
    let simulation: Simulation
    let port: WebSocketPort
    let form: ChannelForm
    let numbers: [Int]
    let ports: any PodPorts

    /// The ports that a request names.
    ///
    /// - Throws: 400 for an invalid port.
    static func numbers(_ request: APIRequest) throws(Status) -> [Int] {
        let words = request.parameters("ports").flatMap { $0.split(separator: ",") }
        guard !words.isEmpty else {
            throw .badRequest("query parameter \"port\" is required")
        }
        var numbers: [Int] = []
        for word in words {
            guard let number = UInt16(word), number > 0, numbers.count < 100 else {
                throw .badRequest("unable to parse \(GoText.quoted(String(word))) as a port")
            }
            numbers.append(Int(number))
        }
        return numbers
    }

    /// Forwards data until the client disconnects or every connection has ended.
    func run() async {
        for (index, number) in numbers.enumerated() {
            let bytes = [UInt8(number & 0xff), UInt8(number >> 8)]
            for stream in [index * 2, index * 2 + 1] {
                guard await port.send(form.message(UInt8(stream), bytes)) else { return }
            }
        }
        let inputs = numbers.map { _ in BytePipe(simulation) }
        let close: @Sendable () -> Void = { for input in inputs { input.closeWriting() } }
        port.whenGone(close)
        simulation.spawn("websocket input") {
            await takeInput(inputs)
            close()
        }
        await withTaskGroup(of: Void.self) { group in
            for (index, number) in numbers.enumerated() {
                group.addTask { await carry(number, UInt8(index * 2), inputs[index]) }
            }
        }
        port.close()
    }

    private func takeInput(_ inputs: [BytePipe]) async {
        while let message = await port.receive() {
            guard let (stream, bytes) = form.parse(message), stream % 2 == 0,
                Int(stream) / 2 < inputs.count, !bytes.isEmpty
            else { continue }
            try? await inputs[Int(stream) / 2].write(bytes)
        }
    }

    private func carry(_ number: Int, _ stream: UInt8, _ input: BytePipe) async {
        let link = PortLink(simulation: simulation, ports: ports, number: number, input: input)
        let failure = await link.run { bytes in await port.send(form.message(stream, bytes)) }
        input.closeReading()
        if let failure { _ = await port.send(form.message(stream + 1, Array(failure.utf8))) }
    }
}

/// One connection to a port of a pod, between two streams of a client.
struct PortLink: Sendable {
    let simulation: Simulation
    let ports: any PodPorts
    let number: Int
    let input: BytePipe

    /// Forwards data until the server closes, or `send` returns false. Returns an error message for
    /// the client if the connection could not be opened.
    func run(_ send: @Sendable ([UInt8]) async -> Bool) async -> String? {
        let connection: any ByteChannel
        do { connection = try await ports.connect(to: number) } catch { return error.message }
        let input = input
        let simulation = simulation
        let isTLS = Confined<Bool?>(simulation, nil)
        let upload = simulation.spawn("port input") {
            while let bytes = try? await input.read(upTo: Defaults.streamReadBytes) {
                // Detect a TLS handshake record that contains a ClientHello.
                isTLS.value =
                    isTLS.value ?? (bytes.starts(with: [22, 3]) && bytes.dropFirst(5).first == 1)
                if isTLS.value == true { break }
                guard (try? await connection.write(bytes)) != nil else { break }
            }
            connection.closeWriting()
        }
        defer {
            upload.cancel()
            input.closeReading()
            connection.closeReading()
        }
        while let bytes = try? await connection.read(upTo: Defaults.streamReadBytes) {
            guard isTLS.value != true, await send(bytes) else { break }
        }
        return isTLS.value == true ? Self.noTLS : nil
    }

    /// Differs: `kubectl port-forward` from outside carries no TLS, because servers in the cluster only
    /// pretend to encrypt. It says so.
    private static let noTLS =
        "TLS through port-forward is not supported by Kubarium; forward a plain HTTP port, or ask "
        + "through the API server: kubectl get --raw /api/v1/namespaces/NAMESPACE/pods/https:POD:PORT/proxy/"
}
