import Labs
import Session
import TestSupport
import Testing
import Tutor
import Userland

@Suite("The line and the container from which a value must come", .contained)
struct LineAndContainerTests {
    private static let phase = "goal: find Active\nfrom: did request resource=namespaces"

    @Test(
        "a value counts from the line that the goal names, through any filter",
        arguments: [
            ("kubectl get ns", true, true),
            ("kubectl get ns | grep -n public", true, true),
            ("kubectl get ns kube-public | awk '{print $2}'", true, true),
            ("kubectl get ns | awk '/public/ {print $2}'", true, true),
            ("kubectl get ns | awk '/system/ {print $2}'", false, true),
            ("kubectl get ns | awk 'NR == 2 {print $2}'", false, true),
            ("kubectl get ns | awk '{print $2}'", true, true),
            ("kubectl get ns | grep public | awk '{print $2}'", true, true),
            ("kubectl get ns | grep -v public | awk '{print $2}' | xargs", false, true),
            (#"kubectl get ns | awk '/public/ {print $2, "is", $1}'"#, true, true),
            ("kubectl get ns > f; grep public f", true, true),
            ("x=$(kubectl get ns | awk '/public/ {print $1, $2}'); echo $x", true, true),
            ("kubectl get ns | grep system", false, true),
            ("kubectl get ns | grep -n system", false, true),
            ("kubectl get ns > f; grep system f", false, true),
            (#"x=$(kubectl get ns); echo "$x" | grep system"#, false, true),
            ("kubectl get ns | grep system | sed s/system/other/ | grep -c .", false, true),
            ("kubectl get ns kube-system", false, false),
            ("kubectl get ns kube-system | sed s/system/public/", false, false),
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
        "line: without excludes the lines that have its words",
        arguments: [("public", true), ("system", false)])
    func excludedLine(_ word: String, counts: Bool) throws {
        let open = try OpenLab(Self.phase + "\nline: without kube-system")
        open.window.type("kubectl get ns | grep \(word)")
        #expect((open.step == nil) == counts)
    }

    @Test(
        "line: is refused where it could have no effect",
        arguments: ["goal: find Active", "goal: pod/a is there", "goal: did run\nfrom: did run"])
    func misplacedLine(_ goal: String) {
        #expect(throws: LabError.self) { try OpenLab(goal + "\nline: default") }
    }

    @Test(
        "kubectl wait shows a value only if the field has it",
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
        "pod and container tell apart programs that run under one host name",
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
        "an object's value does not count in the row of another object",
        arguments: [
            ("cat", true), ("grep tea", true), ("cut -c7-", true), ("grep milk", false),
            ("grep milk | cut -c7-", false),
        ])
    func row(_ filter: String, counts: Bool) throws {
        let open = try OpenLab(
            "goal: find ${configmap/tea .data.price}\nfrom: did request verb=list resource=configmaps"
        )
        open.window.type(
            "for n in tea milk; do kubectl create cm $n --from-literal=price=812; done",
            "kubectl get cm -o custom-columns=N:.metadata.name,P:.data.price | \(filter)")
        #expect((open.step == nil) == counts)
    }

    @Test(
        "a variable is no source if the same command has given it the value",
        arguments: [
            ("printenv HOME", true), ("env | grep HOME=/root", true),
            ("env A=b printenv HOME", true),
            ("env HOME=/root printenv HOME", false), ("sh -c 'export HOME=/root; env'", false),
        ])
    func assigned(_ command: String, counts: Bool) throws {
        let open = try OpenLab("goal: find /root\nfrom: did variable name=HOME")
        open.window.type(command)
        #expect((open.step == nil) == counts)
    }

    @Test(
        "filtered fits what the next program of a pipeline prints",
        arguments: [("", true), ("> f", true), ("| sed s/a/b/ | wc", true), ("| grep uid", false)])
    func filtered(_ rest: String, counts: Bool) throws {
        let open = try OpenLab("goal: did request resource=namespaces filtered=*Active*")
        open.window.type("kubectl get ns default -o yaml \(rest)")
        #expect((open.step == nil) == counts)
    }

    @Test(
        "one answer can state two values if both are right",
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
        "a value counts in a hex dump wherever a row ends", arguments: ["hexdump -C", "xxd"],
        [8, 11, 13, 15])
    func dump(_ program: String, indentation: Int) throws {
        let open = try OpenLab(Self.phase)
        let get =
            "kubectl get ns default -o jsonpath='" + String(repeating: ":", count: indentation)
        open.window.type("\(get){.metadata.name}' | \(program)")
        #expect(open.step != nil)
        open.window.type("\(get){.status.phase}' | \(program)")
        #expect(open.points == 1)
    }

    @Test(
        "a number counts with a unit that the learner adds, but not as an age or as a line's number",
        arguments: [
            ("-o jsonpath={.data.delay}s", true),
            (#"-o yaml | awk -F'"' '/delay/ {print $2 "s"}'"#, true),
            ("-o jsonpath={.data.age}", false), ("-o yaml | cat -n | grep -v delay", false),
            ("-o yaml | cat -n | grep delay", true), ("-o yaml | awk '{print NR, $1}'", false),
            ("-o json | jq -r '.data.delay, .kind' | xargs", true),
        ])
    func number(_ format: String, counts: Bool) throws {
        let open = try OpenLab("goal: find 5\nfrom: did request verb=get resource=configmaps")
        open.window.type(
            "kubectl create cm a --from-literal=delay=5 --from-literal=age=5s",
            "kubectl get cm a \(format)")
        #expect((open.step == nil) == counts)
    }

    @Test(
        "a value counts in the text that an editor opens, but not in what the learner writes there",
        arguments: [
            ("kubectl edit ns default", true), ("kubectl get ns > f\nvi f", true),
            ("kubectl get ns -o name > f\nvi f", false),
        ])
    func editor(_ lines: String, counts: Bool) throws {
        let open = try OpenLab(Self.phase)
        open.window.host.editor = { ($0.contents ?? []) + "# Active\n".utf8 }
        for line in lines.split(separator: "\n") { open.window.type(String(line)) }
        #expect(open.points == (counts ? 1 : 0))
    }

    @Test(
        "what a job prints between two commands counts with the next one",
        arguments: ["check", "kubectl create cm a"], [("", true), ("-o name", false)])
    func job(_ next: String, _ format: (option: String, counts: Bool)) throws {
        let open = try OpenLab(Self.phase)
        open.window.type("kubectl get ns \(format.option) | { sleep 20; cat; } &", "sleep 1")
        open.window.labSession.session.advance(until: { false }, limit: .seconds(30))
        open.window.type(next)
        #expect((open.step == nil) == format.counts)
        #expect(open.points == (format.counts ? 1 : 0))
    }

    @Test("check counts a job that has both asked and printed since the last command")
    func lateJob() throws {
        let open = try OpenLab(Self.phase)
        open.window.type("(sleep 20; kubectl get ns) &")
        open.window.labSession.session.advance(until: { false }, limit: .seconds(30))
        open.window.type("check")
        #expect(open.points == 1)
    }

    @Test("a goal that demands a running program is open again when that program has ended")
    func endedJob() throws {
        let open = try OpenLab(
            "goal: did request verb=watch running=true\nname: Watch\ngoal: configmap/tea is there")
        open.window.type("kubectl get pods -w &", "sleep 1", "kill %1", "kubectl create cm tea")
        #expect(open.window.type("check").contains("has ended"))
        open.window.type("kubectl get pods -w &", "sleep 1")
        #expect(open.points == 1)
    }

    @Test(
        "a value does not count from a program that has only shared a pipe, a file or a line with the source",
        arguments: ["{ A; B; } | tee f", "A > f\nB >> f\ncat f", "echo $(B) $(A)"],
        [("-o yaml", true, true), ("-o yaml | grep uid", false, true), ("-o name", false, false)])
    func bystander(_ lines: String, _ source: (rest: String, isShown: Bool, isAnswerable: Bool))
        throws
    {
        let open = try OpenLab(Self.phase + " name=default")
        let typed = lines.replacing("A", with: "kubectl get ns default " + source.rest)
            .replacing(
                "B", with: "kubectl get ns kube-system -o jsonpath='is {.status.phase}{\"\\n\"}'")
        for line in typed.split(separator: "\n") { open.window.type(String(line)) }
        #expect((open.step == nil) == source.isShown)
        open.window.type("answer Active")
        #expect(open.points == (source.isAnswerable ? 1 : 0))
    }
}
