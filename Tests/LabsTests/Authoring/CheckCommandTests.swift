import Foundation
import LabTestSupport
import TestSupport
import Testing

@Suite("kubarium check", .contained)
struct CheckCommandTests {
    static func routes(of lab: String) -> String {
        "\(RealLab.root)/Tests/LabsTests/routes/\(lab).txt"
    }

    private static func check(_ arguments: [String]) throws -> (output: String, code: Int32) {
        try BuiltProgram.run(["check"] + arguments, environment: ["KUBARIUM_HOME": RealLab.root])
    }

    /// Runs `body` with a new folder that has `files`.
    private func with(
        _ files: [String: String], _ body: @escaping @Sendable (String) throws -> Void
    ) async throws {
        let folder = FileManager.default.temporaryDirectory.path + "/check-" + UUID().uuidString
        try FileManager.default.createDirectory(atPath: folder, withIntermediateDirectories: true)
        defer { try? FileManager.default.removeItem(atPath: folder) }
        for (name, text) in files {
            try text.write(toFile: "\(folder)/\(name)", atomically: false, encoding: .utf8)
        }
        try await onOwnThread { try body(folder) }
    }

    /// The routes of one lab that a single test case plays. Each route's text omits the leading `== `.
    struct Batch: CustomTestStringConvertible {
        let lab: String
        let routes: ArraySlice<String>

        var testDescription: String { "\(lab), \(routes.startIndex + 1) to \(routes.endIndex)" }
    }

    private static func texts(ofRoutesOf lab: String) throws -> [String] {
        let text = try String(contentsOfFile: routes(of: lab), encoding: .utf8)
        return Array(("\n" + text).components(separatedBy: "\n== ").dropFirst())
    }

    /// Splits all routes of a lab except the first into fixed-size batches, because a test case has a time limit.
    static func batchesAfterFirstRoute(of lab: String) throws -> [Batch] {
        let routes = try texts(ofRoutesOf: lab)
        let size = 40
        return stride(from: 1, to: routes.count, by: size).map {
            Batch(lab: lab, routes: routes[$0...].prefix(size))
        }
    }

    /// Plays `batch` in a temporary folder. `options` returns extra arguments. `inspect` then checks the folder.
    private func play(
        _ batch: Batch, options: @escaping @Sendable (String) -> [String] = { _ in [] },
        inspect: @escaping @Sendable (String) throws -> Void = { _ in }
    ) async throws {
        try await with(["\(batch.lab).txt": batch.routes.map { "== \($0)\n" }.joined()]) { folder in
            let (output, code) = try Self.check([folder] + options(folder))
            #expect(code == 0, "\(output)")
            #expect(output.contains(": passed (\(batch.routes.count) route"), "\(output)")
            try inspect(folder)
        }
    }

    @Test(
        "the first route (a scripted way through a lab) of each lab finishes the lab, and its proof passes",
        arguments: RealLab.chosen)
    func firstRoute(_ lab: String) async throws {
        try await play(Batch(lab: lab, routes: Self.texts(ofRoutesOf: lab).prefix(1))) { folder in
            ["--homework", folder + "/out", "--pause", "0"]
        } inspect: { folder in
            let (output, code) = try BuiltProgram.run(
                ["verify", lab, "\(folder)/out/\(lab)-1-1.proof"],
                environment: ["KUBARIUM_HOME": RealLab.root])
            #expect(code == 0, "\(output)")
        }
    }

    @Test(
        "each further route (a scripted way through a lab) finishes its lab",
        arguments: try RealLab.chosen.flatMap(batchesAfterFirstRoute).share)
    func otherRoutes(_ batch: Batch) async throws { try await play(batch) }

    @Test(
        "the same work earns the same points at the prompt, as a proof and as copied terminal text",
        arguments: [false, true])
    func rewrittenRoutes(hasPauses: Bool) async throws {
        let labs = hasPauses ? ["02-watch", "21-optimistic-locking"] : ["03-downward-env"]
        let files = try labs.map { lab in
            let routes = try Self.texts(ofRoutesOf: lab)
            let sample = stride(from: 0, to: routes.count, by: 4).map { "== \(routes[$0])\n" }
            return (lab + ".txt", sample.joined())
        }
        try await with(Dictionary(uniqueKeysWithValues: files)) { folder in
            let options = ["--rewrite"] + (hasPauses ? ["--homework", folder + "/homework"] : [])
            let (output, code) = try Self.check(options + files.map { "\(folder)/\($0.0)" })
            #expect(code == 0, "\(output)")
        }
    }

    @Test("every exercise of the course material prints its expected output")
    func allExercises() async throws {
        try await onOwnThread {
            let (output, code) = try Self.check([RealLab.root + "/Tests/Exercises"])
            #expect(code == 0, "\(output)")
        }
    }

    @Test("a failing script and a wrong expected output are reported, even in files with CR LF")
    func failures() async throws {
        let routes = [
            "== solves", "solve", "== gives up", "ls", "== expects praise", "ls", "?? bravo",
            "??glued",
            "solve",
        ]
        try await with([
            "00-first-steps.txt": "\u{FEFF}" + routes.joined(separator: "\r\n"),
            "bad.txt": "# sums\r\n$ echo $((1 + 1))\r\n= 3\r\n", "good.txt": "$ echo a\n= a\n! b\n",
        ]) { folder in
            let (output, code) = try Self.check([folder])
            #expect(code == 1)
            #expect(output.contains("00-first-steps.txt: gives up: the lab is not done"))
            #expect(output.contains("00-first-steps.txt: expects praise: bravo was not said"))
            #expect(output.contains("??glued: write a blank after ??"))
            #expect(!output.contains(": solves:"))
            #expect(output.contains("00-first-steps.txt: failed (3 routes)\n"))
            #expect(output.contains("bad.txt: # sums\n$ echo $((1 + 1))\nexpected: = 3\n2\n"))
            #expect(output.hasSuffix("good.txt: passed (1 exercise)\n"))
        }
    }

    @Test(
        "scripts that share the beginning of the lab's solution pass or fail independently"
    )
    func sharedBeginning() async throws {
        let routes = [
            "== late\nsolve source\n!! source\nsolve",
            "== early\nsolve environment\n!! environment\nsolve",
            "== breaks\nsolve environment\nkubectl delete pod downward --now",
            "== first\n!! create\nsolve", "== nowhere\nsolve nowhere\nsolve",
            "== used\nlab 3\nsolve",
        ]
        try await with(["03-downward-env.txt": routes.joined(separator: "\n")]) { folder in
            let (output, _) = try Self.check([folder])
            let failed = output.matches(of: /\.txt: (\w+):/).map { String($0.1) }
            #expect(failed == ["breaks", "nowhere"], "\(output)")
        }
    }

    @Test(
        "a script file that cannot be run is refused with the reason",
        arguments: [
            ("", "has nothing to play"), ("ls\n== late\nsolve\n", "has nothing to play"),
            ("\nhello\n$ ls\n", "line 2: it belongs to no command"),
            ("== of no lab\nsolve\n", "mine"),
        ])
    func refused(text: String, cause: String) async throws {
        try await with(["mine.txt": text]) { folder in
            let (output, code) = try Self.check([folder])
            #expect(code == 2 && output.contains(cause), "\(output)")
        }
    }

    @Test("--homework saves terminal text and a proof that `verify` accepts")
    func homework() async throws {
        try await with(["mine.txt": "== solves\nsolve\n"]) { folder in
            let arguments = [folder + "/mine.txt", "--lab", "3", "--homework", folder + "/out"]
            #expect(try Self.check(arguments).code == 0)
            for kind in ["txt", "proof"] {
                let file = "\(folder)/out/03-downward-env-1-1.\(kind)"
                let (output, code) = try BuiltProgram.run(["verify", "3", file])
                #expect(code == 0, "\(output)")
            }
        }
    }
}
