import API
import Simulation

/// Picks unusual field values at random, from one seed.
struct OddValues {
    private var generator: SeededGenerator

    init(seed: UInt64) { generator = SeededGenerator(seed: seed) }

    mutating func int(_ bound: Int) -> Int { .random(in: 0..<bound, using: &generator) }

    /// Returns true with a probability of 1 in `count`.
    mutating func once(in count: Int) -> Bool { int(count) == 0 }

    mutating func pick<Item>(_ items: [Item]) -> Item { items[int(items.count)] }

    /// Sets a member of `object` with a probability of 1 in `count`.
    mutating func sometimes(
        _ count: Int, _ object: inout Value, _ name: String, _ value: (inout Self) -> Value
    ) {
        if once(in: count) { object[name] = value(&self) }
    }

    // MARK: - Values

    static let largest = Int64(Int32.max)

    /// A length of time in seconds, at least `least`.
    mutating func seconds(from least: Int64 = 0) -> Value {
        .int(max(least, pick([0, 1, 2, 5, 30, 600, 86_400, Self.largest])))
    }

    /// A replica count that is usually small.
    mutating func replicas() -> Value {
        if once(in: 60) { return .int(pick([100, 1000, Self.largest])) }
        return .int(pick([0, 0, 1, 1, 2, 3, 5, 12]))
    }

    /// A count such as a history limit, a threshold or a weight.
    mutating func count(from least: Int64 = 0) -> Value {
        .int(max(least, pick([0, 1, 2, 10, Self.largest])))
    }

    /// A number or a percentage, as in `maxSurge` and `minAvailable`.
    mutating func share() -> Value {
        pick([0, 1, 2, .int(Self.largest), "0%", "1%", "50%", "100%"])
    }

    mutating func cpu() -> Value {
        pick([
            "0", "1n", "1m", "10m", "100m", "0.5", "2", "500", "9E", "1e18", "12345678901234567890",
        ])
    }

    mutating func bytes() -> Value {
        pick(["0", "1", "1m", "16Mi", "64Mi", "3Gi", "7Ei", "9223372036854775807", "1e20", "0.1"])
    }

    mutating func storage() -> Value { pick(["1", "1Mi", "10Gi", "8Ei", "1e19"]) }

    /// A time in RFC 3339 with microseconds, which every time field accepts.
    mutating func time() -> Value {
        pick([
            "0001-01-01T00:00:00.000000Z", "1600-01-01T00:00:05.000000Z",
            "1677-09-21T00:12:43.145224Z", "1969-12-31T23:59:59.999999Z",
            "2023-03-15T22:11:00.000000Z", "2023-03-15T22:11:00.000000+14:00",
            "2262-04-11T23:47:16.854775Z", "2400-02-29T12:00:00.000000Z",
            "9999-12-31T23:59:59.999999Z",
        ])
    }

    mutating func schedule() -> Value {
        pick([
            "* * * * *", "*/2 * * * *", "*/1 0-23 * * *", "0 12 30 2 *", "0 0 31 4,6 *", "@hourly",
            "@every 1s", "@every 2562047h", "59 23 31 12 6", "0 0 29 2 *",
            "5/9223372036854775807 * * * *",
        ])
    }

    /// Returns a node name, which may or may not exist in the cluster.
    mutating func node() -> Value {
        pick(["server4-master", "server5-node1", "server6-node2", "server5-node1", "nowhere"])
    }

    mutating func image() -> Value {
        pick([
            "busybox", "busybox", "nginx", "nginx:1.27", "registry.k8s.io/pause:3.10",
            "registry.example.com/missing:1", "nginx:no-such-tag",
        ])
    }

    mutating func command() -> Value? {
        pick([
            nil, ["sleep", "3600"], ["sleep", "3600"], ["sleep", "1"], ["true"], ["false"],
            ["sh", "-c", "exit 3"], ["sh", "-c", "trap '' TERM; sleep 3600"], ["no-such-program"],
            ["sh", "-c", "while true; do date; sleep 1; done"],
        ])
    }
}
