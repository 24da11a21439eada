import Encoding
import Foundation
import Platform
import Session
import TestSupport
import Testing
import UserFiles

@testable import Downloads

/// A resolver and servers that exist only in memory.
private final class StandInNetwork: RealNetwork {
    var names = ["files.io": ["93.184.216.34"], "store.io": ["93.184.216.35"]]
    var hasResolvingProxy = false
    var replies: [String: RealReply] = [:]
    /// Each request, as `[ADDRESSES] URL`.
    private(set) var requests: [String] = []

    func addresses(of host: String) -> [IPv4Address] {
        names[host, default: []].compactMap { IPv4Address($0) }
    }

    func get(_ url: String, from server: RealServer, within limit: Duration)
        throws(DownloadFailure) -> RealReply
    {
        requests.append("\(server.addresses) \(url)")
        guard let reply = replies[url] else { throw .noConnection(7) }
        return reply
    }

    func download(_ url: String) throws -> [UInt8] {
        try Downloader(network: self).file(at: try #require(RealAddress(url)))
    }
}

@Suite("What --online may download", .contained)
struct DownloadTests {
    private let network = StandInNetwork()

    @Test(
        "downloads are allowed only from public Internet addresses",
        arguments: [
            ("0.0.0.0", false), ("10.1.2.3", false), ("100.64.0.1", false), ("127.9.9.9", false),
            ("169.254.1.1", false), ("172.16.0.1", false), ("172.31.255.255", false),
            ("192.168.49.2", false), ("224.0.0.1", false), ("255.255.255.255", false),
            ("11.0.0.0", true), ("172.32.0.1", true), ("223.255.255.1", true),
            ("198.18.0.7", true),
        ])
    func addresses(text: String, isPublic: Bool) throws {
        #expect(RealAddress.isPublic(try #require(IPv4Address(text))) == isPublic)
    }

    @Test("each hop of a redirect goes to the address that was checked")
    func redirect() throws {
        network.replies["https://files.io/a"] = RealReply(
            status: 302, location: "https://Store.io:443/b c#top")
        network.replies["https://store.io/b%20c"] = RealReply(status: 200, body: [1, 2])
        #expect(try network.download("https://files.io/a") == [1, 2])
        #expect(
            network.requests == [
                "[93.184.216.34] https://files.io/a", "[93.184.216.35] https://store.io/b%20c",
            ])
    }

    @Test(
        "a redirect is refused if its target has a private address, a user name, or a different port or scheme",
        arguments: [
            "https://inside.io/", "https://mixed.io/", "https://127.0.0.1/", "https://[::1]/",
            "https://localhost/", "https://printer.local/", "https://ann:secret@store.io/",
            "https://store.io:8443/", "http://store.io/", "file:///etc/passwd",
        ])
    func refusedRedirect(location: String) {
        network.names["inside.io"] = ["10.0.0.7"]
        network.names["mixed.io"] = ["93.184.216.36", "127.0.0.1"]
        network.replies["https://files.io/a"] = RealReply(status: 301, location: location)
        #expect(throws: DownloadFailure.self) { try network.download("https://files.io/a") }
        #expect(network.requests.count == 1)
    }

    @Test(
        "if the resolver fails on a host name or blocks it, the download needs a proxy",
        arguments: [[], ["0.0.0.0"]])
    func blockedName(answer: [String]) throws {
        network.names["files.io"] = answer
        network.replies["https://files.io/a"] = RealReply(status: 200, body: [1])
        #expect(throws: DownloadFailure.self) { try network.download("https://files.io/a") }
        network.hasResolvingProxy = true
        #expect(try network.download("https://files.io/a") == [1])
        #expect(network.requests == ["[] https://files.io/a"])
    }

    @Test("HTTP and socks5h proxies resolve names themselves, but socks5 proxies do not")
    func resolvingProxies() {
        let resolving = ["http://p:1", "p:1", "socks5h://p:1", "socks5://p:1", ""].map {
            ComputerNetwork(environment: ["all_proxy": $0]).hasResolvingProxy
        }
        #expect(resolving == [true, true, true, false, false])
    }

    @Test(
        "a local host name is refused even if a proxy is set",
        arguments: ["10.0.0.7", "127.0.0.1"])
    func privateNameWithProxy(address: String) {
        network.names["files.io"] = [address]
        network.hasResolvingProxy = true
        #expect(throws: DownloadFailure.notPublic("files.io")) {
            try network.download("https://files.io/a")
        }
    }

    @Test("a redirect loop ends with an error")
    func circle() {
        network.replies["https://files.io/a"] = RealReply(
            status: 302, location: "https://files.io/a")
        #expect(throws: DownloadFailure.tooManyRedirects) {
            try network.download("https://files.io/a")
        }
    }

    @Test(
        "the cache is used when the network fails, works as a mirror, and writes no file outside its folder"
    )
    func cache() throws {
        let root = PrivateFolder(NSTemporaryDirectory()).folder("downloads-\(UUID())")
        defer { root.removeWhole() }
        let cache = root.folder("cache")
        let online = RealFileSource(mirror: nil, network: network, cache: cache)
        for path in ["d/a.yaml", "../../out", "%2e%2e/%2e%2e/out"] {
            network.replies["https://files.io/" + path] = RealReply(status: 200, body: [7])
            #expect(try online.file(at: "files.io/" + path) == [7])
        }
        #expect(root.names == ["cache"])
        network.replies = [:]
        #expect(try online.file(at: "files.io/d/a.yaml") == [7])
        #expect(throws: DownloadProblem.self) { try online.file(at: "files.io/b.yaml") }
        let offline = RealFileSource(mirror: SafeFolder(path: cache.path), network: nil, cache: nil)
        #expect(try offline.file(at: "files.io/d/a.yaml") == [7])
    }
}

@Suite(
    "The computer's curl, against a server on loopback", .contained,
    .enabled(if: FileManager.default.isExecutableFile(atPath: "/usr/bin/curl")))
struct ComputerNetworkTests {
    /// Queries a server that sends `answer`, or nothing if `answer` is nil. `PORT` in `variables` is the server's port.
    private func get(
        _ answer: String?, scheme: String = "http", variables: [String: String] = [:],
        addresses: [IPv4Address] = [.loopback], limit: Duration = .seconds(20)
    ) throws -> RealReply {
        let listener = try #require(Sockets.tcp())
        defer { close(listener) }
        var place = sockaddr_in()
        place.sin_family = sa_family_t(AF_INET)
        place.sin_addr.s_addr = IPv4Address.loopback.bits.bigEndian
        var size = socklen_t(MemoryLayout<sockaddr_in>.size)
        let isListening = withUnsafeMutablePointer(to: &place) {
            $0.withMemoryRebound(to: sockaddr.self, capacity: 1) {
                bind(listener, $0, size) == 0 && listen(listener, 1) == 0
                    && getsockname(listener, $0, &size) == 0
            }
        }
        try #require(isListening)
        if let answer {
            Thread.detachNewThread {
                let connection = accept(listener, nil, nil)
                var request = [UInt8](repeating: 0, count: 4096)
                let count = read(connection, &request, request.count)
                let head = String(decoding: request.prefix(max(0, count)), as: UTF8.self)
                Sockets.send(Array(answer.replacing("REQUEST", with: head).utf8), to: connection)
                // Another test's child process may hold a copy of the descriptor.
                shutdown(connection, Int32(SHUT_RDWR))
                close(connection)
            }
        }
        let port = Int(UInt16(bigEndian: place.sin_port))
        var environment = variables.mapValues { $0.replacing("PORT", with: String(port)) }
        environment["PATH"] = "/usr/bin"
        var reply = try ComputerNetwork(sizeLimit: 1000, environment: environment).get(
            "\(scheme)://files.test:\(port)/a[1]",
            from: RealServer(host: "files.test", port: port, addresses: addresses), within: limit)
        reply.location = reply.location?.replacing(":\(port)", with: "")
        reply.body = Array(
            String(decoding: reply.body, as: UTF8.self).replacing(":\(port)", with: "").utf8)
        return reply
    }

    @Test("if a host has no checked address, curl uses the proxy even when no_proxy is set")
    func proxy() throws {
        let reply = try get(
            "HTTP/1.0 200 OK\r\n\r\nREQUEST",
            variables: ["all_proxy": "http://127.0.0.1:PORT", "no_proxy": "*"], addresses: [])
        #expect(reply.body.starts(with: "GET http://files.test/a[1] HTTP/1.1".utf8))
    }

    @Test("the download error names a proxy that refuses the tunnel")
    func refusingProxy() {
        #expect(throws: DownloadFailure.proxyFailed) {
            try get(
                "HTTP/1.0 403 Forbidden\r\n\r\n", scheme: "https",
                variables: ["https_proxy": "http://127.0.0.1:PORT"])
        }
    }

    @Test(
        "curl reads its CAs from the file in SSL_CERT_FILE or CURL_CA_BUNDLE",
        arguments: ["SSL_CERT_FILE", "CURL_CA_BUNDLE"])
    func authorities(variable: String) {
        #expect(throws: DownloadFailure.untrusted) {
            try get(nil, scheme: "https", variables: [variable: "/dev/null"])
        }
    }

    @Test("curl sends a plain GET to the given address, and returns the body unchanged")
    func request() throws {
        let reply = try get("HTTP/1.0 200 OK\r\n\r\nREQUEST")
        let lines = String(decoding: reply.body, as: UTF8.self).components(separatedBy: "\r\n")
        #expect(reply.status == 200)
        #expect(
            lines.filter { !$0.hasPrefix("User-Agent") } == [
                "GET /a[1] HTTP/1.1", "Host: files.test", "Accept: */*", "", "",
            ])
    }

    @Test("curl reports a redirect without following it")
    func redirect() throws {
        #expect(
            try get("HTTP/1.0 302 Found\r\nLocation: /b\r\n\r\n")
                == RealReply(status: 302, location: "http://files.test/b"))
    }

    @Test("curl gives up on a silent server, and on an oversized body without Content-Length")
    func limits() {
        for size in [1001, 100_000] {
            #expect(throws: DownloadFailure.tooLarge) {
                try get("HTTP/1.0 200 OK\r\n\r\n" + String(repeating: "x", count: size))
            }
        }
        #expect(throws: DownloadFailure.tooSlow) { try get(nil, limit: .milliseconds(200)) }
    }
}
