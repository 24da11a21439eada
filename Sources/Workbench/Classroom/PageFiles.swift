import PageBridge
import PageData
import Foundation
import Labs
import NIOCore
import NIOHTTP1

/// Serves files from a table that is loaded at start-up, so a request cannot reach any other file.
final class PageFiles: ChannelInboundHandler, RemovableChannelHandler, Sendable {
    typealias InboundIn = HTTPServerRequestPart
    typealias OutboundOut = HTTPServerResponsePart

    /// Allow inline styles, which xterm.js sets from its script. Allow scripts only from this server.
    private static let policy =
        "default-src 'self'; style-src 'self' 'unsafe-inline'; img-src data:; frame-ancestors 'none'"

    private let files: [String: String]

    init(_ settings: ClassSettings) throws {
        let isAlone = settings.ownState != nil
        let own = PageSettings(
            language: settings.library.language, needsCode: settings.address != nil,
            isAlone: isAlone)
        var files = ["/settings.js": own.script]
        let page = PageFolder.read(in: settings.library.home)
        guard !page.isEmpty else {
            let folder = settings.library.home + "/page/"
            throw Refusal("\(folder) is missing; copy it there from Kubarium's own folder of labs")
        }
        for (path, text) in page { files["/" + path] = text }
        let hasLearners = settings.folder != nil || isAlone
        let wanted = PageLibraries.markdown.merging(hasLearners ? PageLibraries.editor : [:]) {
            first, _ in first
        }
        for (name, text) in try PageLibraries(
            home: settings.library.home, program: settings.program
        ).read(wanted) { files["/" + name] = text }
        if hasLearners {
            let terminal = try TerminalLibrary(in: settings.terminalPlaces)
            files["/xterm-modules.js"] = terminal.script
            files["/xterm.css"] = terminal.style
        }
        files["/"] = files[hasLearners ? "/learner.html" : "/picture.html"]
        self.files = files
    }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        guard case .head(let request) = unwrapInboundIn(data) else { return }
        let path = String(request.uri.prefix { $0 != "?" })
        let file = [.GET, .HEAD].contains(request.method) ? files[path] : nil
        let body = ByteBuffer(string: file ?? "Not found\n")
        let headers: HTTPHeaders = [
            "Content-Type":
                "text/\(path.hasSuffix(".js") ? "javascript" : path.hasSuffix(".css") ? "css" : "html"); charset=utf-8",
            "Content-Length": String(body.readableBytes),
            "Content-Security-Policy": Self.policy, "X-Content-Type-Options": "nosniff",
            "Connection": "close",
        ]
        context.write(
            wrapOutboundOut(
                .head(
                    .init(
                        version: .http1_1, status: file == nil ? .notFound : .ok, headers: headers))
            ), promise: nil)
        if request.method != .HEAD {
            context.write(wrapOutboundOut(.body(.byteBuffer(body))), promise: nil)
        }
        context.writeAndFlush(wrapOutboundOut(.end(nil))).whenComplete {
            [channel = context.channel] _ in channel.close(promise: nil)
        }
    }

    func errorCaught(context: ChannelHandlerContext, error: any Error) {
        context.close(promise: nil)
    }
}
