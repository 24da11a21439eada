import Labs
import API
import Foundation
import NIOCore
import NIOHTTP1
import NIOPosix
import NIOSSL
import NIOWebSocket
import PageBridge
import Phrases

/// Listens for browsers: each connection fetches one file or becomes a WebSocket.
package struct ClassServer: Sendable {
    private let room: NIOLoopBound<Room>
    private let files: PageFiles
    private let tls: NIOSSLContext?
    /// The host name in the URL that the server prints.
    private let ownHost: String

    /// Serves until the process is ended; `show` gets the lines for the teacher.
    package static func run(_ settings: ClassSettings, show: (String) -> Void) throws {
        let loop = MultiThreadedEventLoopGroup.singleton.next()
        let files = try PageFiles(settings)
        let folder = try settings.folder.map(ClassFolder.init)
        let earlier =
            try folder?.load(settings.library.formats, wantingOneSeed: settings.wantsOneSeed)
            ?? ClassRecord()
        var record = earlier
        if settings.renewsKeys {
            record.key = ClassLogin.newKey()
            record.code = ClassLogin.newCode()
        }
        if let state = settings.ownState { record.key = ClassLogin.lastingKey(in: state) }
        let certificate = try settings.address.map { try record.certificate(for: $0, now: Date()) }
        let tls: NIOSSLContext?
        do { tls = try certificate.map(context) } catch { throw folder?.damage ?? error }
        try folder?.save(record)
        try folder?.prepareHandIns(for: record)
        let room = try loop.submit { [record] in
            NIOLoopBound(Room(settings, record, in: folder, on: loop), eventLoop: loop)
        }.wait()
        let host = settings.hostInURL
        let listener = try ClassServer(room: room, files: files, tls: tls, ownHost: host).listen(
            settings.host, settings.port, on: loop)
        let url = "\(tls == nil ? "http" : "https")://\(host):\(listener.localAddress?.port ?? 0)/"
        record.url = url
        try loop.submit { room.value.record.url = url }.wait()
        if settings.ownState != nil {
            try loop.submit { room.value.ownSeat = Seat("", settings, on: loop) }.wait()
            show(
                Phrase(
                    "Open \(url)#\(record.key)\nCtrl-C ends it.",
                    "请打开 \(url)#\(record.key)\n按 Ctrl-C 结束。")[settings.library.language])
            if let (learner, word) = settings.ownEnrolment {
                show(
                    Phrase(
                        "You work as \"\(learner)\", with the class word \"\(word)\".",
                        "你的名字是“\(learner)”，班级口令是“\(word)”。")[settings.library.language])
            }
        } else if folder == nil {
            loop.execute { [key = record.key] in
                let seat = Seat("", settings, on: loop)
                room.value.ownSeat = seat
                seat.connect(PageLink.inherited) { listener.close(promise: nil) }
                seat.write(["value": .string(url + "#" + key)])
            }
        } else {
            show(record.greeting(settings, after: earlier))
        }
        loop.scheduleRepeatedTask(initialDelay: .zero, delay: .milliseconds(Defaults.tickMillis)) {
            _ in room.value.tick()
        }
        try listener.closeFuture.wait()
    }

    private static func context(_ certificate: ClassCertificate) throws -> NIOSSLContext {
        var settings = try TLSConfiguration.makeServerConfiguration(
            certificateChain: [
                .certificate(NIOSSLCertificate(bytes: Array(certificate.der), format: .der))
            ],
            privateKey: .privateKey(
                NIOSSLPrivateKey(bytes: Array(certificate.privateKeyPEM.utf8), format: .pem)))
        settings.minimumTLSVersion = .tlsv12
        return try NIOSSLContext(configuration: settings)
    }

    private func listen(_ host: String, _ port: Int, on loop: any EventLoop) throws -> any Channel {
        do {
            return try ServerBootstrap(group: loop).serverChannelOption(
                .socketOption(.so_reuseaddr), value: 1
            ).childChannelOption(.tcpOption(.tcp_nodelay), value: 1)
                .childChannelOption(
                    .writeBufferWaterMark, value: .init(low: 1, high: Defaults.backlogBytes)
                )
                .childChannelInitializer { channel in
                    loop.makeCompletedFuture { try accept(channel) }
                }.bind(host: host, port: port).wait()
        } catch let error as IOError {
            let advice =
                error.errnoCode == EADDRNOTAVAIL
                ? "check --listen" : "choose another port with --port"
            throw Refusal(
                "cannot listen on \(host):\(port): \(String(cString: strerror(error.errnoCode))); \(advice)"
            )
        }
    }

    private func accept(_ channel: any Channel) throws {
        let address = channel.remoteAddress?.ipAddress ?? ""
        let loop = channel.eventLoop
        let visitor = NIOLoopBound(Visitor(channel, in: room.value), eventLoop: loop)
        guard room.value.connections[address, default: 0] < Defaults.connections else {
            throw Refusal("too many connections")
        }
        room.value.connections[address, default: 0] += 1
        let timeout = loop.scheduleTask(in: .seconds(Defaults.strangerSeconds)) {
            if !visitor.value.hasJoined { channel.close(promise: nil) }
        }
        channel.closeFuture.whenComplete { _ in
            timeout.cancel()
            room.value.connections[address]? -= 1
        }
        let upgrader = NIOWebSocketServerUpgrader(
            maxFrameSize: Defaults.messageBytes,
            shouldUpgrade: { _, head in loop.makeSucceededFuture(isOwnPage(head) ? [:] : nil) },
            upgradePipelineHandler: { channel, _ in
                loop.makeCompletedFuture {
                    try channel.pipeline.syncOperations.addHandlers(
                        NIOWebSocketFrameAggregator(
                            minNonFinalFragmentSize: 1, maxAccumulatedFrameCount: 64,
                            maxAccumulatedFrameSize: Defaults.messageBytes), visitor.value)
                }
            })
        let pipeline = channel.pipeline.syncOperations
        if let tls { try pipeline.addHandler(NIOSSLServerHandler(context: tls)) }
        try pipeline.configureHTTPServerPipeline(
            withServerUpgrade: (
                [upgrader], { $0.pipeline.syncOperations.removeHandler(files, promise: nil) }
            ))
        try pipeline.addHandler(files)
    }

    /// Whether the request comes from the class's own page. On loopback, also guards against DNS rebinding.
    private func isOwnPage(_ head: HTTPRequestHead) -> Bool {
        let host = head.headers.first(name: "Host") ?? ""
        return head.headers.first(name: "Origin") == (tls == nil ? "http://" : "https://") + host
            && (tls != nil || [ownHost, "localhost"].contains(String(host.prefix { $0 != ":" })))
    }
}
