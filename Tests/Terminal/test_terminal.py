"""What needs a real terminal and real processes: the learner's own editor, Ctrl-C for scripts, and snapshots."""

import json
import os
import re
import signal
import time
from pathlib import Path

from prompt import KUBARIUM, InFolder, until

PROMPT = r"\]\$ "
ENDLESS = "while true; do kubectl get pods -A > /dev/null; done"


class TerminalTests(InFolder):
    needs_kubectl = False

    def open(self, *words):
        prompt = self.prompt(*words)
        prompt.expect(PROMPT)
        return prompt

    def use_editor(self, script):
        (self.folder / "editor").write_text(f"#!/bin/sh\n{script}\n")
        (self.folder / "editor").chmod(0o755)
        self.variables["EDITOR"] = str(self.folder / "editor")

    def continued(self, line):
        return self.run_program(KUBARIUM, "run", "3", "--continue", typed=line + "\n")

    def test_the_first_exit_in_the_last_shell_of_bare_machines_only_warns(self):
        prompt = self.open("--profile", "bare")
        prompt.type("ssh worker1")
        self.assertNotIn("not kept", prompt.type("exit"))
        self.assertIn("not kept", prompt.type("exit"))
        for line in ["quit", "exit 0", " exit ", "true; exit"]:
            self.assertIn("cp1", prompt.type("hostname"))
            self.assertIn("not kept", prompt.type(line))
        self.assertIn("cp1", prompt.type("hostname"))
        self.assertIn("not kept", prompt.type("exit"))
        prompt.leave()

    def test_the_checks_of_a_waiting_prompt_leave_no_trace_and_announce_the_step(self):
        for folder in ["labs/03-tea", "transcripts"]:
            (self.folder / folder).mkdir(parents=True)
        (self.folder / "transcripts/03-tea.txt").touch()
        (self.folder / "labs/03-tea/lab.md").write_text(
            "title: Tea\nformat: 4\nseed: 3\npoints: 1\n\nText.\n\n```step serve\ndo: Serve /tea.\n"
            "goal: `curl -s $(kubectl get pod a -o jsonpath={.status.podIP})/tea` prints ready\nname: Serve it\n```\n"
        )
        self.variables["KUBARIUM_HOME"] = str(self.folder)
        prompt = self.open("run", "3", "--proof", "proof")
        prompt.type("kubectl run a --image=nginx; clock advance 20s")
        time.sleep(4)
        log = prompt.type("kubectl logs a")
        self.assertIn("start worker processes", log)
        self.assertNotIn("/tea", log)
        line = "kubectl exec a -- sh -c 'sleep 2; echo ready > /usr/share/nginx/html/tea' &"
        prompt.type(line, until="✓ Serve it")
        prompt.leave()
        self.assertIn("passed", self.run_program(KUBARIUM, "verify", "3", "proof"))

    def test_a_write_in_the_editor_survives_a_closed_terminal_and_a_kill(self):
        for number in [signal.SIGHUP, signal.SIGKILL]:
            self.use_editor(f'echo text-{number} > "$1"; echo more > other.txt; echo written; read key')
            prompt = self.prompt("run", "3", "--seed", str(int(number)))
            prompt.expect(PROMPT)
            prompt.type("vi g.yaml", until="written")
            family = self.family(prompt)
            prompt.process.send_signal(number)
            until(lambda family=family: not any(map(is_running, family)))
            self.assertIn(f"text-{number}\nmore\n", self.continued("cat g.yaml other.txt"))
        self.assertEqual(list(self.folder.glob("kubarium-??????")), [])

    def test_an_attempt_whose_first_command_edits_a_file_of_the_workspace_goes_on_after_a_closed_terminal(self):
        self.use_editor('echo mine > "$1"; echo written; read key')
        (self.folder / "work").mkdir()
        prompt = self.open("run", "3", "--workspace", "work")
        prompt.type("vi g.yaml", until="written")
        family = self.family(prompt)
        prompt.close_terminal()
        until(lambda: not any(map(is_running, family)))
        shown = self.run_program(KUBARIUM, "run", "3", "--continue", "--workspace", "work", typed="cat g.yaml\n")
        self.assertIn("cat g.yaml\nmine\n", shown)

    def test_a_write_is_saved_while_the_editor_still_runs(self):
        self.use_editor('echo early > "$1"; echo written; read key')
        self.open("run", "3").type("vi g.yaml", until="written")
        until(lambda: any("editor ZWFybHkK" in path.read_text() for path in self.folder.rglob("*.session")))

    def test_a_write_counts_whatever_the_exit_code_but_a_failed_editor_cancels_kubectl_edit(self):
        self.use_editor('sed -i s/old/new/ "$1"; echo "# mine" >> "$1"; exit 1')
        prompt = self.open("run", "3")
        self.assertIn("the file has what you saved last", prompt.type("vi g.yaml"))
        self.assertIn("# mine", prompt.type("cat g.yaml"))
        prompt.type("kubectl create configmap c --from-literal=a=old")
        self.assertIn("Edit cancelled", prompt.type("kubectl edit configmap c"))
        self.assertIn("a: new", self.run_program(KUBARIUM, "restore", "1", "--to", "-"))

    def test_undo_puts_what_the_editor_has_saved_into_the_trash(self):
        self.use_editor('echo mine > "$1"')
        prompt = self.open("run", "3")
        prompt.type("vi u.txt")
        self.assertIn("kubarium restore 1", prompt.type("undo"))
        self.assertIn("No such file", prompt.type("cat u.txt"))
        self.assertEqual(self.run_program(KUBARIUM, "restore", "1", "--to", "-"), "mine\n")

    def test_an_editor_s_text_is_printed_if_the_trash_cannot_take_it(self):
        state = Path(self.variables["KUBARIUM_STATE"])
        state.mkdir(exist_ok=True)
        (state / "trash").touch()
        (self.folder / f"kubarium-trash-{os.geteuid()}").touch()
        self.use_editor('echo "# mine" >> "$1"; echo other > taken.txt; exit 1')
        prompt = self.open("run", "3")
        prompt.type("touch taken.txt")
        prompt.type("kubectl create configmap c")
        for line, text in [("vi u.txt", "other"), ("undo", "# mine"), ("kubectl edit configmap c", "# mine")]:
            shown = prompt.type(line)
            self.assertRegex(shown, f"(?s)copy it from here.*\n{text}")
            self.assertNotIn("kubarium restore", shown)

    def interrupt(self, prompt):
        """Presses Ctrl-C until it is heard: one that comes before the script has begun is for the typed command."""

        def is_heard():
            prompt.press("\x03")
            while "Ctrl-C has ended" not in prompt.unread and prompt.read(10):
                pass
            return "Ctrl-C has ended" in prompt.unread

        time.sleep(1)
        until(is_heard)
        shown = prompt.expect("Ctrl-C has ended")
        prompt.type("echo $((6*7))", until="(?s)42.*" + PROMPT)
        return shown

    def test_ctrl_c_ends_a_scenario_s_scripts_and_the_proof_replays(self):
        steps = [
            {"text": "a.md", "verify": "verify.sh"},
            {"text": "a.md", "foreground": "front.sh", "verify": "true.sh"},
        ]
        files = {
            "a.md": "Do it.",
            "verify.sh": f"test -f done && exit; {ENDLESS}",
            "front.sh": ENDLESS,
            "true.sh": "true",
        }
        files["index.json"] = json.dumps({"title": "s", "details": {"steps": steps}})
        (self.folder / "s").mkdir()
        for name, text in files.items():
            (self.folder / "s" / name).write_text(text)
        prompt = self.open("run", "s")
        prompt.type("check", until="")
        self.assertIn("verify.sh", self.interrupt(prompt))
        prompt.type("touch done")
        prompt.type("check", until="")
        self.assertIn("front.sh", self.interrupt(prompt))
        self.assertIn("To hand in", prompt.type("check"))
        self.assertIn("teacher will see: 10/10", prompt.type("submit"))

    def test_ctrl_c_ends_a_lab_s_set_up_which_earns_nothing_and_undo_runs_it_again(self):
        lab = "title: T\nformat: 3\n\n```step a\ndo: A.\ngoal: configmap/a is there\n```\n\n"
        lab += f"```setup\nkubectl get configmap calm || {ENDLESS}\n```\n\n"
        lab += "```step b\ndo: B.\ngoal: configmap/a is there\n```\n"
        (self.folder / "c/labs/1-t").mkdir(parents=True)
        (self.folder / "c/course.yaml").write_text("name: c")
        (self.folder / "c/labs/1-t/lab.md").write_text(lab)
        prompt = self.open("run", "c/labs/1-t")
        prompt.type("kubectl create configmap a", until="created")
        self.assertNotIn("is done:", self.interrupt(prompt) + prompt.type("check"))
        prompt.type("undo")
        prompt.type("kubectl create configmap calm")
        prompt.type("kubectl create configmap a", until="To hand in")
        prompt.type("submit", until="teacher will see: 10/10")

    def family(self, prompt):
        """The ids of the keeper, the prompt and the snapshots."""
        parents = {}
        for path in Path("/proc").glob("[0-9]*/stat"):
            if found := re.search(r"^(\d+) \(kubarium\) [^Z] (\d+)", read(path)):
                parents[int(found[1])] = int(found[2])
        return [child for child, parent in parents.items() if prompt.process.pid in (child, parent)]

    def test_keys_that_are_typed_while_a_command_runs_show_only_at_the_next_prompt(self):
        prompt = self.open("run", "0")
        prompt.type("echo begun; sleep 5; echo over", until="begun\n")
        prompt.press("echo one\necho tw")
        self.assertNotIn("echo", prompt.expect("over\n"))
        prompt.expect(r"\]\$ echo one\none\n.*\]\$ echo tw")
        prompt.press("o\n")
        prompt.expect("\ntwo\n")

    def test_snapshots_are_few_serve_each_undo_and_end_with_their_lab(self):
        prompt = self.open("run", "11", "--pace", "instant")
        prompt.type("kubectl create deployment web --image=nginx --replicas=3")
        counts, rounds = [], 0
        # How much work lies between two snapshots depends on the machine.
        while len(counts) < 12:
            rounds += 1
            before = set(self.family(prompt))
            prompt.type(f"echo {rounds} > n; kubectl set env deployment/web N={rounds}; clock advance 3h")
            if (after := set(self.family(prompt))) - before:
                counts.append(len(after))
        self.assertLessEqual(max(counts), 2 + 8)
        for back in range(1, 4):
            prompt.type("undo")
            self.assertRegex(prompt.type("cat n"), f"^{rounds - back}\n")
        prompt.type("lab 21")
        prompt.type("true")
        until(lambda: len(self.family(prompt)) <= 3)
        family = self.family(prompt)
        prompt.type("exit 7", until="logout")
        self.assertEqual(prompt.process.wait(), 7)
        until(lambda: not any(map(is_running, family)))


def read(path):
    try:
        return path.read_text()
    except OSError:
        return ""


def is_running(process):
    return re.search(r"\) [^Z] ", read(Path(f"/proc/{process}/stat"))) is not None
