import Forking
import Foundation
import JumpFuzz
import Labs
import Migration
import Phrases

/// Compares the results of clock jumps with and without skipping loop passes. Each `JumpStage` runs
/// in its own process, which forks for each seed and mode.
struct JumpSoak {
    private struct Tally: Codable {
        var reports: [String] = []
        /// The number of seeds whose cluster became steady.
        var steady = 0
    }

    /// The labs of the checkout in the current directory.
    private let library = LabLibrary(
        root: FileManager.default.currentDirectoryPath, language: .english, formats: Migrator())
    private let limits = ForkPool.Limits(seconds: 900)

    /// Returns whether both modes give the same result for every seed.
    func run(seeds: Range<UInt64>) -> Bool {
        let size = JumpStage.seedsPerStage
        let groups = Array(
            stride(from: seeds.lowerBound / size * size, to: seeds.upperBound, by: Int(size))
        )
        .map { ($0..<$0 + size).clamped(to: seeds) }
        var total = Tally()
        ForkPool(limits: limits, width: ProcessInfo.processInfo.activeProcessorCount).run(
            groups.count
        ) { index in
            Self.encoded(compare(groups[index]))
        } finished: { index, answer in
            let tally =
                Self.decoded(answer) ?? Tally(reports: ["seeds \(groups[index]): \(answer)"])
            for report in tally.reports { print(report) }
            fflush(nil)
            total.reports += tally.reports
            total.steady += tally.steady
        }
        print(
            "\(seeds.count) seeds of jumps, \(total.steady) with a steady cluster, \(total.reports.count) that differ from the slow way"
        )
        return total.reports.isEmpty
    }

    private func compare(_ seeds: Range<UInt64>) -> Tally {
        let stage: JumpStage
        do { stage = try JumpStage(seed: seeds.lowerBound, library) } catch {
            return Tally(reports: ["seeds \(seeds): \(error)"])
        }
        var tally = Tally()
        for seed in seeds {
            let script = JumpScript(seed: seed)
            var outcomes: [JumpOutcome?] = [nil, nil]
            ForkPool(limits: limits, width: 1).run(2) { way in
                Self.encoded(JumpOutcome(of: script, in: stage.session, skips: way == 0))
            } finished: { way, answer in
                outcomes[way] = Self.decoded(answer)
            }
            var problem: String? = "a process has crashed, or has taken too long"
            if let jump = outcomes[0], let slow = outcomes[1] {
                problem = jump.difference(from: slow)
                if jump.hasSkipped { tally.steady += 1 }
            }
            guard let problem else { continue }
            tally.reports.append(
                (["seed \(seed), \(stage.name):"] + script.lines.map { "$ " + $0 } + [problem])
                    .joined(separator: "\n"))
        }
        return tally
    }

    private static func encoded(_ value: some Encodable) -> [UInt8] {
        (try? Array(JSONEncoder().encode(value))) ?? []
    }

    private static func decoded<Result: Decodable>(_ answer: ForkPool.Answer) -> Result? {
        guard case .bytes(let bytes) = answer else { return nil }
        return try? JSONDecoder().decode(Result.self, from: Data(bytes))
    }
}
