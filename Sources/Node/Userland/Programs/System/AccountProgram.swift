import Simulation
import Encoding
import Machine

/// `adduser`, `useradd`, `addgroup` and `groupadd`, which Dockerfiles use before `USER`.
struct AccountProgram: Applet {
    static let usage = "[-u UID] [-g GID] [-G GROUP] NAME"
    static let names = ["adduser", "useradd", "addgroup", "groupadd"]

    func main(_ call: Call) async throws -> Int32 {
        let options = try Options(
            call.arguments,
            table:
                "u,uid= g,gid= G,ingroup= h,home= d,home-dir= s,shell= gecos= D,disabled-password S,system r,reserved m,create-home H,no-create-home"
        )
        let name = try options.operand(0, "the name")
        guard !call.name.contains("group") else {
            try add(name, id: options["gid"], to: "/etc/group", call, rest: "")
            return 0
        }
        let wanted = options["ingroup"] ?? options["gid"] ?? name
        let group =
            try rows("/etc/group", call).first { [$0[0], $0[2]].contains(wanted) }.flatMap {
                Int($0[2])
            } ?? add(name, id: options["uid"], to: "/etc/group", call, rest: "")
        let home = options["home"] ?? options["home-dir"] ?? "/home/" + name
        let id = try add(
            name, id: options["uid"], to: "/etc/passwd", call,
            rest: "\(group)::\(home):\(options["shell"] ?? "/bin/sh")")
        if !call.process.machine.isContainer {
            call.simulation.gaps.note(
                .setting("logins of \(name); all that runs on a host is root's", owner: call.name))
        }
        if options.has("no-create-home") { return 0 }
        try call.attempt(home) { () throws(FileError) in
            try call.files.makeDirectory(home, withParents: true)
            try call.files.setOwner(home, user: id, group: group)
        }
        return 0
    }

    private func rows(_ path: String, _ call: Call) -> [[String]] {
        TextFile.lines(call.files.text(path) ?? "").map {
            $0.split(separator: ":").map(String.init)
        }.filter { $0.count > 2 }
    }

    /// Appends a row and returns its ID, which is `id` or else the first free ID starting at 1000.
    @discardableResult
    private func add(_ name: String, id: String?, to path: String, _ call: Call, rest: String)
        throws -> Int
    {
        let rows = rows(path, call)
        guard !rows.contains(where: { $0[0] == name }) else {
            throw AppletFailure("'\(name)' already exists")
        }
        let number =
            Int(id ?? "") ?? (1000...).first { free in !rows.contains { Int($0[2]) == free } } ?? 0
        try call.save(
            ((call.files.text(path) ?? "") + "\(name):x:\(number):\(rest)\n").bytes, as: path)
        return number
    }
}
