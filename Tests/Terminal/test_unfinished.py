"""A learner who is about to lose points is told so, and told what to type."""

import shlex

from prompt import KUBARIUM, InFolder

PROMPT = r"\]\$ "
TEA, MILK = "kubectl create configmap tea", "kubectl create configmap milk"
LAB = """title: Tea
format: 4
seed: 3
points: 2

Text.

```question kept
ask: Is a ConfigMap stored?
answer: yes
because: It is an object.
```

```step tea
do: Create tea.
goal: configmap/tea is there
name: Create tea
```

```step milk
do: Create milk.
goal: configmap/milk is there
name: Create milk
```
"""


class UnfinishedTests(InFolder):
    needs_kubectl = False

    def setUp(self):
        super().setUp()
        (self.folder / "transcripts").mkdir()
        for name in ["03-tea", "04-tea"]:
            (self.folder / "labs" / name).mkdir(parents=True)
            (self.folder / "labs" / name / "lab.md").write_text(LAB)
            (self.folder / f"transcripts/{name}.txt").touch()
        self.variables["KUBARIUM_HOME"] = str(self.folder)

    def screen(self, lines, *words):
        """What `script` records of a session in which the lines and `exit` are typed."""
        prompt = self.prompt("-qf", "copy", "-c", shlex.join([KUBARIUM, *words]), program="script")
        prompt.expect(PROMPT)
        for line in lines:
            prompt.type(line)
        prompt.leave()
        return (self.folder / "copy").read_bytes().decode()

    def verified(self, copy, code):
        return self.run_program(KUBARIUM, "verify", "3", "-", typed=copy, code=code)

    def test_an_answer_without_its_word_gets_advice_and_costs_nothing(self):
        copy = self.screen(["no)", "yes | head -1", "yes it is", "answer yes", "yes", TEA, MILK], "run", "3")
        self.assertEqual(copy.count("type `answer yes`"), 2)
        self.assertIn("type: answer no)", copy)
        self.assertNotIn("not done yet", copy)
        self.assertIn("passed (2 points", self.verified(copy, 0))

    def test_a_bare_no_answers_the_question(self):
        copy = self.screen(["no", TEA, MILK], "run", "3")
        self.assertIn("It is an object.", copy)
        self.assertNotIn("not found", copy)
        self.assertIn("passed (2 points", self.verified(copy, 0))

    def test_yes_answers_the_question_and_then_runs_if_it_is_typed_twice(self):
        prompt = self.prompt("run", "3")
        prompt.expect(PROMPT)
        self.assertIn("It is an object", prompt.type("yes"))
        self.assertNotIn("y\ny\n", prompt.type("yes"))
        prompt.type("yes", until="y\ny\n")

    def test_a_pasted_prompt_gets_advice(self):
        for start in ["$", "[root@server4-master ~]$"]:
            self.assertIn("begins with a prompt", self.run_program(KUBARIUM, typed=f"{start} ls\n", code=127))

    def test_exit_submit_and_verify_name_the_open_step(self):
        advice = "Step milk of lab 3 is not done yet. To go on with it, type `kubarium run 3 --continue`."
        copy = self.screen([TEA, "submit"], "run", "3")
        self.assertIn("step milk is not done yet", copy)
        self.assertIn(advice, copy)
        self.assertIn(advice, self.run_program(KUBARIUM, "submit", "3"))
        self.assertRegex(self.verified(copy, 1), "(?s)milk.*earns 1 of 2 points")

    def test_submit_names_an_open_first_step(self):
        self.screen(["touch a"], "run", "3")
        self.assertIn("Step tea of lab 3 is not done yet", self.run_program(KUBARIUM, "submit", "3", code=1))

    def test_submit_writes_into_the_current_folder_under_its_own_name_and_keeps_other_files(self):
        copy = self.screen([TEA, "submit", "submit ../home.txt"], "run", "3")
        [proof] = self.folder.glob("03-*.proof")
        self.assertIn(proof.name, copy)
        self.assertIn("Kubarium chooses the file's name", copy)
        self.assertIn("configmap/tea created", proof.with_suffix(".txt").read_text())
        self.assertFalse((self.folder.parent / "home.txt").exists())
        proof.write_text("mine")
        self.assertIn("already exists", self.screen(["submit 3"]))
        self.assertEqual(proof.read_text(), "mine")

    def test_continue_after_the_end_says_how_to_hand_in(self):
        self.assertIn("kubarium run 3", self.run_program(KUBARIUM, "run", "3", "--continue", code=1))
        self.screen([TEA, MILK], "run", "3")
        self.assertIn("kubarium submit 3", self.run_program(KUBARIUM, "run", "3", "--continue", code=1))

    def test_a_change_of_lab_names_the_open_step(self):
        copy = self.screen(["lab 3", TEA, "lab 4", "ls", "exit"])
        self.assertIn("Step milk of lab 3 is not done yet. To go on with it, type `lab 3`.", copy)
        self.assertIn("Step tea of lab 4 is not done yet. To go on with it, type `lab 4`.", copy)

    def test_a_learner_with_a_class_word_is_not_offered_an_attempt_without_it(self):
        self.screen([TEA], "run", "3")
        word = ["--learner", "ann", "--class", "w"]
        prompt = self.prompt(*word)
        prompt.expect(PROMPT)
        self.assertNotIn("Go on where", prompt.type("lab 3", until=f"Go on where|{PROMPT}"))
        prompt.type(TEA)
        prompt.type("exit")
        prompt.leave()
        self.run_program(KUBARIUM, "run", "3", typed=TEA + "\n")
        prompt = self.prompt(*word)
        prompt.expect(PROMPT)
        prompt.type("lab 3", until="Go on where")
        prompt.press("y\n")
        prompt.expect(PROMPT)
        prompt.type(MILK)
        prompt.type("exit")
        prompt.leave()
        self.assertRegex(self.run_program(KUBARIUM, "submit", "3"), r'(?s)2/2.*class word is "w"')

    def test_the_output_of_a_continued_pipe_needs_the_first_one(self):
        first = self.run_program(KUBARIUM, "run", "3", typed=TEA + "\n")
        second = self.run_program(KUBARIUM, "run", "3", "--continue", typed=MILK + "\n")
        self.assertIn("passed (2 points", self.verified(first + second, 0))
        self.assertIn("the step tea is missing", self.verified(second, 1))
