import Evidence
import LabPrompt
import LabTestSupport
import Labs
import Phrases
import Session
import TestSupport
import Testing
import Transcript
import Tutor

/// Teachers' labs of formats 1 to 4, as `Migration` reads them.
@Suite("Labs with steps in fences", .contained)
struct FencedLabTests {
    private static let prompt = "[root@server4-master ~]$ "

    /// A lab of format 1: its steps have only the commands of the transcript.
    private static let commands = """
        === make
        \(prompt)export TEA=3
        \(prompt)kubectl create configmap tea --from-literal=price=$TEA
        configmap/tea created

        === look
        \(prompt)kubectl get configmap tea -o yaml
        apiVersion: v1
        data:
          price: "3"
        ...
          uid: ${:uid}

        === inside
        \(prompt)kubectl run web --image=nginx > /dev/null; sleep 20
        \(prompt)kubectl exec web -- cat /etc/hostname
        web

        """

    /// Types `lines` in the lab defined by `commands`, and returns the number of finished steps.
    private func doneSteps(after lines: [String]) throws -> Int {
        let learner = try TestLearner()
        let steps = ["make", "look", "inside"].map { "```step \($0)\n```\n" }
        try learner.write("title: T\nseed: 3\npoints: 3\n\n" + steps.joined(), "labs/03-tea/lab.md")
        try learner.write(Self.commands, "transcripts/03-tea.txt")
        let lab = try learner.library.lab("3")
        let window = try learner.window(lab: lab, hasWorkspace: false)
        for line in lines { window.type(line) }
        let proof = window.labSession.proof.rendered
        return verdict(ofProof: proof, in: lab, learner.workbench).points
    }

    private static let make = "kubectl create cm tea --from-literal=price=3"
    private static let start = [
        make, "kubectl -n default get cm/tea -oyaml", "kubectl run web --image=nginx; sleep 20",
    ]
    private static let routes: [([String], Int)] = [
        (start + ["kubectl exec web -- cat /etc/hostname"], 3),
        (start + ["kubectl exec -it web -- sh", "cat /etc/hostname"], 3),
        (start + ["echo web"], 2),
        (["echo configmap/tea created"], 0),
        ([make, "kubectl get cm tea"], 1),
        (["kubectl create cm tea --from-literal=price=4", "kubectl get cm tea -o yaml"], 1),
    ]

    @Test(
        "in lab format 1, any spelling of a command is accepted if it produces the expected output",
        arguments: routes)
    func commandsBecomeGoals(lines: [String], done: Int) throws {
        #expect(try doneSteps(after: lines) == done)
    }

    @Test(
        "in lab format 1, goals are derived from the fixed parts of an output, or else from the subcommand"
    )
    func outputsWithoutFixedLines() throws {
        func facts(_ section: String) throws -> [String] {
            try LabParser.parse(
                "title: T\n\n```step a\n```\n", file: "lab.md", name: "01-t",
                transcript: Transcript(parsing: section)
            ).steps[0].facts.map(\.text)
        }
        let get = "\(Self.prompt)kubectl get pod web -o json\n"
        let json = #"{"kind":"Pod", "uid": "${:uid}", "spec": {"priority": 0}, "...": "..."}"#
        #expect(try facts("=== a json\n\(get)\(json)\n") == [#""kind": "Pod""#, #""priority": 0"#])
        #expect(try facts("=== a\n\(get)${:uid}\n") == ["run program=kubectl command=get*"])
    }

    private func step(_ lines: String, format: Int, output: String) throws -> Lab.Step {
        try LabParser.parse(
            "title: T\nformat: \(format)\n\n```step a\n\(lines)\n```\n", file: "lab.md",
            name: "01-t",
            transcript: Transcript(parsing: "=== a\n\(Self.prompt)kubectl get po\n\(output)\n")
        ).steps[0]
    }

    @Test(
        "in lab formats 2 and 3, a step without explicit output goals gets them from the transcript",
        arguments: [2, 3])
    func factsOfTranscript(format: Int) throws {
        func facts(_ lines: String, _ output: String) throws -> [String] {
            try step(lines, format: format, output: output).facts.map(\.text)
        }
        let address = "${pod/web .status.podIP}"
        #expect(try facts("goal: pod/web is there", "web \(address)") == [address])
        #expect(try facts("do: Look.", "NAME\n...\nweb\nweb") == ["NAME", "web"])
        #expect(try facts("goal: pod/web is there", "web").isEmpty)
        #expect(try facts("goal: seen Running", "web \(address)") == ["Running"])
    }

    @Test("a goal's name reveals no value, and a duplicate goal counts once")
    func names() throws {
        let lines = """
            goal: pod/web is there
            goal: pod/web is there
            goal: configmap/tea has {.data.price} = 12
            missing: The price is wrong.
            goal: seen 8192
            """
        let goals = try step(lines, format: 3, output: "web").goals
        #expect(goals.map(\.label) == ["pod/web is there", "Goal 2", "Goal 3"])
        #expect(goals.map(\.advice) == [nil, "The price is wrong.", "not on the screen yet: 8192"])
    }

    @Test("if an old lab's goal expects the history from `why`, the goal is met without --all")
    func historyOfWhy() throws {
        let learner = try TestLearner()
        let step = "```step ask\ngoal: seen default-scheduler reconciles\n```\n"
        try learner.write("title: T\nformat: 3\npoints: 3\n\n" + step, "labs/03-tea/lab.md")
        try learner.write(
            "=== ask\n\(Self.prompt)why pod/web\n06:11:02 default-scheduler reconciles pod/web\n",
            "transcripts/03-tea.txt")
        let window = try learner.window(lab: try learner.library.lab("3"), hasWorkspace: false)
        window.type("kubectl run web --image=nginx", "sleep 20")
        #expect(window.labSession.progress.points == 0)
        window.type("why pod/web")
        #expect(window.labSession.progress.points == 3)
    }

    @Test("a course whose header has `stamps: yes` still opens")
    func courseWithStamps() throws {
        let learner = try TestLearner()
        try learner.write("name: tea\nstamps: yes\n", "tea/course.yaml")
        let course = try Course(path: learner.folder + "/tea")
        #expect(course.name == "tea")
        #expect(course.ignoredKeys == ["stamps"])
    }

    @Test("a line that declares the lab format does not change the lab")
    func lessonWithFormat() throws {
        let versions = try ["", "format: 4\n"].map { line in
            try LabParser.parse(
                "---\n\(line)points: 4\n---\n# T\n\n## A\n\n**Do:** It.\n\n```goals\ngoal: pod/a is there\n```\n",
                file: "lab.md", name: "01-t", transcript: Transcript()
            ).version
        }
        #expect(versions[0] == versions[1])
    }

    @Test(
        "a stored lab has the same version number that release 5 wrote into its proofs",
        arguments: [
            ("release-1", "91", "8b5f5cd9"), ("prices", "90", "83e557f0"),
            ("release-2/recorded/shop.txt", "shop", "5e14e329"),
        ])
    func versions(path: String, name: String, version: String) throws {
        let place = BuiltProgram.root + "/Tests/LabsTests/testdata/" + path
        for language in Language.allCases {
            let library =
                path.hasSuffix(".txt")
                ? LabLibrary(looseFile: place, language: language)
                : LabLibrary(root: place, language: language)
            #expect(try library.lab(name).version.description == version)
        }
    }
}
