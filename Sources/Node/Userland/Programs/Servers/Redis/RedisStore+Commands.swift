import Simulation

/// The commands of Redis that learners type: keys, strings, numbers, lists, hashes, sets, settings.
///
/// Differs: Redis has no commands for sorted sets, streams, transactions or scripts.
/// Source: "Redis commands", redis.io.
extension RedisStore {
    private struct Refusal: Error {
        var text: String

        static let syntax = Refusal(text: "ERR syntax error")
        static let number = Refusal(text: "ERR value is not an integer or out of range")
        static let kind = Refusal(
            text: "WRONGTYPE Operation against a key holding the wrong kind of value")
    }

    /// The number of arguments that each command takes.
    private static let arity: [String: ClosedRange<Int>] = [
        "PING": 0...1, "ECHO": 1...1, "SELECT": 1...1, "CONFIG": 2...3,
        "DBSIZE": 0...0, "FLUSHALL": 0...1, "FLUSHDB": 0...1,
        "GET": 1...1, "SET": 2...5, "SETEX": 3...3, "APPEND": 2...2, "STRLEN": 1...1,
        "INCR": 1...1, "DECR": 1...1, "INCRBY": 2...2, "DECRBY": 2...2,
        "DEL": 1...1000, "EXISTS": 1...1000, "TYPE": 1...1, "KEYS": 1...1, "EXPIRE": 2...2,
        "TTL": 1...1, "PERSIST": 1...1,
        "LPUSH": 2...1000, "RPUSH": 2...1000, "LPOP": 1...1, "RPOP": 1...1, "LLEN": 1...1,
        "LRANGE": 3...3, "HSET": 3...1001, "HGET": 2...2, "HDEL": 2...1000, "HGETALL": 1...1,
        "HLEN": 1...1, "SADD": 2...1000, "SREM": 2...1000, "SMEMBERS": 1...1, "SISMEMBER": 2...2,
        "SCARD": 1...1,
    ]

    /// The commands that are refused while memory use exceeds `maxmemory`.
    static let growing: Set = [
        "SET", "SETEX", "APPEND", "INCR", "DECR", "INCRBY", "DECRBY", "LPUSH", "RPUSH", "HSET",
        "SADD",
    ]

    /// Runs a client's command. `command` is the name followed by the arguments.
    mutating func answer(_ command: [String]) -> RedisValue {
        guard let name = command.first else { return .error("ERR empty command") }
        let words = Array(command.dropFirst())
        guard let count = Self.arity[name.uppercased()] else {
            if RedisCommandData.missing.contains(name.uppercased()[...]) {
                return .error("ERR the command '\(name)' is not supported by Kubarium")
            }
            let shown = words.map { "'\($0)' " }.joined()
            return .error("ERR unknown command '\(name)', with args beginning with: \(shown)")
        }
        guard count.contains(words.count) else {
            return .error("ERR wrong number of arguments for '\(name.lowercased())' command")
        }
        do throws(Refusal) {
            let name = name.uppercased()
            if let key = words.first { noteUse(of: key) }
            if let answer = aboutServer(name, words) { return answer }
            if let answer = try aboutKeys(name, words) { return answer }
            if let answer = try aboutTexts(name, words) { return answer }
            if name.hasPrefix("S") { return try aboutSets(name, words) }
            return try name.hasPrefix("H") ? aboutHashes(name, words) : aboutLists(name, words)
        } catch { return .error(error.text) }
    }

    private mutating func aboutServer(_ name: String, _ words: [String]) -> RedisValue? {
        switch name {
        case "PING": return words.first.map { .word($0) } ?? .status("PONG")
        case "ECHO": return .word(words[0])
        case "SELECT":
            return words[0] == "0"
                ? .ok : .error("ERR a database other than 0 is not supported by Kubarium")
        case "DBSIZE": return .integer(keys.count)
        case "FLUSHALL", "FLUSHDB":
            removeAll()
            return .ok

        case "CONFIG": return configure(words)
        default: return nil
        }
    }

    private mutating func configure(_ words: [String]) -> RedisValue {
        switch (words[0].uppercased(), words.count) {
        case ("GET", 2):
            let pattern = Glob(words[1].lowercased())
            let found = settings.values.sorted { $0.key < $1.key }.filter {
                pattern.matches($0.key)
            }
            return .list(found.flatMap { [.word($0.key), .word($0.value)] })
        case ("SET", 3):
            if settings.set(words[1].lowercased(), words[2]) { return .ok }
            return .error(
                "ERR CONFIG SET '\(words[1]) \(words[2])' is wrong or not supported by Kubarium")
        default: return .error("ERR unknown subcommand '\(words[0])'. Try CONFIG HELP.")
        }
    }

    // MARK: - Keys

    private mutating func aboutKeys(
        _ name: String, _ words: [String]
    ) throws(Refusal) -> RedisValue? {
        let key = words.first ?? ""
        switch name {
        case "DEL":
            let known = Set(words).filter { self[$0] != nil }
            for key in known { self[key] = nil }
            return .integer(known.count)
        case "EXISTS": return .integer(words.count { self[$0] != nil })
        case "KEYS":
            let pattern = Glob(key)
            return .list(keys.filter(pattern.matches).map { .word($0) })
        case "TYPE":
            switch self[key]?.content {
            case nil: return .status("none")
            case .text: return .status("string")
            case .list: return .status("list")
            case .hash: return .status("hash")
            case .set: return .status("set")
            }
        case "EXPIRE":
            guard self[key] != nil else { return .integer(0) }
            let end = now.advanced(by: .seconds(try Self.seconds(words[1])))
            self[key]?.end = end
            return .integer(1)
        case "TTL":
            guard let entry = self[key] else { return .integer(-2) }
            guard let end = entry.end else { return .integer(-1) }
            // Round the time to live, so that a client that sets it and immediately reads it back gets the same value.
            return .integer(Int((now.duration(to: end) + .milliseconds(500)).components.seconds))
        case "PERSIST":
            guard self[key]?.end != nil else { return .integer(0) }
            self[key]?.end = nil
            return .integer(1)
        default: return nil
        }
    }

    private static func seconds(_ text: String) throws(Refusal) -> Int {
        // Cap the time at a century. Any negative value means that the key has already expired.
        max(-1, min(try number(text), 3_155_760_000))
    }

    private static func number(_ text: String) throws(Refusal) -> Int {
        guard let number = Int(text) else { throw .number }
        return number
    }

    // MARK: - Texts and numbers

    private mutating func aboutTexts(
        _ name: String, _ words: [String]
    ) throws(Refusal) -> RedisValue? {
        let key = words.first ?? ""
        switch name {
        case "GET": return try text(at: key).map { .word($0) } ?? .nothing
        case "SET": return try set(key, words[1], options: Array(words.dropFirst(2)))
        case "SETEX": return try set(key, words[2], options: ["EX", words[1]])
        case "STRLEN": return .integer(try text(at: key)?.utf8.count ?? 0)
        case "APPEND":
            let whole = (try text(at: key) ?? "") + words[1]
            put(.text(whole), at: key)
            return .integer(whole.utf8.count)
        case "INCR": return try add(1, to: key)
        case "DECR": return try add(-1, to: key)
        case "INCRBY": return try add(try Self.number(words[1]), to: key)
        case "DECRBY": return try add(0 &- (try Self.number(words[1])), to: key)
        default: return nil
        }
    }

    private func text(at key: String) throws(Refusal) -> String? {
        switch self[key]?.content {
        case nil: return nil
        case .text(let text): return text
        case .list, .hash, .set: throw .kind
        }
    }

    /// Changes a value and keeps its time to live.
    private mutating func put(_ content: Content, at key: String) {
        self[key] = Entry(content: content, end: self[key]?.end)
    }

    /// Runs `SET`. `NX` requires a missing key, `XX` requires an existing key, and `EX` sets a time to live.
    private mutating func set(
        _ key: String, _ value: String, options: [String]
    ) throws(Refusal) -> RedisValue {
        var entry = Entry(content: .text(value))
        var rest = options[...]
        while let option = rest.popFirst()?.uppercased() {
            switch option {
            case "NX": if self[key] != nil { return .nothing }
            case "XX": if self[key] == nil { return .nothing }
            case "EX":
                guard let time = rest.popFirst() else { throw .syntax }
                entry.end = now.advanced(by: .seconds(try Self.seconds(time)))
            default: throw .syntax
            }
        }
        self[key] = entry
        return .ok
    }

    private mutating func add(_ difference: Int, to key: String) throws(Refusal) -> RedisValue {
        let (sum, isTooLarge) = try Self.number(try text(at: key) ?? "0")
            .addingReportingOverflow(difference)
        if isTooLarge { throw Refusal(text: "ERR increment or decrement would overflow") }
        put(.text("\(sum)"), at: key)
        return .integer(sum)
    }

    // MARK: - Sets, hashes and lists

    private mutating func aboutSets(_ name: String, _ words: [String]) throws(Refusal)
        -> RedisValue
    {
        guard case .set(var members) = self[words[0]]?.content ?? .set([]) else { throw .kind }
        let count = members.count
        switch name {
        case "SMEMBERS": return .list(members.sorted().map { .word($0) })
        case "SISMEMBER": return .integer(members.contains(words[1]) ? 1 : 0)
        case "SCARD": return .integer(count)
        case "SREM": members.subtract(words.dropFirst())
        default: members.formUnion(words.dropFirst())
        }
        if members.isEmpty { self[words[0]] = nil } else { put(.set(members), at: words[0]) }
        return .integer(abs(members.count - count))
    }

    private mutating func aboutHashes(_ name: String, _ words: [String]) throws(Refusal)
        -> RedisValue
    {
        guard case .hash(var fields) = self[words[0]]?.content ?? .hash([:]) else { throw .kind }
        let count = fields.count
        switch name {
        case "HGET": return fields[words[1]].map { .word($0) } ?? .nothing
        case "HGETALL": return .list(fields.sorted(by: <).flatMap { [.word($0), .word($1)] })
        case "HLEN": return .integer(count)
        case "HDEL": for field in words.dropFirst() { fields[field] = nil }
        default:
            guard words.count % 2 == 1 else { throw .syntax }
            for index in stride(from: 1, to: words.count, by: 2) {
                fields[words[index]] = words[index + 1]
            }
        }
        if fields.isEmpty { self[words[0]] = nil } else { put(.hash(fields), at: words[0]) }
        return .integer(abs(fields.count - count))
    }

    private mutating func aboutLists(
        _ name: String, _ words: [String]
    ) throws(Refusal) -> RedisValue {
        let key = words[0]
        var items: [String] = []
        switch self[key]?.content {
        case nil: break
        case .list(let known): items = known
        case .text, .hash, .set: throw .kind
        }
        switch name {
        case "LPUSH": items = words.dropFirst().reversed() + items
        case "RPUSH": items += words.dropFirst()
        case "LPOP", "RPOP":
            guard !items.isEmpty else { return .nothing }
            let item = name == "LPOP" ? items.removeFirst() : items.removeLast()
            if items.isEmpty { self[key] = nil } else { put(.list(items), at: key) }
            return .word(item)
        case "LRANGE":
            let places = try words.dropFirst().map { word throws(Refusal) in
                let place = try Self.number(word)
                return place < 0 ? max(place, -items.count) + items.count : place
            }
            let first = places[0]
            let last = min(places[1], items.count - 1)
            return .list(first > last ? [] : items[first...last].map { .word($0) })
        default: return .integer(items.count)
        }
        put(.list(items), at: key)
        return .integer(items.count)
    }
}
