import API
import Client
import Encoding
import PodNetwork
import Simulation

/// Answers a query with the server block whose zone matches best.
struct NameServer: Sendable {
    let blocks: [ServerBlock]
    let network: NetworkNamespace
    let services: Informer<Service>
    let slices: LabelIndex<EndpointSlice>
    let namespaces: Informer<Namespace>
    let now: SimulatedInstant
    /// The number of forwarded queries that are waiting for an answer.
    let forwarded: Confined<Int>

    /// The server block responsible for a name: the one with the longest matching zone.
    func block(for name: DNSName) -> ServerBlock? {
        var best: (length: Int, block: ServerBlock)?
        for block in blocks {
            for zone in block.zones where name.isWithin([zone]) {
                if zone.labels.count > best?.length ?? -1 { best = (zone.labels.count, block) }
            }
        }
        return best?.block
    }

    /// Answers a query. If the answer is a CNAME, also adds the addresses of the CNAME's target.
    func answer(_ query: DNSMessage, _ question: DNSQuestion) async -> DNSMessage {
        var reply = await found(query, question)
        guard question.type == .a, reply.answers.count == 1,
            case .cname(let target)? = reply.answers.first?.data
        else { return reply }
        // Follow only one CNAME, so that two names that point at each other cannot cause an endless loop.
        reply.answers += await found(DNSMessage(id: query.id), DNSQuestion(target, .a)).answers
        return reply
    }

    private func found(_ query: DNSMessage, _ question: DNSQuestion) async -> DNSMessage {
        guard let block = block(for: question.name) else { return query.reply(.refused) }
        for rewrite in block.rewrites {
            guard let name = rewrite.apply(to: question.name) else { continue }
            var reply = await ask(block, query, DNSQuestion(name, question.type))
            for index in reply.answers.indices where reply.answers[index].name == name {
                reply.answers[index].name = question.name
            }
            reply.questions = query.questions
            return reply
        }
        return await ask(block, query, question)
    }

    private func ask(
        _ block: ServerBlock, _ query: DNSMessage, _ question: DNSQuestion
    ) async -> DNSMessage {
        if let reply = block.hosts?.answer(query, question) { return reply }
        if let cluster = block.cluster, let reply = answer(query, question, cluster) {
            return reply
        }
        guard let forward = block.forwards.first(where: { $0.covers(question.name) }) else {
            return query.reply(.serverFailure)
        }
        return await pass(query, question, to: forward.servers)
    }

    // MARK: - The plugin kubernetes

    /// Answers with the plugin `kubernetes`; returns nil to pass the question to the next plugin.
    private func answer(
        _ query: DNSMessage, _ question: DNSQuestion, _ cluster: ServerBlock.ClusterNames
    ) -> DNSMessage? {
        let name = question.name.lowercased
        guard name.isWithin(cluster.zones) else { return nil }
        let zones = cluster.domains.map { zone($0, cluster) }
        var reply =
            zones.lazy.compactMap { $0.answer(query, question) }.first
            ?? reverse(query, question, zones)
        reply.recursionAvailable = false
        let isUnknown = reply.responseCode == .nameError
        return isUnknown && name.isWithin(cluster.passesOn) ? nil : reply
    }

    private func zone(_ domain: DNSName, _ cluster: ServerBlock.ClusterNames) -> ClusterZone {
        var zone = ClusterZone(
            domain: domain, serial: UInt32(truncatingIfNeeded: now.secondsSinceEpoch),
            service: { [services] in services.get($0) },
            slices: { [slices] name in
                slices.selected(
                    by: LabelSelector(matchLabels: ["kubernetes.io/service-name": name.name]),
                    in: name.namespace)
            },
            hasNamespace: { [namespaces] in namespaces.get(name: $0) != nil })
        zone.timeToLive = cluster.timeToLive
        zone.answersForPods = cluster.answersForPods
        return zone
    }

    private func reverse(
        _ query: DNSMessage, _ question: DNSQuestion, _ zones: [ClusterZone]
    ) -> DNSMessage {
        let labels = question.name.lowercased.labels(below: DNSName("in-addr.arpa")) ?? []
        guard let address = IPv4Address(labels.reversed().joined(separator: ".")) else {
            return query.reply(.nameError)
        }
        let names = zones.flatMap { $0.names(of: address, services: services.list()) }
        if names.isEmpty { return query.reply(.nameError) }
        var reply = query.reply()
        reply.isAuthoritative = true
        if question.type == .ptr || question.type == .any {
            reply.answers = names.map { DNSRecord(question.name, timeToLive: 30, .ptr($0)) }
        }
        return reply
    }

    // MARK: - The plugin forward

    /// The limit on concurrent forwarded queries, like `max_concurrent` in kubeadm's Corefile. The limit also stops
    /// forwarding loops.
    private static let forwardedMax = 1000

    /// Forwards a query. Returns the reply of the first server that answers, or a failure if no server answers.
    private func pass(
        _ query: DNSMessage, _ question: DNSQuestion, to servers: [PodNetwork.Endpoint]
    ) async -> DNSMessage {
        guard forwarded.value < Self.forwardedMax else { return query.reply(.refused) }
        forwarded.value += 1
        defer { forwarded.value -= 1 }
        var message = DNSMessage(id: query.id)
        message.recursionDesired = true
        message.questions = [question]
        for server in servers {
            let answer = try? await network.ask(message.bytes, of: server, limit: .seconds(2))
            if let answer, var reply = try? DNSMessage(bytes: answer) {
                reply.recursionDesired = query.recursionDesired
                return reply
            }
        }
        return query.reply(.serverFailure)
    }
}
