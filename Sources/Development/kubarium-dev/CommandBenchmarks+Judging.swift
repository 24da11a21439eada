import Benchmarks
import Foundation

/// Benchmarks of commands that replay a learner's work. They read the routes of the labs, so they
/// must run in the repository's folder.
extension CommandBenchmarks {
    var judging: [Benchmark] {
        [
            grade(200, ofLabs: [3], areProofs: false, aim: "5 s"),
            grade(200, ofLabs: [3], areProofs: true, aim: "5 s"),
            grade(300, ofLabs: [1, 4, 6, 11, 12, 14, 18, 21, 28, 30], areProofs: true),
            submit, examEnd,
        ]
    }

    /// Each learner types a different first command, so that no replay can reuse another's results.
    private func grade(_ count: Int, ofLabs labs: [Int], areProofs: Bool, aim: String = "")
        -> Benchmark
    {
        Benchmark("grade \(count) \(areProofs ? "proofs" : "console texts")", aim: aim) {
            try withFolder { folder in
                for learner in 1...count {
                    let lab = labs[learner % labs.count]
                    let file = folder.appendingPathComponent(
                        "\(Self.prefix(ofLab: lab))learner\(learner).txt")
                    let screen = try run(
                        ["run", String(lab), "--no-state"]
                            + (areProofs ? ["--proof", file.path] : []),
                        input: "echo \(learner)\n" + Self.route(ofLab: lab))
                    if !areProofs { try screen.write(to: file) }
                }
                let source = labs.count == 1 ? "lab \(labs[0])" : "\(labs.count) labs"
                return try Benchmark("", runs: 3, note: "\(source), all different") {
                    try run(["grade", folder.path])
                }.measure()
            }
        }
    }

    private var submit: Benchmark {
        Benchmark("submit N FILE.txt after 2,000 commands") {
            try withFolder { folder in
                let lines = (0..<1000).map {
                    "kubectl create configmap c\($0)\nkubectl get nodes\n"
                }
                try run(["run", "3"], input: lines.joined() + Self.route(ofLab: 3), state: folder)
                let file = folder.appendingPathComponent("work.txt")
                return try Benchmark("", runs: 3, note: "lab 3") {
                    try run(["submit", "3", file.path], state: folder)
                }.measure()
            }
        }
    }

    /// An exam ends only once, so this benchmark has one run.
    private var examEnd: Benchmark {
        Benchmark("the end of a mock exam") {
            let exam = ["exam", "--mock", "ckad", "--seed", "7"]
            let tasks = (1...20).map { "exam \($0)\n" }
            let reviews = try withFolder {
                try run(exam, input: "exam end\n" + tasks.joined(), state: $0)
            }
            let work = zip(tasks, Self.solutions(inReviews: reviews)).map { $0 + $1 }
            return try withFolder { folder in
                try run(exam, input: work.joined() + "true\n", state: folder)
                return try Benchmark("", runs: 1, note: "\(work.count) solved tasks") {
                    try run(["exam", "end"], state: folder)
                }.measure()
            }
        }
    }

    /// Returns the commands below each heading "One solution" in the output of an exam's reviews.
    private static func solutions(inReviews output: Data) -> [String] {
        let parts = String(decoding: output, as: UTF8.self).components(
            separatedBy: "\n## One solution")
        return parts.dropFirst().map { part in
            part.components(separatedBy: "\n").dropFirst().prefix { !$0.hasPrefix("## ") }
                .map { $0 + "\n" }.joined()
        }
    }

    private static func prefix(ofLab number: Int) -> String { String(format: "%02d-", number) }

    /// Returns the lines of the first route that finishes lab `number` using only typed commands.
    private static func route(ofLab number: Int) throws -> String {
        let folder = "Tests/LabsTests/routes/"
        let names = try FileManager.default.contentsOfDirectory(atPath: folder)
        let name = names.filter { $0.hasPrefix(prefix(ofLab: number)) }.min() ?? ""
        let routes = try String(contentsOfFile: folder + name, encoding: .utf8)
            .components(separatedBy: "\n").split { $0.hasPrefix("== ") }
        let typed = routes.first { lines in
            !lines.contains { $0.hasPrefix("solve") || $0.hasPrefix("lazy") || $0.hasPrefix("!! ") }
        }
        return (typed ?? []).filter { !$0.hasPrefix("?? ") }.map { $0 + "\n" }.joined()
    }
}
