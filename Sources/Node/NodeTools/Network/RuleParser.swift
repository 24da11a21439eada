import Encoding
import PodNetwork
import Userland

/// Reads a rule from the options of `iptables`: `-d 10.96.0.7 -p tcp --dport 80 -j DROP`.
enum RuleParser {
    /// - Throws: If an option is not supported, or if `table` does not have the target.
    static func rule(_ arguments: [String], in table: RuleTable) throws -> Rule {
        var words = arguments[...]
        var matches = [Rule.Match]()
        var options = [String: String]()
        while var word = words.popFirst() {
            let isNegated = word == "!"
            if isNegated { word = words.popFirst() ?? "" }
            guard let value = words.popFirst() else {
                throw AppletFailure("option \"\(word)\" requires an argument", status: 2)
            }
            if [
                "-m", "--mode", "--reject-with", "-j", "--jump", "--to", "--to-destination",
                "--to-port", "--to-ports",
            ].contains(word) {
                options[word.hasPrefix("--to") ? "--to" : word == "--jump" ? "-j" : word] = value
                continue
            }
            guard let match = try match(word, value, after: matches) else {
                throw AppletFailure("invalid value \"\(value)\" for \(word)", status: 2)
            }
            matches.append(isNegated ? .not(match) : match)
        }
        return Rule(
            matches.sorted { rank($0) < rank($1) },
            try action(options["-j"] ?? "", to: options["--to"] ?? "", table))
    }

    private static func match(_ option: String, _ value: String, after others: [Rule.Match]) throws
        -> Rule.Match?
    {
        switch option {
        case "-s", "--source": return InterfaceAddress(value).map { .source($0.network) }
        case "-d", "--destination": return InterfaceAddress(value).map { .destination($0.network) }
        case "-p", "--protocol":
            guard let transport = PacketRules.Transport(rawValue: value.uppercased()) else {
                throw AppletFailure.unsupported("the protocol \(value)")
            }
            return .transport(transport)
        case "--dport", "--destination-port":
            for case .transport(let transport) in others {
                return UInt16(value).map { .port(transport, Int($0)) }
            }
            throw AppletFailure("\(option) needs -p tcp or -p udp before it", status: 2)
        case "--comment": return .comment(value)
        case "--ctstate", "--state": return .state(value.split(separator: ",").map(String.init))
        case "--src-type": return value == "LOCAL" ? .localSource : nil
        case "--dst-type": return value == "LOCAL" ? .localDestination : nil
        case "--probability":
            return Double(value).flatMap {
                (0...1).contains($0)
                    ? .random(fraction: Int(($0 * Double(1 << 31)).rounded())) : nil
            }
        default: throw AppletFailure.unsupported("the option \(option)")
        }
    }

    private static func action(_ target: String, to address: String, _ table: RuleTable) throws
        -> Rule.Action
    {
        let simple: [String: Rule.Action] = [
            "ACCEPT": .accept, "DROP": .drop, "REJECT": .reject, "RETURN": .return,
            "MASQUERADE": .masquerade(randomPort: false),
        ]
        if let action = simple[target] { return action }
        if target == "DNAT", let endpoint = Endpoint(address) { return .dnat(endpoint) }
        if target == "REDIRECT", let port = UInt16(address) { return .redirect(port: Int(port)) }
        guard table.chains[target] != nil else {
            throw AppletFailure("No chain/target/match by that name.", showsUsage: true)
        }
        return .jump(target)
    }

    /// The sort key of a match. iptables prints the source, destination and protocol first, in that order.
    private static func rank(_ match: Rule.Match) -> Int {
        switch match {
        case .not(let inner): rank(inner)
        case .source: 0
        case .destination: 1
        case .transport: 2
        default: 3
        }
    }
}

extension Endpoint {
    /// Parses an address and a port, such as `10.96.0.1:443`.
    init?(_ text: String) {
        let parts = text.split(separator: ":")
        guard parts.count == 2, let address = IPv4Address(String(parts[0])),
            let port = UInt16(parts[1])
        else { return nil }
        self.init(address, Int(port))
    }
}
