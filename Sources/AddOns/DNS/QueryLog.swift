import PodNetwork
import Simulation

/// A line of the plugin `log`, in its common format.
///
/// ```
/// [INFO] 10.244.1.5:40212 - 7 "A IN web.default.svc.cluster.local. udp 51 false 512" NOERROR qr,aa,rd 100 0s
/// ```
struct QueryLog {
    var query: DNSMessage
    var question: DNSQuestion
    var reply: DNSMessage
    var client: Endpoint
    var transport: String
    /// The sizes of the query and the reply, in bytes.
    var sizes: (query: Int, reply: Int)
    var duration: Duration

    /// The values of the property `class`.
    enum ResponseClass: String, CaseIterable {
        case success, denial, error

        init(of reply: DNSMessage) {
            switch reply.responseCode {
            case .noError: self = reply.answers.isEmpty ? .denial : .success
            case .nameError: self = .denial
            default: self = .error
            }
        }
    }

    /// The classes that a `log` directive names. If the directive names no class, returns all classes.
    static func classes(of directive: Corefile.Directive) throws(CorefileError) -> [ResponseClass] {
        let names = directive.lines.filter { $0[0] == "class" }.flatMap { $0.dropFirst() }
        if let unknown = names.first(where: { $0 != "all" && ResponseClass(rawValue: $0) == nil }) {
            throw CorefileError(plugin: "log", "invalid Class: " + unknown)
        }
        return names.isEmpty || names.contains("all")
            ? ResponseClass.allCases : names.compactMap(ResponseClass.init(rawValue:))
    }

    var line: String {
        let room = transport == "udp" ? 512 : 65_535
        let name = question.name.labels.isEmpty ? "." : "\(question.name.lowercased)."
        return "[INFO] \(client) - \(query.id) \"\(typeName) IN \(name) \(transport) "
            + "\(sizes.query) false \(room)\" \(codeName) \(flags) \(sizes.reply) \(seconds)s"
    }

    private var typeName: String {
        switch question.type {
        case .a: "A"
        case .aaaa: "AAAA"
        case .any: "ANY"
        case .cname: "CNAME"
        case .ptr: "PTR"
        case .soa: "SOA"
        case .srv: "SRV"
        case .txt: "TXT"
        default: "TYPE\(question.type.number)"
        }
    }

    private var codeName: String {
        switch reply.responseCode {
        case .noError: "NOERROR"
        case .serverFailure: "SERVFAIL"
        case .nameError: "NXDOMAIN"
        case .refused: "REFUSED"
        default: "RCODE\(reply.responseCode.number)"
        }
    }

    private var flags: String {
        var flags = ["qr"]
        if reply.isAuthoritative { flags.append("aa") }
        if reply.isTruncated { flags.append("tc") }
        if reply.recursionDesired { flags.append("rd") }
        if reply.recursionAvailable { flags.append("ra") }
        return flags.joined(separator: ",")
    }

    private var seconds: String {
        duration == .zero ? "0" : "\(duration / .seconds(1))"
    }
}
