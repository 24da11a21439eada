"""A learner who gets no stamps can still hand in the screen, or a console text, without losing points."""

import re

from prompt import KUBARIUM, InFolder

PROMPT = r"(\]\$|/ #) $"
TEA, MILK, SUGAR = (f"kubectl create configmap {name}" for name in ["tea", "milk", "sugar"])
FROM_FILE = "kubectl create -f milk.yaml"
LAB = "title: Tea\nformat: 4\nseed: 3\npoints: 3\n\nText.\n\n" + "".join(
    f"```step {name}\ndo: Create {name}.\ngoal: configmap/{name} is there\nname: Create {name}\n"
    f"solution: kubectl create configmap {name}\n```\n\nIt is there.\n\n"
    for name in ["tea", "milk", "sugar"]
)
EDITOR = "#!/bin/sh\nprintf 'apiVersion: v1\\nkind: ConfigMap\\nmetadata:\\n  name: milk\\n' > \"$1\"\n"


class StampTests(InFolder):
    needs_kubectl = False

    def setUp(self) -> None:
        super().setUp()
        for name in ["03-tea", "04-tea"]:
            self.write(f"labs/{name}/lab.md", LAB)
            self.write(f"transcripts/{name}.txt", "")
        self.write("editor", EDITOR)
        (self.folder / "editor").chmod(0o755)
        self.variables |= {"KUBARIUM_HOME": str(self.folder), "EDITOR": str(self.folder / "editor")}

    def write(self, name: str, text: str) -> None:
        (self.folder / name).parent.mkdir(parents=True, exist_ok=True)
        (self.folder / name).write_text(text)

    def screens(self, lines: list[str], *words: str) -> list[str]:
        """What the window shows after each of the lines."""
        prompt = self.prompt(*words, "--pace", "instant", columns=100)
        shown = [prompt.expect(PROMPT)]
        for line in lines:
            prompt.wait_for_readline()
            prompt.press(line + "\n")
            shown.append(shown[-1] + prompt.expect("(?s)\n.*" + PROMPT))
        prompt.process.kill()
        return shown[1:]

    def points(self, copy: str, lab: str = "3") -> int:
        shown = self.run_program(KUBARIUM, "verify", lab, "-", typed=copy, code=None)
        found = re.search(r"passed \((\d) point|earn (\d)/3 points", shown)
        self.assertIsNotNone(found, shown + copy)
        return int(found[1] or found[2])

    def graded(self, files: dict[str, str], *options: str) -> str:
        for name, text in files.items():
            self.write(f"in/{name}", text)
        return self.run_program(KUBARIUM, "grade", "in", "--format", "csv", *options, code=None)

    def test_a_screen_earns_its_points_with_and_without_the_word(self) -> None:
        for language in ["en", "zh"]:
            lines = [TEA, "", "touch a", "undo", MILK, "", "", SUGAR, "stamp"]
            *_, plain, stamped = self.screens(lines, "run", "3", "--lang", language)
            self.assertNotIn("## stamp", plain)
            self.assertRegex(plain, "submit .*stamp\n")
            self.assertNotRegex(plain, "teacher|老师")
            table = self.graded({"ann.txt": plain, "bob.txt": stamped})
            self.assertRegex(table, "ann,03-tea,ann.txt,passed,3,3,.*no stamps")
            self.assertRegex(table, "bob,03-tea,bob.txt,passed,3,3,(?!.*no stamps)")
            forged = stamped.replace("configmap/milk created", "configmap/milk changed")
            self.assertIn("ann.txt,failed,2,3", self.graded({"ann.txt": forged}))

    def test_an_editors_text_needs_the_word_and_the_report_says_so(self) -> None:
        *_, plain, stamped = self.screens([TEA, "vi milk.yaml", FROM_FILE, SUGAR, "stamp"], "run", "3")
        self.assertNotIn("kind: ConfigMap", plain)
        report = self.run_program(KUBARIUM, "verify", "3", "-", typed=plain, code=1)
        self.assertRegex(report, "this edit is not in a copied text.*submit 3 FILE.txt.*`stamp`")
        self.assertEqual(self.points(stamped), 3)

    def test_a_screen_without_stamps_earns_nothing_for_a_solution_that_it_shows(self) -> None:
        screen = self.screens([TEA, "", "solution", MILK, SUGAR], "run", "3")[-1]
        self.assertIn("ann.txt,failed,2,3,tea=1/1;milk=0/1", self.graded({"ann.txt": screen}))

    def test_a_screen_without_stamps_keeps_its_points_if_it_shows_traffic(self) -> None:
        site = ["kubectl run web --image=nginx", "kubectl expose pod web --port=80", "sleep 10"]
        # A replay pauses before each line, so its chart is longer.
        lines = [TEA, *site, "traffic service/web", *["true"] * 10, "sleep 3", "traffic", MILK, SUGAR]
        screen = self.screens(lines, "run", "3")[-1]
        self.assertIn("# answered", screen)
        self.assertEqual(self.points(screen), 3)

    def test_the_word_works_twice_in_a_pod_and_later_steps_get_stamps(self) -> None:
        pod = ["kubectl run box --image=busybox -- sleep 9999", "sleep 20", "kubectl exec -it box -- sh"]
        lines = [TEA, *pod, "stamp", "stamp", "exit", "vi milk.yaml", FROM_FILE, SUGAR]
        screens = self.screens(lines, "run", "3")
        self.assertEqual([self.points(screens[place]) for place in [4, 5, -1]], [1, 1, 3])

    def test_the_word_covers_the_furthest_attempt_at_each_lab_on_the_screen(self) -> None:
        lines = [TEA, "vi milk.yaml", FROM_FILE, "undo", "reset lab", "lab 4", TEA, "stamp"]
        screen = self.screens(lines, "run", "3")[-1]
        self.assertEqual([self.points(screen, "3"), self.points(screen, "4")], [2, 1])

    def test_the_word_needs_no_earlier_window_and_nothing_before_clear(self) -> None:
        first = self.screens([TEA], "run", "3")[-1]
        lines = [MILK, SUGAR, "stamp", "clear", "stamp"]
        _, plain, stamped, cleared, last = self.screens(lines, "run", "3", "--continue")
        self.assertEqual([self.points(copy) for copy in [first + "\n" + plain, stamped, last[len(cleared) :]]], [3] * 3)
        self.assertIn("lacks the part", self.run_program(KUBARIUM, "verify", "3", "-", typed=plain, code=1))

    def test_the_option_a_class_word_and_a_course_turn_stamps_on(self) -> None:
        self.assertIn("## stamp ", self.screens([TEA], "run", "3", "--stamps")[-1])
        self.assertEqual(self.points(self.screens([MILK], "run", "3", "--continue")[-1]), 2)
        self.assertIn("## stamp ", self.screens([TEA], "run", "4", "--learner", "ann", "--class", "a")[-1])
        self.write("c/course.yaml", "name: c\nstamps: yes\n")
        self.write("c/labs/1-tea/lab.md", LAB)
        self.assertIn("## stamp ", self.screens([TEA], "run", "c/labs/1-tea")[-1])

    def test_submit_writes_a_console_text_that_counts_as_the_proof_does(self) -> None:
        self.screens([TEA, "vi milk.yaml", FROM_FILE, "ls"], "run", "3")
        for _ in range(2):
            self.run_program(KUBARIUM, "submit", "3", "homework.txt", "--name", "Ann Lee")
        text = (self.folder / "homework.txt").read_text()
        self.assertRegex(text, f"(?s)]\\$ {TEA}\nconfigmap/tea created\n.*kind: ConfigMap\n.*\n## stamp ")
        for options in [[], ["--proofs-only"]]:
            self.assertIn("Ann Lee,03-tea,homework 3.txt,failed,2,3", self.graded({"homework 3.txt": text}, *options))
        forged = text.replace("tea created", "tea made")
        self.assertIn("homework 3.txt,failed,1,3", self.graded({"homework 3.txt": forged}))

    def test_work_with_a_workspace_gets_no_stamp_but_a_console_text(self) -> None:
        self.write("work/a", "text")
        lines = [TEA + " --from-file=a", "stamp", "submit 3 ann.txt"]
        screen = self.screens(lines, "run", "3", "--workspace", "work")[-1]
        self.assertRegex(screen, "(?s)a stamp cannot hold the files of a workspace.*teacher will see: 1/3")
        text = (self.folder / "work/ann.txt").read_text()
        self.assertIn("configmap/tea created", text)
        self.assertEqual(self.points(text), 1)
