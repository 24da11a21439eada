import Machine
import Simulation

/// `sort`: prints lines in sorted order.
///
/// Differs: `sort`, `ls` and the shell's patterns order names by their bytes, as with `LC_ALL=C`.
struct SortProgram: Applet {
    static let usage = "[-bcdfghMnrsuVz] [-t CHAR] [-k START[,END]] [-o FILE] [FILE]..."
    private static let table = """
        b,ignore-leading-blanks d,dictionary-order f,ignore-case g,general-numeric-sort h,human-numeric-sort M,month-sort n,numeric-sort r,reverse
        V,version-sort c,check C k,key= o,output= s,stable t,field-separator= u,unique z,zero-terminated
        """

    private typealias Row = (line: ArraySlice<UInt8>, values: [SortKey.Value])

    func main(_ call: Call) async throws -> Int32 {
        let options = try Options(call, Self.table)
        let global = SortKey(flags: Set(SortKey.letters.filter { options.has(String($0)) }))
        let keys =
            options.has("k")
            ? try options.all("k").map { try SortKey($0, global: global) } : [global]
        guard options["t"]?.utf8.count ?? 1 == 1 else {
            throw AppletFailure("multi-character tab '\(options["t"] ?? "")'", status: 2)
        }
        let separator = options["t"]?.utf8.first
        let isUnique = options.has("u")
        let isStable = options.has("u") || options.has("s")
        var rows: [Row] = []
        let status = try await call.forEachFile(options.operands) { _, content in
            rows += content.lines(endingIn: options.lineEnd).map { line in
                (line, keys.map { $0.value(of: line, separator: separator) })
            }
        }
        guard status == 0 else { return 2 }
        func order(_ left: Row, _ right: Row) -> Int {
            for index in keys.indices {
                if case let result = keys[index].order(left.values[index], right.values[index]),
                    result != 0
                {
                    return result
                }
            }
            return isStable || left.line == right.line
                ? 0 : left.line.lexicographicallyPrecedes(right.line) != global.isReversed ? -1 : 1
        }
        if let check = options.last(of: "c", "C") {
            guard
                let index = rows.indices.dropFirst().first(where: {
                    order(rows[$0 - 1], rows[$0]) > (isUnique ? -1 : 0)
                })
            else { return 0 }
            let complaint = call.says(
                gnu:
                    "sort: \(options.operands.first ?? "-"):\(index + 1): disorder: \(text(rows[index].line))",
                busyBox: "Check line \(index)")
            return check == "c" ? try await call.fail(complaint) : 1
        }
        rows.sort { order($0, $1) < 0 }
        let output = rows.indices.filter {
            !isUnique || $0 == 0 || order(rows[$0 - 1], rows[$0]) != 0
        }.flatMap { rows[$0].line + [options.lineEnd] }
        if let name = options["o"] {
            try call.replace(name, with: output)
        } else {
            try await call.write(output)
        }
        return 0
    }
}
