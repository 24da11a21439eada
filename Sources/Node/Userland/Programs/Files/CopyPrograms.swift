import Machine
import Simulation

/// `cp` and `mv`.
struct CopyProgram: Applet {
    static let usage = "[-rRaifnpuv] [-t DIRECTORY] SOURCE... [DEST]"
    private static let table =
        "f,force i,interactive n,no-clobber u,update v,verbose b S,suffix= t,target-directory= T,no-target-directory"
    let moves: Bool

    func main(_ call: Call) async throws -> Int32 {
        let options = try Options(
            call,
            Self.table
                + (moves ? "" : " r,R,recursive a,archive p d L,dereference P,no-dereference"))
        return try await call.forEachTarget(options) { source, target in
            if moves {
                try await move(call, source, target, options)
            } else {
                try await copy(call, source, target, options, depth: 0)
            }
        }
    }

    /// Whether an existing target may be replaced. Makes a backup if the options ask for one.
    private func mayReplace(
        _ target: String, with status: FileStatus, _ call: Call, _ options: Options
    ) async throws -> Bool {
        let path = call.process.resolve(target)
        guard let old = try? call.files.stat(path) else { return true }
        let rule = moves ? options.last(of: "i", "n", "f") : options.last(of: "i", "n")
        if rule == "n" || options.has("u") && old.modified >= status.modified { return false }
        if rule == "i", try await !call.confirm("overwrite '\(target)'? ") { return false }
        if options.last(of: "b", "S") != nil {
            try call.attempt(target) { () throws(FileError) in
                try call.files.rename(path, to: path + (options["S"] ?? "~"))
            }
        }
        return true
    }

    private func move(_ call: Call, _ source: String, _ target: String, _ options: Options)
        async throws
    {
        let from = call.process.resolve(source)
        let to = call.process.resolve(target)
        let complaint = call.says(
            gnu: "cannot move '\(source)' to '\(target)'", busyBox: "can't rename '\(source)'")
        let status = try call.attempt(call.says(gnu: "cannot stat '\(source)'", busyBox: complaint))
        { () throws(FileError) in try call.files.linkStat(from) }
        guard from != to else {
            throw AppletFailure("'\(source)' and '\(target)' are the same file")
        }
        guard !to.hasPrefix(from + "/") else {
            throw AppletFailure(
                call.says(
                    gnu: "cannot move '\(source)' to a subdirectory of itself, '\(target)'",
                    busyBox: complaint + ": Invalid argument"))
        }
        guard try await mayReplace(target, with: status, call, options) else { return }
        func mount(_ path: String) -> String? {
            call.files.mounts.map(\.path).filter { path == $0 || path.hasPrefix($0 + "/") }.max {
                $0.utf8.count < $1.utf8.count
            }
        }
        try call.attempt(complaint) { () throws(FileError) in
            try call.process.checkWriteDirectory(of: from)
            try call.process.checkWriteDirectory(of: to)
            if mount(from) == mount(to) { try call.files.rename(from, to: to) }
        }
        if mount(from) != mount(to) {
            try await copy(call, source, target, Options(["-a"], table: "a"), depth: 0)
            try call.attempt("\(call.cannot) remove '\(source)'") { () throws(FileError) in
                try call.files.removeAll(from)
            }
        }
        if options.has("v") {
            try await call.print(
                "\(call.says(gnu: "renamed ", busyBox: ""))'\(source)' -> '\(target)'")
        }
    }

    private func copy(
        _ call: Call, _ source: String, _ target: String, _ options: Options, depth: Int
    ) async throws {
        let from = call.process.resolve(source)
        let to = call.process.resolve(target)
        let keeps = options.last(of: "a", "p") != nil
        let isRecursive = options.last(of: "a", "r") != nil
        let keepsLinks = options.last(of: "L", "P", "d", "a").map { $0 != "L" } ?? isRecursive
        let status = try call.attempt("\(call.cannot) stat '\(source)'") { () throws(FileError) in
            keepsLinks ? try call.files.linkStat(from) : try call.files.stat(from)
        }
        guard status.kind != .directory || isRecursive else {
            throw AppletFailure(
                call.says(gnu: "-r not specified; ", busyBox: "") + "omitting directory '\(source)'"
            )
        }
        if from == to { throw AppletFailure("'\(source)' and '\(target)' are the same file") }
        let isNew = !call.files.exists(to)
        let mode = status.mode & ~(keeps ? 0 : call.process.mask)
        if status.kind != .directory, try await !mayReplace(target, with: status, call, options) {
            return
        }
        if options.has("v"), status.kind != .directory || isNew {
            try await call.print("'\(source)' -> '\(target)'")
        }
        switch status.kind {
        case .directory:
            guard depth < 60, !to.hasPrefix(from + "/") else {
                throw AppletFailure(
                    call.says(
                        gnu: "cannot copy a directory, '\(source)', into itself, '\(target)'",
                        busyBox: "recursion detected, omitting directory '\(source)'"))
            }
            try call.attempt("\(call.cannot) create directory '\(target)'") {
                () throws(FileError) in
                guard isNew else { return }
                try call.process.checkWriteDirectory(of: to)
                // Add the owner's permissions, because the user must enter the directory and create files in it.
                try call.files.makeDirectory(to, mode: mode | 0o700)
                try call.process.own(to)
            }
            for name in (try? call.files.list(from)) ?? [] {
                try await copy(
                    call, Path.join(source, name), Path.join(target, name), options,
                    depth: depth + 1)
            }
            if isNew, mode & 0o700 != 0o700 { try? call.files.setMode(to, mode) }
        case .link:
            try call.attempt("\(call.cannot) create symlink '\(target)'") { () throws(FileError) in
                try call.process.checkWriteDirectory(of: to)
                if let old = try? call.files.linkStat(to), old.kind != .directory {
                    try call.files.remove(to)
                }
                try call.files.link(to, to: call.files.readLink(from))
            }
            return
        case .file where call.files.hasOnlyZeros(from):
            try DiskDumpProgram.allocate(status.size, target, call)
        case .file, .device:
            let bytes = try call.attempt("\(call.cannot) open '\(source)'") {
                () throws(FileError) in try call.process.readFile(from)
            }
            try call.attempt(
                "\(call.cannot) create \(call.says(gnu: "regular file ", busyBox: ""))'\(target)'"
            ) { () throws(FileError) in
                if target.hasSuffix("/") { throw .notDirectory }
                try call.process.checkWrite(to)
                try call.files.write(to, bytes, mode: isNew || keeps ? mode : nil)
            }
        }
        if isNew { try? call.process.own(to) }
        if keeps { try? call.files.setModified(to, status.modified) }
    }

    /// `install`: copies files and sets their mode and owner.
    static let install = SmallProgram(
        "[-dDv] [-m MODE] [-o USER] [-g GROUP] [-t DIRECTORY] SOURCE... [DEST]"
    ) { call in
        let options = try Options(
            call,
            "c d,directory D v,verbose m,mode= o,owner= g,group= t,target-directory= T,no-target-directory"
        )
        guard let mode = FileMode.apply(options["m"] ?? "755", to: 0, isDirectory: options.has("d"))
        else { throw AppletFailure("invalid mode '\(options["m"] ?? "")'") }
        let user = call.process.machine.user
        guard let owner = options["o"].map(call.process.userID) ?? user.id,
            let group = options["g"].map(call.process.groupID) ?? user.groupID
        else {
            throw AppletFailure("invalid user or group")
        }
        guard owner == user.id || call.process.machine.credentials.capabilities.contains(.chown)
        else {
            throw AppletFailure("cannot change ownership: Operation not permitted")
        }
        func finish(_ name: String) throws {
            try call.attempt(name) { () throws(FileError) in
                try call.files.setMode(call.process.resolve(name), mode)
                try call.files.setOwner(call.process.resolve(name), user: owner, group: group)
            }
        }
        guard !options.has("d") else {
            return try await call.forEach(options.operands) { name in
                try await FilePrograms.makeDirectories(name, call, isVerbose: options.has("v"))
                try finish(name)
            }
        }
        if options.has("D"), let folder = options["t"] ?? options.operands.last.map(Path.parent) {
            try await FilePrograms.makeDirectories(folder, call, isVerbose: false)
        }
        return try await call.forEachTarget(options) { source, target in
            let bytes: [UInt8]
            do throws(FileError) { bytes = try await call.process.readFileOrInput(source) } catch {
                throw AppletFailure("\(call.cannot) stat '\(source)': \(error.text)")
            }
            try call.replace(target, with: bytes)
            try finish(target)
            if options.has("v") { try await call.print("'\(source)' -> '\(target)'") }
        }
    }
}

extension Call {
    /// Runs `body` for each source and its target path, given as `SOURCE DEST`, `SOURCE...
    /// DIRECTORY` or `-t DIRECTORY SOURCE...`.
    func forEachTarget(
        _ options: Options, _ body: (_ source: String, _ target: String) async throws -> Void
    ) async throws -> Int32 {
        var sources = options.operands
        guard let last = options["t"] ?? sources.popLast(), !sources.isEmpty else {
            throw AppletFailure(
                says(
                    gnu: options.operands.first.map {
                        "missing destination file operand after '\($0)'"
                    } ?? "missing file operand", busyBox: ""), showsUsage: true)
        }
        let isLink = (try? files.linkStat(process.resolve(last)))?.kind == .link
        let isDirectory =
            files.isDirectory(process.resolve(last)) && !options.has("T")
            && !(isLink && options.has("no-dereference") && name == "ln")
        guard isDirectory || sources.count == 1 && !options.has("t") else {
            throw AppletFailure(
                "target '\(last)'"
                    + says(
                        gnu: files.exists(process.resolve(last))
                            ? ": Not a directory" : ": No such file or directory",
                        busyBox: " is not a directory"))
        }
        return try await forEach(sources) {
            try await body($0, isDirectory ? Path.join(last, Path.name($0)) : last)
        }
    }
}
