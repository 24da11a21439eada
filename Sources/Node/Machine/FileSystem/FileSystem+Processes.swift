import Encoding
import Simulation

/// The directories `/proc/PID`, which are made from the machine's process table at each lookup.
///
/// Upstream: Linux proc_pid(5).
extension FileSystem {
    /// The processes that `/proc` lists, and the user who reads `/proc`.
    struct ProcessView {
        weak var table: ProcessTable?
        let credentials: Credentials
        /// The container's memory group; nil on hosts.
        let memory: MemoryGroup?

        /// The process `id`, if the user may see its variables and files.
        func inspectable(_ id: Int) -> Process? {
            table?[id].map(\.process).flatMap {
                credentials.mayInspect($0.credentials) ? $0 : nil
            }
        }
    }

    /// Returns `proc` with a directory added for each visible process that does not have one yet.
    func addingProcesses(to proc: FileNode) -> FileNode {
        guard let view = processView, let table = view.table, var entries = proc.entries else {
            return proc
        }
        for entry in table.visible where entries[String(entry.id)] == nil {
            let environment = view.inspectable(entry.id)?.environment
            let users = table[entry.id]?.process.machine.privileges.userNamespace ?? .host
            entries[String(entry.id)] = FileNode(
                .view { Self.directory(of: entry, environment, users) }, mode: 0o555, number: 1,
                modified: entry.started)
        }
        // In a container, the runtime has already created `self`.
        if entries["self"] == nil {
            let made = proc.modified
            entries["self"] = FileNode(
                .view {
                    FileNode(
                        .directory(Self.entries(for: .host, at: made)), mode: 0o555, number: 1,
                        modified: made)
                }, mode: 0o555, number: 1, modified: made)
        }
        var result = proc
        result.kind = .directory(entries)
        return result
    }

    /// The `/proc/PID` files that describe the process's user namespace.
    private static func entries(for users: UserNamespace, at instant: SimulatedInstant)
        -> NameTable<FileNode>
    {
        var links = NameTable<FileNode>()
        links["user"] = FileNode(.link(users.link), mode: 0o777, number: 1, modified: instant)
        var entries = NameTable<FileNode>()
        entries["ns"] = FileNode(.directory(links), mode: 0o555, number: 1, modified: instant)
        for name in ["uid_map", "gid_map"] {
            entries[name] = FileNode(
                .generated { Array(users.map.utf8) }, mode: 0o444, number: 1, modified: instant)
        }
        return entries
    }

    private static func directory(
        of entry: ProcessTable.Entry, _ environment: Environment?, _ users: UserNamespace
    ) -> FileNode {
        func node(_ kind: FileNode.Kind, mode: UInt16 = 0o444) -> FileNode {
            FileNode(kind, mode: mode, number: 1, modified: entry.started)
        }
        func list(_ words: [String]) -> FileNode {
            node(.generated { words.flatMap { Array($0.utf8) + [0] } })
        }
        let name = Path.name(entry.arguments.first ?? "").prefix(15) + "\n"
        var entries = Self.entries(for: users, at: entry.started)
        entries["cmdline"] = list(entry.arguments)
        entries["comm"] = node(.generated { Array(name.utf8) })
        if let environment {
            entries["environ"] = list(environment.variables.map { "\($0.name)=\($0.value)" })
            entries["root"] = node(.link("/"), mode: 0o777)
        }
        return node(.directory(entries), mode: 0o555)
    }

    /// If `directory` is `/proc/PID` of a process in another container, returns that container's files.
    func otherRoot(behind directory: [String]) -> FileSystem? {
        guard directory.count == 2, directory[0] == "proc", let id = Int(directory[1]),
            let files = processView?.inspectable(id)?.machine.files, files !== self
        else { return nil }
        return files
    }
}
