import Encoding

extension Connections {
    /// Parses the format that `description` writes. Returns nil for any other text.
    init?(parsing text: String) {
        guard let match = text.wholeMatch(of: /(.+) (can|cannot) reach (.+) on (.+)/),
            let sources = Self.items(of: match.1, Peer.init(parsing:)),
            let targets = Self.items(of: match.3, Peer.init(parsing:)),
            let ports = Self.items(of: match.4, Port.init(parsing:))
        else { return nil }
        self.init(from: sources, to: targets, on: ports, areAllowed: match.2 == "can")
    }

    /// The items of a list with commas; nil if one of them is not valid.
    private static func items<Item>(of list: Substring, _ parse: (String) -> Item?) -> [Item]? {
        let texts = String(list).parts(between: ", ")
        let items = texts.compactMap(parse)
        return items.count == texts.count ? items : nil
    }
}

extension Connections.Port {
    fileprivate init?(parsing text: String) {
        let (digits, protocolName) = text.splitOnce("/") ?? (text, "TCP")
        guard let number = Int(digits) else { return nil }
        self.init(number, protocolName: protocolName)
    }
}

extension Connections.Workload {
    fileprivate init?(parsing text: String) {
        guard let match = text.wholeMatch(of: /(\w+)\/(\S+)(?: in (\S+))?/),
            Self.kinds.contains(String(match.1))
        else { return nil }
        self.init(
            kind: String(match.1), name: String(match.2), namespace: String(match.3 ?? "default"))
    }
}

extension Connections.Peer {
    fileprivate init?(parsing text: String) {
        if let address = IPv4Address(text) {
            self = .address(address)
        } else if let workload = Connections.Workload(parsing: text) {
            self = .workload(workload)
        } else if let match = text.wholeMatch(of: /foreign copy of (.+)/),
            let workload = Connections.Workload(parsing: String(match.1))
        {
            self = .foreignCopy(of: workload)
        } else if let match = text.wholeMatch(of: /new pod(?: with (\S+))?(?: in (.+))?/),
            let labels = Self.labels(in: match.1), let home = Self.home(match.2 ?? "default")
        {
            self = .newPod(labels: labels, in: home)
        } else {
            return nil
        }
    }

    private static func home(_ text: Substring) -> Connections.Home? {
        guard let match = text.wholeMatch(of: /new namespace(?: with (\S+))?/) else {
            return text.contains(" ") ? nil : .namespace(String(text))
        }
        return labels(in: match.1).map { .newNamespace(labels: $0) }
    }

    private static func labels(in text: Substring?) -> [String: String]? {
        var labels: [String: String] = [:]
        for pair in text?.split(separator: ",") ?? [] {
            guard let (key, value) = String(pair).splitOnce("=") else { return nil }
            labels[key] = value
        }
        return labels
    }
}
