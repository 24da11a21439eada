import API
import Encoding
package import Session
package import Simulation
import Transcript

/// Describes an effect that the learner must cause, such as an API request or a connection. Any
/// command may cause the effect.
///
/// ```
/// request verb=list resource=pods from=curl verified=true status=200
/// connect to=${service/web .spec.clusterIP}:80 outcome=timed-out|refused
/// ```
/// In a value, `*` matches any text, `|` separates alternatives, and `${...}` refers to a field of
/// an object. `FIELD!=VALUE` excludes a value. A successful dry run matches only if the pattern has
/// a `dry-run` condition.
package struct EffectPattern: Hashable, Sendable, CustomStringConvertible {
    package let description: String
    let kind: Kind
    private(set) var conditions: [Condition] = []

    enum Kind: String, CaseIterable {
        case request, http, etcd, connect, lookup, run, read, write, variable, change

        var fields: [Field] {
            let own: [Field] =
                switch self {
                case .request:
                    [
                        .user, .method, .path, .verb, .resource, .namespace, .name, .status,
                        .refusedBy, .via, .verified, .dryRun, .query, .body, .arguments, .object,
                        .sends, .server, .raft,
                    ]
                case .http:
                    [
                        .method, .scheme, .host, .path, .query, .header, .body, .status, .server,
                        .verified,
                    ]
                case .etcd: [.method, .key, .value, .endpoint, .outcome, .raft]
                case .connect: [.to, .outcome]
                case .lookup: [.name, .outcome]
                case .run: [.arguments, .outcome, .raft]
                case .read, .write: [.path]
                case .variable: [.name, .value]
                case .change: [.verb, .kind, .namespace, .name, .user, .sets]
                }
            return own + [
                .from, .pod, .container, .program, .command, .running, .output, .filtered,
            ]
        }

        /// The fields that identify the target of an effect, such as `resource`. If a command
        /// differs from the pattern in one of these fields, the learner is not told that the
        /// command almost matched.
        var subject: [Field] {
            switch self {
            case .run: [.program, .command, .arguments]
            case .variable: [.name]
            case .change: [.kind]
            case .http: []
            case .request, .etcd, .connect, .lookup, .read, .write: [.resource, .path]
            }
        }
    }

    enum Field: String {
        case from, program, user, method, path, verb, resource, namespace, name, status, via
        case verified, key, value, endpoint, outcome, to, arguments, body, command, query, running,
            kind, sets, object, scheme, host, header, server, output, sends, raft, pod, container,
            filtered
        case refusedBy = "refused-by"
        case dryRun = "dry-run"

        /// The field's allowed values; nil if any value is allowed.
        var values: [String]? {
            switch self {
            case .outcome: Effect.Outcome.allCases.map(\.rawValue)
            case .refusedBy: Effect.Station.allCases.map(\.rawValue) + [EffectPattern.none]
            case .verified, .dryRun, .running: ["true", "false"]
            case .scheme: ["http", "https"]
            default: nil
            }
        }

        /// Whether the field's values have the form `PATH=VALUE`, such as `spec.replicas=3`.
        var hasPaths: Bool { [.sends, .sets, .raft].contains(self) }

        /// Whether the field can have several values, one on each line. A condition on such a field
        /// holds if any of the values matches.
        var isList: Bool {
            [.sets, .sends, .raft, .object, .header, .server, .output, .filtered].contains(self)
        }
    }

    struct Condition: Hashable {
        let field: Field
        let isNegated: Bool
        let value: String

        /// Whether the condition needs a value from the cluster or reads a long text. Such a
        /// condition is checked last, and only if all other conditions are met.
        var isCostly: Bool { value.contains("${") || [.output, .filtered, .sends].contains(field) }

        /// Returns the value that an effect actually had in this condition's field, so that the
        /// learner can be told why the effect did not match.
        ///
        /// If the field is a list of `PATH=VALUE` lines, the result has only the lines whose path
        /// the condition names. If there is no such line, the result has just the path, and
        /// `isNegated` is true.
        func missed(in values: [Field: String]) -> Condition {
            // If the API server has rejected the credentials, the request has no user, not even the
            // anonymous user. Report the rejection instead.
            let isRejected = values[.refusedBy] == Effect.Station.authentication.rawValue
            let field = field == .user && isRejected ? .refusedBy : field
            let found = values[field] ?? ""
            guard field.hasPaths else {
                return Condition(field: field, isNegated: false, value: found)
            }
            let paths = value.parts(between: "|").map { String($0.prefix { $0 != "=" }) }
            let named = found.parts(between: "\n").filter { line in
                paths.contains { line.fits(wildcard: $0 + "=*") }
            }
            let shown = named.isEmpty ? Array(paths.prefix(1)) : named
            return Condition(
                field: field, isNegated: named.isEmpty, value: shown.joined(separator: "\n"))
        }

        /// Splits the condition's value at `|`, and replaces each `${...}` with the current value
        /// from the cluster. A reference with `[*]` gives one pattern for each list item. The
        /// result is empty if a referenced object does not exist.
        func patterns(in view: any ClusterView) -> [String] {
            let list = FieldReference.references(in: [value]).first { $0.path.contains("[*]") }
            let items = list.map { view.value(of: $0)?.parts(between: " ") ?? [] } ?? [""]
            return items.flatMap { item in
                (try? LinePattern(value))?.filled { hole in
                    hole.reference.map { $0 == list ? item : view.value(of: $0) } ?? "*"
                }?.parts(between: "|") ?? []
            }
        }
    }

    private static let none = "none"

    /// Splits `text` at spaces, except within a reference such as `${pod/web .status.podIP}`.
    ///
    /// This uses no regular expression, because the expression would be compiled again for each
    /// goal.
    private static func words(of text: String) -> [String] {
        var words = [String]()
        var rest = text.drop(while: \.isWhitespace)
        while !rest.isEmpty {
            var end = rest.startIndex
            while end < rest.endIndex, !rest[end].isWhitespace {
                let brace = rest[end...].hasPrefix("${") ? rest[end...].firstIndex(of: "}") : nil
                end = rest.index(after: brace ?? end)
            }
            words.append(String(rest[..<end]))
            rest = rest[end...].drop(while: \.isWhitespace)
        }
        return words
    }

    /// Parses a pattern such as `request verb=list resource=pods`.
    ///
    /// - Throws: An error that names the invalid part of `text`.
    package init(parsing text: String) throws(LabError) {
        description = text
        let words = Self.words(of: text)
        guard let kind = words.first.flatMap(Kind.init) else {
            let kinds = Kind.allCases.map(\.rawValue).joined(separator: ", ")
            throw LabError("`did` must be followed by one of: \(kinds)")
        }
        self.kind = kind
        for word in words.dropFirst() {
            guard let (name, value) = word.splitOnce("="), !value.isEmpty,
                let field = Field(rawValue: name.droppingSuffix("!")), kind.fields.contains(field)
            else {
                let fields = kind.fields.map(\.rawValue).joined(separator: ", ")
                throw LabError("\(word) is not FIELD=VALUE; the fields of \(kind) are: \(fields)")
            }
            if let known = field.values, !value.parts(between: "|").allSatisfy(known.contains) {
                throw LabError("\(word): \(field.rawValue) is \(known.joined(separator: ", "))")
            }
            if kind == .change, field == .verb,
                value.parts(between: "|").contains(where: {
                    History.Write.Verb(rawValue: $0) == nil
                })
            {
                throw LabError("\(word): the verb of a change is created, updated, deleted")
            }
            if kind == .request || field == .kind {
                try RequestWords.check(value.parts(between: "|"), of: field.rawValue)
            }
            do { _ = try LinePattern(value) } catch { throw LabError("\(word): \(error)") }
            conditions.append(Condition(field: field, isNegated: name.hasSuffix("!"), value: value))
        }
    }

    /// Whether the pattern can be checked only on a simulated cluster. With a real cluster,
    /// Kubarium sees only the programs on the master host and their API requests.
    var needsSimulation: Bool {
        ![.request, .run].contains(kind)
            || conditions.contains {
                [.from, .pod, .container, .user, .refusedBy, .verified, .object, .server, .raft]
                    .contains($0.field)
            }
    }

    var demandsRunning: Bool {
        conditions.contains(Condition(field: .running, isNegated: false, value: "true"))
    }

    var namesProgram: Bool { conditions.contains { $0.field == .program && !$0.isNegated } }

    /// Whether the pattern describes only an API request's action, target and status, and not its
    /// client or transport.
    var isPlainRequest: Bool {
        kind == .request
            && conditions.allSatisfy {
                [.verb, .method, .resource, .namespace, .name, .object, .status].contains($0.field)
            }
    }

    /// Describes an effect that almost matched the pattern. Either just one field differed, or the
    /// effect failed only the pattern's `!=` conditions.
    struct NearMiss {
        let wanted: Condition
        let found: Condition

        /// Chooses which of two near misses to report. The newer one (`self`) wins, unless
        /// `earlier` matched all the simple conditions, such as `verb=list`, and `self` did not.
        func after(_ earlier: NearMiss?) -> NearMiss {
            func isClose(_ miss: NearMiss) -> Bool { miss.wanted.isNegated || miss.wanted.isCostly }
            return if let earlier, isClose(earlier), !isClose(self) { earlier } else { self }
        }
    }

    /// The result of matching the pattern against the effects of a command.
    struct Match {
        /// The indices of the matching effects in `CommandRecord.sequence`.
        var places: [Int] = []
        /// How the most similar non-matching effect differs from the pattern.
        var nearMiss: NearMiss?
    }

    /// Whether `text` matches `pattern`, in which `*` stands for any text and `\*` for the
    /// character `*`.
    private static func fits(_ text: String, pattern: String) -> Bool {
        guard pattern.hasPart(#"\*"#) else { return text.fits(wildcard: pattern) }
        let standIn = "\u{FFFF}"
        return text.replacing("*", with: standIn)
            .fits(wildcard: pattern.replacing(#"\*"#, with: standIn))
    }

    /// Matches the pattern against the effects in `record`, considering only the indices in
    /// `within`. References get their current values from `view`.
    func match(_ record: CommandRecord, within: Range<Int> = 0..<Int.max, in view: any ClusterView)
        -> Match
    {
        let namesDryRun = conditions.contains { $0.field == .dryRun }
        var filled: [Condition: [String]] = [:]
        func fits(_ condition: Condition, _ values: [Field: String]) -> Bool {
            let patterns = filled[condition] ?? condition.patterns(in: view)
            filled[condition] = patterns
            let value = values[condition.field] ?? ""
            let all =
                condition.field.isList ? value.parts(between: "\n", omittingEmpty: true) : [value]
            return !patterns.isEmpty
                && all.contains { text in patterns.contains { Self.fits(text, pattern: $0) } }
                    != condition.isNegated
        }
        var match = Match()
        for place in within.clamped(to: record.sequence.indices)
        where Kind(record.sequence[place].action) == kind {
            var values = Self.fields(of: record.sequence[place], in: record, view)
            var wrong = conditions.filter { !$0.isCostly && !fits($0, values) }
            if !namesDryRun, values[.dryRun] == "true", values[.refusedBy] == Self.none {
                wrong.append(Condition(field: .dryRun, isNegated: false, value: "false"))
            }
            if wrong.count < 2, conditions.contains(where: { $0.field == .sends }) {
                let body = values[.body] ?? ""
                // If a DELETE request has no body, the API server reads the deletion options from
                // the query.
                let sent =
                    body.isEmpty && values[.method] == "DELETE"
                    ? (values[.query] ?? "").parts(between: "&") : FieldList.sent(in: body)
                values[.sends] = sent.joined(separator: "\n")
            }
            if wrong.isEmpty {
                if conditions.contains(where: { $0.field == .output }) {
                    values[.output] = record.output(with: record.sequence[place])
                }
                if conditions.contains(where: { $0.field == .filtered }) {
                    values[.filtered] = record.filteredOutput(with: record.sequence[place])
                }
                // Skip conditions on the output of a client that runs outside the simulation,
                // because Kubarium cannot see that output.
                let unknown: [Field] =
                    record.sequence[place].isFromOutside ? [.output, .filtered] : []
                wrong = conditions.filter {
                    $0.isCostly && !unknown.contains($0.field) && !fits($0, values)
                }
            } else if values[.sends] == "",
                conditions.contains(where: { $0.field == .sends && !$0.isNegated })
            {
                // Skip a request without a body if the pattern requires a field in the body. Such a
                // request is too different to be reported as a near miss.
                continue
            }
            guard let first = wrong.first else {
                match.places.append(place)
                continue
            }
            if wrong.allSatisfy(\.isNegated)
                || wrong.allSatisfy({ $0.field == first.field }) && conditions.count > wrong.count
                    && !kind.subject.contains(first.field)
            {
                match.nearMiss = NearMiss(wanted: first, found: first.missed(in: values))
                    .after(match.nearMiss)
            }
        }
        return match
    }

    /// Whether the command in `record` had an effect that matches the pattern.
    package func isMet(by record: CommandRecord, in view: any ClusterView) -> Bool {
        !match(record, in: view).places.isEmpty
    }

    private static func fields(of effect: Effect, in record: CommandRecord, _ view: any ClusterView)
        -> [Field: String]
    {
        let own: [Field: String] =
            switch effect.action {
            case .request(let request):
                [
                    .user: request.user, .method: request.method, .path: request.path,
                    .verb: request.verb, .resource: request.resource,
                    .namespace: request.namespace, .name: request.name,
                    .status: String(request.status), .via: request.proxy ?? none,
                    .refusedBy: request.refusedBy?.rawValue ?? none,
                    .verified: String(request.isVerified), .dryRun: String(request.isDryRun),
                    .query: request.query, .body: request.body,
                    .arguments: effect.arguments.joined(separator: " "),
                    .object: request.objects.joined(separator: "\n"),
                    .server: request.servers.joined(separator: "\n"),
                ]
            case .http(let request): fields(of: request)
            case .etcd(let method, let key, let value, let endpoint, let outcome):
                [
                    // etcdctl sends a zero byte for an empty prefix. Show that byte as `\0`.
                    .method: method, .key: key == "\0" ? #"\0"# : key, .value: value,
                    .endpoint: endpoint,
                    .outcome: outcome.rawValue,
                ]
            case .connection(let to, let outcome): [.to: to, .outcome: outcome.rawValue]
            case .lookup(let name, let outcome): [.name: name, .outcome: outcome.rawValue]
            case .run(let run):
                [
                    .arguments: run.arguments.dropFirst().joined(separator: " "),
                    .outcome:
                        (run.isRefused
                        ? Effect.Outcome.refused
                        : record.failedRuns.contains(effect) ? .failed : .ok).rawValue,
                ]
            case .read(.file(let path)), .write(let path): [.path: path]
            case .read(.variable(let name, let value)): [.name: name, .value: value]
            case .change(.object(let id)):
                view.write(withID: id).map {
                    [
                        .verb: ($0.beginsDeletion ? .deleted : $0.verb).rawValue,
                        .kind: $0.subject.kind,
                        .namespace: $0.subject.namespace,
                        .name: $0.subject.name, .user: $0.user,
                        .sets: FieldList.set(by: $0).joined(separator: "\n"),
                    ]
                } ?? [:]
            case .change(.file), .change(.shell): [:]
            }
        return own.merging([
            .from: effect.host, .program: effect.program, .command: effect.subcommand,
            .pod: effect.container?.pod ?? none, .container: effect.container?.name ?? none,
            .running: String(record.isRunning(effect)),
            .raft: effect.circumstances.joined(separator: "\n"),
        ]) { $1 }
    }

    private static func fields(of request: Effect.WebRequest) -> [Field: String] {
        let (path, query) = URLQuery.split(request.target)
        return [
            .method: request.method, .scheme: request.isSecure ? "https" : "http",
            .host: request.host, .path: path,
            .query: query.map { "\($0.name)=\($0.value)" }.joined(separator: "&"),
            .header: request.headers.joined(separator: "\n"), .body: request.body,
            .status: String(request.status), .verified: String(request.isVerified),
            .server: request.servers.joined(separator: "\n"),
        ]
    }
}

extension History.Write {
    /// Whether this write sets `deletionTimestamp`. Deleting a running pod, or an object with
    /// finalizers, only sets that field. The object is removed later.
    fileprivate var beginsDeletion: Bool {
        (old as? Value)["metadata"]["deletionTimestamp"] == nil
            && (new as? Value)["metadata"]["deletionTimestamp"] != nil
    }
}

extension EffectPattern.Kind {
    fileprivate init?(_ action: Effect.Action) {
        switch action {
        case .request: self = .request
        case .http: self = .http
        case .etcd: self = .etcd
        case .connection: self = .connect
        case .lookup: self = .lookup
        case .run: self = .run
        case .read(.file): self = .read
        case .write: self = .write
        case .read(.variable): self = .variable
        case .change(.object): self = .change
        case .change(.file), .change(.shell): return nil
        }
    }
}
