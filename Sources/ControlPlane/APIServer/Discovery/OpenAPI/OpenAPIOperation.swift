import API

/// One HTTP method at one path, independent of the OpenAPI version.
struct OpenAPIOperation: Sendable {
    /// The HTTP method in lower case, such as `get`.
    var method: String
    /// An ID such as `readCoreV1NamespacedPod`. Client generators use it to name a function.
    var id: String
    /// A tag such as `core_v1`. Client generators use it to name a class.
    var tag: String
    var description: String
    /// `x-kubernetes-action`; nil for a non-resource path.
    var action: String?
    var kind: GroupVersionKind?
    var parameters: [OpenAPIParameter] = []
    /// The type of the body; nil for none.
    var body: String?
    var isBodyRequired = true
    /// The status codes whose response has the type `answer`.
    var codes = ["200"]
    /// The type of the answer; nil for text.
    var answer: String?
    var forms = Forms.object

    /// The media types of answers.
    enum Forms: Sendable {
        case text, discovery, object, list, custom, customList

        var types: [String] {
            switch self {
            case .text: ["*/*"]
            case .discovery, .object: [MediaType.json, MediaType.yaml, MediaType.protobuf]
            case .custom: [MediaType.json, MediaType.yaml]
            case .list:
                Forms.object.types + [
                    MediaType.json + ";stream=watch", MediaType.protobuf + ";stream=watch",
                ]
            case .customList: Forms.custom.types + [MediaType.json + ";stream=watch"]
            }
        }
    }

    /// The media types of the body.
    ///
    /// OpenAPI operations list the media types of their request body; upstream says `*/*`,
    /// which some client generators reject.
    var consumes: [String] {
        guard body == OpenAPIPlainType.patch.rawValue else {
            let types = [MediaType.json, MediaType.yaml]
            return forms == .custom ? types : types + [MediaType.protobuf]
        }
        let types = [
            "application/json-patch+json", "application/merge-patch+json",
            "application/apply-patch+yaml",
        ]
        let isCustom = forms == .custom
        return isCustom ? types : types + ["application/strategic-merge-patch+json"]
    }

    var meanings: [(code: String, text: String, hasAnswer: Bool)] {
        let names = ["200": "OK", "201": "Created", "202": "Accepted"]
        return codes.map { ($0, names[$0] ?? "", true) } + [("401", "Unauthorized", false)]
    }
}

/// A path and its operations.
struct OpenAPIPath: Sendable {
    var path: String
    var parameters: [OpenAPIParameter]
    var operations: [OpenAPIOperation]
}
