import Machine
import Simulation

/// File modes in their two notations.
enum FileMode {
    /// Formats the file's type and mode, as in `-rw-r--r--`.
    static func shown(_ status: FileStatus) -> String {
        var text: String
        switch status.kind {
        case .file: text = "-"
        case .directory: text = "d"
        case .link: text = "l"
        case .device: text = "c"
        }
        for shift in [6, 3, 0] {
            let bits = status.mode >> UInt16(shift)
            text += bits & 4 != 0 ? "r" : "-"
            text += bits & 2 != 0 ? "w" : "-"
            let special = status.mode & [6: 0o4000, 3: 0o2000, 0: 0o1000][shift, default: 0] != 0
            let letter = shift == 0 ? "t" : "s"
            let runs = bits & 1 != 0
            text += special ? (runs ? letter : letter.uppercased()) : runs ? "x" : "-"
        }
        return text
    }

    /// Applies `755`, `u+x`, `go-w`, `g=u` or `a=r` to a mode; nil if `word` is invalid. If a clause names none of `u`,
    /// `g`, `o` and `a`, it skips the bits in `mask`.
    static func apply(_ word: String, to mode: UInt16, isDirectory: Bool, mask: UInt16 = 0)
        -> UInt16?
    {
        if word.utf8.allSatisfy(\.isDigit) {
            return UInt16(word, radix: 8).flatMap { $0 <= 0o7777 ? $0 : nil }
        }
        var mode = mode
        for clause in word.split(separator: ",", omittingEmptySubsequences: false) {
            guard let found = clause.wholeMatch(of: /([ugoa]*)((?:[-+=](?:[ugo]|[rwxXst]*))+)/)
            else { return nil }
            let who = found.1.reduce(found.1.isEmpty ? 0o7777 & ~mask : 0) {
                $0 | (["u": 0o4700, "g": 0o2070, "o": 0o1007][$1] ?? 0o7777)
            }
            for step in found.2.matches(of: /([-+=])(\w*)/) {
                let bits = step.2.reduce(UInt16(0)) { bits, letter in
                    if let shift = ["u": 6, "g": 3, "o": 0][letter] as UInt16? {
                        return (mode >> shift & 7) * 0o111
                    }
                    return bits
                        | (["r": 0o444, "w": 0o222, "x": 0o111, "s": 0o6000, "t": 0o1000][letter]
                            ?? (isDirectory || mode & 0o111 != 0 ? 0o111 : 0))
                }
                mode =
                    step.1 == "-"
                    ? mode & ~(bits & who)
                    : (step.1 == "="
                        ? mode
                            & ~((found.1.isEmpty ? 0o7777 : who) & (isDirectory ? 0o1777 : 0o7777))
                        : mode) | bits & who
            }
        }
        return mode
    }
}

extension FileStatus {
    /// The file type as `stat` prints it.
    var kindName: String {
        switch kind {
        case .file: size == 0 ? "regular empty file" : "regular file"
        case .directory: "directory"
        case .link: "symbolic link"
        case .device: "character special file"
        }
    }
}

extension Process {
    /// The user name for a user ID, from `/etc/passwd`.
    func userName(_ id: Int) -> String { name(of: id, in: "/etc/passwd") }

    /// The group name for a group ID, from `/etc/group`.
    func groupName(_ id: Int) -> String { name(of: id, in: "/etc/group") }

    private func name(of id: Int, in path: String) -> String {
        for line in ((try? files.read(path)) ?? []).lines {
            let fields = text(line).split(separator: ":", omittingEmptySubsequences: false)
            if fields.count > 2, Int(fields[2]) == id { return String(fields[0]) }
        }
        if id == 0 { return "root" }
        let user = machine.user
        let own = path == "/etc/passwd" ? (user.id, user.name) : (user.groupID, user.groupName)
        return id == own.0 && !own.1.isEmpty ? own.1 : String(id)
    }

    /// Resolves a user name or number to a user ID.
    func userID(_ word: String) -> Int? { id(of: word, in: "/etc/passwd") }

    /// Resolves a group name or number to a group ID.
    func groupID(_ word: String) -> Int? { id(of: word, in: "/etc/group") }

    private func id(of word: String, in path: String) -> Int? {
        if let number = Int(word) { return number >= 0 ? number : nil }
        for line in ((try? files.read(path)) ?? []).lines {
            let fields = text(line).split(separator: ":", omittingEmptySubsequences: false)
            if fields.count > 2, fields[0] == word { return Int(fields[2]) }
        }
        if word == "root" { return 0 }
        return word == machine.user.name ? machine.user.id : nil
    }
}

/// Human-readable sizes: `4.0K`, `1.2M`.
enum HumanSize {
    static func render(_ bytes: Int, _ call: Call) -> String {
        call.isGNU ? roundedUp(bytes) : render(bytes)
    }

    /// GNU's format: rounded up, with one decimal only for values below 10.
    static func roundedUp(_ bytes: Int, base: Int = 1024) -> String {
        guard bytes >= base else { return String(bytes) }
        var value = Double(bytes)
        for unit in "KMGTPE" {
            value /= Double(base)
            let tenths = Int((value * 10 - 1e-9).rounded(.up))
            if tenths < 100 { return "\(tenths / 10).\(tenths % 10)\(unit)" }
            if value.rounded(.up) < Double(base) { return "\(Int(value.rounded(.up)))\(unit)" }
        }
        return String(bytes)
    }

    /// BusyBox's format: one decimal, or the plain number below 1024.
    static func render(_ bytes: Int) -> String {
        var value = Double(max(0, bytes))
        guard value >= 1024 else { return String(bytes) }
        var unit = 0
        let units = ["", "K", "M", "G", "T", "P"]
        while value >= 1024, unit < units.count - 1 {
            value /= 1024
            unit += 1
        }
        return FloatText.render(value, kind: UInt8(ascii: "f"), precision: 1) + units[unit]
    }
}
