import Encoding
import Machine
import PKI
import PodNetwork
import Simulation

/// The code that the `agnhost` servers share. It writes Go-style log lines, and serves plain HTTP and TLS.
struct AgnhostServer: Sendable {
    let process: Process

    init(_ process: Process) { self.process = process }

    /// The exit code of a Go program that gets SIGTERM and has no handler for it.
    static let ended: Int32 = 2

    /// Writes a line to standard error, in the format of Go's package `log`.
    func log(_ text: String) async {
        let time = CivilTime(process.simulation.now)
        try? await process.error.write(
            TimeFormat.render(time, "%Y/%m/%d %H:%M:%S") + " " + text + "\n")
    }

    /// Answers requests until the process is ended.
    func serve(
        on port: Int, tls: TLSServerOptions? = nil, _ answer: @escaping HTTPServer.Handler
    ) async -> Int32 {
        guard let listener = await listen(port) else { return 1 }
        await HTTPServer(process.simulation, tls: tls, answer).serve(listener)
        return Self.ended
    }

    /// Serves TLS, configured by `--port`, `--tls-cert-file` and `--tls-private-key-file`.
    ///
    /// Differs: agnhost's TLS servers read only the certificate and do not check that the key
    /// matches it.
    func serveSecurely(
        _ flags: AgnhostFlags, _ answer: @escaping HTTPServer.Handler
    ) async -> Int32 {
        let file = flags["tls-cert-file"] ?? ""
        guard let tls = certificate(file) else {
            try? await process.error.write("panic: open \(file): no such file or directory\n")
            return Self.ended
        }
        return await serve(on: flags.number("port", 443), tls: tls, answer)
    }

    /// Listens on `port`. Logs an error and returns nil if the port is in use or invalid.
    func listen(_ port: Int) async -> Listener? {
        guard (0...65_535).contains(port) else {
            await log("listen tcp: address \(port): invalid port")
            return nil
        }
        do throws(SocketError) { return try process.listen(port) } catch {
            await log("listen tcp :\(port): bind: \(error.text.lowercased())")
            return nil
        }
    }

    /// TLS options with the certificate from the container's file `path`; nil if there is no such file.
    func certificate(_ path: String?) -> TLSServerOptions? {
        guard let path, let bytes = try? process.files.read(process.resolve(path)) else {
            return nil
        }
        return TLSServerOptions(certificateChain: PEM.decode(text(bytes), type: "CERTIFICATE"))
    }
}
