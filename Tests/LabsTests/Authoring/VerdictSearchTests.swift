import Foundation
import LabTestSupport
import Session
import Simulation
import TestSupport
import Testing

@Suite("Lint searches for wrong verdicts", .contained)
struct VerdictSearchTests {
    /// What `kubarium lint` says about a lab with these steps.
    private func lint(format: Int = 4, _ steps: String...) async throws -> (
        output: String, code: Int32
    ) {
        let blocks = steps.enumerated().map {
            "```step s\($0 + 1)\n\($1)\nhint: a\nhint: b\nhint: c\n```\n"
        }
        let text = "title: T\nformat: \(format)\nseed: 3\npoints: 2\n\n" + blocks.joined()
        let result = Locked((output: "", code: Int32(0)))
        try await onOwnThread {
            let learner = try TestLearner()
            try learner.write(text, "labs/03-goals/lab.md")
            try learner.write("", "transcripts/03-goals.txt")
            let ended = try withExtendedLifetime(learner) {
                try BuiltProgram.run(["lint", "3"], environment: ["KUBARIUM_HOME": learner.folder])
            }
            result.withLock { $0 = ended }
        }
        return result.withLock(\.self)
    }

    private static let halfJudged = """
        do: Create the ConfigMap `tea`, and label it.
        solution: kubectl create configmap tea
        solution: kubectl label configmap tea a=b
        goal: configmap/tea is there
        """

    @Test(
        "a solution command that no goal needs is an error in lab format 4, and a warning in format 3"
    )
    func droppedCommand() async throws {
        let new = try await lint(Self.halfJudged + "\nname: tea")
        #expect(
            new.code == 1
                && new.output.contains("`harmless: without kubectl label configmap tea a=b`"))
        let old = try await lint(format: 3, Self.halfJudged)
        #expect(
            old.code == 0 && old.output.contains("warning: step s1 passes with a wrong variant"))
    }

    @Test(
        "a `harmless:` line suppresses the lint finding that it names, and an unused line is reported"
    )
    func harmless() async throws {
        let step = Self.halfJudged + "\nname: tea\nharmless: without kubectl label"
        let output = try await lint(step).output
        #expect(output.hasSuffix("3: good\n") && !output.contains("wrong variant"))
        #expect(
            try await lint(step + "\nharmless: yaml").output.contains(
                "no variant needs `harmless: yaml`"))
    }

    @Test(
        "lint reports a goal that is also met by a wrong command, such as a dry run or a command on another object",
        arguments: ["kubectl", "k"])
    func otherVariants(program: String) async throws {
        let output = try await lint(
            """
            do: Create the ConfigMap `tea`.
            solution: \(program) create configmap tea
            goal: did run program=kubectl arguments=create*
            name: Create
            """,
            """
            do: Count its keys.
            solution: \(program) get configmap tea
            goal: seen NAME DATA
            name: Count
            """,
            """
            do: Delete it.
            solution: \(program) delete configmap tea
            wait until configmap/tea is gone within 2s
            name: Delete
            """
        ).output
        for variant in [
            "reading for \(program) create configmap tea", "another name for tea",
            "yaml for \(program) get configmap tea", "next step first",
        ] { #expect(output.contains("`harmless: \(variant)`"), "\(output)") }
    }

    @Test("lint reports goals that can be met by a shortcut instead of the whole solution")
    func shortcuts() async throws {
        let output = try await lint(
            """
            do: Create the ConfigMap `tea`, and list all ConfigMaps.
            solution: kubectl create configmap tea
            solution: kubectl get configmaps
            goal: configmap/tea is there
            goal: did request verb=list resource=configmaps
            name: Create
            """,
            """
            do: List them with their labels.
            solution: kubectl get configmaps --show-labels
            goal: did request verb=list resource=configmaps
            name: List
            """,
            """
            do: Create the Service `tea`.
            solution: kubectl create service clusterip tea --tcp=80
            goal: did request verb=create|delete
            name: Serve
            """
        ).output
        for variant in ["previous command again", "everything deleted"] {
            #expect(output.contains("`harmless: \(variant)`"), "\(output)")
        }
    }

    @Test("lint reports a permission goal that is also met by granting all rights to everybody")
    func protection() async throws {
        let output = try await lint(
            """
            do: Let bob list pods.
            solution: kubectl create rolebinding bob --clusterrole=view --user=bob
            goal: `kubectl auth can-i list pods --as=bob` prints yes
            name: Bob may
            """
        ).output
        #expect(output.contains("`harmless: all rights for everybody`"), "\(output)")
    }
}
