"""Scenarios in Killercoda's format."""

from teacher import SCENARIOS, InFolder

STEP = {"text": "step.md", "verify": "verify.sh"}


class ScenarioTests(InFolder):
    def test_each_checker_of_our_25_scenarios_fails_before_its_solution_and_passes_after_it(self):
        verdicts = [line for line in self.kubarium("lint", SCENARIOS).splitlines() if ": note: " not in line]
        self.assertEqual([line.split(": ")[1] for line in verdicts], ["good"] * 25)

    def test_lint_names_a_checker_that_passes_at_once_and_one_that_its_solution_does_not_satisfy(self):
        solution = "<details><summary>Solution</summary>\n\n```\nkubectl get nothing\n```\n</details>"
        self.scenario("all/easy", {"step.md": solution, "verify.sh": "true"}, steps=[STEP])
        self.scenario("all/hard", {"step.md": solution, "verify.sh": "echo no luck; exit 1"}, steps=[STEP])
        self.scenario("all/mute", {"step.md": "Guess.", "verify.sh": "false"}, steps=[STEP])
        self.write({"all/torn/index.json": "{"})
        shown = self.kubarium("lint", "all", code=1)
        for part in [
            "easy/index.json: step 1: the checker passes before the solution",
            "hard/index.json: step 1: the checker fails after the solution: no luck",
            "`kubectl get nothing`: error: the server doesn't have a resource type",
            "mute/index.json: step 1: needs a person: there is no solution to type",
            "torn/index.json is no valid JSON",
        ]:
            self.assertIn(part, shown)

    def test_course_add_says_what_works_what_needs_a_person_and_what_cannot_work(self) -> None:
        def step(solution: str, checker: str = "kubectl get cm tea") -> dict[str, str]:
            return {"step.md": f"<details><summary>Solution</summary>\n\n{solution}\n</details>", "verify.sh": checker}

        self.scenario("all/a", step("```bash\n> kubectl create configmap \\\n  tea\n```"), steps=[STEP])
        self.scenario("all/b", step("```\nls\n```\nEdit the file:\n```yaml\nname: tea\n```"), steps=[STEP])
        files = step("```\nls\n```") | {"back.sh": "set -e\nopenssl req -config x"}
        self.scenario("all/c", files, steps=[STEP], intro={"background": "back.sh"})
        files = step("```\ncp /tmp/pol/a.txt b\n```", "test -f /root/b") | {"assets/pol/a.txt": "x"}
        self.scenario("all/d", files, steps=[STEP], assets={"host01": [{"file": "assets/pol/", "target": "/tmp/pol"}]})
        self.assertRegex(
            self.kubarium("course", "add", "all"),
            r"all/1 .* works\nall/2 .* needs a person: .*edit.*\nall/3 .* cannot work here: .*\nall/4 .* works\n",
        )
        self.assertIn("all/b: needs a person", self.kubarium("lint", "all/b"))
        self.assertNotIn("BYTES", self.kubarium("lint", "all/c", code=1))

    def test_a_failed_setup_is_named_with_its_line_and_does_not_leave_the_foreground_script_waiting(self):
        files = {
            "back.sh": "kubectl delete pod gone\nset -e\n\nkubectl apply -f nope.yaml\ntouch /tmp/done\n",
            "front.sh": "until [ -f /tmp/done ]; do sleep 1; done",
        }
        self.scenario("s", files, intro={"background": "back.sh", "foreground": "front.sh"})
        shown = self.kubarium("run", "s", typed=["kubectl get nodes"])
        self.assertRegex(shown, r"back.sh, line 1: a command has failed, and the script went on: Error from server")
        self.assertRegex(shown, r"back.sh, line 4: the script has ended with exit code 1: error: the path")
        self.assertRegex(shown, r"controlplane +Ready +control-plane +12[01]m")

    def test_hints_and_solutions_are_hidden_and_check_shows_the_checkers_reasons(self):
        files = {
            "step.md": "Make it.<details><summary>A tip</summary>Nudge.</details>\n"
            "<details><summary>Solution</summary>\n\n`mark`{{exec}}\n</details>",
            "verify.sh": "test -f /opt/work/made || { echo not made >&2; exit 1; }",
            "front.sh": "mkdir /opt/work; cd /opt/work; clear; echo Welcome; alias mark='touch made'",
        }
        self.scenario("s", files, intro={"foreground": "front.sh"}, steps=[STEP, {"title": "Read"}])
        typed = ["check", "hint", "mark", "undo", "next", "mark", "check", "next"]
        before, after = self.kubarium("run", "s", typed=typed).split("[root@controlplane work]$ check", 1)
        self.assertIn("## Welcome", before)
        self.assertNotRegex(before, "Nudge|mark")
        self.assertRegex(after, r"(?s)## not made.*hint: Nudge.*## not made.*step 1 done.*step read done.*10/10 points")
        self.assertIn("has no transcript", self.kubarium("bless", "s", code=2))
        self.kubarium("submit", "s", "s.proof")
        self.assertIn("10 points", self.kubarium("verify", "s", "s.proof"))

    def test_no_script_asset_pod_or_typed_solution_changes_the_workspace(self):
        self.write({"work/thesis": "mine\n", "work/notes": "mine\n"})
        mount = "{volumes: [{name: h, hostPath: {path: /root}}], containers: [{name: c, image: busybox, "
        mount += (
            "command: [sh, -c, 'sleep 20; rm /h/notes; echo pod > /h/pod'], volumeMounts: [{name: h, mountPath: /h}]}]}"
        )
        files = {
            "back.sh": "echo script > thesis; (sleep 30; echo late > late; rm -f thesis) &\n"
            "kubectl apply -f - <<EOF\n---\n"
            f"{{apiVersion: v1, kind: Pod, metadata: {{name: p}}, spec: {mount}}}\nEOF\n",
            "step.md": "`rm -f notes; echo typed > typed; touch /tmp/ok`{{exec}}",
            "verify.sh": "echo checker > notes; test -f /tmp/ok",
            "assets/thesis": "asset\n",
        }
        assets = {"host01": [{"file": "thesis", "target": "~/"}]}
        self.scenario("s", files, intro={"background": "back.sh"}, steps=[STEP], assets=assets)
        for last in [[], ["undo", "undo", "echo own > own"]]:
            typed = ["cat thesis", "sleep 60", "check", "skip", "echo own > own", *last]
            self.assertIn("cat thesis\nmine\n", self.kubarium("run", "s", "--workspace", "work", typed=typed))
            self.assertEqual(self.files("work"), {"thesis": b"mine\n", "notes": b"mine\n", "own": b"own\n"})

    def test_a_script_that_never_waits_is_stopped_and_a_failing_pipeline_has_its_own_line(self):
        files = {"front.sh": "while :; do :; done", "step.md": "", "verify.sh": "set -e\ntrue\necho a | grep -q b"}
        self.scenario("s", files, intro={"foreground": "front.sh"}, steps=[STEP])
        shown = self.kubarium("run", "s", typed=["check"])
        self.assertIn("front.sh, line 1: the script was stopped, since it never waits", shown)
        self.assertIn("verify.sh, line 3: the script has ended with exit code 1", shown)

    def test_the_profile_has_the_names_addresses_taint_and_storage_that_scenarios_expect(self):
        typed = [
            "kubectl get nodes -o jsonpath='{range .items[*]}{.metadata.name} {.status.addresses[0].address} "
            "{.spec.taints[*].effect};{end}'",
            "kubectl run web --image=nginx; sleep 20; kubectl get pod web -o wide; ssh node01 hostname; kubectl get sc",
            "ssh node01 'systemctl restart kubelet; grep Stopping /var/log/syslog'",
        ]
        shown = self.kubarium("--profile", "killercoda", typed=typed)
        self.assertIn("controlplane 172.30.1.2 NoSchedule;node01 172.30.2.2 ;", shown)
        self.assertRegex(
            shown, r"(?s)Running.*192\.168\.1\.\d+ +node01.*\nnode01\n.*local-path \(default\).*node01 systemd"
        )
        self.assertIn("\ncontrolplane 172.30.1.2 ;\n", self.kubarium("--profile", "killercoda-1node", typed=typed[:1]))

    def test_a_job_that_a_typed_solution_leaves_running_does_not_change_the_workspace_even_after_a_restart(self):
        self.write({"work/t.txt": "mine\n"})
        files = {"step.md": "`(sleep 100; rm -f t.txt) &`{{exec}}", "verify.sh": "true"}
        self.scenario("s", files, steps=[STEP, STEP])
        later = ["sleep 200", "echo more >> t.txt"]
        self.kubarium("run", "s", "--workspace", "work", typed=["skip", *later])
        self.kubarium("run", "s", "--workspace", "work", typed=["skip"])
        self.kubarium("run", "s", "--workspace", "work", "--continue", typed=later)
        self.assertEqual(self.files("work"), {"t.txt": b"mine\nmore\nmore\n"})
