import Evidence
import Grading
import Judging
import Labs
import LabTestSupport
import Phrases
import Session
import TestSupport
import Testing
import Transcript

@Suite("Verifying a console text", .contained)
struct VerifyTests {
    private static let locking = "21-optimistic-locking"

    @Test(
        "`verify` accepts the terminal text of a lab's demonstration",
        arguments: RealLab.chosen.share)
    func demonstrationPasses(_ name: String) throws {
        let lab = try RealLab.lab(name)
        expectPass(of: try demonstration(of: lab), in: lab)
    }

    @Test(
        "with one changed line in each output, exactly those lines are reported",
        arguments: ["03-downward-env", "20-etcdctl", locking], ["first", "middle", "last"])
    func changedLines(_ name: String, place: String) throws {
        let lab = try RealLab.lab(name)
        let text = try demonstration(of: lab)
        var lines = text.split(separator: "\n", omittingEmptySubsequences: false).map(String.init)
        var changed: [Int] = []
        for command in try Transcript(parsing: text).commands
        where !command.isEditor && !command.isOwn {
            let rows = command.output.indices.filter {
                command.output[$0].contains(where: \.isLetter)
            }
            guard !rows.isEmpty else { continue }
            let row = rows[["first": 0, "middle": rows.count / 2][place] ?? rows.count - 1]
            let number = command.line + command.input.count + row
            lines[number - 1] += " changed"
            changed.append(number)
        }
        let differences = verdict(of: lines.joined(separator: "\n"), in: lab).differences
        #expect(changed.count > 3 && differences.map(\.line) == changed)
        #expect(differences.allSatisfy { $0.found?.hasSuffix(" changed") == true })
    }

    @Test("editing a step's last line forfeits the step's points, and a ^ points to the edit")
    func lastLine() throws {
        let lab = try RealLab.lab(Self.locking)
        let text = try demonstration(of: lab).replacing(
            "configmap/shop created\n",
            with: "configmap/shoq created\n## ✓ Done\n##\n## [Enter: next step]\n\(hostPrompt)\n\n")
        let verdict = verdict(of: text, in: lab)
        let points = lab.points - lab.pointsOfSteps[0]
        #expect(verdict.kind == .consoleText && !verdict.isSealed && verdict.points == points)
        #expect(
            VerifyReport(verdict, of: lab, Texts(.english)).text == """
                21-optimistic-locking: failed

                Step 1: \(lab.steps[0].title)
                line 2: this is not what the command shows when it is typed again
                  command:   kubectl create configmap shop --from-literal=price=10
                  expected:  configmap/shop created
                  your file: configmap/shoq created
                                          ^

                If your screen really showed this, hand in the file that `kubarium submit 21` writes.

                No points for step 1 "\(lab.steps[0].title)": An output differs.
                This file earns \(points) of \(lab.points) points.

                """)
    }

    @Test(
        "the ^ below a mismatch is placed correctly after wide characters and in a narrow terminal")
    func mark() throws {
        var difference = OutputDifference(step: 0, command: "cat a", line: 2)
        difference.expected = "价格价格价格价格价格价格 10"
        difference.found = "价格价格价格价格价格价格 11 and more than one row has room for"
        difference.position = 14
        var verdict = Verdict(.failed)
        verdict.differences = [difference]
        let lab = try RealLab.lab(Self.locking)
        let margin = String(repeating: " ", count: 13)
        let wide = VerifyReport(verdict, of: lab, Texts(.english)).text
        #expect(wide.contains("room for\n" + margin + String(repeating: " ", count: 26) + "^\n"))
        let narrow = VerifyReport(verdict, of: lab, Texts(.english), width: 34).text
        #expect(narrow.contains("\(margin)价格 11 and more tha\n\(margin)      ^\n\(margin)n one"))
    }

    @Test(
        "a text passes when it was wrapped by a window of any width",
        arguments: [45, 60, 80, 100])
    func brokenLines(width: Int) throws {
        let lab = try RealLab.lab(Self.locking)
        let rows = try demonstration(of: lab).split(separator: "\n").flatMap { line in
            stride(from: 0, to: line.count, by: width).map {
                String(line.dropFirst($0).prefix(width)).withoutBlankEnd
            }
        }
        expectPass(of: rows.joined(separator: "\n"), in: lab)
    }

    @Test(
        "a mistyped command costs no points, even if copying turned the tabs in kubectl's error into spaces"
    )
    func tabs() throws {
        let lab = try RealLab.lab(Self.locking)
        let output = try RealLab.console(lab).run(ConsoleCommand(input: ["kubectl log a"])).output
        let typo = hostPrompt + "kubectl log a\n" + output.joined(separator: "\n") + "\n"
        #expect(typo.contains("\t"))
        let copied = typo.replacing("\t", with: String(repeating: " ", count: 8))
        expectPass(of: try copied + demonstration(of: lab), in: lab)
    }

    @Test("a text that was made with another seed fails at the first uid")
    func otherSeed() throws {
        let lab = try RealLab.lab(Self.locking)
        let verdict = verdict(of: try demonstration(of: lab.with(seed: lab.seed + 1)), in: lab)
        #expect(verdict.differences.first?.found?.contains("uid: ") == true)
    }
}
