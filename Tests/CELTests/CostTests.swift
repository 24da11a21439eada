import TestSupport
import Testing

@testable import CEL

/// The expected costs come from a real 1.36 API server. The server's error says by what factor a rule exceeds the
/// budget, so a rule that repeats an expression often enough reveals the expression's exact cost.
@Suite("costs of CEL expressions", .contained)
struct CostTests {
    private struct Sizes: SizedType {
        var sizeMax = 0.0
        var members: [String: Sizes] = [:]
        var items: [Sizes] = []
        var isMap = false

        func member(_ name: String) -> (any SizedType)? { members[name] }
        var item: (any SizedType)? { items.first }
    }

    /// Has two strings (400 and 4,000 bytes), 50 numbers, and a list and a map that each hold fifty 400-byte strings.
    private static let object: Sizes = {
        let text = Sizes(sizeMax: 400)
        return Sizes(members: [
            "i": Sizes(), "t": text, "u": Sizes(sizeMax: 4000),
            "m": Sizes(sizeMax: 50, items: [text]), "n": Sizes(sizeMax: 50, items: [Sizes()]),
            "o": Sizes(sizeMax: 50, items: [text], isMap: true),
        ])
    }()

    private func check(_ source: String, _ cost: Double) throws {
        let program = try Program(source, variables: ["self": .dyn])
        #expect(program.costEstimate(["self": Self.object]) == cost, "\(source)")
    }

    @Test(
        "operators have the cost that a real API server estimates",
        arguments: [
            ("true", 0), ("self.i > 0", 3), ("self.i == 1", 2), ("self.t == 'abc'", 3),
            ("self.t == self.u", 44), ("self.t + self.u == 'a'", 445),
            ("self.t + 'b' == self.u", 86),
            ("self.t < self.u", 44), ("self.m == self.m", 9), ("self.m + self.m == self.m", 12),
            ("self.t in self.m", 54), ("'a' in self.o", 3), ("self.m[0] == 'a'", 4),
            ("[1, 2, 3].size() > 0", 12), ("{'a': 1}.size() > 0", 32), ("has(self.t)", 1),
            ("self.t == 'a' || self.u == 'b'", 6),
            ("self.i == 5 ? self.t == 'a' : self.u == 'b'", 5),
            ("[self.t, self.u][0] == self.u", 417), ("dyn(self.t) == dyn(self.u)", 46),
            ("self.?t.orValue('a') == self.u", 405), ("type(self.i) == int", 4),
        ])
    func operators(_ source: String, _ cost: Double) throws { try check(source, cost) }

    @Test(
        "macros have the cost that a real API server estimates",
        arguments: [
            ("self.m.all(y, true)", 153), ("self.m.all(y, y == 'a')", 253),
            ("self.m.exists(y, true)", 203), ("self.m.exists_one(y, true)", 104),
            ("self.m.map(y, y).size() > 1", 665), ("self.m.map(y, true, y).size() > 1", 665),
            ("self.m.filter(y, true).size() > 1", 665), ("self.o.all(k, self.o[k] == 'a')", 403),
            ("self.o.all(k, v, v == self.u)", 2303),
            ("self.o.transformMap(k, v, v).size() > 1", 235),
            ("self.m.all(y, self.m.exists(z, z == y))", 115_303),
            ("self.m.filter(y, true).exists(z, z == self.u)", 1014),
            ("self.m.filter(y, true)[0] == self.u", 706), ("self.n.sortBy(z, z) == [1]", 5697),
            ("self.?t.optMap(z, true).hasValue()", 28),
        ])
    func macros(_ source: String, _ cost: Double) throws { try check(source, cost) }

    @Test(
        "functions have the cost that a real API server estimates",
        arguments: [
            ("self.t.contains(self.u)", 16_004), ("self.t.startsWith(self.u)", 404),
            ("self.t.matches('abcdefgh')", 84), ("self.t.find('abcdefgh') == 'a'", 85),
            ("self.t.lowerAscii() == self.u", 84), ("self.t.replace('a', 'bcd') + 'b' == 'c'", 204),
            ("self.t.replace('', 'bb') == self.u", 205), ("self.t.split(',').all(z, true)", 1283),
            ("self.t.split(',', 2).all(z, true)", 89), ("self.m.join(self.t) == 'a'", 3965),
            ("self.t.indexOf(self.u) > 0", 45), ("self.m.indexOf('a') > 0", 2053),
            ("self.n.isSorted()", 52), ("self.n.sum() == self.n.sum()", 105),
            ("self.m.sort() == ['a']", 5274), ("self.n.reverse() == [1]", 74),
            ("self.n.slice(0, 1) == [1]", 25), ("lists.range(5) == [1]", 27),
            ("sets.contains(self.m, self.m)", 2505), ("sets.equivalent(self.m, self.m)", 5005),
            ("ip(self.t) == ip(self.u)", 445), ("cidr(self.t).containsIP('1.2.3.4')", 47),
            ("quantity(self.t).isLessThan(quantity(self.u))", 445), ("isSemver(self.t)", 42),
            ("url(self.t).getHost() == self.u", 445), ("duration(self.t) > duration('1s')", 5),
            ("format.dns1123Label().validate(self.t).hasValue()", 1284),
            ("'%s'.format([self.t]) == self.u", 415), ("string(self.t) == self.u", 405),
        ])
    func functions(_ source: String, _ cost: Double) throws { try check(source, cost) }

    @Test("a number converted to a string has no known size, so the cost is unbounded")
    func unknown() throws { try check("string(self.i).contains('y')", .infinity) }
}
