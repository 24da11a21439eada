import PodNetwork
import Userland

/// `nft`: lists the tables of nftables, and deletes tables or parts of them.
struct NFTProgram: Applet {
    static let usage = """
        [-a] COMMAND
          list tables | list ruleset | list table ip TABLE
          list chain|set|map ip TABLE NAME | flush chain|set|map ip TABLE NAME
          delete table ip TABLE | delete rule ip TABLE CHAIN handle NUMBER
          delete element ip TABLE MAP { KEY }
        """

    private static let notFound = AppletFailure("Error: No such file or directory")

    func main(_ call: Call) async throws -> Int32 {
        let options = try Options(call.arguments, "an", long: ["handle": "a"])
        var words = options.operands.joined(separator: " ").split { " {}".contains($0) }.map(
            String.init)[...]
        guard let verb = words.popFirst(), let object = words.popFirst() else {
            throw AppletFailure("", showsUsage: true)
        }
        let tables = call.rules.tables.nftables
        if verb == "list", object == "tables" || object == "ruleset" {
            for (name, table) in tables.sorted(by: { $0.key < $1.key }) {
                try await call.print(
                    object == "tables"
                        ? ["table ip \(name)"]
                        : NFTText(table: table, showsHandles: options.has("a")).lines(name: name))
            }
            return 0
        }
        guard ["list", "flush", "delete"].contains(verb), object != "ruleset" else {
            throw AppletFailure.unsupported("\(verb) \(object)")
        }
        if words.first == "ip" { words.removeFirst() }
        guard let name = words.popFirst(), let table = tables[name] else { throw Self.notFound }
        guard verb == "list" else {
            call.rules.tables.nftables[name] = try changed(table, by: "\(verb) \(object)", words)
            return 0
        }
        let text = NFTText(table: table, showsHandles: options.has("a"))
        let block = text.blocks.first { $0.kind == object && $0.name == words.first }
        guard block != nil || object == "table" else { throw Self.notFound }
        try await call.print(text.lines(name: name, only: block))
        return 0
    }

    private func changed(_ table: RuleTable, by command: String, _ words: ArraySlice<String>) throws
        -> RuleTable?
    {
        var table = table
        let name = words.first ?? ""
        let set = table.sets.firstIndex { $0.name == name }
        switch command {
        case "delete table": return nil
        case "flush chain":
            guard table.chains[name] != nil else { throw Self.notFound }
            table[name] = []
        case "flush set", "flush map":
            guard let set else { throw Self.notFound }
            table.sets[set].elements = [:]
        case "delete rule":
            guard let handle = Int(words.last ?? ""), handle > 0, handle <= table[name].count else {
                throw Self.notFound
            }
            table[name].remove(at: handle - 1)
        case "delete element":
            guard let set,
                table.sets[set].elements.removeValue(
                    forKey: words.dropFirst().joined(separator: " ")) != nil
            else { throw Self.notFound }
        default: throw AppletFailure.unsupported(command)
        }
        return table
    }
}
