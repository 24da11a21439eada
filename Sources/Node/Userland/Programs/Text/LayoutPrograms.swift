import API
import Encoding
import Machine

/// `diff`, `column` and `envsubst`, which courses use on manifests and on kubectl's tables.
///
/// Differs: `diff` always prints the unified format, as BusyBox's does.
enum LayoutPrograms {
    static let diff = SmallProgram("[-uq] FILE1 FILE2") { call in
        let options = try Options(call.arguments, "uq")
        let names = options.operands
        guard names.count == 2 else { throw AppletFailure("", status: 2, showsUsage: true) }
        let (old, new) = try await (call.content(names[0]), call.content(names[1]))
        if old == new { return 0 }
        try await call.write(
            (options.has("q")
                ? "Files \(names[0]) and \(names[1]) differ\n"
                : "--- \(names[0])\n+++ \(names[1])\n"
                    + UnifiedDiff(from: text(old), to: text(new)).text).utf8)
        return 1
    }

    static let column = SmallProgram("-t [-s SEPARATORS] [FILE]") { call in
        let options = try Options(call.arguments, "ts:")
        guard options.has("t") else { throw AppletFailure.unsupported("column without -t") }
        let lines = SavedText.lines(try await call.text(of: options.operands.first ?? "-"))
        try await call.printTable(
            lines.map {
                $0.split(whereSeparator: (options["s"] ?? " \t").contains).joined(separator: "\t")
            }, padding: 2)
        return 0
    }

    static let envsubst = SmallProgram("['$NAME...']") { call in
        let pattern = try LinearPattern(#"\$(?:([A-Za-z_]\w*)|\{([A-Za-z_]\w*)\})"#)
        let chosen = call.arguments.first.map {
            pattern.allMatches(in: $0).map { $0.expand("$1$2") }
        }
        let result = pattern.replacing(in: try await call.text(of: "-")) { match in
            let name = match.expand("$1$2")
            return chosen?.contains(name) == false
                ? match.expand("$0") : call.process.environment[name] ?? ""
        }
        try await call.write(result.utf8)
        return 0
    }
}
