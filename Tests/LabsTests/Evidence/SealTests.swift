import Cluster
import Drills
import Encoding
import Evidence
import Foundation
import LabTestSupport
import Phrases
import SavedWork
import Session
import Simulation
import TestSupport
import Testing
import Transcript

@testable import Grading
@testable import LabPrompt
@testable import Labs
@testable import Tutor

/// A learner works on a lab, Kubarium or the lab changes, and the learner then hands in or continues.
@Suite("Sealed work after a change of the product", .contained)
struct SealTests {
    private static let text = """
        title: Shop
        format: 3
        seed: 3
        points: 10

        ```step create
        do: Create web.
        points: 2
        goal: deployment/web is Available
        solution: kubectl create deployment web --image=nginx
        ```
        ```step label
        do: Label its pod.
        points: 3
        goal: `kubectl get pods -l tier=front -o name` shows pod/web
        solution: kubectl label pods -l app=web tier=front owner=shop
        ```
        ```step prices
        do: Apply the file.
        points: 2
        goal: configmap/prices is there
        solution: kubectl apply -f prices.yaml; echo model > notes.txt
        ```
        ```step last
        do: Copy the label of the pod.
        points: 3
        goal: configmap/last has {.data.app} = web
        solution: kubectl create cm last --from-literal=app=$(kubectl get po -l tier=front -o jsonpath='{..labels.app}')
        ```

        """
    private static let file = "kind: ConfigMap\napiVersion: v1\nmetadata: {name: prices}\n"

    struct Change: CustomTestStringConvertible, Sendable {
        let testDescription: String
        var edits: KeyValuePairs<String, String> = [:]
        var file = SealTests.file
        /// Whether the next release draws its random numbers in another order.
        var drawsOtherwise = false
        var unconfirmed: [String] = []
        var isRebuilt = false
        /// Whether the session continues without a rebuild, but keeps some points from the old lab.
        var isCarried = false
    }

    static let changes = [
        Change(
            testDescription: "a stricter goal",
            edits: ["-l tier=front -o name": "-l owner=shop -o name"],
            unconfirmed: ["label"], isRebuilt: true),
        Change(
            testDescription: "the lab's seed", edits: ["seed: 3": "seed: 9"], isRebuilt: true),
        Change(testDescription: "a step's name", edits: ["step label": "step tag"]),
        Change(testDescription: "a lab's file", file: "# Today's prices.\n" + file),
        Change(
            testDescription: "the order of random draws", drawsOtherwise: true,
            unconfirmed: ["label"],
            isRebuilt: true),
        Change(
            testDescription: "fewer points for a done step",
            edits: [
                "its pod.\npoints: 3": "its pod.\npoints: 1",
                "the pod.\npoints: 3": "the pod.\npoints: 5",
            ], isCarried: true),
        Change(
            testDescription: "a new step among the done ones",
            edits: [
                "```step label":
                    "```step new\ndo: New.\npoints: 0\ngoal: secret/new is there\nsolution: kubectl create secret generic new\n```\n```step label"
            ], isRebuilt: true),
        Change(
            testDescription: "a done step is removed",
            edits: [
                "```step prices": "",
                "do: Apply the file.\npoints: 2\ngoal: configmap/prices is there": "",
                "solution: kubectl apply -f prices.yaml; echo model > notes.txt\n```": "",
                "the pod.\npoints: 3": "the pod.\npoints: 5",
            ], unconfirmed: ["prices"], isCarried: true),
    ]

    private let learner: TestLearner

    init() throws {
        learner = try TestLearner()
        try learner.write("", "transcripts/05-shop.txt")
        try write(Change(testDescription: ""))
    }

    private func write(_ change: Change) throws {
        var text = Self.text
        for (old, new) in change.edits {
            try #require(text.contains(old))
            text = text.replacing(old, with: new)
        }
        try learner.write(text, "labs/05-shop/lab.md")
        try learner.write(change.file, "labs/05-shop/prices.yaml")
    }

    /// Does three of the four steps, with a pod's name in a command and in a file.
    private func work(drawingOtherwise: Bool = false) throws -> (
        proof: String, pod: String
    ) {
        let lab = try learner.library.lab("5")
        let fresh = try learner.workbench.session(seed: drawingOtherwise ? 4 : 3, pace: .instant)
        let window = try TestLearner.Window(
            learner.workbench, recording: lab.start,
            environment: SessionEnvironment(store: learner.store), fresh: fresh)
        _ = window.labSession.open(lab)
        window.type("kubectl create deployment web --image=nginx", "sleep 20")
        let pod = String(
            try #require(window.type("kubectl get pods -o name").firstMatch(of: /pod\/\S+/)).0)
        window.type(
            "kubectl label \(pod) tier=front", "cat prices.yaml", "kubectl apply -f prices.yaml")
        window.type(
            "kubectl get \(pod) -o name > notes.txt", "echo 'echo mine' > run.sh; chmod +x run.sh")
        try #require(window.labSession.progress.points == 7)
        return (window.labSession.proof.rendered, pod)
    }

    private func resumed(_ workbench: LabWorkbench, at lab: Lab) throws -> TestLearner.Window {
        let attempts = learner.store.attempts(at: lab)
        let kept = try attempts.session(try #require(attempts.unfinished))
        let window = try TestLearner.Window(
            workbench, recording: kept.recording,
            environment: SessionEnvironment(store: learner.store)
        )
        window.labSession.resume(kept)
        return window
    }

    private func solve(in window: TestLearner.Window) throws {
        let progress = window.labSession.progress
        for command in Solution(try #require(progress.lab)).commands(
            of: try #require(progress.step))
        {
            window.type(command.input.joined(separator: "\n"))
        }
    }

    @Test(
        "after a lab has changed, an earlier proof and a saved session keep their points and files",
        arguments: changes)
    func changed(_ change: Change) throws {
        let (proof, pod) = try work(drawingOtherwise: change.drawsOtherwise)
        try write(change)
        var workbench = learner.workbench
        if change.drawsOtherwise { workbench.release += 1 }
        let lab = try learner.library.lab("5")
        let first = verdict(ofProof: proof, in: lab, workbench)
        #expect(first.points == 7 && first.mostPoints == 10, "\(first)")
        #expect(first.unconfirmed == change.unconfirmed && first.unchecked != nil, "\(first)")
        #expect(learner.store.book.points(of: lab) >= 7)

        let window = try resumed(workbench, at: lab)
        #expect(
            window.type().contains(change.isRebuilt ? "You keep your 7 points" : "your points stay")
        )
        #expect(
            window.labSession.progress.step?.name == "last"
                && window.labSession.progress.points == 7)
        #expect(
            !window.labSession.proof.rendered.contains(Base64.encode(Array("echo mine\n".utf8))))
        #expect(window.type("cat notes.txt earlier-attempt/notes.txt").contains(pod + "\n"))
        #expect(window.type("./run.sh").contains("mine\n"))
        #expect(window.type("cat prices.yaml").contains(change.file))
        if change.isRebuilt {
            #expect(
                window.type("cat earlier-attempt/commands.txt").contains("kubectl label \(pod)"))
            window.type("kubectl delete deployment web", "undo", "undo", "undo", "undo", "reset")
            #expect(window.labSession.progress.points == 7)
            #expect(window.type("./run.sh").contains("mine\n"))
        }

        let again = try resumed(workbench, at: lab)
        #expect(again.type("cat earlier-attempt/commands.txt").contains(pod) == change.isRebuilt)
        try solve(in: again)
        #expect(again.labSession.progress.points == 10)
        let final = verdict(ofProof: again.labSession.proof.rendered, in: lab, workbench)
        #expect(final.outcome == .passed && final.points == 10, "\(final)")
        #expect(final.unconfirmed.isEmpty != (change.isRebuilt || change.isCarried))
    }

    private static let doubled = Change(
        testDescription: "",
        edits: ["points: 10": "points: 20", "points: 2\n": "points: 4\n", "points: 3": "points: 6"])

    @Test(
        "after a lab's points are raised, an earlier proof and a resumed attempt earn the new points"
    )
    func raised() throws {
        let (proof, _) = try work()
        try write(Self.doubled)
        let lab = try learner.library.lab("5")
        let raised = verdict(ofProof: proof, in: lab, learner.workbench)
        #expect(raised.points == 14 && raised.unconfirmed.isEmpty, "\(raised)")
        #expect(try resumed(learner.workbench, at: lab).labSession.progress.points == 14)
    }

    @Test(
        "after a lab's points are raised, a worse new attempt does not replace the earlier attempt")
    func raisedAndRepeated() throws {
        _ = try work()
        try write(Self.doubled)
        let lab = try learner.library.lab("5")
        try learner.window(lab: lab, hasWorkspace: false).type(
            "kubectl create deployment web --image=nginx", "sleep 20",
            "kubectl label po --all tier=front")
        #expect(learner.best(of: lab)?.points == 14)
    }

    @Test(
        "an earlier proof keeps its points if the lab moves points from a finished step to an unfinished step"
    )
    func moved() throws {
        let proof = try work().proof
        let edits: KeyValuePairs = [
            "its pod.\npoints: 3": "its pod.\npoints: 1", "web.\npoints: 2": "web.\npoints: 4",
        ]
        try write(Change(testDescription: "", edits: edits))
        #expect(
            verdict(ofProof: proof, in: try learner.library.lab("5"), learner.workbench).points == 7
        )
    }

    @Test(
        "after a drill's application has changed, earned points stay and an unfinished drill is solvable"
    )
    func drill() throws {
        try FileManager.default.copyItem(
            atPath: BuiltProgram.root + "/labs/drills", toPath: learner.folder + "/labs/drills")
        let name = DrillName(faults: ["selector"], seed: 1, level: 1).description
        let old = try learner.library.lab(name)
        let solved = try learner.window(lab: old, hasWorkspace: false)
        try solve(in: solved)
        solved.type("check")
        try learner.window(lab: old, hasWorkspace: false).type("kubectl get ns -o name > seen.txt")
        let path = "labs/drills/application.txt"
        let application = try String(contentsOfFile: learner.folder + "/" + path, encoding: .utf8)
        try learner.write(
            application.replacing("emporium grocer", with: "emporium grocer stall"), path)
        let lab = try learner.library.lab(name)
        try #require(lab.drill?.namespace != old.drill?.namespace)

        let verdict = verdict(ofProof: solved.labSession.proof.rendered, in: lab, learner.workbench)
        #expect(verdict.points == 10 && verdict.unconfirmed == ["repair"])
        let window = try resumed(learner.workbench, at: lab)
        #expect(window.type("cat seen.txt").contains("namespace/\(old.drill?.namespace ?? "-")\n"))
        try solve(in: window)
        #expect(window.type("check").contains("10/10"))
    }

    @Test("after the steps are reordered, each step counts once")
    func reordered() throws {
        func write(_ names: String) throws {
            let steps = names.map {
                "```step \($0)\ndo: Make it.\npoints: 2\ngoal: configmap/\($0) is there\nsolution: true\n```\n"
            }
            try learner.write(
                "title: T\nformat: 3\npoints: \(2 * names.count)\n\n" + steps.joined(),
                "labs/05-shop/lab.md")
        }
        try write("ab")
        let short = try learner.window(lab: try learner.library.lab("5"), hasWorkspace: false)
        short.type("kubectl create cm a", "kubectl create cm b")
        try write("abcd")
        try learner.window(lab: try learner.library.lab("5"), hasWorkspace: false).type(
            "kubectl create cm a", "kubectl create cm b")
        try write("dcba")
        let lab = try learner.library.lab("5")
        let whole = verdict(ofProof: short.labSession.proof.rendered, in: lab, learner.workbench)
        #expect(whole.outcome == .passed && whole.points == 8)
        let window = try resumed(learner.workbench, at: lab)
        for (name, points) in [("d", 6), ("c", 8)] {
            window.type("kubectl create cm \(name)")
            let proof = window.labSession.proof.rendered
            #expect(verdict(ofProof: proof, in: lab, learner.workbench).points == points)
        }
    }

    @Test(
        "an attempt that is rebuilt after a lab update keeps the learner's files and gets the lab's new file"
    )
    func files() throws {
        try learner.window(lab: try learner.library.lab("5"), hasWorkspace: false).type(
            "kubectl create deployment web --image=nginx", "sleep 20",
            "kubectl label po --all tier=front",
            "echo mine > notes.txt; echo '# mine' >> prices.yaml")
        var change = Self.changes[0]
        change.file = "# new\n" + Self.file
        try write(change)
        try learner.put("outside\n", "notes.txt")
        let window = try learner.window(lab: try learner.library.lab("5"), attempt: 1)
        #expect(window.type("cat .lab/prices.yaml").contains("# new"))
        #expect(
            learner.files["notes.txt"] == "outside\n"
                && learner.files["earlier-attempt/notes.txt"] == "mine\n")
        #expect(learner.files["prices.yaml"] == Self.file + "# mine\n")
    }

    @Test(
        "an attempt that is rebuilt after a second lab update keeps its answers, commands and files"
    )
    func twice() throws {
        func write(_ name: String) throws {
            let question = "```question q\nask: A?\nanswer: no\nbecause: B.\n```\n```step label"
            try learner.write(
                Self.text.replacing("```step label", with: question).replacing("web", with: name),
                "labs/05-shop/lab.md")
        }
        func goOn(hasWorkspace: Bool) throws -> TestLearner.Window {
            let lab = try learner.library.lab("5")
            return try learner.window(
                lab: lab, attempt: learner.store.attempts(at: lab).unfinished,
                hasWorkspace: hasWorkspace)
        }
        try write("web")
        try learner.window(lab: try learner.library.lab("5")).type(
            "kubectl create deployment web --image=nginx", "sleep 20", "answer no",
            "echo mine > n.txt")
        try write("site")
        try goOn(hasWorkspace: true).type("echo second")
        try write("shop")
        let window = try goOn(hasWorkspace: false)
        let shown = window.type("cat n.txt earlier-attempt/commands.txt", "skip")
        #expect(
            shown.contains(/(?s)\nmine\n.*deployment web.*echo second.*step label done/), "\(shown)"
        )
        let verdict = verdict(
            ofProof: window.labSession.proof.rendered, in: try learner.library.lab("5"),
            learner.workbench
        )
        #expect(verdict.points == 2 && verdict.understanding?.understood == 1)
    }

    @Test(
        "rebuilding an attempt warns that files outside the home are lost, and saves the typed commands"
    )
    func outsideTheHome() throws {
        let typed = ["cat > /tmp/plan.txt <<EOF", "my plan", "EOF", "ln -s /tmp/plan.txt plan"]
        let first = try learner.window(lab: try learner.library.lab("5"), hasWorkspace: false)
        first.type(
            "kubectl create deployment web --image=nginx", "sleep 20",
            "kubectl label po --all tier=front")
        for line in typed { first.type(line) }
        try write(Self.changes[0])
        let window = try resumed(learner.workbench, at: try learner.library.lab("5"))
        #expect(window.type().contains("files that you made outside your home directory"))
        window.type(
            "tail -n \(typed.count) earlier-attempt/commands.txt > again.sh", "bash again.sh")
        #expect(window.type("cat plan") == "my plan\n")
    }

    @Test("a step whose solution was shown still earns nothing after the lab has changed")
    func shown() throws {
        let window = try learner.window(lab: try learner.library.lab("5"), hasWorkspace: false)
        window.type("skip", "kubectl label pods --all tier=front")
        try write(
            Change(
                testDescription: "",
                edits: ["step create": "step make", "tier=front -o": "owner=shop -o"]))
        let lab = try learner.library.lab("5")
        #expect(
            verdict(ofProof: window.labSession.proof.rendered, in: lab, learner.workbench).points
                == 3)
        let again = try resumed(learner.workbench, at: lab)
        #expect(
            again.labSession.progress.points == 3
                && again.labSession.progress.step?.name == "prices")
        again.labSession.save()
        #expect(learner.store.book.points(of: lab) == 3)
    }

    @Test(
        "a proof with an edited header, entry or seal earns nothing, whether or not the lab has changed"
    )
    func edited() throws {
        let proof = try work().proof
        let lines = proof.split(separator: "\n").map(String.init)
        for change in [Change(testDescription: ""), Self.changes[1]] {
            try write(change)
            let lab = try learner.library.lab("5")
            for place in lines.indices.dropLast()
            where place < 4 || lines[place].hasPrefix("seal") || place == 7 {
                var edited = lines
                edited[place] = lines[place].replacing(/\d/, maxReplacements: 1) {
                    $0.0 == "3" ? "2" : "3"
                }
                if edited == lines { edited.remove(at: place) }
                let verdict = verdict(
                    ofProof: edited.joined(separator: "\n"), in: lab, learner.workbench)
                #expect(verdict.points == 0, "\(edited[place])")
            }
        }
    }

    @Test("a proof that claims forged points earns only the points that a replay confirms")
    func forged() throws {
        let lab = try learner.library.lab("5")
        let proof = try work().proof
        var seal = try #require(Seal(in: proof))
        seal.receipts[0].points = 1000
        var workbench = learner.workbench
        workbench.trust = .knownVersions
        for version in [lab.version, LabVersion(1)] {
            seal.version = version
            let text = RecordingText(try RecordingText.parse(proof), seal: seal.lines).rendered
            let forged = verdict(ofProof: text, in: lab, workbench)
            #expect(forged.points == 7 && forged.unchecked != nil, "\(forged)")
        }
    }

    @Test(
        "a fraction of the points scales to any total, and only a complete result gives all points")
    func shares() {
        for total in 1...12 {
            for earned in 0...total {
                #expect(Share(earned, of: total).points(of: total) == earned)
                for most in 1...12 {
                    let points = Share(earned, of: total).points(of: most)
                    #expect(abs(points * total - earned * most) < total)
                    #expect((points == most) == (earned == total))
                }
            }
        }
    }

    @Test("a lab's version number does not depend on the language or on the line endings")
    func versions() throws {
        let english = LabLibrary(root: BuiltProgram.root, language: .english)
        let chinese = LabLibrary(root: BuiltProgram.root, language: .chinese)
        let names = english.names + [DrillName(faults: ["selector"], seed: 1, level: 2).description]
        let versions = try names.map { try english.lab($0).version }
        #expect(try names.map { try chinese.lab($0).version } == versions)
        #expect(Set(versions).count == names.count)
        let before = try learner.library.lab("5").version
        try learner.write(Self.text.replacing("\n", with: "\r\n"), "labs/05-shop/lab.md")
        #expect(try learner.library.lab("5").version == before)
    }
}
