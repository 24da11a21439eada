import API
import Encoding
import TestSupport
import Testing

@testable import APIServer

@Suite("links through the proxy", .contained)
struct ProxiedLinksTests {
    private let links = ProxiedLinks(target: "/a/", seenAs: "/api/v1/pods/web/proxy/a/")

    @Test("a page's own links are rewritten to go through the proxy; other links are unchanged")
    func page() async throws {
        let page = """
            <a href="/next" title="/x">/next</a><img src='b.png'><a href="https://x.org/">x</a>
            """
        let answer = try await links.rewritten(
            APIResponse(
                status: 200, headers: HTTPHeaders([("Content-Type", "text/html")]),
                body: .bytes(Array(page.utf8))))
        guard case .bytes(let bytes) = answer.body else {
            Issue.record("a page comes as bytes")
            return
        }
        #expect(
            String(decoding: bytes, as: UTF8.self) == """
                <a href="/api/v1/pods/web/proxy/next" title="/x">/next</a>\
                <img src='/api/v1/pods/web/proxy/b.png'><a href="https://x.org/">x</a>
                """)
        #expect(answer.headers["Content-Length"] == String(bytes.count))
    }

    @Test("a redirect is rewritten to go through the proxy")
    func redirect() async throws {
        let answer = try await links.rewritten(
            APIResponse(
                status: 302, headers: HTTPHeaders([("Location", "/login?a=b")]), body: .bytes([])))
        #expect(answer.headers["Location"] == "/api/v1/pods/web/proxy/login?a=b")
    }
}
