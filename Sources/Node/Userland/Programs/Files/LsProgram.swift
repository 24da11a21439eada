import Encoding
import Machine
import Simulation

/// `ls`. GNU `ls` fits each column to its contents. BusyBox uses fixed widths:
///
/// ```
/// total 24
/// -rw-r--r--    1 root     root           337 Mar 15 22:12 annotations
/// ```
struct LsProgram: Applet {
    static let usage = "[-1AaCxdLHRFplinshrSXvctu] [-w WIDTH] [FILE]..."

    /// One line of a listing.
    private struct Item {
        var name: String
        var path: String
        var status: FileStatus
    }

    func main(_ call: Call) async throws -> Int32 {
        let options = try Options(
            call,
            """
            1 a,all A,almost-all C d,directory L,dereference H R,recursive F,classify p l i,inode n,numeric-uid-gid s,size h,human-readable r,reverse S t v X
            g o G,no-group m w,width= k,kibibytes color=? full-time group-directories-first
            """)
        _ = try options.choice("color", ["": (), "auto": (), "never": ()])
        let listing = Listing(call: call, options: options)
        return try await listing.run()
    }

    private struct Listing {
        let call: Call
        let options: Options

        private var isLong: Bool { options.last(of: "l", "n", "g", "o", "full-time") != nil }

        func run() async throws -> Int32 {
            var status: Int32 = 0
            var files: [Item] = []
            var directories: [Item] = []
            for name in options.operands.isEmpty ? ["."] : options.operands {
                guard let item = item(name, call.process.resolve(name), isArgument: true) else {
                    call.noteMissing(name)
                    try await call.warn(
                        call.says(gnu: "cannot access '\(name)'", busyBox: name)
                            + ": No such file or directory")
                    status = call.isGNU ? 2 : 1
                    continue
                }
                if item.status.kind == .directory, !options.has("d") {
                    directories.append(item)
                } else {
                    call.files.noteLookUp(of: item.path)
                    files.append(item)
                }
            }
            files = sorted(files)
            directories = sorted(directories)
            try await show(files)
            let showsNames = options.operands.count > 1 || options.has("R")
            for (index, directory) in directories.enumerated() {
                if index > 0 || !files.isEmpty { try await call.print("") }
                try await list(directory, showsName: showsNames, depth: 0)
            }
            return status
        }

        private func item(_ name: String, _ path: String, isArgument: Bool = false) -> Item? {
            // With -l, a link argument is not followed unless it ends in `/`, `/.` or `/..`.
            let leadsBehind = ["", ".", ".."].contains(name.parts(between: "/").last ?? "")
            let follows =
                options.has("L") || options.has("H") && isArgument
                || isArgument
                    && (leadsBehind || !isLong && options.last(of: "d", "F") == nil)
            if follows, let status = try? call.files.stat(path) {
                return Item(name: name, path: path, status: status)
            }
            guard let status = try? call.files.linkStat(path) else { return nil }
            return Item(name: name, path: path, status: status)
        }

        private func list(_ directory: Item, showsName: Bool, depth: Int) async throws {
            if showsName { try await call.print("\(directory.name):") }
            guard call.process.allows(directory.status, 4),
                var names = try? call.files.list(directory.path)
            else {
                throw AppletFailure(
                    "\(call.says(gnu: "cannot open directory", busyBox: "can't open")) '\(directory.name)': Permission denied"
                )
            }
            if options.has("a") {
                names = [".", ".."] + names
            } else if !options.has("A") {
                names.removeAll { $0.hasPrefix(".") }
            }
            let items = sorted(
                names.compactMap { item($0, call.process.resolve(Path.join(directory.path, $0))) })
            if isLong || options.has("s") {
                let blocks = items.reduce(0) { $0 + $1.status.diskKiB }
                try await call.print(
                    "total \(options.has("h") ? HumanSize.render(blocks * 1024, call) : String(blocks))"
                )
            }
            try await show(items)
            guard options.has("R"), depth < 30 else { return }
            for item in items
            where item.status.kind == .directory && item.name != "." && item.name != ".." {
                try await call.print("")
                var inner = item
                inner.name = Path.join(directory.name, item.name)
                try await list(inner, showsName: true, depth: depth + 1)
            }
        }

        private func sorted(_ items: [Item]) -> [Item] {
            var result = items.sorted { $0.name.utf8.lexicographicallyPrecedes($1.name.utf8) }
            // The sort is stable, so equal items stay sorted by name.
            switch options.last(of: "S", "t", "v", "X") {
            case "S": result = stably(result) { $0.status.size > $1.status.size }
            case "t": result = stably(result) { $0.status.modified > $1.status.modified }
            case "v":
                result = stably(result) {
                    SortKey.versionOrder($0.name.bytes[...], $1.name.bytes[...]) < 0
                }
            case "X":
                result = stably(result) {
                    ($0.name.firstMatch(of: /\.[^.]*$/)?.0 ?? "")
                        < ($1.name.firstMatch(of: /\.[^.]*$/)?.0 ?? "")
                }
            default: break
            }
            if options.has("r") { result.reverse() }
            return options.has("group-directories-first")
                ? stably(result) { $0.status.kind == .directory && $1.status.kind != .directory }
                : result
        }

        private func stably(_ items: [Item], _ precedes: (Item, Item) -> Bool) -> [Item] {
            items.enumerated().sorted { left, right in
                if precedes(left.element, right.element) { return true }
                if precedes(right.element, left.element) { return false }
                return left.offset < right.offset
            }.map(\.element)
        }

        // MARK: - Lines

        private func show(_ items: [Item]) async throws {
            let rows = items.map(cells)
            let widths = (rows.first ?? []).indices.map { column in
                call.isGNU
                    ? rows.map { $0[column].text.count }.max() ?? 0 : abs(rows[0][column].width)
            }
            let lines = zip(items, rows).map { item, cells -> String in
                let aligned = zip(cells, widths).map { cell, width -> String in
                    cell.width < 0 ? cell.text.leftAligned(width) : cell.text.rightAligned(width)
                }
                let line = (aligned + [item.name]).joined(separator: " ")
                guard isLong, item.status.kind == .link else { return line + mark(item) }
                return "\(line) -> \((try? call.files.readLink(item.path)) ?? "")"
            }
            let width = max(
                20, try options.number("w") ?? call.process.streams.terminal?.size.columns ?? 80)
            switch isLong
                ? "1"
                : options.last(of: "1", "C", "m")
                    ?? (call.process.streams.isOutputTerminal ? "C" : "1")
            {
            case "C":
                try await call.print(Columns.layOut(lines, width: width, areEqual: !call.isGNU))
            case "m" where !lines.isEmpty:
                let list = lines.dropFirst().reduce(lines[0]) { list, name -> String in
                    let column: Int = list.reversed().prefix { $0 != "\n" }.count
                    return column + name.count + 2 < width
                        ? "\(list), \(name)" : "\(list),\n\(name)"
                }
                try await call.print(list)
            default: try await call.print(lines)
            }
        }

        /// The columns before the name, with BusyBox's widths. A negative width aligns to the left.
        private func cells(_ item: Item) -> [(text: String, width: Int)] {
            let status = item.status
            let isHuman = options.has("h")
            var cells = options.has("i") ? [(String(status.inode), 7)] : []
            if options.has("s") {
                cells.append(
                    (
                        isHuman
                            ? HumanSize.render(status.diskKiB * 1024, call)
                            : String(status.diskKiB), 6
                    ))
            }
            guard isLong else { return cells }
            cells += [(FileMode.shown(status), 10), (String(status.links), 4)]
            if !options.has("g") {
                cells.append(
                    (
                        options.has("n") ? String(status.user) : call.process.userName(status.user),
                        -8
                    ))
            }
            if options.last(of: "o", "G") == nil {
                cells.append(
                    (
                        options.has("n")
                            ? String(status.group) : call.process.groupName(status.group), -8
                    ))
            }
            cells.append(
                (
                    status.kind == .device
                        ? call.says(gnu: "1, 3", busyBox: "1,   3")
                        : isHuman ? HumanSize.render(status.size, call) : String(status.size),
                    isHuman ? 7 : 9
                ))
            let zone = call.process.secondsFromUTC
            let full = TimeFormat.render(
                CivilTime(status.modified, secondsFromUTC: zone),
                call.says(gnu: "%F %T.%N %z", busyBox: "%F %T %z"))
            return cells + [
                (
                    options.has("full-time")
                        ? full
                        : ListTime.render(
                            status.modified, now: call.simulation.now, secondsFromUTC: zone), 12
                )
            ]
        }

        private func mark(_ item: Item) -> String {
            guard options.has("F") || options.has("p") else { return "" }
            switch item.status.kind {
            case .directory: return "/"
            case .link where options.has("F"): return "@"
            case .file where options.has("F") && item.status.mode & 0o111 != 0: return "*"
            default: return ""
            }
        }

    }
}

/// Formats times in listings. Recent files show the time of day, and other files show the year.
enum ListTime {
    static func render(
        _ instant: SimulatedInstant, now: SimulatedInstant, secondsFromUTC: Int
    ) -> String {
        let time = CivilTime(instant, secondsFromUTC: secondsFromUTC)
        let age = now.secondsSinceEpoch - instant.secondsSinceEpoch
        let isRecent = age >= -15 * 60 && age < 365 * 86_400 / 2
        return TimeFormat.render(time, isRecent ? "%b %e %H:%M" : "%b %e  %Y")
    }
}

/// Lays out names in columns, filling each column from top to bottom.
enum Columns {
    /// Uses as many columns as fit, two spaces apart. In BusyBox, every column is as wide as the longest name.
    static func layOut(_ names: [String], width: Int, areEqual: Bool) -> [String] {
        guard let longest = names.map(\.count).max() else { return [] }
        for count in (1...max(1, min(names.count, width / (areEqual ? longest + 2 : 3)))).reversed()
        {
            let columns = names.pieces(of: (names.count + count - 1) / count)
            let widths = columns.map { (areEqual ? longest : $0.map(\.count).max() ?? 0) + 2 }
            guard count == 1 || areEqual || widths.reduce(0, +) - 2 < width else { continue }
            return columns[0].indices.map { row in
                let cells = columns.compactMap { $0.dropFirst(row).first }
                return zip(cells.dropLast(), widths).map { $0.leftAligned($1) }.joined()
                    + cells[cells.count - 1]
            }
        }
        return names
    }
}
