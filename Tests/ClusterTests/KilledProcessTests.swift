import TestSupport
import Foundation
import Testing

/// Runs a real Kubarium process with `--data-dir`, and kills it with SIGKILL.
@Suite("A killed process", .contained)
struct KilledProcessTests {
    /// The test checks only the objects reported before the kill, so its result does not depend on timing.
    @Test("a killed process loses no object that it has reported as created")
    func kill() throws {
        let root = try ScratchDirectory()
        var acknowledged: [String] = []
        for (round, count) in [4, 9].enumerated() {
            let names = (0..<400).map { "k\(round)-\($0)" }
            let created = try createAndKill(names, after: count, in: root.path("d"))
            #expect(created.count >= count)
            acknowledged += created
        }
        let output = try run("kubectl get configmap -o name\n", in: root.path("d"))
        let found = Set(output.split(separator: "\n").map(String.init))
        #expect(acknowledged.filter { !found.contains("configmap/\($0)") } == [])
    }

    @Test("the prompt's cluster has the add-ons and admission plugins of the command line")
    func options() throws {
        let root = try ScratchDirectory()
        let output = try run(
            "kubectl get sc\nkubectl run a --image=nginx:1.27 -o yaml\n", in: root.path("d"),
            ["--addons=default-storageclass", "--enable-admission-plugins=AlwaysPullImages"])
        #expect(output.contains("standard (default)"))
        #expect(output.contains("imagePullPolicy: Always"))
    }

    /// Sends commands that create many ConfigMaps, and kills the process after `count` are reported
    /// as created. Returns all names that were reported.
    private func createAndKill(
        _ names: [String], after count: Int, in directory: String
    ) throws -> [String] {
        let (process, input, output) = try start(in: directory)
        let lines = names.map { "kubectl create configmap \($0)\n" }.joined()
        // The input fits into the pipe's 64 KiB buffer, so this write does not block.
        try input.write(contentsOf: Data(lines.utf8))
        var text = ""
        while Self.created(in: text).count < count {
            let chunk = output.availableData
            if chunk.isEmpty { break }
            text += String(decoding: chunk, as: UTF8.self)
        }
        Foundation.kill(process.processIdentifier, SIGKILL)
        process.waitUntilExit()
        text += String(decoding: try output.readToEnd() ?? Data(), as: UTF8.self)
        #expect(process.terminationReason == .uncaughtSignal)
        return Self.created(in: text)
    }

    private func run(_ script: String, in directory: String, _ options: [String] = []) throws
        -> String
    {
        let (process, input, output) = try start(in: directory, options)
        try input.write(contentsOf: Data(script.utf8))
        try input.close()
        let text = String(decoding: try output.readToEnd() ?? Data(), as: UTF8.self)
        process.waitUntilExit()
        #expect(process.terminationStatus == 0)
        return text
    }

    private func start(
        in directory: String, _ options: [String] = []
    ) throws -> (process: Process, input: FileHandle, output: FileHandle) {
        let process = Process()
        process.executableURL = BuiltProgram.url
        process.arguments = ["--nodes", "1", "--data-dir", directory] + options
        let input = Pipe()
        let output = Pipe()
        process.standardInput = input
        process.standardOutput = output
        try process.run()
        return (process, input.fileHandleForWriting, output.fileHandleForReading)
    }

    /// The names in complete lines of the form `configmap/x created`.
    private static func created(in text: String) -> [String] {
        text.split(separator: "\n", omittingEmptySubsequences: false).dropLast()
            .filter { $0.hasPrefix("configmap/") && $0.hasSuffix(" created") }
            .map { String($0.dropFirst("configmap/".count).dropLast(" created".count)) }
    }
}
