import Machine
import Simulation

/// `mkdir`, `rmdir`, `rm`, `touch`, `ln`, `chmod`, `chown`: small changes to the tree.
enum FilePrograms {
    static let all: [(String, any Program)] = [
        ("mkdir", SmallProgram("[-m MODE] [-p] DIRECTORY...", mkdir)),
        ("rmdir", SmallProgram("[-p] DIRECTORY...", rmdir)),
        ("rm", SmallProgram("[-irf] FILE...", rm)),
        ("touch", SmallProgram("[-cm] [-d DATE] [-t DATE] [-r FILE] FILE...", touch)),
        ("ln", SmallProgram("-s [-fnvT] [-t DIR] TARGET... LINK|DIR", ln)),
        ("chmod", SmallProgram("[-Rf] MODE[,MODE]... FILE...", chmod)),
        ("chown", SmallProgram("[-Rf] USER[:[GRP]] FILE...", chown)),
        ("chgrp", SmallProgram("[-Rf] GROUP FILE...", chown)),
        ("fallocate", SmallProgram("-l SIZE FILE", DiskDumpProgram.fallocate)),
        ("truncate", SmallProgram("[-c] -s SIZE FILE...", truncate)),
        ("mktemp", SmallProgram("[-dtu] [-p DIRECTORY] [TEMPLATE]", mktemp)),
    ]

    /// Creates a directory and its missing parents.
    static func makeDirectories(_ name: String, _ call: Call, isVerbose: Bool) async throws {
        for end in name.indices.dropFirst().filter({ name[$0] == "/" }) + [name.endIndex]
        where !call.files.isDirectory(call.process.resolve(String(name[..<end]))) {
            try await makeDirectory(String(name[..<end]), call, isVerbose: isVerbose)
        }
    }

    private static func makeDirectory(_ name: String, _ call: Call, isVerbose: Bool) async throws {
        let path = call.process.resolve(name)
        try call.attempt("\(call.cannot) create directory '\(name)'") { () throws(FileError) in
            try call.process.checkWriteDirectory(of: path)
            try call.files.makeDirectory(path, mode: 0o777 & ~call.process.mask)
            try call.process.own(path)
        }
        if isVerbose {
            try await call.print(
                call.says(
                    gnu: "\(call.name): created directory '\(name)'",
                    busyBox: "created directory: '\(name)'"))
        }
    }

    private static func mkdir(_ call: Call) async throws -> Int32 {
        let options = try Options(call, "p,parents m,mode= v,verbose")
        try options.expectOperands(1...)
        guard let mode = FileMode.apply(options["m"] ?? "0", to: 0o777, isDirectory: true) else {
            throw AppletFailure("invalid mode '\(options["m"] ?? "")'")
        }
        return try await call.forEach(options.operands) { name in
            let isNew = !call.files.exists(call.process.resolve(name))
            if options.has("p") {
                try await makeDirectories(name, call, isVerbose: options.has("v"))
            } else {
                try await makeDirectory(name, call, isVerbose: options.has("v"))
            }
            if isNew, options.has("m") { try? call.files.setMode(call.process.resolve(name), mode) }
        }
    }

    private static func rmdir(_ call: Call) async throws -> Int32 {
        let options = try Options(call, "p,parents")
        try options.expectOperands(1...)
        return try await call.forEach(options.operands) { operand in
            for name in sequence(
                first: operand,
                next: {
                    options.has("p") && $0.dropFirst().dropLast().contains("/")
                        ? Path.parent($0) : nil
                })
            {
                let path = call.process.resolve(name)
                try call.attempt(call.says(gnu: "failed to remove ", busyBox: "") + "'\(name)'") {
                    () throws(FileError) in
                    if try call.files.linkStat(path).kind != .directory { throw .notDirectory }
                    try call.process.checkWriteDirectory(of: path)
                    try call.files.remove(path)
                }
            }
        }
    }

    private static func rm(_ call: Call) async throws -> Int32 {
        let options = try Options(call, "r,R,recursive f,force i d,dir v,verbose")
        let isForced = options.last(of: "f", "i") == "f"
        let asks = options.last(of: "f", "i") == "i"
        if !isForced { try options.expectOperands(1...) }
        /// Removes `name`. A directory's entries are removed one by one only when prompting or with `-v`.
        func remove(_ name: String, depth: Int) async throws {
            let path = call.process.resolve(name)
            let complaint = "\(call.cannot) remove '\(name)'"
            guard !name.isEmpty, let status = try? call.files.linkStat(path) else {
                if isForced { return }
                throw AppletFailure("\(complaint): No such file or directory")
            }
            let isDirectory = status.kind == .directory
            if isDirectory, options.last(of: "r", "d") == nil {
                throw AppletFailure(
                    call.says(
                        gnu: "\(complaint): Is a directory", busyBox: "'\(name)' is a directory"))
            }
            let inner =
                isDirectory && options.has("r") && (asks || options.has("v")) && depth < 60
                ? (try? call.files.list(path)) ?? [] : []
            if asks, !inner.isEmpty, try await !call.confirm("descend into directory '\(name)'? ") {
                return
            }
            for child in inner { try await remove(Path.join(name, child), depth: depth + 1) }
            if asks,
                try await !call.confirm(
                    "remove \(call.isGNU ? status.kindName + " " : isDirectory ? "directory " : "")'\(name)'? "
                )
            {
                return
            }
            try call.attempt(complaint) { () throws(FileError) in
                try call.process.checkWriteDirectory(of: path)
                if options.has("r"), !asks {
                    try call.files.removeAll(path)
                } else {
                    try call.files.remove(path)
                }
            }
            if options.has("v") {
                try await call.print("removed \(isDirectory ? "directory " : "")'\(name)'")
            }
        }
        return try await call.forEach(options.operands) { name in
            if [".", ".."].contains(Path.name(name)) || call.process.resolve(name) == "/" {
                let gnu =
                    name.hasSuffix(".")
                    ? "refusing to remove '.' or '..' directory: skipping '\(name)'"
                    : "it is dangerous to operate recursively on '/'"
                throw AppletFailure(call.says(gnu: gnu, busyBox: "can't remove '.' or '..'"))
            }
            try await remove(name, depth: 0)
        }
    }

    private static func touch(_ call: Call) async throws -> Int32 {
        let options = try Options(call, "c,no-create m f d,date= r,reference= t=")
        try options.expectOperands(1...)
        var instant =
            try options["r"].map { name in
                try call.attempt(name) { () throws(FileError) in
                    try call.files.stat(call.process.resolve(name)).modified
                }
            } ?? call.simulation.now
        if let word = options["d"] ?? options["t"] {
            let stamp =
                options.has("t")
                ? word.wholeMatch(of: /(\d{4})(\d\d)(\d\d)(\d\d)(\d\d)(?:\.(\d\d))?/).map {
                    "\($0.1)-\($0.2)-\($0.3) \($0.4):\($0.5):\($0.6 ?? "00")"
                } : word
            guard let stamp else {
                throw AppletFailure.unsupported("a time for -t other than YYYYMMDDhhmm[.ss]")
            }
            instant = try DateText.instant(stamp, from: instant, call)
        }
        return try await call.forEach(options.operands) { name in
            let path = call.process.resolve(name)
            try call.attempt(call.says(gnu: "cannot touch '\(name)'", busyBox: name)) {
                () throws(FileError) in
                if !call.files.exists(path) {
                    if options.has("c") { return }
                    _ = try call.process.openForWriting(path, appends: true)
                }
                try call.process.checkWrite(path)
                try call.files.setModified(path, instant)
            }
        }
    }

    private static func ln(_ call: Call) async throws -> Int32 {
        let table =
            "s,symbolic f,force n,no-dereference v,verbose t,target-directory= T,no-target-directory"
        var options = try Options(call, table)
        if options.operands.count == 1, !options.has("t") {
            options = try Options(call.arguments + ["."], table: table)
        }
        guard options.has("s") || options.operands.isEmpty else {
            throw AppletFailure("hard links are not supported by Kubarium: use -s")
        }
        return try await call.forEachTarget(options) { target, name in
            let path = call.process.resolve(name)
            try call.attempt(
                call.says(gnu: "failed to create symbolic link '\(name)'", busyBox: name)
            ) { () throws(FileError) in
                try call.process.checkWriteDirectory(of: path)
                if options.has("f"), (try? call.files.linkStat(path)) != nil {
                    try call.files.remove(path)
                }
                try call.files.link(path, to: target)
            }
            if options.has("v") { try await call.print("'\(name)' -> '\(target)'") }
        }
    }

    private static func chmod(_ call: Call) async throws -> Int32 {
        // Prefix a mode such as `-w` with a space, so that it is not parsed as an option.
        var options = try Options(
            call.arguments.map { $0.wholeMatch(of: /-[rwxXst]+/) == nil ? $0 : " " + $0 },
            table: "R,recursive f,silent,quiet")
        try options.expectOperands(2...)
        let word = String(options.takeOperand()?.drop { $0 == " " } ?? "")
        return try await change(call, options) { path, status in
            guard
                let mode = FileMode.apply(
                    word, to: status.mode, isDirectory: status.kind == .directory,
                    mask: call.process.mask)
            else {
                throw AppletFailure("invalid mode\(call.says(gnu: ":", busyBox: "")) '\(word)'")
            }
            guard call.process.machine.credentials.mayChangeMode(of: status) else {
                throw FileError.permissionDenied
            }
            try call.files.setMode(path, mode)
        }
    }

    private static func chown(_ call: Call) async throws -> Int32 {
        var options = try Options(call, "R,recursive f,silent,quiet")
        try options.expectOperands(2...)
        let word = (call.name == "chgrp" ? ":" : "") + (options.takeOperand() ?? "")
        let (user, group) = word.halves(at: ":") ?? word.halves(at: ".") ?? (word, "")
        let ids = try [("user", user, call.process.userID), ("group", group, call.process.groupID)]
            .map { kind, name, find -> Int? in
                guard name.isEmpty || find(name) != nil else {
                    throw AppletFailure(
                        call.says(
                            gnu: "invalid \(kind): '\(call.name == "chgrp" ? name : word)'",
                            busyBox: "unknown \(kind) \(name)"))
                }
                return find(name)
            }
        return try await change(call, options) { path, status in
            let owner = ids[0] ?? status.user
            let group = ids[1] ?? status.group
            guard call.process.machine.credentials.mayGive(status, to: owner, group: group) else {
                throw AppletFailure(
                    call.says(gnu: "changing ownership of '\(path)'", busyBox: path)
                        + ": Operation not permitted")
            }
            try call.files.setOwner(path, user: owner, group: group)
        }
    }

    /// Runs `body` for each operand, and with `-R` for everything below it.
    private static func change(
        _ call: Call, _ options: Options, _ body: (String, FileStatus) throws -> Void
    ) async throws -> Int32 {
        var isSilenced = false
        let status = try await call.forEach(options.operands) { name in
            var pending = [call.process.resolve(name)]
            while let path = pending.popLast() {
                do { try body(path, call.files.stat(path)) } catch let error as FileError {
                    guard !options.has("f") else { return isSilenced = true }
                    throw AppletFailure(
                        call.says(
                            gnu: error == .notFound
                                ? "cannot access '\(name)'" : "changing '\(name)'", busyBox: name)
                            + ": \(error.text)")
                }
                guard options.has("R") else { return }
                pending += ((try? call.files.list(path)) ?? []).reversed().map {
                    Path.join(path, $0)
                }.filter { (try? call.files.linkStat($0))?.kind != .link }
            }
        }
        return isSilenced ? 1 : status
    }

    private static func truncate(_ call: Call) async throws -> Int32 {
        let options = try Options(call, "c,no-create s,size=")
        try options.expectOperands(1...)
        guard let word = options["s"] else { throw AppletFailure("", showsUsage: true) }
        let count = try HeadProgram.count(word)
        return try await call.forEach(
            options.operands.filter {
                !options.has("c") || call.files.exists(call.process.resolve($0))
            }
        ) { name in
            let old = (try? call.process.readFile(name)) ?? []
            let size = max(0, count + ("+-".contains(word.prefix(1)) ? old.count : 0))
            guard size <= 64 << 20 else { throw AppletFailure("File too large") }
            try call.replace(
                name,
                with: Array(old.prefix(size))
                    + [UInt8](repeating: 0, count: max(0, size - old.count)))
        }
    }

    private static func mktemp(_ call: Call) async throws -> Int32 {
        let options = try Options(call, "d,directory u,dry-run t p= tmpdir=? suffix=")
        try options.expectOperands(...1)
        let given = options["p"] ?? options["tmpdir"].flatMap { $0.isEmpty ? nil : $0 }
        let folder =
            given
            ?? (options.operands.isEmpty || options.last(of: "t", "tmpdir") != nil
                ? call.process.environment["TMPDIR"] ?? "/tmp" : nil)
        let template =
            options.operands.first ?? call.says(gnu: "tmp.XXXXXXXXXX", busyBox: "tmp.XXXXXX")
        guard let found = template.wholeMatch(of: /(.*?)(XXX+)([^X]*)/),
            call.isGNU || template.hasSuffix("XXXXXX")
        else {
            throw AppletFailure(
                call.says(gnu: "too few X's in template '\(template)'", busyBox: "Invalid argument")
            )
        }
        let file =
            found.1 + call.simulation.random("mktemp").nameSuffix(found.2.count) + found.3
            + (options["suffix"] ?? "")
        let name = folder.map { Path.join($0, String(file)) } ?? String(file)
        let path = call.process.resolve(name)
        try call.attempt(name) { () throws(FileError) in
            if options.has("u") { return }
            try call.process.checkWriteDirectory(of: path)
            if options.has("d") {
                try call.files.makeDirectory(path, mode: 0o700)
            } else {
                try call.files.write(path, [], mode: 0o600)
            }
            try call.process.own(path)
        }
        return try await call.succeed(name)
    }
}
