"""Saving a replay changes no result: exam tasks that are judged ahead, and the text of `submit N FILE.txt`."""

import re
import shutil

from teacher import InFolder

EXAM = ["exam", "--mock", "ckad", "--tasks", 2, "--seed", 7]


class ExamTests(InFolder):
    def solution_of_first_task(self):
        review = self.kubarium(*EXAM, typed=["exam end", "exam 1"], who="author")
        return re.search(r"^## One solution.*\n((?:(?!## ).*\n)*)", review, flags=re.MULTILINE)[1].splitlines()

    def proofs(self, who):
        return {name: text for name, text in self.files(f".{who}").items() if name.endswith(".proof")}

    def test_the_end_gives_the_same_results_with_and_without_the_earlier_judgements(self):
        solution = self.solution_of_first_task()
        # The first task is judged unsolved, and again after it is solved. Each switch waits for the judge before it.
        typed = ["kubectl create configmap a", "exam 2", "exam 1", *solution, "exam 2", "exam 1"]
        self.kubarium(*EXAM, typed=typed, who="ann", code=None)
        self.assertEqual(self.proofs("ann"), {})
        shutil.copytree(self.folder / ".ann", self.folder / ".bob", ignore=shutil.ignore_patterns("*.judgement"))
        self.assertGreaterEqual(len(list((self.folder / ".ann").rglob("*.judgement"))), 2)
        for who in "ann", "bob":
            self.assertIn("In all: 10 of 20", self.kubarium("exam", "end", who=who))
        self.assertEqual(self.proofs("ann"), self.proofs("bob"))

    def test_work_after_a_judgement_counts(self):
        typed = ["kubectl create configmap a", "exam 2", "exam 1", *self.solution_of_first_task(), "exam end"]
        self.assertIn("In all: 10 of 20", self.kubarium(*EXAM, typed=typed, who="ann"))


class SavedSessionTests(InFolder):
    def test_the_text_of_submit_fits_its_proof_and_earns_the_points_of_the_prompt(self):
        typed = ["kubectl get pods", "hint", "kubectl create -f dow.yaml", "sleep 10", "kubectl get nodes"]
        self.kubarium("run", 3, typed=typed)
        self.kubarium("submit", 3, "03.txt")
        self.kubarium("submit", 3, "03.proof")
        self.assertIn("\npod/downward created\n", (self.folder / "03.txt").read_text())
        reports = [self.kubarium("verify", 3, name, code=1) for name in ("03.txt", "03.proof")]
        for report in reports:
            self.assertRegex(report, r"\b3( of |/)15\b")
            self.assertNotIn("differ", report)
