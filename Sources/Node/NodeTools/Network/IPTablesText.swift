import Encoding
import PodNetwork
import Simulation
import Userland

/// A table in the notations of `iptables-save` and `iptables -L -n`.
///
/// Differs: iptables counts no packets, and always prints addresses and ports as numbers.
struct IPTablesText {
    let table: RuleTable

    /// The built-in chains, followed by the other chains sorted by name.
    var chains: [String] {
        let builtIn = table.bases.map(\.chain)
        return builtIn + table.chainNames.filter { !builtIn.contains($0) }.sorted()
    }

    /// `ACCEPT` or `DROP`; nil for a chain that is not built in.
    func policy(of chain: String) -> String? {
        table.bases.first { $0.chain == chain }.map { $0.dropsByDefault ? "DROP" : "ACCEPT" }
    }

    func references(to chain: String) -> Int {
        table.chains.values.reduce(0) { $0 + $1.rules.count { $0.action == .jump(chain) } }
    }

    // MARK: - iptables-save

    /// The chains and rules in `iptables-save` format, without the table's first and last lines.
    var saved: [String] {
        chains.map { ":\($0) \(policy(of: $0) ?? "-") [0:0]" } + chains.flatMap(appendLines)
    }

    /// The `-A` commands that make the rules of `chain`.
    func appendLines(_ chain: String) -> [String] {
        table[chain].map { "-A \(chain) " + Self.specification($0) }
    }

    static func specification(_ rule: Rule) -> String {
        let target = target(rule.action)
        return (rule.matches.map(option) + ["-j", target.name, target.option]).filter {
            !$0.isEmpty
        }.joined(separator: " ")
    }

    private static func option(_ match: Rule.Match) -> String {
        switch match {
        case .not(let inner):
            var words = option(inner).split(separator: " ")
            words.insert("!", at: words[0] == "-m" ? 2 : 0)
            return words.joined(separator: " ")
        case .source(let block): return "-s \(block)"
        case .destination(let block): return "-d \(block)"
        case .transport(let transport): return "-p \(transport.name)"
        case .port(let transport, let port):
            return "-m \(transport.name)" + (port.map { " --dport \($0)" } ?? "")
        case .localSource: return "-m addrtype --src-type LOCAL"
        case .localDestination: return "-m addrtype --dst-type LOCAL"
        case .random(let fraction):
            return "-m statistic --mode random --probability \(probability(fraction))"
        case .mark(let bits): return "-m mark --mark \(hex(bits))/\(hex(bits))"
        case .state(let states): return "-m conntrack --ctstate " + states.joined(separator: ",")
        case .member(let key, let set):
            return "-m set --match-set \(set) " + (key == .addressAndPort ? "dst,dst" : "dst")
        case .recent(let list, let seconds):
            return "-m recent --rcheck --seconds \(seconds) --reap --name \(list) \(bySource)"
        case .remember(let list): return "-m recent --set --name \(list) \(bySource)"
        case .comment(let text): return "-m comment --comment " + GoText.quoted(text)
        case .accounting(let name): return "-m nfacct --nfacct-name  \(name)"
        }
    }

    /// Returns the target's name, its option, and that option as `iptables -L` shows it.
    private static func target(_ action: Rule.Action) -> (
        name: String, option: String, listed: String
    ) {
        switch action {
        case .accept: ("ACCEPT", "", "")
        case .drop: ("DROP", "", "")
        case .return: ("RETURN", "", "")
        case .reject:
            ("REJECT", "--reject-with icmp-port-unreachable", "reject-with icmp-port-unreachable")
        case .jump(let chain), .goto(let chain): (chain, "", "")
        case .setMark(let bits):
            ("MARK", "--set-xmark \(hex(bits))/\(hex(bits))", "MARK or \(hex(bits))")
        case .toggleMark(let bits):
            ("MARK", "--set-xmark \(hex(bits))/0x0", "MARK xor \(hex(bits))")
        case .dnat(let endpoint): ("DNAT", "--to-destination \(endpoint)", "to:\(endpoint)")
        case .redirect(let port): ("REDIRECT", "--to-ports \(port)", "redir ports \(port)")
        case .masquerade(let isRandom):
            ("MASQUERADE", isRandom ? "--random-fully" : "", isRandom ? "random-fully" : "")
        case .gotoRandom, .lookUp: preconditionFailure("only tables of nftables have maps")
        }
    }

    // MARK: - iptables -L

    func listing(_ chain: String, isNumbered: Bool) -> [String] {
        let note = policy(of: chain).map { "policy \($0)" } ?? "\(references(to: chain)) references"
        let rows =
            ["target     prot opt source               destination"] + table[chain].map(Self.row)
        return ["Chain \(chain) (\(note))"]
            + rows.enumerated().map { number, row in
                isNumbered ? (number == 0 ? "num" : String(number)).leftAligned(5) + row : row
            }
    }

    private static func row(_ rule: Rule) -> String {
        var transport = "0"
        var source = " 0.0.0.0/0"
        var destination = " 0.0.0.0/0"
        var rest = [String]()
        for match in rule.matches {
            switch match {
            case .transport(let own): transport = own == .tcp ? "6" : "17"
            case .source(let block): source = " " + block.shortDescription
            case .not(.source(let block)): source = "!" + block.shortDescription
            case .destination(let block): destination = " " + block.shortDescription
            case .not(.destination(let block)): destination = "!" + block.shortDescription
            case .comment(let text): rest.append("/* \(text) */")
            case .port(let own, let port): rest.append(own.name + (port.map { " dpt:\($0)" } ?? ""))
            case .localSource: rest.append("ADDRTYPE match src-type LOCAL")
            case .localDestination: rest.append("ADDRTYPE match dst-type LOCAL")
            default:
                rest += option(match).split(separator: " ").dropFirst().map {
                    String($0.drop { $0 == "-" })
                }
            }
        }
        let target = target(rule.action)
        return "\(target.name.leftAligned(9))  \(transport.leftAligned(4)) -- "
            + source.leftAligned(21) + destination.leftAligned(22)
            + (rest + [target.listed]).filter { !$0.isEmpty }.joined(separator: " ")
    }

    private static let bySource = "--mask 255.255.255.255 --rsource"

    private static func hex(_ bits: UInt32) -> String { "0x" + String(bits, radix: 16) }

    /// Formats a probability with eleven digits, enough to show the kernel's rounding: 1/3 is 0.33333333349.
    private static func probability(_ fraction: Int) -> String {
        let digits = Int((Double(fraction) / Double(1 << 31) * 1e11).rounded())
        return "\(digits / 100_000_000_000)." + padded(digits % 100_000_000_000, 11)
    }
}
