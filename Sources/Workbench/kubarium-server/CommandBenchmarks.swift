import Phrases
import Benchmarks
import Commands
import Foundation
import Labs

/// Rows about whole commands. Each runs as a process of its own, because these commands fork.
struct CommandBenchmarks {
    let language: Language

    var all: [Benchmark] {
        let verify = Benchmark("verify --all", aim: "5 s", runs: 5, note: "with lab 2") {
            try run(["verify", "--all"])
        }
        return [verify, grade("console texts", areProofs: false), grade("proofs", areProofs: true)]
    }

    /// Each learner types another first command, so that no answer of one replay serves the next.
    private func grade(_ kind: String, areProofs: Bool) -> Benchmark {
        Benchmark("grade 200 \(kind)", aim: "5 s") {
            let folder = FileManager.default.temporaryDirectory.appendingPathComponent(
                "kubarium-bench-\(UUID().uuidString)")
            try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
            defer { try? FileManager.default.removeItem(at: folder) }
            for learner in 1...200 {
                let file = folder.appendingPathComponent("03-learner\(learner).txt")
                let screen = try run(
                    ["run", "3", "--no-state"] + (areProofs ? ["--proof", file.path] : []),
                    input: "echo \(learner)\n" + Self.session)
                if !areProofs { try screen.write(to: file) }
            }
            return try Benchmark("", runs: 5, note: "lab 3, all different") {
                try run(["grade", folder.path])
            }.measure()
        }
    }

    /// What a learner types to finish lab 3.
    private static let session = """
        kubectl create -f dow.yaml
        kubectl wait --for=condition=Ready pod/downward
        kubectl exec downward -- env
        kubectl get po downward -o jsonpath='{.status.podIP}'
        kubectl get po downward -o jsonpath='{.spec.nodeName}'
        kubectl exec -it downward -- sh
        printenv POD_IP
        printenv CONTAINER_MEMORY_LIMIT_KIBIBYTES
        exit
        cat > self.yaml <<EOF
        apiVersion: v1
        kind: Pod
        metadata: {name: self, labels: {team: blue}}
        spec:
          containers:
          - name: main
            image: busybox
            command: [sleep, "9999"]
            resources: {limits: {cpu: 250m}}
            env:
            - {name: HOST_IP, valueFrom: {fieldRef: {fieldPath: status.hostIP}}}
            - {name: TEAM, valueFrom: {fieldRef: {fieldPath: "metadata.labels['team']"}}}
            - {name: CPU_LIMIT_MILLICORES, valueFrom: {resourceFieldRef: {resource: limits.cpu, divisor: 1m}}}
        EOF
        kubectl create -f self.yaml
        kubectl wait --for=condition=Ready pod/self

        """

    /// Runs this program and returns its output. **Throws** unless it exits with 0.
    @discardableResult
    private func run(_ arguments: [String], input: String = "") throws -> Data {
        let (process, typed, screen) = (Process(), Pipe(), Pipe())
        (process.executableURL, process.arguments) = (
            Bundle.main.executableURL, arguments + ["--lang", language.rawValue]
        )
        (process.standardInput, process.standardOutput) = (typed, screen)
        process.standardError = FileHandle.nullDevice
        try process.run()
        try typed.fileHandleForWriting.write(contentsOf: Data(input.utf8))
        try typed.fileHandleForWriting.close()
        let output = screen.fileHandleForReading.readDataToEndOfFile()
        process.waitUntilExit()
        guard process.terminationStatus == 0 else {
            throw Failure("kubarium \(arguments[0]) ended with code \(process.terminationStatus)")
        }
        return output
    }
}
