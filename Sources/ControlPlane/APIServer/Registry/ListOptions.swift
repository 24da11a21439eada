import Encoding
import API

/// The parsed and validated query of a list or watch request.
///
/// Upstream: kubernetes apimachinery/pkg/apis/meta/internalversion/validation.
struct ListOptions: Sendable {
    enum Match: String, Sendable {
        case exact = "Exact"
        case notOlderThan = "NotOlderThan"
    }
    var labels = Selector.everything
    var fields = FieldSelector()
    var resourceVersion = ""
    var match: Match?
    /// 0 for no limit.
    var limit = 0
    var continueToken: ContinueToken?
    var allowWatchBookmarks = false
    var sendInitialEvents: Bool?
    /// The timeout in seconds; nil for no timeout.
    var timeoutSeconds: Int?
    /// The watching client, for traces.
    var client = ""

    init() {}

    /// - Throws: 400 for a value that cannot be read, 422 for an invalid combination of values.
    init(
        _ request: APIRequest, resource: ServedResource, isWatch: Bool
    ) throws(Status) {
        do throws(SelectorError) {
            labels = try Selector(parsing: request.parameter("labelSelector") ?? "")
            fields = try FieldSelector(parsing: request.parameter("fieldSelector") ?? "")
        } catch { throw .badRequest(error.description) }
        try SelectableFields.check(
            fields, for: resource.groupVersionKind,
            beside: resource.custom?.selectableFields ?? [])
        limit = max(0, try Self.integer(request.parameter("limit")) ?? 0)
        timeoutSeconds = try Self.integer(request.parameter("timeoutSeconds"))
        resourceVersion = request.parameter("resourceVersion") ?? ""
        allowWatchBookmarks = try Self.flag(request.parameter("allowWatchBookmarks")) ?? false
        sendInitialEvents = try Self.flag(request.parameter("sendInitialEvents"))
        var matchText = request.parameter("resourceVersionMatch") ?? ""
        if isWatch, sendInitialEvents == nil, matchText.isEmpty,
            ["", "0"].contains(resourceVersion)
        {
            // Without a resourceVersion, a watch starts with the current objects;
            // `sendInitialEvents` makes that explicit.
            sendInitialEvents = true
            matchText = Match.notOlderThan.rawValue
        }
        match = Match(rawValue: matchText)
        let continuation = request.parameter("continue") ?? ""
        try check(matchText, isWatch: isWatch, continues: !continuation.isEmpty)
        if !continuation.isEmpty, !isWatch {
            continueToken = try ContinueToken(continuation)
            guard resourceVersion.isEmpty || resourceVersion == "0" else {
                throw .badRequest("specifying resource version is not allowed when using continue")
            }
        }
    }

    private func check(
        _ matchText: String, isWatch: Bool, continues: Bool
    ) throws(Status) {
        let path: FieldPath = "resourceVersionMatch"
        var errors: FieldErrorList = []
        if isWatch {
            if sendInitialEvents != nil, match != .notOlderThan {
                errors.append(
                    .forbidden(
                        path,
                        "sendInitialEvents requires setting resourceVersionMatch to NotOlderThan"))
            } else if sendInitialEvents == nil, !matchText.isEmpty {
                errors.append(
                    .forbidden(
                        path,
                        "resourceVersionMatch is forbidden for watch unless sendInitialEvents is provided"
                    ))
            }
            if !matchText.isEmpty {
                if continues { errors.append(Self.forbiddenMatch(path)) }
                if match != .notOlderThan {
                    errors.append(
                        .notSupported(path, .string(matchText), supported: ["NotOlderThan"]))
                }
            }
        } else {
            if sendInitialEvents != nil {
                errors.append(
                    .forbidden("sendInitialEvents", "sendInitialEvents is forbidden for list"))
            }
            if !matchText.isEmpty {
                if resourceVersion.isEmpty {
                    errors.append(
                        .forbidden(
                            path,
                            "resourceVersionMatch is forbidden unless resourceVersion is provided"
                        ))
                }
                if continues { errors.append(Self.forbiddenMatch(path)) }
                if match == nil {
                    errors.append(
                        .notSupported(
                            path, .string(matchText),
                            supported: ["Exact", "NotOlderThan", ""]))
                } else if match == .exact, resourceVersion == "0" {
                    errors.append(
                        .forbidden(
                            path,
                            "resourceVersionMatch \"exact\" is forbidden for resourceVersion \"0\"")
                    )
                }
            }
        }
        if !errors.isEmpty {
            throw .invalid(group: "meta.k8s.io", kind: "ListOptions", name: "", errors)
        }
    }

    private static func forbiddenMatch(_ path: FieldPath) -> FieldError {
        .forbidden(path, "resourceVersionMatch is forbidden when continue is provided")
    }

    static func integer(_ text: String?) throws(Status) -> Int? {
        guard let text, !text.isEmpty else { return nil }
        guard let number = Int(text) else {
            throw .badRequest("strconv.ParseInt: parsing \(GoText.quoted(text)): invalid syntax")
        }
        return number
    }

    /// Parses a boolean query parameter. As in upstream, every value except `false` and `0` is true.
    static func flag(_ text: String?) throws(Status) -> Bool? {
        guard let text else { return nil }
        return !["false", "0"].contains(text.lowercased())
    }
}

/// The position at which a paginated list continues:
/// `{"v":"meta.k8s.io/v1","rv":4020,"start":"dup\u0000"}`.
///
/// Upstream: kubernetes apiserver/pkg/storage/continue.go.
struct ContinueToken: Sendable {
    /// The revision of the list; -1 means the newest revision.
    var revision: Int64
    /// The key at which the list continues, relative to the prefix of the resource or the namespace.
    var start: String

    static let expiredText =
        "The provided continue parameter is too old to display a consistent list result. You can "
        + "start a new list without the continue parameter, or use the continue token in this "
        + "response to retrieve the remainder of the results. Continuing with the provided token "
        + "results in an inconsistent list - objects that were created, modified, or deleted "
        + "between the time the first chunk was returned and now may show up in the list."

    init(revision: Int64, start: String) {
        self.revision = revision
        self.start = start
    }

    /// - Throws: 400 for a malformed token.
    init(_ text: String) throws(Status) {
        guard let bytes = Base64.decodeURL(text[...]) else {
            throw .badRequest(
                "invalid continue token: continue key is not valid: illegal base64 data at input byte 0"
            )
        }
        let value: Value
        do { value = try JSONParser.parse(bytes) } catch {
            throw .badRequest("invalid continue token: continue key is not valid: \(error)")
        }
        guard value["v"].string == "meta.k8s.io/v1", let start = value["start"].string,
            let revision = value["rv"].int, revision != 0, !start.contains("/../")
        else {
            throw .badRequest(
                "invalid continue token: continue key is not valid: encoded start key is not valid")
        }
        // The key begins with a slash if the token came from a list across all namespaces.
        self.start = start.hasPrefix("/") ? String(start.dropFirst()) : start
        self.revision = Int64(revision)
    }

    /// The token as it is sent to the client: base64url without padding.
    var encoded: String {
        let prefix = revision < 0 ? "" : "/"
        let json = JSONWriter.compact([
            "v": "meta.k8s.io/v1", "rv": .int(revision), "start": .string(prefix + start),
        ])
        return Base64.encodeURL(json)
    }
}
