import API
import Encoding
import Kinds

/// The form in which a client wants its answer, read from `Accept`, the query and `User-Agent`.
///
/// Upstream: kubernetes apiserver/pkg/endpoints/handlers/negotiation.
struct Negotiation: Sendable {
    enum Encoding: Sendable { case tree, json, yaml, protobuf }
    /// The form that an object is converted to before it is encoded.
    enum Representation: Hashable, Sendable {
        case object
        case table(version: String)
        case metadata(version: String)
        case metadataList(version: String)

        /// Whether this form can be sent as protobuf. `ofObject` is true if the object itself has a protobuf encoding.
        func hasProtobuf(ofObject: Bool) -> Bool {
            switch self {
            case .object: ofObject
            case .metadata, .metadataList: true
            case .table: false
            }
        }
    }
    var encoding: Encoding
    var representation: Representation
    var isPretty: Bool

    private static let streams = [MediaType.json, MediaType.protobuf].map { $0 + ";stream=watch" }
    static let json = Negotiation(encoding: .json, representation: .object, isPretty: false)

    /// Set `isWhole` if the response has no Table or metadata-only form. If `hasProtobuf` is false, as for
    /// custom resources, only metadata can be sent as protobuf. If `isRouted` is true, the request must first
    /// pass the `route` check. For a watchable resource, that check also allows stream types.
    ///
    /// - Throws: 406 if the server cannot produce any accepted type; 400 for invalid table options.
    init(
        _ request: APIRequest, isWhole: Bool = false, hasProtobuf: Bool = true,
        isRouted: Bool = true, hasStreams: Bool = false
    ) throws(Status) {
        let accept = request.headers["Accept"] ?? ""
        if accept == MediaType.valueTree {
            encoding = .tree
            representation = .object
            isPretty = false
            return
        }
        isPretty = Self.wantsPretty(request)
        if accept.isEmpty {
            encoding = .json
            representation = .object
            return
        }
        let clauses = Self.clauses(accept)
        let offered = [MediaType.json, MediaType.yaml, MediaType.protobuf]
        if isRouted {
            try Self.route(clauses, to: offered + (hasStreams ? Self.streams : []))
        }
        for clause in clauses {
            guard let encoding = Self.encoding(clause.type),
                let representation = Self.representation(clause),
                representation == .object || !isWhole
            else { continue }
            if case .protobuf = encoding, !representation.hasProtobuf(ofObject: hasProtobuf) {
                continue
            }
            if case .table = representation {
                try Self.checkTableOptions(request)
            }
            self.encoding = encoding
            self.representation = representation
            return
        }
        throw .notAcceptable(
            text: "only the following media types are accepted: "
                + offered.joined(separator: ", "))
    }

    private init(encoding: Encoding, representation: Representation, isPretty: Bool) {
        self.encoding = encoding
        self.representation = representation
        self.isPretty = isPretty
    }

    /// The format for an error response. It is a type that the client accepts, or else indented
    /// JSON.
    static func forError(_ request: APIRequest) -> Negotiation {
        (try? Negotiation(request, isWhole: true, isRouted: false))
            ?? Negotiation(encoding: .json, representation: .object, isPretty: true)
    }

    /// Applies the check of upstream's router, which compares only type names and supports no
    /// wildcard except `*/*`.
    ///
    /// - Throws: 406 if the client accepts none of the types that are offered.
    static func route(_ request: APIRequest, to offered: [String]) throws(Status) {
        guard let clauses = wishes(request) else { return }
        try route(clauses, to: offered)
    }

    /// The offered type that the client prefers; nil if the client accepts none of them.
    static func best(of offered: [String], for request: APIRequest) -> String? {
        guard let clauses = wishes(request) else { return offered.first }
        for clause in clauses {
            if ["*/*", "application/*"].contains(clause.type) { return offered.first }
            if offered.contains(clause.type) { return clause.type }
        }
        return nil
    }

    /// The clauses of `Accept`; nil if the client accepts anything, as an in-process client does.
    private static func wishes(_ request: APIRequest) -> [Clause]? {
        let accept = request.headers["Accept"] ?? ""
        return accept.isEmpty || accept == MediaType.valueTree ? nil : clauses(accept)
    }

    private static func route(_ clauses: [Clause], to offered: [String]) throws(Status) {
        guard clauses.contains(where: { $0.type == "*/*" || offered.contains($0.type) })
        else { throw .notAcceptable(offered) }
    }

    /// Whether to indent the JSON. By default, curl, wget and browsers get indented output.
    private static func wantsPretty(_ request: APIRequest) -> Bool {
        if let asked = request.parameter("pretty"), !asked.isEmpty {
            return GoText.bool(asked) == true
        }
        let agent = request.headers["User-Agent"] ?? ""
        return ["curl", "Wget", "Mozilla/5.0"].contains { agent.hasPrefix($0) }
    }

    /// - Throws: 400 for an unsupported `includeObject`.
    private static func checkTableOptions(_ request: APIRequest) throws(Status) {
        let text = request.parameter("includeObject") ?? ""
        guard !text.isEmpty, TableOptions.IncludeObject(rawValue: text) == nil else { return }
        let problem = FieldError.invalid(
            "includeObject", .string(text), "must be 'Metadata', 'Object', 'None', or empty")
        throw .badRequest("Unable to convert to Table as requested: \(problem)")
    }

    private struct Clause {
        let type: String
        /// The unparsed parameters after the first semicolon. For most clauses only the type is needed.
        private let rest: String

        init(_ text: String) {
            let text = text.hasPrefix(";") ? String(text.drop { $0 == ";" }) : text
            let (type, rest) = text.splitOnce(";") ?? (text, "")
            self.type = trimmed(type)
            self.rest = rest
        }

        var parameters: [String: String] {
            let pairs = rest.parts(between: ";").compactMap { trimmed($0).splitOnce("=") }
            return Dictionary(pairs.map { ($0.lowercased(), $1) }) { _, last in last }
        }

        /// The sort key: first the quality, then specificity, so `application/json` comes before `*/*`.
        var rank: (Double, Int) {
            let quality = rest.hasPart("q=") || rest.hasPart("Q=") ? parameters["q"] : nil
            return (
                quality.flatMap(Double.init) ?? 1, type == "*/*" ? 0 : type.hasSuffix("/*") ? 1 : 2
            )
        }
    }

    /// Parses the clauses of `Accept`, and returns the most preferred one first.
    private static func clauses(_ accept: String) -> [Clause] {
        let clauses = accept.parts(between: ",", omittingEmpty: true).map(Clause.init)
        let ranks = clauses.map(\.rank)
        return clauses.indices.sorted {
            (ranks[$1].0, ranks[$1].1, $0) < (ranks[$0].0, ranks[$0].1, $1)
        }
        .map { clauses[$0] }
    }

    private static func encoding(_ type: String) -> Encoding? {
        switch type {
        case MediaType.json, "*/*", "application/*": .json
        case MediaType.yaml: .yaml
        case MediaType.protobuf: .protobuf
        case MediaType.valueTree: .tree
        default: nil
        }
    }

    private static func representation(_ clause: Clause) -> Representation? {
        let parameters = clause.parameters
        guard let kind = parameters["as"] else {
            // A group or a version without a kind is not valid.
            return parameters["g"] == nil && parameters["v"] == nil ? .object : nil
        }
        let version = parameters["v"] ?? ""
        guard parameters["g"] == "meta.k8s.io", version == "v1" || version == "v1beta1"
        else {
            return nil
        }
        switch kind {
        case "Table": return .table(version: version)
        case "PartialObjectMetadata": return .metadata(version: version)
        case "PartialObjectMetadataList": return .metadataList(version: version)
        default: return nil
        }
    }

    private static func trimmed(_ text: String) -> String {
        func isBlank(_ byte: UInt8?) -> Bool { byte == 0x20 || byte == 0x09 }
        return isBlank(text.utf8.first) || isBlank(text.utf8.last) ? text.trimmed : text
    }
}
