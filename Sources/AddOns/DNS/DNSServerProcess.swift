import API
package import Client
import Encoding
package import PodNetwork
import Simulation

/// CoreDNS: watches services and endpoints, reads its Corefile, and answers queries.
///
/// `NameServer` finds the answers. A changed Corefile is reloaded within half a minute; if it is
/// invalid, the error is logged and the old one stays in use.
///
/// Differs: CoreDNS has no cache, since its answers come from memory anyway. It implements the
/// plugins `hosts`, `kubernetes`, `forward`, `rewrite` (names) and `log`, accepts `errors`,
/// `health`, `ready` and others that change no answer, and rejects the rest with an error that
/// names them.
package final class DNSServerProcess: Sendable {
    package let name = "coredns"

    /// What the server finds in its container.
    package struct Container: Sendable {
        var network: NetworkNamespace
        var read: @Sendable (_ path: String) -> String?
        var write: @Sendable (_ line: String) async -> Void

        /// `read` gives a file's text, nil if there is none; `write` puts a line into the log.
        package init(
            network: NetworkNamespace, read: @escaping @Sendable (_ path: String) -> String?,
            write: @escaping @Sendable (_ line: String) async -> Void
        ) {
            (self.network, self.read, self.write) = (network, read, write)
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

    /// **Throws** what is wrong with the Corefile.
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
        blocks = Confined(simulation, try ServerBlock.all(text, read: container.read))
    }

    /// Runs until the task is cancelled.
    package func run() async {
        for zone in blocks.value.flatMap(\.zones) { await container.write("\(zone):53") }
        await container.write("CoreDNS-1.12.1")
        await withTaskGroup(of: Void.self) { group in
            informers.run(in: &group)
            group.addTask { [self] in await serve() }
            group.addTask { [self] in await serveStreams() }
            group.addTask { [self] in await reload() }
            group.addTask { [self] in await tell(on: 8080) { true } }
            group.addTask { [self] in
                await tell(on: 8181) { [self] in
                    informers.hasSynced || blocks.value.allSatisfy { $0.cluster == nil }
                }
            }
        }
    }

    /// The plugin `reload`: looks at the Corefile again and again.
    private func reload() async {
        await Routine(simulation, every: Self.reloadInterval).run {
            guard let text = container.read(Corefile.path), text != corefile.value else { return }
            corefile.value = text
            await container.write("[INFO] Reloading")
            do throws(CorefileError) {
                blocks.value = try ServerBlock.all(text, read: container.read)
                await container.write("[INFO] Reloading complete")
            } catch {
                await container.write("[ERROR] Restart failed: \(error)")
            }
        }
    }

    /// The plugins `health` and `ready`.
    private func tell(on port: Int, _ isWell: @escaping @Sendable () -> Bool) async {
        guard let listener = try? container.network.listen(port) else { return }
        await HTTPServer(simulation) { _, _ in .health(isHealthy: isWell(), isWell() ? "OK" : "") }
            .serve(listener)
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

    /// The same questions by TCP: one after another on each connection.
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
        let reply = await server.answer(query, question)
        let bytes = reply.bytes
        if server.block(for: question.name)?.logsQueries == true {
            let entry = QueryLog(
                query: query, question: question, reply: reply, client: client,
                transport: transport, sizes: (message.count, bytes.count),
                duration: began.duration(to: simulation.now))
            await container.write(entry.line)
        }
        return bytes
    }
}
