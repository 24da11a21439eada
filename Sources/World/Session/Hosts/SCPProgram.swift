import Cluster
import Machine
import Userland

/// `scp`: copies files between machines.
struct SCPProgram: Applet {
    static let usage = "[-r] [HOST:]SOURCE... [HOST:]TARGET"

    let login: RemoteLogin

    private typealias Place = (files: FileSystem, path: String)

    func main(_ call: Call) async throws -> Int32 {
        let options = try Options(call.arguments, "rpqo:i:")
        guard options.operands.count > 1, let last = options.operands.last else {
            throw AppletFailure("", showsUsage: true)
        }
        let target = try await place(last, call)
        let isFolder =
            last.hasSuffix("/") || (try? target.files.stat(target.path))?.kind == .directory
        for operand in options.operands.dropLast() {
            let source = try await place(operand, call)
            let status = try call.attempt(source.path) { () throws(FileError) in
                try source.files.stat(source.path)
            }
            guard status.kind != .directory || options.has("r") else {
                throw AppletFailure("\(source.path): not a regular file")
            }
            let path = isFolder ? Path.join(target.path, Path.name(source.path)) : target.path
            // Copy the source first, so that a target inside the source does not cause endless recursion.
            let frozen = (FileSystem(copying: source.files), source.path)
            try call.attempt(path) { () throws(FileError) in
                try copy(frozen, to: (target.files, path))
            }
        }
        return 0
    }

    private func place(_ operand: String, _ call: Call) async throws -> Place {
        let host = operand.prefix { $0 != ":" }
        guard host != operand, !host.contains("/") else {
            return (call.files, call.process.resolve(operand))
        }
        let path = String(operand.dropFirst(host.count + 1))
        let node = try await login.connect(to: String(host), call).node
        return (node.files, path.hasPrefix("/") ? path : "/root/" + path.trimmingPrefix("~"))
    }

    private func copy(_ source: Place, to target: Place) throws(FileError) {
        let status = try source.files.stat(source.path)
        guard status.kind == .directory else {
            return try target.files.write(
                target.path, source.files.read(source.path), mode: status.mode)
        }
        if !target.files.exists(target.path) { try target.files.makeDirectory(target.path) }
        for name in try source.files.list(source.path) {
            try copy(
                (source.files, Path.join(source.path, name)),
                to: (target.files, Path.join(target.path, name)))
        }
    }
}
