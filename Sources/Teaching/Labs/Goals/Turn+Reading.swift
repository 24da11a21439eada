import Encoding
import Simulation
import Transcript

/// What a learner can read on the screen, although no line of the output has it as words.
extension Turn {
    private static let dumpers = ["hexdump", "xxd"]
    private static let units = "s ms m h d K KB kB Ki KiB M MB Mi MiB G GB Gi GiB".parts(
        between: " ")

    /// The turn with those lines added to its output.
    var asRead: Turn {
        var record = record
        // An editor shows what the learner writes, too. Only the text that it has opened counts.
        if output.isEmpty { record.parts = [] }
        let (dumps, units) = (runs { Self.dumpers.contains($0.program) }, typedUnits)
        let added =
            openedFiles
            + record.parts.filter { !$0.origin.isInvented }.compactMap { part in
                let lines =
                    part.origin.runs.isDisjoint(with: dumps)
                    ? Self.separating(units, in: part.lines)
                        + part.lines.flatMap(Self.text(ofEscapes:)) : Self.text(ofDump: part.lines)
                return lines.isEmpty ? nil : .init(lines: lines, origin: part.origin)
            }
        record.parts += added
        return Turn(input: input, output: output + added.flatMap(\.lines), record: record)
    }

    private func runs(where fits: (Effect) -> Bool) -> Set<Int> {
        let starts = record.effects.filter { if case .run = $0.action { fits($0) } else { false } }
        return Set(starts.flatMap(record.runs(with:)))
    }

    /// The first file that each editor has read.
    private var openedFiles: [CommandRecord.OutputPart] {
        runs { Transcript.Command.editors.contains($0.program) }.sorted().compactMap { run in
            record.passed.parts.first {
                $0.source.writer == nil && $0.source.origin.runs.max() == run
            }
        }.map {
            .init(
                lines: String(decoding: $0.bytes, as: UTF8.self).parts(between: "\n"),
                origin: $0.source.origin)
        }
    }

    /// The units that the command puts behind a value, as `awk '{print $2 "s"}'` and `echo ${size}Mi` do.
    private var typedUnits: [String] {
        input.joined().matches(of: /(?:[}")]|%[ds])([A-Za-z]+)(?![A-Za-z\/])/).map { String($0.1) }
            .filter(Self.units.contains)
    }

    private static func separating(_ units: [String], in lines: [String]) -> [String] {
        if units.isEmpty { return [] }
        let amount = /(\d)([A-Za-z]+)/
        return lines.compactMap { line in
            let separated = line.replacing(amount) {
                units.contains(String($0.2)) ? "\($0.1) \($0.2)" : String($0.0)
            }
            return separated == line ? nil : separated
        }
    }

    /// The right column of `hexdump -C` or `xxd`, without the breaks between its rows.
    private static func text(ofDump rows: [String]) -> [String] {
        let pattern = /[0-9a-f]{8}:?((?: {1,2}(?:[0-9a-f]{2})+)+?)(?: +\|.*\|| {2,}.{1,16})/
        let bytes = rows.flatMap { row -> [UInt8] in
            let digits = row.wholeMatch(of: pattern)?.1.compactMap(\.hexDigitValue) ?? []
            return stride(from: 0, to: digits.count, by: 2).map {
                UInt8(digits[$0] * 16 + digits[$0 + 1])
            }
        }
        return printable(bytes)
    }

    /// What `etcdctl --hex` prints as `\x6b\x38\x73`.
    private static func text(ofEscapes line: String) -> [String] {
        guard line.hasPrefix("\\x") else { return [] }
        return printable(line.parts(between: "\\").compactMap { UInt8($0.dropFirst(), radix: 16) })
    }

    private static func printable(_ bytes: [UInt8]) -> [String] {
        bytes.split { !(32..<127).contains($0) }.map { String(decoding: $0, as: UTF8.self) }
    }
}
