import LabPrompt
import LabTestSupport
import Labs
import Session
import TestSupport
import Testing
import Tutor

@Suite("The line and the container from which a value must come", .contained)
struct LineAndContainerTests {
    private static let phase = "goal: find Active\nfrom: did request resource=namespaces"

    @Test(
        "a goal with `line:` requires the value to be in the specified line of the reply",
        arguments: [
            ("kubectl get ns", true, true),
            ("kubectl get ns kube-public | awk '{print $2}'", true, true),
            ("kubectl get ns | awk 'NR == 4 {print $2}'", true, true),
            ("kubectl get ns > f; grep public f", true, true),
            ("kubectl get ns | wc -l", false, true),
            ("kubectl get ns kube-system", false, false),
            ("kubectl get ns kube-system | awk '{print $2}'", false, false),
        ])
    func line(_ command: String, isShown: Bool, isAnswerable: Bool) throws {
        let open = try OpenLab(Self.phase + "\nline: kube-public")
        open.window.type(command)
        #expect((open.step == nil) == isShown)
        open.window.type("answer Active")
        #expect(open.points == (isAnswerable ? 1 : 0))
    }

    @Test(
        "`line: without` excludes the lines that contain the given words",
        arguments: [("kube-public", true), ("kube-system", false)])
    func excludedLine(_ word: String, counts: Bool) throws {
        let open = try OpenLab(Self.phase + "\nline: without kube-system")
        open.window.type("kubectl get ns \(word) | cut -c12-")
        #expect((open.step == nil) == counts)
    }

    @Test(
        "`line:` is an error unless it follows the `from:` of a `find` or `seen` goal",
        arguments: ["goal: find Active", "goal: pod/a is there", "goal: did run\nfrom: did run"])
    func misplacedLine(_ goal: String) {
        #expect(throws: LabError.self) { try OpenLab(goal + "\nline: default") }
    }

    @Test(
        "`kubectl wait` meets a goal only if the field really has the goal's value",
        arguments: [
            ("jsonpath={.status.phase}=Active", true), ("jsonpath={.status.phase}", false),
            ("jsonpath={.metadata.name}=Active", false), ("create", false),
        ])
    func awaited(_ condition: String, counts: Bool) throws {
        let open = try OpenLab(Self.phase)
        open.window.type("kubectl wait ns/default --timeout=1s --for=\(condition)")
        #expect((open.step == nil) == counts)
    }

    @Test(
        "the conditions pod= and container= distinguish programs that run under one host name",
        arguments: [
            ("exec a -- printenv HOME", true), ("exec a -- sh -c 'echo $HOME'", true),
            ("exec a -n kube-public -- printenv HOME", false),
            ("debug a -it --image=busybox -- printenv HOME", false),
        ])
    func container(_ command: String, counts: Bool) throws {
        let open = try OpenLab("goal: did variable name=HOME pod=default/a container=a")
        open.window.type(
            "for n in default kube-public; do kubectl run a -n $n --image=nginx; done; sleep 20",
            "kubectl \(command)")
        #expect((open.step == nil) == counts)
    }

    @Test(
        "`filtered=` fails only if a later program in the pipeline prints output without the text",
        arguments: [("", true), ("> f", true), ("| sed s/a/b/ | wc", true), ("| grep uid", false)])
    func filtered(_ rest: String, counts: Bool) throws {
        let open = try OpenLab("goal: did request resource=namespaces filtered=*Active*")
        open.window.type("kubectl get ns default -o yaml \(rest)")
        #expect((open.step == nil) == counts)
    }

    @Test(
        "one `answer` command can give the values of two goals if both values are right",
        arguments: [
            ("Active and kube-public", true), ("kube-public，Active", true),
            ("Active or kube-public", false), ("Active and kube-other", false),
        ])
    func twoValues(_ answer: String, counts: Bool) throws {
        let open = try OpenLab(Self.phase + "\ngoal: find kube-public")
        open.window.type("kubectl get ns | wc", "answer \(answer)")
        #expect((open.step == nil) == counts)
    }

    @Test(
        "a background job's output between two commands is checked together with the next command",
        arguments: ["check", "kubectl create cm a"], [("", true), ("-o name", false)])
    func job(_ next: String, _ format: (option: String, counts: Bool)) throws {
        let open = try OpenLab(Self.phase)
        open.window.type("kubectl get ns \(format.option) | { sleep 20; cat; } &", "sleep 1")
        open.window.labSession.session.advance(until: { false }, limit: .seconds(30))
        open.window.type(next)
        #expect((open.step == nil) == format.counts)
        #expect(open.points == (format.counts ? 1 : 0))
    }

    @Test(
        "`check` takes into account a background job that sent its request and printed after the last command"
    )
    func lateJob() throws {
        let open = try OpenLab(Self.phase)
        open.window.type("(sleep 20; kubectl get ns) &")
        open.window.labSession.session.advance(until: { false }, limit: .seconds(30))
        open.window.type("check")
        #expect(open.points == 1)
    }

    @Test("a goal that requires a running program becomes unmet when that program ends")
    func endedJob() throws {
        let open = try OpenLab(
            "goal: did request verb=watch running=true\nname: Watch\ngoal: configmap/tea is there")
        open.window.type("kubectl get pods -w &", "sleep 1", "kill %1", "kubectl create cm tea")
        #expect(open.window.type("check").contains("has ended"))
        open.window.type("kubectl get pods -w &", "sleep 1")
        #expect(open.points == 1)
    }
}
