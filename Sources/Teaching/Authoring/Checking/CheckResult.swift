import Forking
import Labs
import Tutor
import Foundation

/// The result of playing one scripted test: a `LearnerRoute` or a file of `Exercises`.
package struct CheckResult: Codable, Sendable {
    /// What a learner would hand in after a scripted run of a lab: the terminal's text and the
    /// proof.
    package struct Homework: Codable, Sendable {
        package let screen: String
        package let proof: String
    }

    /// One message for each of the script's expectations that was not met.
    package var problems: [String] = []
    /// The resulting hand-in. It is set only if the player's `keepsHomework` is true and the script earned full points.
    package var homework: Homework?

    /// Calls `work` for each index below `count`, each time in a forked process, and passes each
    /// result to `finished`. One process runs per processor.
    ///
    /// - Precondition: The process has a single thread.
    static func forEach(
        _ count: Int, work: (Int) -> CheckResult, finished: (Int, CheckResult) -> Void
    ) {
        let seconds = 600
        let pool = ForkPool(
            limits: ForkPool.Limits(seconds: seconds),
            width: ProcessInfo.processInfo.activeProcessorCount)
        pool.run(count) { job in
            (try? Array(JSONEncoder().encode(work(job)))) ?? []
        } finished: { job, answer in
            let result =
                switch answer {
                case .bytes(let bytes):
                    (try? JSONDecoder().decode(CheckResult.self, from: Data(bytes)))
                        ?? CheckResult(problems: ["it printed too much"])
                case .late: CheckResult(problems: ["it took more than \(seconds) seconds"])
                case .crashed(let signal): CheckResult(problems: ["it crashed (signal \(signal))"])
                }
            finished(job, result)
        }
    }
}
