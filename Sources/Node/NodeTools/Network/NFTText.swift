import Encoding
import PodNetwork
import Simulation

/// A table in the notation of `nft list`.
///
/// Differs: `nft` does not list the tables of iptables or the members of affinity sets, and a rule's
/// handle is its position in its chain.
struct NFTText {
    let table: RuleTable
    var showsHandles = false

    /// A set, a map or a chain.
    struct Block {
        let kind: String
        let name: String
        let body: [String]
    }

    var blocks: [Block] {
        table.sets.map(block) + affinitySets + table.chainNames.map(block(ofChain:))
    }

    /// Formats the table `name` with all its blocks, or with just the block `only`.
    func lines(name: String, only: Block? = nil) -> [String] {
        let parts = (only.map { [$0] } ?? blocks).map {
            ["\t\($0.kind) \($0.name) {"] + $0.body.map { "\t\t" + $0 } + ["\t}"]
        }
        let comment = only == nil ? Self.comment(table.comment).map { "\t" + $0 } : []
        return ["table ip \(name) {"] + comment + parts.joined(separator: [""]) + ["}"]
    }

    private func block(_ set: RuleTable.ElementSet) -> Block {
        let elements = set.elements.sorted {
            Self.order($0.key).lexicographicallyPrecedes(Self.order($1.key))
        }.map { key, element in
            ([key] + Self.comment(element.comment)
                + (element.action.map { [":", Self.text($0)] } ?? [])).joined(separator: " ")
        }
        let perLine = set.isMap ? 1 : 2
        let rows = stride(from: 0, to: elements.count, by: perLine).map { start in
            (start == 0 ? "elements = { " : "\t     ")
                + elements[start...].prefix(perLine).joined(separator: ", ")
                + (start + perLine < elements.count ? "," : " }")
        }
        let type = "type " + Self.names(set.key).type + (set.isMap ? " : verdict" : "")
        return Block(
            kind: set.isMap ? "map" : "set", name: set.name,
            body: [type] + Self.comment(set.comment) + rows)
    }

    /// The sort key of an element. nft compares the last part of a key first.
    private static func order(_ key: String) -> [Int] {
        key.split(separator: " ").reversed().map {
            Int($0) ?? IPv4Address(String($0)).map { Int($0.bits) } ?? ($0 == "udp" ? 17 : 6)
        }
    }

    private var affinitySets: [Block] {
        var seen: Set<String> = []
        return table.chainNames.flatMap { table[$0] }.flatMap(\.matches).compactMap { match in
            guard case .recent(let list, let seconds) = match, seen.insert(list).inserted else {
                return nil
            }
            let timeout = [(seconds / 3600, "h"), (seconds / 60 % 60, "m"), (seconds % 60, "s")]
                .filter { $0.0 > 0 }.map { "\($0.0)\($0.1)" }
            return Block(
                kind: "set", name: list,
                body: [
                    "type ipv4_addr", "size 65535", "flags dynamic,timeout",
                    "timeout " + timeout.joined(),
                ])
        }
    }

    private func block(ofChain name: String) -> Block {
        var body =
            table.bases.filter { $0.chain == name }.map(Self.text)
            + Self.comment(table.chains[name]?.comment)
        for (index, rule) in table[name].enumerated() {
            var words = [String]()
            var comments = [String]()
            for match in rule.matches {
                switch match {
                case .remember: body.append(Self.text(match))
                case .comment: comments.append(Self.text(match))
                default: words.append(Self.text(match))
                }
            }
            body.append(
                (words + [Self.text(rule.action)] + comments
                    + (showsHandles ? ["# handle \(index + 1)"] : [])).joined(separator: " "))
        }
        return Block(kind: "chain", name: name, body: body)
    }

    private static func text(_ base: RuleTable.Base) -> String {
        let names =
            base.hook == .prerouting
            ? [-110: "dstnat - 10", -100: "dstnat"] : [0: "filter", 100: "srcnat"]
        return
            "type \(abs(base.priority) == 100 ? "nat" : "filter") hook \(base.hook) priority \(names[base.priority] ?? String(base.priority)); policy accept;"
    }

    private static func text(_ match: Rule.Match) -> String {
        switch match {
        case .source(let block): "ip saddr \(block.shortDescription)"
        case .not(.source(let block)): "ip saddr != \(block.shortDescription)"
        case .destination(let block): "ip daddr \(block.shortDescription)"
        case .transport(let transport): "meta l4proto \(transport.name)"
        case .localSource: "fib saddr type local"
        case .not(.mark(let bits)): "meta mark & \(hex(bits)) == \(hex(0))"
        case .state(let states): "ct state " + states.joined(separator: ",").lowercased()
        case .member(let key, let set): "\(names(key).expression) @\(set)"
        case .recent(let list, _): "ip saddr @\(list)"
        case .remember(let list): "update @\(list) { ip saddr }"
        case .comment(let text): "comment " + GoText.quoted(text)
        case .not, .port, .localDestination, .random, .mark, .accounting:
            preconditionFailure("only tables of iptables have this match")
        }
    }

    private static func text(_ action: Rule.Action) -> String {
        switch action {
        case .accept: "accept"
        case .drop: "drop"
        case .reject: "reject"
        case .return: "return"
        case .jump(let chain): "jump \(chain)"
        case .goto(let chain): "goto \(chain)"
        case .gotoRandom(let chains):
            "numgen random mod \(chains.count) vmap { "
                + chains.enumerated().map { "\($0.offset) : goto \($0.element)" }.joined(
                    separator: ", ") + " }"
        case .lookUp(let key, let map): "\(names(key).expression) vmap @\(map)"
        case .setMark(let bits): "meta mark set meta mark | \(hex(bits))"
        case .toggleMark(let bits): "meta mark set meta mark ^ \(hex(bits))"
        case .dnat(let endpoint): "dnat to \(endpoint)"
        case .redirect(let port): "redirect to :\(port)"
        case .masquerade(let isRandom): isRandom ? "masquerade fully-random" : "masquerade"
        }
    }

    private static func names(_ key: Rule.Key) -> (type: String, expression: String) {
        switch key {
        case .address: ("ipv4_addr", "ip daddr")
        case .port: ("inet_proto . inet_service", "meta l4proto . th dport")
        case .addressAndPort:
            ("ipv4_addr . inet_proto . inet_service", "ip daddr . meta l4proto . th dport")
        }
    }

    private static func hex(_ bits: UInt32) -> String { "0x" + Hex.text(bits, width: 8) }
    private static func comment(_ text: String?) -> [String] {
        text.map { ["comment " + GoText.quoted($0)] } ?? []
    }
}
