import API
package import Client
import Encoding
package import PodNetwork
import Simulation

/// CoreDNS: watches services and endpoints, reads its Corefile, and answers queries.
///
/// `NameServer` finds the answers. A changed Corefile is reloaded within half a minute; if it is invalid, the error is
/// logged and the old Corefile stays in use.
///
/// Differs: CoreDNS has the plugins of kubeadm's Corefile but `prometheus`, and `hosts`, `rewrite` (names)
/// and `log`. It accepts `bufsize`, `minimal` and `prometheus`, and refuses the rest by name.
package final class DNSServerProcess: Sendable {
    package let name = "coredns"

    /// The container facilities that the server uses.
    package struct Container: Sendable {
        var network: NetworkNamespace
        var read: @Sendable (_ path: String) -> String?
        var write: @Sendable (_ line: String) async -> Void

        /// Called for each plugin or property that is accepted but not simulated.
        package var announce: @Sendable (String) -> Void = { _ in }

        /// `read` returns the text of a file in the container, or nil if it cannot be read. `write`
        /// prints one line to the container's log.
        package init(
            network: NetworkNamespace, read: @escaping @Sendable (_ path: String) -> String?,
            write: @escaping @Sendable (_ line: String) async -> Void
        ) {
            self.network = network
            self.read = read
            self.write = write
        }
    }

    private static let reloadInterval = Duration.seconds(30)

    private let informers: SharedInformers
    private let services: Informer<Service>
    private let slices: LabelIndex<EndpointSlice>
    private let namespaces: Informer<Namespace>
    private let container: Container
    private let simulation: Simulation
    private let corefile: Confined<String>
    private let blocks: Confined<[ServerBlock]>
    private let forwarded: Confined<Int>
    private let cache: Confined<AnswerCache>
    /// The probe name that the `loop` plugin has queried, and how many times the server has received that query.
    private let loopProbe: Confined<(name: DNSName, count: Int)?>
    private let shutDownRequests: Mailbox<Void>

    /// - Throws: If the Corefile is invalid.
    package init(client: KubeClient, container: Container) throws {
        self.container = container
        simulation = client.simulation
        informers = SharedInformers(client)
        services = informers.make()
        slices = LabelIndex(informers.make())
        namespaces = informers.make()
        let text = container.read(Corefile.path) ?? ""
        corefile = Confined(simulation, text)
        forwarded = Confined(simulation, 0)
        cache = Confined(simulation, AnswerCache())
        loopProbe = Confined(simulation, nil)
        shutDownRequests = Mailbox(simulation)
        blocks = Confined(simulation, try ServerBlock.all(text, read: container.read))
    }

    /// Runs until the task is cancelled, or until the server has shut down. If the server ends by itself, returns the
    /// last line of the log.
    @discardableResult
    package func run() async -> String? {
        for zone in blocks.value.flatMap(\.zones) { await container.write("\(zone):53") }
        await container.write("CoreDNS-1.14.2")
        announce()
        return await withTaskGroup(of: String?.self) { group in
            group.addTask { [self] in
                await serveAll()
                return nil
            }
            group.addTask { [self] in await findLoop() }
            defer { group.cancelAll() }
            for await case let fatal? in group { return fatal }
            return nil
        }
    }

    /// Asks the server to end, as SIGTERM does.
    package func shutDown() { shutDownRequests.send(()) }

    /// Waits for SIGTERM and then for the `lameduck` period, so that kube-proxy can remove the pod from its rules.
    private func waitForShutDown() async throws(CancellationError) {
        _ = try await shutDownRequests.next()
        await container.write("[INFO] SIGTERM: Shutting down servers then terminating")
        guard let duration = blocks.value.compactMap(\.lameDuck).first, duration > .zero else {
            return
        }
        await container.write(
            "[INFO] plugin/health: Going into lameduck mode for \(GoDuration.text(duration))")
        try await simulation.sleep(for: duration)
    }

    private func serveAll() async {
        await withTaskGroup(of: Void.self) { group in
            informers.run(in: &group)
            group.addTask { [self] in await serve() }
            group.addTask { [self] in await serveStreams() }
            group.addTask { [self] in await reload() }
            group.addTask { [self] in await tell(on: \.healthPort) { true } }
            group.addTask { [self] in
                await tell(on: \.readyPort) { [self] in
                    if informers.hasSynced || blocks.value.allSatisfy({ $0.cluster == nil }) {
                        return true
                    }
                    await container.write("[INFO] plugin/ready: Still waiting on: \"kubernetes\"")
                    return false
                }
            }
            try? await waitForShutDown()
            group.cancelAll()
        }
    }

    private func announce() {
        for setting in blocks.value.flatMap(\.unsimulated) { container.announce(setting) }
    }

    /// The plugin `loop`: queries this server for a random name, and detects a loop if the query
    /// keeps coming back.
    private func findLoop() async -> String? {
        guard let zone = blocks.value.first(where: { $0.switches.contains(.loop) })?.zones.first,
            (try? await simulation.sleep(for: .seconds(1))) != nil
        else { return nil }
        let random = simulation.random("coredns loop")
        let name = DNSName(
            labels: (0..<2).map { _ in "\(random.int(in: 0..<Int.max))" } + zone.labels)
        loopProbe.value = (name, 0)
        var query = DNSMessage(id: 1)
        query.questions = [DNSQuestion(name, .any)]
        _ = try? await container.network.ask(
            query.bytes, of: PodNetwork.Endpoint(.loopback, 53), limit: .seconds(2))
        guard loopProbe.value.take()?.count ?? 0 > 2 else { return nil }
        return "[FATAL] plugin/loop: Loop (127.0.0.1 -> :53) detected for zone "
            + "\"\(zone.labels.joined(separator: ".")).\", see https://coredns.io/plugins/loop#troubleshooting. "
            + "Query: \"HINFO \(name).\""
    }

    /// The plugin `reload`: periodically checks the Corefile for changes.
    private func reload() async {
        await Routine(simulation, every: Self.reloadInterval).run {
            let reloads = blocks.value.contains { $0.switches.contains(.reload) }
            guard reloads, let text = container.read(Corefile.path),
                text != corefile.value
            else { return .repeats }
            corefile.value = text
            await container.write("[INFO] Reloading")
            do throws(CorefileError) {
                blocks.value = try ServerBlock.all(text, read: container.read)
                cache.value = AnswerCache()
                announce()
                await container.write("[INFO] Reloading complete")
            } catch {
                await container.write("[ERROR] Restart failed: \(error)")
            }
            return .changed
        }
    }

    /// Serves the endpoint of the plugin `health` or `ready`.
    private func tell(
        on port: (ServerBlock) -> Int?, _ isHealthy: @escaping @Sendable () async -> Bool
    ) async {
        guard let port = blocks.value.compactMap(port).first,
            let listener = try? container.network.listen(port)
        else { return }
        await HTTPServer(simulation) { _, _ in
            await isHealthy() ? .health(isHealthy: true, "OK") : .health(isHealthy: false, "")
        }.serve(listener)
    }

    private func serve() async {
        let endpoint = PodNetwork.Endpoint(.any, 53)
        do {
            try container.network.answerDatagrams(at: endpoint) { [self] datagram, sender in
                await answer(datagram, from: sender, over: "udp")
            }
        } catch {
            return simulation.note(name, "port 53: \(error.text)")
        }
        await simulation.waitUntilCancelled()
        container.network.stopAnswering(at: endpoint)
    }

    /// Serves queries over TCP, one at a time on each connection.
    private func serveStreams() async {
        guard let listener = try? container.network.listen(53) else {
            return simulation.note(name, "port 53: address already in use")
        }
        defer { listener.close() }
        await withDiscardingTaskGroup { group in
            while let connection = try? await listener.accept() {
                group.addTask { [self] in
                    defer { connection.close() }
                    var bytes: [UInt8] = []
                    while let more = try? await connection.read() {
                        bytes += more
                        while let query = DNSMessage.unframed(&bytes) {
                            let reply = await answer(
                                query, from: connection.remote, over: "tcp")
                            guard let reply,
                                (try? await connection.write(DNSMessage.framed(reply))) != nil
                            else { return }
                        }
                    }
                }
            }
            group.cancelAll()
        }
    }

    /// Answers one message; nil if it is not a query.
    private func answer(
        _ message: [UInt8], from client: PodNetwork.Endpoint, over transport: String
    ) async -> [UInt8]? {
        guard let query = try? DNSMessage(bytes: message), !query.isResponse else { return nil }
        guard query.opcode == 0 else { return query.reply(.notImplemented).bytes }
        guard query.questions.count == 1, let question = query.questions.first else {
            return query.reply(.formatError).bytes
        }

        let began = simulation.now
        let server = NameServer(
            blocks: blocks.value, network: container.network, services: services, slices: slices,
            namespaces: namespaces, now: began, forwarded: forwarded)
        guard informers.hasSynced || server.block(for: question.name)?.cluster == nil else {
            return query.reply(.serverFailure).bytes
        }
        if loopProbe.value?.name == question.name {
            loopProbe.value?.count += 1
            if loopProbe.value?.count ?? 0 > 2 { return query.reply(.serverFailure).bytes }
        }
        let reply = await reply(of: server, query, question)
        let bytes = reply.bytes
        if server.block(for: question.name)?.loggedClasses.contains(.init(of: reply)) == true {
            let entry = QueryLog(
                query: query, question: question, reply: reply, client: client,
                transport: transport, sizes: (message.count, bytes.count),
                duration: began.duration(to: simulation.now))
            await container.write(entry.line)
        }
        return bytes
    }

    /// The reply after the plugins `errors`, `cache` and `loadbalance` have processed it.
    private func reply(of server: NameServer, _ query: DNSMessage, _ question: DNSQuestion) async
        -> DNSMessage
    {
        guard let block = server.block(for: question.name) else {
            return await server.answer(query, question)
        }
        var reply: DNSMessage
        if let kept = cache.value.reply(to: query, question, now: simulation.now) {
            reply = kept
        } else {
            reply = await server.answer(query, question)
            if let rules = block.cache {
                reply = cache.value.keep(reply, to: question, rules, now: simulation.now)
            }
        }
        if reply.responseCode == .serverFailure, block.switches.contains(.errors) {
            await container.write(
                "[ERROR] plugin/errors: 2 \(question.name).: no upstream server has answered")
        }
        guard block.switches.contains(.loadbalance) else { return reply }
        var addresses = reply.answers.filter { $0.type == .a }
        let random = simulation.random("coredns loadbalance")
        for index in addresses.indices.dropFirst() {
            addresses.swapAt(index, random.int(in: 0..<index + 1))
        }
        reply.answers = reply.answers.filter { $0.type != .a } + addresses
        return reply
    }
}
