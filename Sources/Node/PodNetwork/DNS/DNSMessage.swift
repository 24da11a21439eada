/// One DNS message: a query or its answer.
///
/// Shared by the server (AddOns/DNS) and the resolver of a container's programs.
/// Source: RFC 1035 §4. Only what cluster DNS needs is supported: one question, no zone transfers,
/// no DNSSEC.
package struct DNSMessage: Hashable, Sendable {
    package var id: UInt16
    package var isResponse = false
    /// The kind of query; 0 is a standard query.
    package var opcode: UInt8 = 0
    package var isAuthoritative = false
    package var isTruncated = false
    package var recursionDesired = false
    package var recursionAvailable = false
    package var responseCode = ResponseCode.noError
    package var questions: [DNSQuestion] = []
    package var answers: [DNSRecord] = []
    package var authorities: [DNSRecord] = []
    package var additionals: [DNSRecord] = []

    package init(id: UInt16) { self.id = id }

    /// The result code of a response. Unknown codes are preserved.
    package struct ResponseCode: Hashable, Sendable {
        /// The code, from 0 to 15.
        package var number: UInt8
        package init(number: UInt8) { self.number = number & 15 }

        package static let noError = ResponseCode(number: 0)
        package static let formatError = ResponseCode(number: 1)
        package static let serverFailure = ResponseCode(number: 2)
        package static let nameError = ResponseCode(number: 3)
        package static let notImplemented = ResponseCode(number: 4)
        package static let refused = ResponseCode(number: 5)
    }

    /// Frames a message for TCP by prefixing its length as two bytes. Source: RFC 1035 §4.2.2.
    package static func framed(_ message: [UInt8]) -> [UInt8] {
        [UInt8(message.count >> 8 & 255), UInt8(message.count & 255)] + message
    }

    /// Removes and returns the first complete message of a TCP stream; nil if it is incomplete.
    package static func unframed(_ bytes: inout [UInt8]) -> [UInt8]? {
        guard bytes.count >= 2 else { return nil }
        let length = Int(bytes[0]) << 8 | Int(bytes[1])
        guard bytes.count >= 2 + length else { return nil }
        defer { bytes.removeFirst(2 + length) }
        return Array(bytes[2..<(2 + length)])
    }

    /// Creates a response to this message, without any records.
    package func reply(_ code: ResponseCode = .noError) -> DNSMessage {
        var reply = DNSMessage(id: id)
        reply.isResponse = true
        reply.opcode = opcode
        reply.recursionDesired = recursionDesired
        reply.recursionAvailable = true
        reply.responseCode = code
        reply.questions = questions
        return reply
    }
}

/// What is asked: a name and a type of record.
package struct DNSQuestion: Hashable, Sendable {
    package var name: DNSName
    package var type: DNSType
    /// The record class; 1 is the Internet class.
    package var recordClass: UInt16 = 1

    package init(_ name: DNSName, _ type: DNSType) {
        self.name = name
        self.type = type
    }
}

/// The type of a record.
package struct DNSType: Hashable, Sendable {
    package var number: UInt16
    package init(number: UInt16) { self.number = number }

    package static let a = DNSType(number: 1)
    package static let cname = DNSType(number: 5)
    package static let soa = DNSType(number: 6)
    package static let ptr = DNSType(number: 12)
    package static let txt = DNSType(number: 16)
    package static let aaaa = DNSType(number: 28)
    package static let srv = DNSType(number: 33)
    package static let any = DNSType(number: 255)
}

/// One DNS resource record.
package struct DNSRecord: Hashable, Sendable {
    package var name: DNSName
    package var recordClass: UInt16 = 1
    /// The time to live in seconds.
    package var timeToLive: UInt32
    package var data: Data

    package init(_ name: DNSName, timeToLive: UInt32, _ data: Data) {
        self.name = name
        self.timeToLive = timeToLive
        self.data = data
    }

    /// The record's data.
    package enum Data: Hashable, Sendable {
        /// The bits of an IPv4 address.
        case a(UInt32)
        case cname(DNSName)
        case ptr(DNSName)
        case srv(priority: UInt16, weight: UInt16, port: UInt16, target: DNSName)
        case soa(StartOfAuthority)
        case other(DNSType, [UInt8])
    }

    package var type: DNSType {
        switch data {
        case .a: .a
        case .cname: .cname
        case .ptr: .ptr
        case .srv: .srv
        case .soa: .soa
        case .other(let type, _): type
        }
    }
}

/// An SOA record: the authority for a zone, and how long negative answers may be cached.
package struct StartOfAuthority: Hashable, Sendable {
    package var server: DNSName
    package var mailbox: DNSName
    package var serial: UInt32
    /// This field and the next three are in seconds.
    package var refresh: UInt32
    package var retry: UInt32
    package var expire: UInt32
    package var minimum: UInt32

    package init(
        server: DNSName, mailbox: DNSName, serial: UInt32, refresh: UInt32, retry: UInt32,
        expire: UInt32, minimum: UInt32
    ) {
        self.server = server
        self.mailbox = mailbox
        self.serial = serial
        self.refresh = refresh
        self.retry = retry
        self.expire = expire
        self.minimum = minimum
    }
}

/// A domain name, stored as a list of labels with the most specific label first. Comparisons ignore case.
package struct DNSName: Hashable, Sendable, CustomStringConvertible {
    package let labels: [String]

    package init(labels: [String]) { self.labels = labels }

    /// Reads `web.default.svc.cluster.local`, with or without a dot at its end.
    package init(_ text: String) {
        labels = text.split(separator: ".").map(String.init)
    }

    package var description: String { labels.isEmpty ? "." : labels.joined(separator: ".") }

    /// The name in lower case.
    package var lowercased: DNSName { DNSName(labels: labels.map { $0.lowercased() }) }

    /// The labels before `zone`; nil if this name is not in `zone`. Both names must be in lower case.
    package func labels(below zone: DNSName) -> [String]? {
        guard labels.count >= zone.labels.count,
            Array(labels.suffix(zone.labels.count)) == zone.labels
        else { return nil }
        return Array(labels.dropLast(zone.labels.count))
    }

    package static func + (left: String, right: DNSName) -> DNSName {
        DNSName(labels: DNSName(left).labels + right.labels)
    }
}
