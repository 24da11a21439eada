import Simulation

/// The keys and settings of a Redis server.
///
/// A pure value: the caller sets the time, and each command returns one reply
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
    }

    var now: SimulatedInstant
    var settings = RedisSettings()
    private var entries: [String: Entry] = [:] { didSet { writes += 1 } }
    /// Grows with each change of a key.
    private(set) var writes = 0

    init(now: SimulatedInstant) { self.now = now }

    /// Keys whose time is over are not there any more.
    subscript(key: String) -> Entry? {
        get {
            guard let entry = entries[key], entry.end.map({ $0 > now }) ?? true else { return nil }
            return entry
        }
        set { entries[key] = newValue }
    }

    /// Sorted.
    var keys: [String] { entries.keys.filter { self[$0] != nil }.sorted() }

    mutating func removeAll() { entries = [:] }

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
    ]

    subscript(name: String) -> String { values[name] ?? "" }

    /// Sets one that is known; false for others.
    mutating func set(_ name: String, _ value: String) -> Bool {
        let name = name.replacing("slave", with: "replica")
        guard values[name] != nil else { return false }
        values[name] = name == "maxmemory" ? Self.bytes(value) : value
        return true
    }

    /// Reads a configuration file; gives the number and the text of the first line that sets
    /// nothing known.
    mutating func read(_ file: [UInt8]) -> (number: Int, line: String)? {
        for (index, line) in file.lines.enumerated() {
            let words = (try? XargsProgram.words(Array(line))) ?? []
            guard let name = words.first, !name.hasPrefix("#") else { continue }
            if !set(name.lowercased(), words.dropFirst().joined(separator: " ")) {
                return (index + 1, text(line))
            }
        }
        return nil
    }

    /// `2mb` is 2097152, `2m` is 2000000.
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
