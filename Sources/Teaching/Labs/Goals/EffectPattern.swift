import Encoding
package import Session
package import Simulation
import Transcript

/// Describes effects that a learner is to cause, whatever command causes them.
///
/// ```
/// request verb=list resource=pods from=curl verified=true status=200
/// connect to=${service/web .spec.clusterIP}:80 outcome=timed-out|refused
/// ```
/// A value may have `*` for any text, `|` between alternatives, and references. `!=` excludes values.
/// A dry run that succeeds fits only a pattern that names `dry-run`.
package struct EffectPattern: Hashable, Sendable, CustomStringConvertible {
    package let description: String
    private let kind: Kind
    private var conditions: [Condition] = []

    private enum Kind: String, CaseIterable {
        case request, etcd, connect, lookup, run

        var fields: [Field] {
            let own: [Field] =
                switch self {
                case .request:
                    [
                        .user, .method, .path, .verb, .resource, .namespace, .name, .status,
                        .refusedBy, .via, .verified, .dryRun,
                    ]
                case .etcd: [.method, .key, .endpoint, .outcome]
                case .connect: [.to, .outcome]
                case .lookup: [.name, .outcome]
                case .run: [.arguments]
                }
            return own + [.from, .program]
        }
    }

    private enum Field: String {
        case from, program, user, method, path, verb, resource, namespace, name, status, via
        case verified, key, endpoint, outcome, to, arguments
        case refusedBy = "refused-by"
        case dryRun = "dry-run"

        /// All that the field can be; nil if it is free.
        var values: [String]? {
            switch self {
            case .outcome: Effect.Outcome.allCases.map(\.rawValue)
            case .refusedBy: Effect.Station.allCases.map(\.rawValue) + [EffectPattern.none]
            case .verified, .dryRun: ["true", "false"]
            default: nil
            }
        }
    }

    private struct Condition: Hashable {
        let field: Field
        let isNegated: Bool
        let value: String

        var hasReference: Bool { value.contains("${") }
    }

    private static let none = "none"

    /// **Throws** a sentence that names the word that is wrong.
    package init(parsing text: String) throws(LabError) {
        description = text
        let words = text.matches(of: /(?:\$\{[^}]*\}|\S)+/).map { String($0.output) }
        guard let kind = words.first.flatMap(Kind.init) else {
            let kinds = Kind.allCases.map(\.rawValue).joined(separator: ", ")
            throw LabError("`did` must be followed by one of: \(kinds)")
        }
        self.kind = kind
        for word in words.dropFirst() {
            guard let parts = word.wholeMatch(of: /([a-z-]+)(!?)=(.+)/),
                let field = Field(rawValue: String(parts.1)), kind.fields.contains(field)
            else {
                let fields = kind.fields.map(\.rawValue).joined(separator: ", ")
                throw LabError("\(word) is not FIELD=VALUE; the fields of \(kind) are: \(fields)")
            }
            let value = String(parts.3)
            if let known = field.values, !value.parts(between: "|").allSatisfy(known.contains) {
                throw LabError("\(word): \(field.rawValue) is \(known.joined(separator: ", "))")
            }
            if kind == .request {
                try RequestWords.check(value.parts(between: "|"), of: field.rawValue)
            }
            do { _ = try LinePattern(value) } catch { throw LabError("\(word): \(error)") }
            conditions.append(Condition(field: field, isNegated: !parts.2.isEmpty, value: value))
        }
    }

    /// Whether only a simulated cluster reports such effects. Of a real one, the session knows just the master's
    /// own programs, and what they have sent.
    var needsSimulation: Bool {
        ![.request, .run].contains(kind)
            || conditions.contains { [.from, .user, .refusedBy, .verified].contains($0.field) }
    }

    /// Whether one of `effects` fits. References take the values that `view` has now.
    package func isMet(by effects: [Effect], in view: any ClusterView) -> Bool {
        var fitting = effects.map(Self.fields).filter { $0.kind == kind }.map(\.values)
        if !conditions.contains(where: { $0.field == .dryRun }) {
            fitting.removeAll { $0[.dryRun] == "true" && $0[.refusedBy] == Self.none }
        }
        // The cluster is asked only if an effect fits in all else.
        for condition in conditions.filter({ !$0.hasReference }) + conditions.filter(\.hasReference)
        {
            guard !fitting.isEmpty,
                let wanted = (try? LinePattern(condition.value))?.filled(with: { hole in
                    hole.reference.map { view.value(of: $0) } ?? "*"
                })
            else { return false }
            let patterns = wanted.parts(between: "|")
            fitting.removeAll { values in
                patterns.contains { Self.fits(values[condition.field] ?? "", $0) }
                    == condition.isNegated
            }
        }
        return !fitting.isEmpty
    }

    private static func fields(of effect: Effect) -> (kind: Kind?, values: [Field: String]) {
        let own: (kind: Kind?, values: [Field: String]) =
            switch effect.action {
            case .request(let request):
                (
                    .request,
                    [
                        .user: request.user, .method: request.method, .path: request.path,
                        .verb: request.verb, .resource: request.resource,
                        .namespace: request.namespace, .name: request.name,
                        .status: String(request.status), .via: request.proxy ?? none,
                        .refusedBy: request.refusedBy?.rawValue ?? none,
                        .verified: String(request.isVerified), .dryRun: String(request.isDryRun),
                    ]
                )
            case .etcd(let method, let key, let endpoint, let outcome):
                (
                    .etcd,
                    [.method: method, .key: key, .endpoint: endpoint, .outcome: outcome.rawValue]
                )
            case .connection(let to, let outcome):
                (.connect, [.to: to, .outcome: outcome.rawValue])
            case .lookup(let name, let outcome):
                (.lookup, [.name: name, .outcome: outcome.rawValue])
            case .run(let run):
                (.run, [.arguments: run.arguments.dropFirst().joined(separator: " ")])
            case .change: (nil, [:])
            }
        return (
            own.kind, own.values.merging([.from: effect.host, .program: effect.program]) { $1 }
        )
    }

    /// Whether `text` is `pattern`, in which `*` stands for any text.
    private static func fits(_ text: String, _ pattern: String) -> Bool {
        let pieces = pattern.parts(between: "*")
        guard pieces.count > 1, let first = pieces.first, let last = pieces.last else {
            return text == pattern
        }
        guard text.hasPrefix(first) else { return false }
        var rest = text.dropFirst(first.count)
        for piece in pieces.dropFirst().dropLast() where !piece.isEmpty {
            guard let found = rest.firstRange(of: piece) else { return false }
            rest = rest[found.upperBound...]
        }
        return rest.hasSuffix(last)
    }
}
