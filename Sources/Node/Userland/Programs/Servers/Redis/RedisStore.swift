import Simulation

/// The keys and settings of a Redis server.
///
/// The store is a pure value: the caller sets the time, and each command returns one reply
/// (`RedisStore+Commands.swift`).
///
/// Differs: Redis values must be UTF-8 text.
struct RedisStore: Sendable {
    enum Content: Sendable, Hashable {
        case text(String)
        case list([String])
        case hash([String: String])
        case set(Set<String>)
    }

    struct Entry: Sendable, Hashable {
        var content: Content
        /// When the key expires.
        var end: SimulatedInstant?

        /// An estimate of the entry's memory use, in bytes.
        var size: Int {
            let texts =
                switch content {
                case .text(let text): [text]
                case .list(let items): items
                case .hash(let fields): Array(fields.keys) + fields.values
                case .set(let members): Array(members)
                }
            return texts.reduce(48) { $0 + $1.utf8.count + 8 }
        }
    }

    /// The memory use of an empty server, in bytes. Source: `used_memory` of Redis 7.0.
    private static let emptySize = 914_736

    var now: SimulatedInstant
    var settings = RedisSettings()
    private var entries: [String: Entry] = [:] { didSet { writes += 1 } }
    /// A counter that grows with each change of a key.
    private(set) var writes = 0
    /// The memory of all keys, in bytes.
    private(set) var dataSize = 0
    /// For each key, the sequence number of the last command that used it.
    private var lastUses: [String: Int] = [:]
    private var useCount = 0

    init(now: SimulatedInstant) { self.now = now }

    /// The entry of `key`; nil if it is missing or has expired.
    subscript(key: String) -> Entry? {
        get {
            guard let entry = entries[key], entry.end.map({ $0 > now }) ?? true else { return nil }
            return entry
        }
        set {
            dataSize += (newValue?.size ?? 0) - (entries[key]?.size ?? 0)
            entries[key] = newValue
            if newValue == nil { lastUses[key] = nil } else { noteUse(of: key) }
        }
    }

    /// The keys that have not expired, sorted.
    var keys: [String] { entries.keys.filter { self[$0] != nil }.sorted() }

    mutating func removeAll() {
        entries = [:]
        lastUses = [:]
        dataSize = 0
    }

    // MARK: - maxmemory

    mutating func noteUse(of key: String) {
        useCount += 1
        if entries[key] != nil { lastUses[key] = useCount }
    }

    /// The server's memory use in bytes.
    var usedMemory: Int { Self.emptySize + dataSize }

    var isOverLimit: Bool { Int(settings["maxmemory"]).map { $0 > 0 && usedMemory > $0 } ?? false }

    /// Evicts keys by `maxmemory-policy` until the data fits, and returns the evicted keys.
    ///
    /// Differs: Redis's policies `-lfu` and `-random` evict the least recently used key, as `-lru` does. Sizes are estimates.
    mutating func evict() -> [String] {
        guard isOverLimit else { return [] }
        for key in entries.keys.filter({ self[$0] == nil }) { self[key] = nil }
        let policy = settings["maxmemory-policy"]
        let candidates = keys.filter {
            policy.hasPrefix("allkeys") || policy.hasPrefix("volatile") && self[$0]?.end != nil
        }.sorted {
            policy == "volatile-ttl"
                ? self[$0]?.end ?? now < self[$1]?.end ?? now
                : lastUses[$0, default: 0] < lastUses[$1, default: 0]
        }
        var evicted: [String] = []
        for key in candidates where isOverLimit {
            self[key] = nil
            evicted.append(key)
        }
        return evicted
    }

    // MARK: - Saving

    /// The commands that recreate the current keys.
    ///
    /// Differs: a Redis dump is a list of commands; a real one has a binary format.
    var dump: [UInt8] {
        var commands: [[String]] = []
        for key in keys {
            guard let entry = self[key] else { continue }
            switch entry.content {
            case .text(let text): commands.append(["SET", key, text])
            case .list(let items): commands.append(["RPUSH", key] + items)
            case .hash(let fields): commands += fields.sorted(by: <).map { ["HSET", key, $0, $1] }
            case .set(let members): commands += members.sorted().map { ["SADD", key, $0] }
            }
            if let end = entry.end {
                commands.append(["EXPIRE", key, "\(now.duration(to: end).components.seconds + 1)"])
            }
        }
        return commands.flatMap { RedisValue.list($0.map(RedisValue.word)).encoded }
    }
}

/// The settings from `redis.conf` and `CONFIG SET`.
struct RedisSettings: Sendable {
    private(set) var values: [String: String] = [
        "appendonly": "no", "bind": "* -::*", "databases": "16", "dbfilename": "dump.rdb",
        "dir": "/data", "maxmemory": "0", "maxmemory-policy": "noeviction", "port": "6379",
        "requirepass": "", "save": "3600 1 300 100 60 10000", "timeout": "0", "replicaof": "",
        "masterauth": "", "protected-mode": "no", "loglevel": "notice", "appendfsync": "everysec",
        "daemonize": "no", "tcp-keepalive": "300", "replica-read-only": "yes",
        "min-replicas-to-write": "0", "stop-writes-on-bgsave-error": "yes",
    ]

    subscript(name: String) -> String { values[name] ?? "" }

    /// The rules of `save`. With `60 100`, a snapshot is due 60 seconds after the last one, if 100 keys have changed.
    var saveRules: [(seconds: Int, changes: Int)] {
        let numbers = self["save"].split(separator: " ").compactMap { Int32($0) }.map(Int.init)
        return stride(from: 0, to: numbers.count - 1, by: 2).map { (numbers[$0], numbers[$0 + 1]) }
    }

    /// Changes a setting. Returns false for an unknown name, or an invalid limit or policy.
    mutating func set(_ name: String, _ value: String) -> Bool {
        let name = name.replacing("slave", with: "replica")
        guard values[name] != nil else { return false }
        let value = name == "maxmemory" ? Self.bytes(value) : value
        if name == "maxmemory", Int(value) == nil { return false }
        if name == "maxmemory-policy", !Self.policies.contains(value) { return false }
        values[name] = value
        return true
    }

    private static let policies = [
        "noeviction", "allkeys-lru", "allkeys-lfu", "allkeys-random", "volatile-lru",
        "volatile-lfu",
        "volatile-random", "volatile-ttl",
    ]

    /// Reads a configuration file. Returns the number and the text of the first invalid line, if
    /// any.
    mutating func read(_ file: [UInt8]) -> (number: Int, line: String)? {
        var hasSaveLine = false
        for (index, line) in file.lines.enumerated() {
            let words = (try? XargsProgram.words(Array(line))) ?? []
            guard let name = words.first, !name.hasPrefix("#") else { continue }
            var value = words.dropFirst().joined(separator: " ")
            if name.lowercased() == "save" {
                // Each additional `save` line adds a rule.
                if hasSaveLine, !value.isEmpty { value = self["save"] + " " + value }
                hasSaveLine = true
            }
            if !set(name.lowercased(), value) { return (index + 1, text(line)) }
        }
        return nil
    }

    /// Converts a size to bytes: `2mb` is 2097152, and `2m` is 2000000.
    private static func bytes(_ size: String) -> String {
        let units = [
            ("kb", 1 << 10), ("mb", 1 << 20), ("gb", 1 << 30), ("k", 1000), ("m", 1_000_000),
            ("g", 1_000_000_000),
        ]
        for (unit, factor) in units where size.lowercased().hasSuffix(unit) {
            guard let number = Int32(size.dropLast(unit.count)) else { return size }
            return String(Int(number) * factor)
        }
        return size
    }
}
