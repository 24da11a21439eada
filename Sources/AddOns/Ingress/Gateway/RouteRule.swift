import Simulation
import Userland
import API
import Encoding
import PodNetwork

/// One rule of an HTTPRoute: which requests it matches, and how they are handled.
///
/// Source: the Gateway API's specification of `HTTPRouteRule`.
struct RouteRule: Sendable {
    /// The conditions of one entry of `matches`.
    struct Match: Sendable {
        let path: PathMatch
        private let method: String?
        private let headers: [Test]
        private let parameters: [Test]

        init(_ match: Value) throws(Objection) {
            let text = match["path"]["value"].string ?? "/"
            path =
                switch match["path"]["type"].string {
                case "Exact": PathMatch(text, .exact)
                case "RegularExpression": PathMatch(text, .pattern(try RouteRule.pattern(text)))
                default: PathMatch(text, .elements)
                }
            method = match["method"].string
            headers = try match.list("headers").map(Test.init)
            parameters = try match.list("queryParams").map(Test.init)
        }

        func takes(_ request: HTTPRequest) -> Bool {
            let query = URLQuery.parse(String(request.target.drop { $0 != "?" }.dropFirst()))
            return path.matches(request.path) && method ?? request.method == request.method
                && headers.allSatisfy { $0.accepts(request.headers[$0.name]) }
                && parameters.allSatisfy { test in
                    test.accepts(query.first { $0.0 == test.name }?.1)
                }
        }

        /// If several entries match a request, the one with the highest rank is used.
        var rank: [Int] { [path.rank, method == nil ? 0 : 1, headers.count, parameters.count] }
    }

    /// A header or a query parameter that a request must have.
    private struct Test: Sendable {
        let name: String
        private let value: String
        private let pattern: LinearPattern?

        init(_ entry: Value) throws(Objection) {
            name = entry.text("name")
            value = entry.text("value")
            pattern = entry["type"] == "RegularExpression" ? try RouteRule.pattern(value) : nil
        }

        func accepts(_ found: String?) -> Bool {
            found.map { pattern?.matches($0) ?? ($0 == value) } ?? false
        }
    }

    /// One entry of `backendRefs`.
    struct Target: Sendable {
        /// Nil if the reference is invalid. Requests for this target then get status 500.
        let backend: Backend?
        let weight: Int
        let filters: [RouteFilter]
    }

    let matches: [Match]
    let filters: [RouteFilter]
    let targets: [Target]
    let timeout: Duration?

    /// `resolve` returns the backend that a reference names, or nil if the reference is invalid.
    init(_ rule: Value, resolve: (Value) -> Backend?) throws(Objection) {
        let listed = rule.list("matches")
        matches = try (listed.isEmpty ? [[:]] : listed).map(Match.init)
        func filters(of owner: Value) throws(Objection) -> [RouteFilter] {
            try owner.list("filters").map { filter throws(Objection) in
                try RouteFilter(filter, resolve: resolve)
            }
        }
        self.filters = try filters(of: rule)
        targets = try rule.list("backendRefs").map { reference throws(Objection) in
            Target(
                backend: resolve(reference), weight: reference["weight"].int ?? 1,
                filters: try filters(of: reference))
        }
        timeout = ["request", "backendRequest"].compactMap {
            rule["timeouts"][$0].string.flatMap(GoDuration.parse)
        }.filter { $0 > .zero }.min()
    }

    var backends: [Backend] {
        targets.compactMap(\.backend)
            + (filters + targets.flatMap(\.filters)).compactMap(\.mirror?.backend)
    }

    /// Chooses the target for one request. `draw(n)` returns a random number below n.
    func target(_ draw: (Int) -> Int) -> Target? {
        let total = targets.reduce(0) { $0 + $1.weight }
        guard total > 0 else { return nil }
        var rest = draw(total)
        return targets.first { target in
            rest -= target.weight
            return rest < 0
        }
    }

    private static func pattern(_ text: String) throws(Objection) -> LinearPattern {
        do { return try LinearPattern("^(?:\(text))$") } catch {
            throw Objection("UnsupportedValue", error.description)
        }
    }
}
