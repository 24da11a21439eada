"""A learner's controller in Python: `--allow-program`, the hunt, and replays without the program."""

import os
import re
import select
import signal
import subprocess

from teacher import KUBARIUM, ROOT, InFolder

ALLOWED = ["--workspace", "work", "--allow-program", "own.py"]
SOLUTION = (ROOT / "Tests/CommandLine/testdata/controllers/scheduler-oldest-first.py").read_text()
START = ["controller scheduler own.py", "kubectl run first --image=nginx", "controller scheduler --input > /dev/null"]


def in_one_line(shown: str) -> str:
    return re.sub(r"\n## +", " ", shown)


class ProgramTests(InFolder):
    def test_undo_continue_and_grade_do_not_run_the_program(self) -> None:
        self.write({"work/own.py": "#!/usr/bin/env python3\nprint('{}')\n"})
        self.kubarium("run", 50, *ALLOWED, typed=START)
        self.write({"work/own.py": SOLUTION + "open('../runs', 'a').write('.')\n"})
        shown = self.kubarium("run", 50, "--continue", *ALLOWED, typed=["check", "kubectl create cm tea"])
        self.assertIn("done (2 of", shown)
        (self.folder / "runs").unlink()
        typed = ["undo", "kubectl get pod first -o jsonpath={.spec.nodeName}"]
        self.assertIn("server5-node1", self.kubarium("run", 50, "--continue", typed=typed))
        (self.folder / "in").mkdir()
        self.kubarium("submit", 50, "in/a.proof", code=None)
        self.assertRegex(self.kubarium("grade", "in", who="other", code=None), r"\b5/20")
        self.assertFalse((self.folder / "runs").exists())

    def test_check_says_so_when_a_continued_attempt_may_not_run_the_program(self) -> None:
        self.write({"work/own.py": "#!/usr/bin/env python3\nprint('{}')\n"})
        self.assertIn("✗ No pod waits in the end", self.kubarium("run", 50, *ALLOWED, typed=[*START, "check"]))
        opening, shown = self.kubarium("run", 50, "--continue", typed=["check"], code=None).rsplit("$ check", 1)
        self.assertIn("--allow-program .", opening)
        self.assertNotIn("✗ No pod waits in the end", shown)
        self.assertIn("kubarium run 50-own-scheduler --continue --workspace . --allow-program .", shown)

    def test_only_the_named_file_of_the_workspace_runs(self) -> None:
        self.write({"work/own.py": SOLUTION, "work/other.py": SOLUTION})
        shown = self.kubarium(*ALLOWED, typed=["controller scheduler other.py"], code=1)
        self.assertIn("does not allow that", shown)
        folder = ["--workspace", "work", "--allow-program", "work"]
        self.assertIn("has taken the place", self.kubarium(*folder, typed=["controller scheduler other.py"]))
        self.assertIn("does not allow that", self.kubarium(*folder, typed=["controller scheduler /bin/true"], code=1))
        self.assertIn("needs the program's folder", self.kubarium("--allow-program", "own.py", code=2))
        outside = ["--workspace", "work", "--allow-program", "/bin/true"]
        self.assertIn("is not in the workspace", self.kubarium(*outside, code=2))
        script = ["--workspace", "work", "--allow-program", "own.sh"]
        self.assertIn("always runs in the simulation", self.kubarium(*script, code=2))

    def test_a_script_without_its_first_line_is_told_to_get_one(self) -> None:
        self.write({"work/own.py": "print('{}')\n"})
        shown = self.kubarium(*ALLOWED, typed=[*START[:2], "sleep 1"])
        self.assertIn("#!/usr/bin/env python3", in_one_line(shown))

    def test_a_failure_is_shown_with_its_traceback_and_an_edit_repairs_it(self) -> None:
        self.write({"work/own.py": SOLUTION.replace('seen["object"]', 'seen["objekt"]')})
        typed = [*START[:2], "sleep 1", "sed -i s/objekt/object/ own.py", "sleep 20", "kubectl get pod first"]
        shown = self.kubarium(*ALLOWED, typed=typed)
        self.assertIn("own.py has failed with the exit code 1.", in_one_line(shown))
        self.assertIn("KeyError: 'objekt'", shown)
        self.assertIn("Running", shown)

    def test_check_runs_an_edited_module_of_a_subfolder_and_records_only_changed_answers(self) -> None:
        self.write({"work/own.py": "#!/usr/bin/env python3\nimport lib.logic\n", "work/lib/logic.py": "print('{}')\n"})
        self.write({"work/right.txt": SOLUTION})
        self.kubarium("run", 50, *ALLOWED, typed=[*START, "check"])
        answers = self.recorded_answers("first.proof")
        self.assertIn("✗ No pod waits in the end", self.kubarium("run", 50, "--continue", *ALLOWED, typed=["check"]))
        self.assertEqual(self.recorded_answers("second.proof"), answers)
        shown = self.kubarium("run", 50, "--continue", *ALLOWED, typed=["check", "cp right.txt lib/logic.py", "check"])
        self.assertRegex(shown, r"(?s)✗ No pod waits in the end.*done \(2 of")
        (self.folder / "in").mkdir()
        self.kubarium("submit", 50, "in/a.proof", code=None)
        self.assertRegex(self.kubarium("grade", "in", who="other", code=None), r"\b5/20")

    def test_a_log_that_differs_in_each_run_adds_only_the_verdict_but_a_new_error_is_shown(self) -> None:
        program = "#!/usr/bin/env python3\nimport os, sys\nprint(os.getpid(), file=sys.stderr)\nimport lib.logic\n"
        self.write({"work/own.py": program, "work/lib/logic.py": "print('{}')\n"})
        self.kubarium("run", 50, *ALLOWED, typed=[*START, "check"])
        answers = self.recorded_answers("first.proof")
        self.kubarium("run", 50, "--continue", *ALLOWED, typed=["check"])
        self.assertEqual(self.recorded_answers("second.proof")[:-1], answers)
        typed = ["echo tea > lib/logic.py", "check", "echo coffee > lib/logic.py", "check"]
        shown = self.kubarium("run", 50, "--continue", *ALLOWED, typed=typed)
        self.assertRegex(shown, "(?s)name 'tea' is not.*name 'coffee' is not")

    def recorded_answers(self, file: str) -> list[str]:
        self.kubarium("submit", 50, file, code=None)
        answers = re.findall(r" answer \w{32} \S+", (self.folder / file).read_text())
        self.assertTrue(answers)
        return answers

    def test_controller_and_why_show_the_error_of_a_write_while_other_syncs_succeed(self) -> None:
        binding = '{create: {kind: "Binding", metadata: {name: "web"}, target: {nodeName: "server5-node1"}}}'
        self.write({"work/own.sh": f"""jq '{{writes: [select(.object.metadata.name == "web") | {binding}]}}'"""})
        typed = ["controller scheduler own.sh", "kubectl run web --image=nginx; sleep 30"]
        typed += ["kubectl run zoo --image=nginx; controller", "why pod/web"]
        shown = self.kubarium("--workspace", "work", typed=typed)
        self.assertRegex(shown, "  failed   .*target.name: Required value")
        self.assertIn("A write of your program own.sh has failed", shown)

    def test_programs_run_as_editors_and_languages_write_them(self) -> None:
        python = """python3\r\nprint('{"note": "tea"}')\r\n"""
        files = {
            "mark.py": "\ufeff#!/usr/bin/env " + python,
            "executable.py": "\ufeff#!/usr/bin/env " + python,
            "tab.py": "#!/usr/bin/env\t" + python,
            "mark.sh": """\ufeffjq '{note: "tea"}'\n""",
            "null.sh": """jq '{note: "tea", writes: null}'\n""",
        }
        self.write({f"work/{name}": text for name, text in files.items()})
        (self.folder / "work/executable.py").chmod(0o755)
        typed = [START[1], *(f"controller scheduler {name} && controller" for name in files)]
        shown = self.kubarium(
            "--workspace", "work", "--allow-program", "work", typed=["controller scheduler null.sh", *typed]
        )
        self.assertEqual(shown.count('answer   {"note":"tea"'), len(files), shown)

    def test_an_executable_script_without_its_first_line_is_not_given_to_the_shell(self) -> None:
        self.write({"work/own.py": "print('{}')\n"})
        (self.folder / "work/own.py").chmod(0o755)
        shown = self.kubarium(*ALLOWED, typed=[*START[:2], "sleep 1"])
        self.assertIn("#!/usr/bin/env python3", in_one_line(shown))


class ProcessTests(InFolder):
    """The program and its child hold a named pipe open, so the pipe ends when both have ended."""

    def install(self, last_line: str) -> None:
        self.write({"work/own.py": f"#!/bin/sh\nexec 3>../alive\nsleep 30 &\nprintf . >&3\n{last_line}\n"})
        os.mkfifo(self.folder / "alive")
        self.alive = os.open(self.folder / "alive", os.O_RDONLY | os.O_NONBLOCK)
        self.addCleanup(os.close, self.alive)

    def read(self, seconds: int) -> bytes:
        self.assertTrue(select.select([self.alive], [], [], seconds)[0], "the pipe is silent")
        return os.read(self.alive, 1000)

    def test_a_child_that_keeps_the_output_open_ends_with_the_run_and_the_answer_counts(self) -> None:
        self.install("""echo '{"note": "tea"}'""")
        shown = self.kubarium(*ALLOWED, typed=[*START[:2], "controller"])
        self.assertIn('answer   {"note":"tea"}', shown)
        self.assertTrue(self.read(1))
        self.assertEqual(self.read(10), b"")

    def test_the_program_and_its_child_end_when_kubarium_is_killed(self) -> None:
        self.install("sleep 30")
        self.write({"typed": "\n".join(START) + "\n"})
        variables = {"KUBARIUM_STATE": str(self.folder / "state"), "PATH": os.environ["PATH"]}
        for number in [signal.SIGHUP, signal.SIGKILL]:
            with (self.folder / "typed").open() as typed:
                words = [KUBARIUM, *ALLOWED]
                process = subprocess.Popen(
                    words, cwd=self.folder, env=variables, stdin=typed, stdout=subprocess.DEVNULL
                )
            with self.subTest(signal=number), process:
                # Until the program opens the pipe, a second writer keeps it from ending.
                with (self.folder / "alive").open("w"):
                    self.assertEqual(self.read(120), b".")
                process.send_signal(number)
                self.assertEqual(self.read(10), b"")
