import API
import Encoding
import NIOHTTP1
import Simulation

/// Connection upgrades: container streams over WebSocket or SPDY.
///
/// The request is already authorized; only the handshake is checked here.
extension RequestPipeline {
    func begin(_ upgrade: RemoteUpgrade, _ request: APIRequest, _ channel: ResponseChannel) {
        guard let asked = request.headers["Upgrade"] else {
            return refuse(.badRequest("Upgrade request required"), request, channel)
        }
        if asked.lowercased() == SPDYHandshake.upgrade.lowercased() {
            return beginSPDY(upgrade, request, channel)
        }
        guard asked.lowercased() == "websocket" else {
            let text = "unable to upgrade: this server does not carry \(GoText.quoted(asked))"
            return refuse(.badRequest(text), request, channel)
        }
        do throws(WebSocketHandshake.Refusal) {
            switch upgrade {
            case .command(let command):
                let handshake = try WebSocketHandshake(request, offered: ChannelForm.ofCommands)
                join(command, handshake, channel)
            case .ports(let ports):
                let offered = [PortTunnel.subprotocol] + ChannelForm.ofPorts
                join(ports, try WebSocketHandshake(request, offered: offered), request, channel)
            }
        } catch {
            refuse(error, request, channel)
        }
    }

    private func beginSPDY(
        _ upgrade: RemoteUpgrade, _ request: APIRequest, _ channel: ResponseChannel
    ) {
        let version =
            switch upgrade {
            case .command: "v4.channel.k8s.io"
            case .ports: "portforward.k8s.io"
            }
        let handshake: SPDYHandshake
        do throws(Status) {
            handshake = try SPDYHandshake(request, offered: [version])
        } catch {
            return refuse(error, request, channel)
        }
        let port = channel.upgrade(head(handshake.headers), isWebSocket: false)
        switch upgrade {
        case .command(let command):
            // SPDY closes each stream separately, which matches version 5 of the channel protocol.
            guard let form = ChannelForm(subprotocol: "v5.channel.k8s.io") else { return }
            let streams = SPDYCommandPort(simulation, port)
            let carrier = CommandStreams(
                simulation: simulation, port: streams, form: form, command: command)
            simulation.spawn("gateway command") {
                guard await streams.open(for: command) else { return port.close() }
                await carrier.run()
            }
        case .ports(let ports):
            let tunnel = PortTunnel(simulation, port, ports)
            simulation.spawn("gateway tunnel") { await tunnel.run() }
        }
    }

    /// Sends a log piece by piece as messages, to a client that wants it over a WebSocket.
    ///
    /// Upstream: kubernetes apiserver/pkg/util/wsstream/stream.go.
    func sendMessages(
        of source: any ByteSource, _ request: APIRequest, _ channel: ResponseChannel
    ) {
        let handshake: WebSocketHandshake
        do throws(WebSocketHandshake.Refusal) {
            handshake = try WebSocketHandshake(
                request, offered: ["", "base64.binary.k8s.io", "binary.k8s.io"])
        } catch {
            return refuse(error, request, channel)
        }
        let isBase64 = handshake.subprotocol.hasPrefix("base64")
        let port = channel.upgrade(head(handshake.headers), isText: isBase64)
        let task = simulation.spawn("gateway messages") {
            defer { source.closeReading() }
            // Send an empty message first, so that the client knows that it is connected.
            guard await port.send([]) else { return }
            while let bytes = try? await source.read(upTo: Defaults.streamReadBytes) {
                let message = isBase64 ? Array(Base64.encode(bytes).utf8) : bytes
                guard await port.send(message) else { return }
            }
            port.close()
        }
        port.whenGone { task.cancel() }
    }

    private func join(
        _ command: RemoteCommandRequest, _ handshake: WebSocketHandshake,
        _ channel: ResponseChannel
    ) {
        guard let form = ChannelForm(subprotocol: handshake.subprotocol) else {
            return channel.abort()
        }
        let port = channel.upgrade(head(handshake.headers), isText: form.isBase64)
        let streams = CommandStreams(
            simulation: simulation, port: port, form: form, command: command)
        simulation.spawn("gateway command") { await streams.run() }
    }

    private func join(
        _ ports: any PodPorts, _ handshake: WebSocketHandshake, _ request: APIRequest,
        _ channel: ResponseChannel
    ) {
        guard let form = ChannelForm(subprotocol: handshake.subprotocol) else {
            let port = channel.upgrade(head(handshake.headers), isText: false)
            let tunnel = PortTunnel(simulation, port, ports)
            simulation.spawn("gateway tunnel") { await tunnel.run() }
            return
        }
        let numbers: [Int]
        do { numbers = try PortChannels.numbers(request) } catch {
            return refuse(error, request, channel)
        }
        let port = channel.upgrade(head(handshake.headers), isText: form.isBase64)
        let streams = PortChannels(
            simulation: simulation, port: port, form: form, numbers: numbers,
            ports: ports)
        simulation.spawn("gateway ports") { await streams.run() }
    }

    private func head(_ fields: [(String, String)]) -> HTTPResponseHead {
        HTTPResponseHead(
            version: .http1_1, status: .switchingProtocols, headers: NIOHTTP1.HTTPHeaders(fields))
    }

    private func refuse(
        _ refusal: WebSocketHandshake.Refusal, _ request: APIRequest, _ channel: ResponseChannel
    ) {
        let response = APIResponse(
            status: refusal.status,
            headers: Encoding.HTTPHeaders([
                ("Content-Type", "text/plain; charset=utf-8"), ("Sec-WebSocket-Version", "13"),
            ]), body: .bytes([]))
        var head = RequestTranslation.head(response, date: CivilTime(simulation.now).httpDate)
        send(Array(refusal.text.utf8), &head, request, channel)
    }

    private func refuse(_ refusal: Status, _ request: APIRequest, _ channel: ResponseChannel) {
        let response = APIResponse(
            status: refusal.code, headers: Encoding.HTTPHeaders([("Content-Type", MediaType.json)]),
            body: .bytes([]))
        var head = RequestTranslation.head(response, date: CivilTime(simulation.now).httpDate)
        send(JSONWriter.compact(refusal.value.withKindFirst) + [0x0a], &head, request, channel)
    }
}
