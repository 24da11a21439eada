import LabTestSupport
import Labs
import TestSupport
import Testing
import Tutor

@Suite("The output of check, and advice on common mistakes", .contained)
struct CheckTests {
    private static let web = "goal: pod/web is Running\nname: The pod web is running"
    private static let inPod =
        "goal: did read pod=default/web path=/etc/passwd\nname: Read the file in the pod"
    private static let startWeb = "kubectl run web --image=nginx; sleep 20"

    /// A lab with one step, in a window that wraps no line.
    private func lab(_ step: String) throws -> OpenLab {
        let open = try OpenLab(step)
        open.window.host.columns = 400
        return open
    }

    /// Types `commands`, and returns Kubarium's messages after the last one, without the status line for scripts.
    private func said(in open: OpenLab, after commands: String...) -> [String] {
        let screens = commands.map { open.window.type($0) }
        return (screens.last ?? "").split(separator: "\n").filter { $0.hasPrefix("## ") }
            .map { String($0.dropFirst(3)) }.filter { $0 != "step s1 is not done yet" }
    }

    @Test("`check` names the first unmet goal, the actual state, and the lab's advice")
    func firstGoal() throws {
        let open = try lab(
            """
            goal: configmap/tea is there
            name: Create tea
            goal: configmap/tea has {.data.price} = 12
            name: The price is 12
            missing: The price is a text.
            goal: did request verb=delete resource=secrets status=200
            name: Delete a Secret
            """)
        #expect(
            said(in: open, after: "check") == [
                "Not yet reached: Create tea.",
                "There is no ConfigMap `tea` in the namespace `default`.",
            ])
        #expect(
            said(in: open, after: "kubectl create cm tea --from-literal=price=10", "check") == [
                "Not yet reached: The price is 12.", "The ConfigMap `tea` has `price: 10`.",
                "The price is a text.",
            ])
        let near = ["kubectl patch cm tea -p 'data: {price: \"12\"}'", "kubectl delete secret a"]
        #expect(
            said(in: open, after: near[0], near[1], "check") == [
                "Not yet reached: Delete a Secret.", "Your request was answered with 404.",
            ])
        #expect(
            open.window.type("check").hasPrefix("## step s1 is not done yet\n## Not yet reached: "))
    }

    @Test(
        "`check` reports a violated guard first, and a step's `blocked` explanation replaces the advice"
    )
    func guardAndObstacle() throws {
        let open = try lab(
            """
            goal: secret/pot is there
            name: Create pot
            missing: It is a Secret.
            never: did request verb=delete resource=configmaps
            name: No ConfigMap is deleted
            blocked when configmap/tea is there: Remove tea first.
            """)
        #expect(
            said(in: open, after: "kubectl create cm tea", "check") == [
                "Not yet reached: Create pot.", "Remove tea first.",
            ])
        let lines = said(in: open, after: "kubectl delete cm tea", "check")
        #expect(
            lines.prefix(2) == [
                "✗ A rule of this step is broken: No ConfigMap is deleted",
                "You broke it with `kubectl delete cm tea`.",
            ])
        #expect(lines.count == 3 && lines[2].hasPrefix("`undo`"))
    }

    @Test("an object in another namespace, or with a similar name, is pointed out")
    func lookalikes() throws {
        let open = try lab("goal: configmap/prices is there\nname: Create prices")
        #expect(
            said(in: open, after: "kubectl create cm prizes", "check").last
                == "There is one called `prizes`. Create it again with the name `prices`.")
        #expect(
            said(in: open, after: "kubectl get cm prizs") == [
                "the configmap prizs is not there; did you mean prizes?"
            ])
        let elsewhere = "kubectl create ns test; kubectl create cm prices -n test"
        #expect(
            said(in: open, after: elsewhere, "check").last
                == "There is one in `test`. Create it without `-n test`.")
        #expect(
            said(in: open, after: "kubectl get cm prices") == [
                "the configmap prices is not there, but in the namespace test; add -n test"
            ])
    }

    @Test("check distinguishes a pod that is starting, cannot start or is being deleted")
    func pods() throws {
        let open = try lab(Self.web + "\ngoal: secret/pot is there\nname: Pot")
        let early = "kubectl run web --image=busybox -- sleep 999; kubectl exec web -- ls"
        #expect(said(in: open, after: early).first?.contains("`web` is still starting") == true)
        let again = "kubectl delete pod web --wait=false; kubectl run web --image=nginx"
        #expect(
            said(in: open, after: "sleep 20", again).contains {
                $0.hasPrefix("The pod `web` is still being deleted.")
            })
        let broken = "sleep 40; kubectl run web --image=nginx:0.0; sleep 20"
        let lines = said(in: open, after: broken, "check")
        #expect(lines.count == 3 && lines[1].contains("nginx:0.0"), "\(lines)")
        #expect(lines.last == "For more, type: why pod/web")
    }

    @Test("a learner on the master is told to enter the pod, unless the last command ran there")
    func notInPod() throws {
        let open = try lab(Self.inPod)
        let way =
            "You are on the master, but this must be done in the pod `web`. "
            + "Open a shell there with `kubectl exec -it web -- sh`."
        #expect(said(in: open, after: Self.startWeb, "check").last == way)
        #expect(said(in: open, after: "cat /var/run/secrets/token").last == way)
        #expect(!said(in: open, after: "kubectl exec web -- true", "check").contains(way))
        #expect(
            said(in: open, after: "ssh server5-node1", "check").last?.hasPrefix(
                "You are on `server5-node1`, but") == true)
    }

    @Test("a learner in a pod is told to exit if the step must be done on the master")
    func notOnMaster() throws {
        let open = try lab("goal: secret/pot is there\nname: Pot\nsolution: kubectl apply -f pot")
        #expect(
            said(in: open, after: Self.startWeb, "kubectl exec -it web -- sh", "check").last
                == "You are in the pod `web`, but this must be done on the master. To go back, type: exit"
        )
    }

    @Test("if the default container lacks a file, the advice suggests -c")
    func container() throws {
        let open = try lab("goal: secret/pot is there\nname: Pot")
        let containers = ["main", "reader"].map {
            "{name: \($0), image: busybox, command: [sleep, '999']}"
        }
        let pod =
            "{apiVersion: v1, kind: Pod, metadata: {name: two}, "
            + "spec: {containers: [\(containers.joined(separator: ", "))]}}"
        let lines = said(
            in: open, after: "echo \"\(pod)\" | kubectl create -f -; sleep 20",
            "kubectl exec two -- ls /etc/downward")
        #expect(lines.count == 1 && lines[0].hasSuffix("add `-c reader`."), "\(lines)")
    }

    @Test(
        "an empty variable is blamed for a refused request only if the shell expanded that variable"
    )
    func variable() throws {
        let open = try lab("goal: secret/pot is there\nname: Pot")
        let note = "`$TOKEN` is empty in this shell. Set it here, and run your command again."
        let curl = "curl -sk https://192.168.2.204:6443/api -H "
        #expect(said(in: open, after: curl + "\"Authorization: Bearer $TOKEN\"") == [note])
        #expect(said(in: open, after: "check").last == note)
        for line in [curl + "'A: $TOKEN'", curl + "\"A: ${TOKEN:-a}\"", "TOKEN= && ls /no$TOKEN"] {
            #expect(!said(in: open, after: line).contains(note), "\(line)")
        }
    }

    @Test(
        "advice names a missing directory, and names the program that reported an unknown subcommand"
    )
    func notes() throws {
        let open = try lab(Self.web)
        for line in ["echo a | tee /etc/tea/pot", "echo a > /etc/tea/pot"] {
            #expect(
                said(in: open, after: line) == [
                    "The directory /etc/tea does not exist. Create it first: mkdir -p /etc/tea"
                ])
        }
        #expect(said(in: open, after: "etcdctl members") == ["etcdctl has no command members"])
    }

    @Test("if `why` finds a cause, `check` shows that cause instead of the lab's advice")
    func cause() throws {
        let open = try lab(
            "goal: deployment/web has {.status.readyReplicas} = 2\nname: Two pods\nmissing: Be patient."
        )
        let quota = "kubectl create quota small --hard=pods=1; sleep 2"
        let web = "kubectl create deployment web --image=nginx --replicas=2; sleep 20"
        let lines = said(in: open, after: quota, web, "check")
        #expect(
            lines.contains { $0.hasPrefix("The ResourceQuota small allows pods=1") }, "\(lines)")
        #expect(!lines.contains("Be patient."))
    }

    @Test("`check` says why the server refused the last command, unless the step has clues")
    func refusal() throws {
        for clue in ["", "\nclue: forbidden"] {
            let open = try lab("goal: secret/pot is there\nname: Pot" + clue)
            let lines = said(in: open, after: "kubectl create secret generic pot --as=ann", "check")
            let hasCause = lines.contains {
                $0.hasPrefix("Your last command got 403: No role lets ann")
            }
            #expect(hasCause == clue.isEmpty, "\(lines)")
        }
    }

    @Test("advice on a manifest quotes the line, marks the mistake, and says how to repair it")
    func manifests() throws {
        let open = try lab("goal: secret/pot is there\nname: Pot")
        func advice(_ rest: String) -> [String] {
            let head = #"apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: a\n"#
            return said(
                in: open, after: "printf '\(head + rest)' > a.yaml; kubectl create -f a.yaml")
        }
        #expect(
            advice(#"data:\n  stock: "5"\n  price: 11\n"#) == [
                #"a.yaml line 7: this value must be a string; write "11" with the quotes"#,
                "7 |   price: 11", "  |          ^",
            ])
        #expect(
            advice(#"  labels:\n  team: blue\n"#) == [
                "a.yaml line 6: indent team by two more spaces, so that it is inside labels",
                "6 |   team: blue", "  |   ^",
            ])
        let outer = advice(#"  labels:\nteam: blue\n"#).joined(separator: "\n")
        #expect(outer.contains("6 | team: blue") && !outer.contains("two more spaces"), "\(outer)")
    }

    @Test("the advice points out full-width punctuation, unless it is in quotes or in Chinese text")
    func fullWidth() throws {
        let open = try lab("goal: secret/pot is there\nname: Pot")
        for (line, character) in [("kubectl get po ——all", "—"), ("echo a；echo b", "；")] {
            #expect(
                said(in: open, after: line).first?.hasPrefix(character + " is a full-width") == true
            )
        }
        for line in ["echo 'a；b'", "echo 你好，世界", "true # a，b"] {
            #expect(said(in: open, after: line).isEmpty, "\(line)")
        }
    }

    @Test("the advice points out a forgotten -n and a forgotten exit")
    func forgotten() throws {
        let open = try lab(
            "goal: configmap/pot in kube-public is there\nname: Pot\nsolution: kubectl create cm pot -n kube-public"
        )
        let start =
            "this command used the namespace default, but the step needs the namespace kube-public; "
        for repair in ["type undo, and repeat", "repeat"] {
            #expect(
                said(in: open, after: "kubectl create cm pot") == [
                    start + repair + " the command with -n kube-public"
                ])
        }
        #expect(
            said(in: open, after: Self.startWeb, "kubectl exec -it web -- sh", "nano a") == [
                "you are in a container, and nano is on the master; to go back, type: exit"
            ])
    }

    @Test("if the output also shows an `apart from` value, the learner must use `answer`")
    func rivals() throws {
        let open = try lab(
            "goal: find green\nfrom: did request resource=configmaps\nline: apart from black\nname: Tea"
        )
        let both = "kubectl create cm tea --from-literal=a=green --from-literal=b=black"
        let lines = said(in: open, after: both, "kubectl get cm tea -o jsonpath={.data}")
        #expect(lines.contains { $0.hasPrefix("What you are looking for") } && open.points == 0)
        open.window.type("answer green")
        #expect(open.points == 1)
    }

    @Test("no note reveals an image name that the lab has misspelt on purpose")
    func plantedImage() throws {
        let open = try lab(
            Self.web
                + "\nsolution: kubectl run a --image=ngimx\nsolution: helm --set image.tag=sale")
        let planted = "kubectl run a --image=ngimx; kubectl run b --image=nginx:sale; sleep 20"
        #expect(said(in: open, after: planted).isEmpty)
        #expect(
            said(in: open, after: "kubectl run c --image=busibox; sleep 20").first?.contains(
                "Did you mean `busybox`?") == true)
    }
}
