import Digests
import Machine
import Encoding
import Simulation

/// `md5sum`, `sha1sum`, `sha256sum`, `sha512sum`.
struct DigestProgram: Applet {
    static let usage = "[-c[sw]] [FILE]..."
    let digest: Digest

    func main(_ call: Call) async throws -> Int32 {
        let options = try Options(
            call,
            "c,check b,binary t,text quiet ignore-missing "
                + call.says(gnu: "status", busyBox: "s,status"))
        if options.has("c") { return try await check(call, options) }
        if let option = options.last(of: "status", "quiet", "ignore-missing") {
            throw AppletFailure(
                "the --\(option) option is meaningful only when verifying checksums",
                showsUsage: true)
        }
        return try await call.forEachFile(options.operands, spinsIfEndless: true) { name, content in
            try await call.print(
                "\(digest.hex(content)) \(options.last(of: "b", "t") == "b" ? "*" : " ")\(name)")
        }
    }

    private func check(_ call: Call, _ options: Options) async throws -> Int32 {
        var failed = 0
        var total = 0
        let status = try await call.forEachFile(options.operands) { list, content in
            for line in content.lines {
                guard let (sum, rest) = text(line).halves(at: " "),
                    sum.count == digest.hex([]).count
                else { continue }
                let name = String(rest.drop { $0 == " " || $0 == "*" })
                let content = try? await call.content(name)
                if content == nil, options.has("ignore-missing") { continue }
                let isSame = content.map(digest.hex) == sum.lowercased()
                failed = failed + (isSame ? 0 : 1)
                total += 1
                if !options.has("status"), !isSame || !options.has("quiet") {
                    try await call.print(
                        "\(name): \(isSame ? "OK" : content == nil && call.isGNU ? "FAILED open or read" : "FAILED")"
                    )
                }
            }
            if total == 0 {
                throw AppletFailure("\(list): no properly formatted checksum lines found")
            }
        }
        guard failed > 0 else { return status }
        let counted = call.says(
            gnu: "\(failed) computed checksum\(failed == 1 ? "" : "s")",
            busyBox: "\(failed) of \(total) computed checksums")
        if !options.has("status") { try await call.warn("WARNING: \(counted) did NOT match") }
        return 1
    }
}
