import API
import Cluster
import Encoding
import NIOCore
import NIOHTTP1
import Simulation

/// Passes requests from the sockets to the API server, and runs them inside the simulation.
struct RequestPipeline: Sendable {
    let simulation: Simulation
    let driver: RealTimeDriver
    let timeouts: ClientTimeouts
    /// Returns the handler of a running API server; nil if none is running.
    let handler: @Sendable () -> ComponentTransport.APIHandler?
    private let frames: Confined<FrameMemory>
    private let pause: WatchPause
    private let carriers: Confined<Carriers>
    private let lastDate: Confined<(second: Int64, text: String)?>

    /// The tasks that carry watches and logs to clients.
    private struct Carriers {
        var started = 0
        var tasks: [Int: Task<Void, Never>] = [:]
    }

    init(
        simulation: Simulation, driver: RealTimeDriver, timeouts: ClientTimeouts,
        handler: @escaping @Sendable () -> ComponentTransport.APIHandler?
    ) {
        self.simulation = simulation
        self.driver = driver
        self.timeouts = timeouts
        self.handler = handler
        frames = Confined(simulation, FrameMemory())
        pause = WatchPause(simulation)
        carriers = Confined(simulation, Carriers())
        lastDate = Confined(simulation, nil)
    }

    /// Answers `request` on `channel`. Call it on the event loop.
    func serve(_ request: APIRequest, _ channel: ResponseChannel) {
        driver.admit { await answer(request, channel) }
    }

    private func answer(_ request: APIRequest, _ channel: ResponseChannel) async {
        // While the API server is down, connections are closed without a response.
        guard let handle = handler() else { return channel.abort() }
        let response = await handle(request)
        var head = RequestTranslation.head(response, date: date)
        switch response.body {
        case .bytes(let bytes):
            let packs =
                request.method == "GET" && bytes.count > Defaults.gzipBytesMin
                && Gzip.isAccepted(by: request.headers["Accept-Encoding"])
            send(packs ? packed(bytes, &head) : bytes, &head, request, channel)
        case .value(let value):
            head.headers.replaceOrAdd(name: "Content-Type", value: MediaType.json)
            send(JSONWriter.compact(value), &head, request, channel)
        case .watch(let stream):
            let type = response.headers["Content-Type"]
            pump(head, request, channel, then: stream.stop) {
                await carry(stream, as: type, to: channel)
            }
        case .stream(let source):
            if request.headers["Upgrade"]?.lowercased() == "websocket" {
                return sendMessages(of: source, request, channel)
            }
            pump(head, request, channel, then: source.closeReading) {
                await carry(source, to: channel)
            }
        case .upgrade(let upgrade): begin(upgrade, request, channel)
        }
    }

    /// The value of the `Date` header, formatted once a second.
    private var date: String {
        let second = simulation.now.nanosecondsSinceEpoch / 1_000_000_000
        if let last = lastDate.value, last.second == second { return last.text }
        let text = CivilTime(simulation.now).httpDate
        lastDate.value = (second, text)
        return text
    }

    /// Compresses `bytes` with gzip, and sets the matching headers.
    private func packed(_ bytes: [UInt8], _ head: inout HTTPResponseHead) -> [UInt8] {
        guard let packed = Gzip.compress(bytes, level: Defaults.gzipLevel) else { return bytes }
        head.headers.replaceOrAdd(name: "Content-Encoding", value: "gzip")
        head.headers.add(name: "Vary", value: "Accept-Encoding")
        return packed
    }

    func send(
        _ bytes: [UInt8], _ head: inout HTTPResponseHead, _ request: APIRequest,
        _ channel: ResponseChannel
    ) {
        if head.status.mayHaveResponseBody {
            head.headers.replaceOrAdd(name: "Content-Length", value: String(bytes.count))
        }
        channel.send(head, body: request.method == "HEAD" ? [] : bytes)
    }

    // MARK: - Answers of unknown length

    /// Sends the response's head, and streams its body in a task that ends when the client disconnects.
    private func pump(
        _ head: HTTPResponseHead, _ request: APIRequest, _ channel: ResponseChannel,
        then release: @escaping @Sendable () -> Void,
        _ carry: @escaping @Sendable () async -> Void
    ) {
        let isHead = request.method == "HEAD"
        var head = head
        // Without a Content-Length, the encoder would send chunks, which the client would read as another response.
        if isHead, !head.headers.contains(name: "Content-Length") {
            head.headers.add(name: "Content-Length", value: "0")
        }
        channel.begin(head)
        carriers.value.started += 1
        let number = carriers.value.started
        let task = simulation.spawn("gateway stream") {
            if !isHead { await carry() }
            release()
            channel.end()
            carriers.value.tasks[number] = nil
        }
        carriers.value.tasks[number] = task
        channel.whenGone { task.cancel() }
    }

    /// Ends all watches and logs, without waiting for slow clients. Call it in the simulation.
    func endStreams() async {
        for (_, task) in carriers.value.tasks.sorted(by: { $0.key < $1.key }) { task.cancel() }
        try? await simulation.sleep(for: .milliseconds(1))
    }

    private func carry(
        _ stream: WatchStream, as contentType: String?, to channel: ResponseChannel
    ) async {
        while await channel.waitUntilWritable() {
            guard let event = try? await stream.next() else { return }
            var bytes = frames.value.frame(event, contentType: contentType)
            while bytes.count < Defaults.eventBatchBytesMax, let next = stream.nextNow() {
                bytes += frames.value.frame(next, contentType: contentType)
            }
            channel.write(bytes)
            if stream.backlog == 0, !channel.isGone {
                await pause.wait(on: channel.channel.eventLoop)
            }
        }
    }

    private func carry(_ source: any ByteSource, to channel: ResponseChannel) async {
        while await channel.waitUntilWritable() {
            guard let bytes = try? await source.read(upTo: Defaults.streamReadBytes) else { return }
            channel.write(bytes)
        }
    }
}
