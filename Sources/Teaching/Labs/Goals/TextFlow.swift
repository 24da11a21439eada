import Encoding
import Simulation

/// The programs through which text has passed on its way to the screen, and what each of them has printed.
///
/// ```
/// kubectl get pods > a; grep web a | cut -c1-9     kubectl feeds grep, and grep feeds cut
/// ```
struct TextFlow {
    /// One run of a program.
    struct Stage {
        /// The runs whose text it has got, directly or not.
        var origin: Set<Int> = []
        /// What it has printed before it got any text from a source, and since then.
        var (unrelated, printed) = ([UInt8](), [UInt8]())
        /// The files and variables that it has read, if it is a source.
        var read: [UInt8] = []
        /// Nil for a job that an earlier command has started, and for a shell's own reading.
        var start: Effect.Run?

        /// Whether it only passes on what it reads, as `grep WORD FILE` does.
        var isFilter: Bool { [.text, .selects].contains(start?.kind) }
    }

    private(set) var stages: [Int: Stage] = [:]

    /// Keeps the `wanted` runs of `turns`. A run that has printed nothing, such as `read`, is no stage unless it is a source.
    init(of wanted: Set<Int>, from sources: Set<Int>, in turns: [Turn]) {
        for part in turns.flatMap(\.record.passed.parts) {
            let origin = part.source.origin.runs
            // A text without a writer was read from a file, by the latest of its runs.
            guard let run = part.source.writer ?? origin.max(), wanted.contains(run) else {
                continue
            }
            if part.source.writer == nil {
                guard sources.contains(run) else { continue }
                stages[run, default: Stage()].read += part.bytes + "\n".utf8
            } else if origin.isDisjoint(with: sources) {
                stages[run, default: Stage()].unrelated += part.bytes
            } else {
                stages[run, default: Stage()].printed += part.bytes
            }
            stages[run]?.origin.formUnion(origin)
        }
        for record in turns.map(\.record) {
            for effect in record.effects {
                if case .run(let start) = effect.action {
                    for run in record.runs(with: effect) { stages[run]?.start = start }
                } else if case .read(.variable(let name, let value)) = effect.action {
                    for run in record.runs(with: effect).intersection(sources).intersection(wanted)
                    {
                        stages[run, default: Stage()].read += "\(name)=\(value)\n".utf8
                    }
                }
            }
        }
    }

    /// The stages that have handed their text directly to `run`.
    func inputs(of run: Int) -> [Int] {
        last(of: (stages[run]?.origin ?? []).filter { feeds($0, run) })
    }

    /// The stages among `runs` that feed no other one of them.
    func last(of runs: Set<Int>) -> [Int] {
        runs.filter { run in stages[run] != nil && !runs.contains { feeds(run, $0) } }.sorted()
    }

    /// `kubectl exec` and the program that it starts are in each other's origin. The text goes from the later run to the earlier one.
    private func feeds(_ run: Int, _ other: Int) -> Bool {
        stages[other]?.origin.contains(run) == true
            && (run > other || stages[run]?.origin.contains(other) == false)
    }
}
