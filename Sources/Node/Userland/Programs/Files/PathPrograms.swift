import Machine
import Simulation

/// `basename`, `dirname`, `readlink`, `realpath`, `stat`, `du`, `df`, `mount`: programs for paths and sizes.
enum PathPrograms {
    static let all: [(String, any Program)] = [
        ("basename", SmallProgram("FILE [SUFFIX]", basename)),
        ("dirname", SmallProgram("FILENAME", dirname)),
        ("readlink", SmallProgram(readlink)), ("realpath", SmallProgram(realpath)),
        ("stat", SmallProgram(stat)), ("du", SmallProgram(du)), ("df", SmallProgram(df)),
        ("mount", SmallProgram(mount)), ("pwd", SmallProgram(pwd)), ("which", SmallProgram(which)),
        (
            "umount",
            SmallProgram {
                throw $0.process.credentials.capabilities.contains(.systemAdmin)
                    ? .unsupported("unmounting by hand")
                    : AppletFailure("can't unmount: Operation not permitted")
            }
        ),
    ]

    private static func basename(_ call: Call) async throws -> Int32 {
        let options = try Options(call, "a,multiple s,suffix=", stopsAtOperand: true)
        try options.expectOperands(1...(options.given.isEmpty ? 2 : .max))
        let suffix =
            options["s"] ?? (options.given.isEmpty ? options.operands.dropFirst().first : nil) ?? ""
        let names = options.operands.prefix(options.given.isEmpty ? 1 : .max).map(Path.name)
        try await call.print(names.map { $0 != suffix ? $0.replacingSuffix(suffix, with: "") : $0 })
        return 0
    }

    private static func dirname(_ call: Call) async throws -> Int32 {
        let options = try Options(call, "")
        try options.expectOperands(1...)
        try await call.print(options.operands.map(Path.parent))
        return 0
    }

    private static func pwd(_ call: Call) async throws -> Int32 {
        let path = call.process.workingDirectory
        return try await call.succeed(
            Options(call, "L,logical P,physical").has("L")
                ? path : canonical(call.process, path) ?? path)
    }

    private static func which(_ call: Call) async throws -> Int32 {
        let options = try Options(call, "a")
        var status: Int32 = options.operands.isEmpty ? 1 : 0
        for name in options.operands {
            let paths = call.process.programs(
                named: name, path: call.process.environment["PATH"] ?? "")
            if paths.isEmpty { call.process.machine.noteMissing(name) }
            if paths.isEmpty { status = 1 }
            try await call.print(options.has("a") ? paths : Array(paths.prefix(1)))
        }
        return status
    }

    /// The path with all links resolved; nil if a link cannot be resolved.
    static func canonical(_ process: Process, _ path: String) -> String? {
        var pending = Array(process.resolve(path).split(separator: "/").map(String.init).reversed())
        var done = ""
        var left = 40
        while let part = pending.popLast() {
            if part == "." { continue }
            if part == ".." {
                done = done.isEmpty ? "" : Path.parent(done) == "/" ? "" : Path.parent(done)
                continue
            }
            let next = done + "/" + part
            if (try? process.files.linkStat(next))?.kind == .link,
                let target = try? process.files.readLink(next)
            {
                left -= 1
                guard left > 0 else { return nil }
                if target.hasPrefix("/") { done = "" }
                pending += target.split(separator: "/").map(String.init).reversed()
                continue
            }
            done = next
        }
        return done.isEmpty ? "/" : done
    }

    private static func readlink(_ call: Call) async throws -> Int32 {
        let options = try Options(
            call,
            "f,canonicalize e,canonicalize-existing m,canonicalize-missing n,no-newline q,s,quiet,silent"
        )
        try options.expectOperands(1...)
        for path in options.operands.map(call.process.resolve)
        where path.hasPrefix("/proc/") && Path.name(Path.parent(path)) == "ns"
            && Path.name(path) != "user"
        {
            throw AppletFailure.unsupported("the link to the namespace \(Path.name(path))")
        }
        let found = options.operands.compactMap { name in
            options.last(of: "f", "e", "m") == nil
                ? try? call.files.readLink(call.process.resolve(name))
                : resolved(name, call, options)
        }
        try await call.write(found.map { $0 + (options.has("n") ? "" : "\n") }.joined().utf8)
        return found.count == options.operands.count ? 0 : 1
    }

    /// Resolves all links in a path. Its parent must exist. With `-e`, the whole path must exist; `-m` checks nothing.
    private static func resolved(_ name: String, _ call: Call, _ options: Options) -> String? {
        canonical(call.process, name).flatMap {
            options.has("m") || call.files.exists(options.has("e") ? $0 : Path.parent($0))
                ? $0 : nil
        }
    }

    private static func realpath(_ call: Call) async throws -> Int32 {
        let options = try Options(call, "e,canonicalize-existing m,canonicalize-missing")
        try options.expectOperands(1...)
        return try await call.forEach(options.operands) { name in
            guard let path = resolved(name, call, options) else {
                throw AppletFailure("\(name): No such file or directory")
            }
            try await call.print(path)
        }
    }

    private static func stat(_ call: Call) async throws -> Int32 {
        let options = try Options(call, "c,format= printf= L,dereference")
        try options.expectOperands(1...)
        let format =
            options["c"].map { $0 + "\n" }
            ?? options["printf"].map { text(Escapes.decode($0.bytes, style: .ansi).bytes) }
        return try await call.forEach(options.operands) { name in
            let path = call.process.resolve(name)
            let status = try call.attempt(
                "\(call.says(gnu: "cannot statx", busyBox: "can't stat")) '\(name)'"
            ) { () throws(FileError) in
                options.has("L") ? try call.files.stat(path) : try call.files.linkStat(path)
            }
            call.files.noteLookUp(of: path)
            try await call.write(
                (format.map { try statFormat(call, $0, name, status) }
                    ?? statText(call, name, path, status)).utf8)
        }
    }

    private static func time(_ call: Call, _ instant: SimulatedInstant) -> String {
        TimeFormat.render(
            CivilTime(instant, secondsFromUTC: call.process.secondsFromUTC),
            "%Y-%m-%d %H:%M:%S.%N %z")
    }

    private static func statFormat(
        _ call: Call, _ format: String, _ name: String, _ status: FileStatus
    ) throws -> String {
        var result = ""
        var rest = format[...]
        while let character = rest.popFirst() {
            guard character == "%", let letter = rest.popFirst() else {
                result.append(character)
                continue
            }
            switch letter {
            case "n": result += name
            case "s": result += String(status.size)
            case "a": result += String(status.mode, radix: 8)
            case "A": result += FileMode.shown(status)
            case "u": result += String(status.user)
            case "g": result += String(status.group)
            case "U": result += call.process.userName(status.user)
            case "G": result += call.process.groupName(status.group)
            case "F": result += status.kindName
            case "i": result += String(status.inode)
            case "h": result += String(status.links)
            case "Y", "Z", "X": result += String(status.modified.secondsSinceEpoch)
            case "y", "z", "x": result += time(call, status.modified)
            case "N":
                result +=
                    "'\(name)'"
                    + ((try? call.files.readLink(call.process.resolve(name))).map { " -> '\($0)'" }
                        ?? "")
            case "%": result += "%"
            default: throw AppletFailure.unsupported("%\(letter) in a format")
            }
        }
        return result
    }

    private static func statText(
        _ call: Call, _ name: String, _ path: String, _ status: FileStatus
    ) -> String {
        var shown = name
        if status.kind == .link, let target = try? call.files.readLink(path) {
            shown = "'\(name)' -> '\(target)'"
        }
        let mode = String(status.mode, radix: 8)
        let padding = String(repeating: "0", count: max(0, 4 - mode.count))
        let stamp = time(call, status.modified)
        return "  File: \(shown)\n"
            + "  Size: \(String(status.size).leftAligned(10))\tBlocks: \(String(status.diskKiB * 2).leftAligned(10))"
            + " IO Block: 4096   \(status.kindName)\n"
            + "Device: 8,1\tInode: \(String(status.inode).leftAligned(10))  Links: \(status.links)\n"
            + "Access: (\(padding)\(mode)/\(FileMode.shown(status)))"
            + "  Uid: (\(String(status.user).rightAligned(5))/\(call.process.userName(status.user).rightAligned(8)))"
            + "   Gid: (\(String(status.group).rightAligned(5))/\(call.process.groupName(status.group).rightAligned(8)))\n"
            + "Access: \(stamp)\nModify: \(stamp)\nChange: \(stamp)\n"
    }

    private static func du(_ call: Call) async throws -> Int32 {
        let options = try Options(
            call,
            "h,human-readable s,summarize a,all k m b,bytes c,total d,max-depth= x,one-file-system")
        let limit = options.has("s") ? 0 : try options.number("d") ?? 60
        let mounts = Set(call.files.mounts.map(\.path))
        func show(_ bytes: Int, _ name: String) async throws {
            let unit = ["k": 1 << 10, "m": 1 << 20, "b": 1][
                options.last(of: "k", "m", "b", "h") ?? "k"]
            try await call.print(
                (unit.map { String((bytes + $0 - 1) / $0) } ?? HumanSize.render(bytes, call)) + "\t"
                    + name)
        }
        func measure(_ name: String, depth: Int) async throws -> Int {
            let path = call.process.resolve(name)
            guard let status = try? call.files.linkStat(path), depth < 60,
                depth == 0 || !options.has("x") || !mounts.contains(path)
            else { return 0 }
            var total = options.has("b") ? status.size : status.diskKiB * 1024
            for child in status.kind == .directory ? (try? call.files.list(path)) ?? [] : [] {
                total += try await measure(Path.join(name, child), depth: depth + 1)
            }
            if depth <= limit, status.kind == .directory || options.has("a") || depth == 0 {
                try await show(total, name)
            }
            return total
        }
        var total = 0
        let status = try await call.forEach(options.operands.isEmpty ? ["."] : options.operands) {
            name in
            _ = try call.attempt(call.says(gnu: "cannot access '\(name)'", busyBox: name)) {
                () throws(FileError) in try call.files.linkStat(call.process.resolve(name))
            }
            total += try await measure(name, depth: 0)
        }
        if options.has("c") { try await show(total, "total") }
        return status
    }

    private static func df(_ call: Call) async throws -> Int32 {
        let options = try Options(call, "h,human-readable k m T,print-type P,portability")
        let machine = call.process.machine
        let unit = options.last(of: "h", "k", "m") ?? "k"
        let diskKiB = HostDisk.capacity / 1024
        let usedKiB =
            (machine.hardware.disk.map { HostDisk.capacity - $0.available } ?? HostDisk.systemBytes)
            / 1024
        var disks = [
            (
                device: machine.isContainer ? "overlay" : "/dev/vda1",
                type: machine.isContainer ? "overlay" : "xfs", size: diskKiB, used: usedKiB,
                path: "/"
            )
        ]
        for mount in call.files.mounts
        where !["proc", "sysfs", "cgroup2", "mqueue"].contains(mount.type) {
            let isMemory = mount.type == "tmpfs"
            disks.append(
                (
                    mount.device, mount.type,
                    mount.sizeBytes.map { $0 / 1024 }
                        ?? (isMemory ? machine.hardware.memoryBytes / 2048 : diskKiB),
                    isMemory ? 12 : usedKiB, mount.path
                ))
        }
        var wanted = options.operands.isEmpty ? disks : []
        let status = try await call.forEach(options.operands) { name in
            let path = call.process.resolve(name)
            guard call.files.exists(path) else {
                throw AppletFailure(
                    "\(name): "
                        + call.says(
                            gnu: "No such file or directory", busyBox: "can't find mount point"))
            }
            wanted += disks.filter {
                $0.path == "/" || path == $0.path || path.hasPrefix($0.path + "/")
            }.sorted { $0.path.count < $1.path.count }.suffix(1)
        }
        func amount(_ kib: Int) -> String {
            unit == "h"
                ? HumanSize.render(kib * 1024, call)
                : String(unit == "m" ? (kib + 1023) / 1024 : kib)
        }
        let titles = [
            "Filesystem", "Type", unit == "h" ? "Size" : "1\(unit.uppercased())-blocks", "Used",
            unit == "h" && call.isGNU ? "Avail" : "Available", "Use%", "Mounted on",
        ]
        let rows =
            [titles]
            + wanted.map {
                [
                    $0.device, $0.type, amount($0.size), amount($0.used), amount($0.size - $0.used),
                    "\($0.size == 0 ? 0 : ($0.used * 100 + $0.size - 1) / $0.size)%", $0.path,
                ]
            }
        let widths =
            call.isGNU
            ? zip(0..., [14, 4, 5, 5, 5, 4]).map { column, least in
                max(least, rows.map { $0[column].count }.max() ?? 0)
            } : [20, 10, 9, 9, 9, 4]
        for row in rows {
            let device =
                row[0].count > widths[0] && !options.has("P")
                ? row[0] + "\n" + "".leftAligned(widths[0]) : row[0].leftAligned(widths[0])
            var cells = [device]
            if options.has("T") { cells.append(row[1].leftAligned(widths[1])) }
            for column in 2...5 { cells.append(row[column].rightAligned(widths[column])) }
            try await call.print((cells + [row[6]]).joined(separator: " "))
        }
        return status
    }

    private static func mount(_ call: Call) async throws -> Int32 {
        // `mount -t TYPE` lists the mounts of one type.
        let isQuestion = call.arguments.count == 2 && call.arguments[0] == "-t"
        guard call.arguments.isEmpty || isQuestion else {
            throw call.process.credentials.capabilities.contains(.systemAdmin)
                ? .unsupported("mounting by hand")
                : AppletFailure("permission denied (are you root?)")
        }
        let type = isQuestion ? call.arguments[1] : nil
        if type == nil || type == "overlay" {
            try await call.print("overlay on / type overlay (rw,relatime)")
        }
        for mount in call.files.mounts where type == nil || type == mount.type {
            try await call.print(
                "\(mount.device) on \(mount.path) type \(mount.type) (\(mount.options))")
        }
        return 0
    }
}

extension Process {
    /// The executable files called `name` in the directories of `path`.
    func programs(named name: String, path: String) -> [String] {
        (name.contains("/")
            ? [name] : path.split(separator: ":").map { Path.join(String($0), name) }).filter {
                (try? files.stat(resolve($0))).map { $0.kind != .directory && $0.mode & 0o111 != 0 }
                    ?? false
            }
    }
}

extension FileSystem {
    /// Records that the current program has read the directory that contains `path`.
    func noteLookUp(of path: String) {
        let directory = Path.parent(path)
        TypedWork.noteRead(.file(path: (try? realPath(directory)) ?? directory))
    }
}
