import Labs
import TestSupport
import Testing
import Transcript

@testable import Grading
@testable import Judging

@Suite("OutputComparison", .contained)
struct OutputComparisonTests {
    private static let pod = [
        "NAME   READY   STATUS    RESTARTS   AGE   IP",
        "web    1/1     Running   0          9s    10.244.244.211", "same", "same", "same", "end",
    ]

    /// The command is on line 1, so `shown` begins on line 2.
    private func mismatches(
        _ shown: [String], with outputs: [String]..., window: Int = 0, hasJobs: Bool = false
    ) -> [OutputComparison.Mismatch] {
        let prompt = Prompt(terminal: "", text: hostPrompt)
        let command = Transcript.Command(prompt: prompt, input: ["look"], output: shown, line: 1)
        return OutputComparison(shown: ShownOutput(of: command), window: window, hasJobs: hasJobs)
            .mismatches(with: outputs)
    }

    @Test("any changed line is reported with its position", arguments: pod.indices)
    func changed(_ index: Int) {
        var shown = Self.pod
        shown[index] += "x"
        let expected = OutputComparison.Mismatch(
            line: index + 2, expected: Self.pod[index], found: shown[index],
            position: Self.pod[index].count)
        #expect(mismatches(shown, with: Self.pod) == [expected])
    }

    @Test(
        "each dropped, duplicated or invented line counts as one mismatch", arguments: pod.indices)
    func droppedOrAdded(_ index: Int) {
        var dropped = Self.pod
        dropped.remove(at: index)
        #expect(mismatches(dropped, with: Self.pod).map(\.expected) == [Self.pod[index]])
        for line in [Self.pod[index], "all is well", "[0]"] {
            var longer = Self.pod
            longer.insert(line, at: index)
            #expect(mismatches(longer, with: Self.pod).map(\.found) == [line])
        }
    }

    @Test("a mismatch is never reported in the AGE column, because ages may differ")
    func markBehindAge() {
        let row = "web    1/1     Running   0          5m10s   10.244.244.217"
        #expect(mismatches([row], with: [Self.pod[1]]).map(\.position) == [row.count - 1])
    }

    @Test(
        "times, resource versions, tabs and trailing spaces may differ from the replay",
        arguments: [
            ("12s   Normal", "2m5s  Normal"), ("8s (x2 over 10s)  x", "9s   x"),
            ("  resourceVersion: \"4711\"", "  resourceVersion: \"58220\""),
            ("at: \"2023-03-15T22:10:14Z\"", "at: \"2023-03-15T23:00:00Z\""),
            ("        logs  ", "\tlogs"),
        ])
    func mayDiffer(shown: String, replayed: String) {
        #expect(mismatches([shown, "## Kubarium's own line", "##", ""], with: [replayed]).isEmpty)
    }

    @Test("a different indentation is a mismatch")
    func indentation() {
        #expect(mismatches(["  a: 1"], with: ["    a: 1"]).map(\.position) == [2])
    }

    @Test(
        "a number that differs between replays may have any value, but the rest of the output must match"
    )
    func movingNumbers() {
        func lines(_ shown: String...) -> [Int] {
            mismatches(
                shown, with: ["uptime 14", "limit 8192", "end"], ["uptime 31", "limit 8192", "end"]
            ).map(\.line)
        }
        #expect(lines("uptime 99", "limit 8192", "end") == [])
        #expect(lines("uptime 99", "limit 8193", "end") == [3])
        #expect(lines("uptime 99", "end") == [3])
        #expect(lines("uptime 99", "end", "limit 8192").count == 2)
        #expect(lines("uptime 99", "limit 8192", "end", "all is well") == [5])
    }

    @Test("the bytes of a dump may differ only if they differ between replays")
    func dump() {
        let rows = ["c0 ab  |.6|", "da 12  |x.|", "7f ee  |;f|"].map { ["00000080  " + $0] }
        #expect(mismatches(rows[0], with: rows[1], rows[2]).isEmpty)
        #expect(mismatches(rows[0], with: rows[1], rows[1]).count == 1)
    }

    @Test(
        "an empty line is not treated as the continuation of a line that fills the window's width")
    func emptyLineBelowFullRow() {
        let full = String(repeating: "x", count: 40)
        let shown = [full, "", full, "y"]
        #expect(mismatches(shown, with: [full, "", full + "y"], window: 40).isEmpty)
    }

    @Test(
        "a background watch may print a change before the output of the command that made the change"
    )
    func interleaving() {
        let lines = ["pod/web labeled", "web   1/1   Running   0   9s"]
        for hasJobs in [false, true] {
            #expect(mismatches(lines.reversed(), with: lines, hasJobs: hasJobs).isEmpty == hasJobs)
            #expect(mismatches([lines[1]], with: lines, hasJobs: hasJobs).count == 1)
        }
    }

    @Test("field managers may appear in any order, but the set of managers must match")
    func managers() {
        func object(_ managers: String...) -> [String] {
            ["  managedFields:"] + managers.flatMap { ["  - manager: \($0)", "    time: 1"] }
                + ["  name: web"]
        }
        let replayed = object("calico", "kubectl")
        #expect(mismatches(object("kubectl", "calico"), with: replayed).isEmpty)
        #expect(!mismatches(object("kubectl", "helm"), with: replayed).isEmpty)
    }

    @Test(
        "a wrapped line is rejoined even if copying removed a space, and an edit in its second row is reported"
    )
    func brokenLine() {
        let line = "Tolerations:   node.kubernetes.io/not-ready:NoExecute op=Exists for 300s"
        let rows = ["Tolerations:   node.kubernetes.io/not-ready:NoExecute", "op=Exists for 300s"]
        #expect(mismatches(rows, with: [line], window: 54).isEmpty)
        #expect(mismatches(rows, with: rows, window: 54).isEmpty)
        let changed = mismatches([rows[0], "op=Exiles for 300s"], with: [line], window: 54)
        let found = line.replacing("Exists", with: "Exiles")
        #expect(changed == [.init(line: 2, expected: line, found: found, position: 60)])
    }
}
