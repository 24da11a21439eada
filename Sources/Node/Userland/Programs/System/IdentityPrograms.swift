import Encoding
import Machine
import PodNetwork
import Simulation

/// `hostname`.
struct HostnameProgram: Applet {
    static let usage = "[-sidf]"

    func main(_ call: Call) async throws -> Int32 {
        let options = try Options(
            call, "s,short i,ip-address I,all-ip-addresses d,domain f,fqdn,long")
        let machine = call.process.machine
        if options.has("i") || options.has("I") {
            try await call.print(
                machine.network.addresses.map(\.description).joined(separator: " "))
        } else if options.has("f") {
            let address = machine.network.addresses.first
            let name = address.flatMap { NameResolver(call.process).name(of: $0) }
            try await call.print(name ?? machine.hostname)
        } else if options.has("s") {
            try await call.print(String(machine.hostname.prefix { $0 != "." }))
        } else if options.has("d") {
            let parts = machine.hostname.split(separator: ".", maxSplits: 1)
            try await call.print(parts.count > 1 ? String(parts[1]) : "")
        } else if options.operands.isEmpty {
            try await call.print(machine.hostname)
        } else {
            throw call.process.credentials.capabilities.contains(.systemAdmin)
                ? .unsupported("renaming a host")
                : AppletFailure("sethostname: Operation not permitted")
        }
        return 0
    }
}

/// `id`.
struct IDProgram: Applet {
    static let usage = "[-ugGnr] [USER]"

    func main(_ call: Call) async throws -> Int32 {
        let options = try Options(call, "u,user g,group G,groups n,name r,real")
        var user = call.process.machine.user
        if let name = options.operands.first, name != user.name {
            guard name == "root" else { throw AppletFailure("unknown user \(name)") }
            user = .root
        }
        let usesNames = options.has("n")
        let process = call.process
        let more = user.supplementalGroups.filter { $0 != user.groupID }
        if options.has("u") {
            try await call.print(usesNames ? user.name : String(user.id))
        } else if options.has("g") || options.has("G") {
            let own = usesNames ? user.groupName : String(user.groupID)
            let others = options.has("G") ? more : []
            try await call.print(
                ([own] + others.map { usesNames ? process.groupName($0) : String($0) })
                    .joined(separator: " "))
        } else {
            let shown = { (id: Int, name: String) in name.isEmpty ? "\(id)" : "\(id)(\(name))" }
            let group = shown(user.groupID, user.groupName)
            try await call.print(
                "uid=\(shown(user.id, user.name)) gid=\(group) "
                    + "groups="
                    + ([group]
                    + more.map { id in
                        let name = process.groupName(id)
                        return shown(id, name == String(id) ? "" : name)
                    }).joined(separator: ","))
        }
        return 0
    }

    /// `nnp`: prints its effective UID. The file is setuid root (mode 4755), but setuid has no effect if the container
    /// is not allowed to gain privileges.
    static let effectiveUser: @Sendable (Call) async throws -> Int32 = { call in
        let machine = call.process.machine
        let path = call.process.resolve(call.process.arguments.first ?? "")
        let status = try call.attempt(path) { () throws(FileError) in try call.files.stat(path) }
        let becomesOwner = status.mode & 0o4000 != 0 && !machine.privileges.hasNoNewPrivileges
        try await call.print("Effective uid: \(becomesOwner ? status.user : machine.user.id)")
        return 0
    }
}

/// `uname`.
struct UnameProgram: Applet {
    static let usage = "[-amnrspvio]"

    func main(_ call: Call) async throws -> Int32 {
        let options = try Options(
            call,
            "a,all s,kernel-name n,nodename r,kernel-release v,kernel-version m,machine p,processor i,hardware-platform o,operating-system"
        )
        let machine = call.process.machine
        let fields: [(String, String)] = [
            ("s", "Linux"), ("n", machine.hostname), ("r", machine.hardware.kernelRelease),
            ("v", "#74-Ubuntu SMP Wed Feb 22 14:14:39 UTC 2023"), ("m", "x86_64"),
            ("o", "GNU/Linux"),
        ]
        var chosen = fields.filter { options.has("a") || options.has($0.0) }
        if options.has("p") || options.has("i") { chosen.append(("p", "unknown")) }
        if chosen.isEmpty { chosen = [fields[0]] }
        try await call.print(chosen.map(\.1).joined(separator: " "))
        return 0
    }
}
