"""How `grade` and `verify` treat work of another release or version of a lab, and forgeries of such work."""

import json
import re

from teacher import FIRST, SECOND, InFolder, csv_rows

LAB_0 = ["kubectl run hello --image=nginx", "sleep 5", "kubectl describe pod hello", "kubectl logs hello"]


def as_release(proof, release):
    """The proof without its seal, and with another first line."""
    lines = [line for line in proof.splitlines(keepends=True)[1:] if not line.startswith("seal ")]
    return f"kubarium-session {release}\n" + "".join(lines)


class ReleaseTests(InFolder):
    def proof(self, who, *words, typed=LAB_0):
        self.kubarium(*words, "--proof", "made.proof", typed=typed, who=who, code=None)
        return (self.folder / "made.proof").read_text()

    def rows(self, *words):
        shown = self.kubarium("grade", "in", "--format", "csv", *words, code=None)
        return {row["learner"]: row for row in csv_rows(shown)}

    def test_a_copy_that_claims_an_earlier_release_is_refused_or_listed(self):
        own = self.proof("a", "run", 0, "--learner", "a", "--class", "w")
        seed = re.search(r"seed \d+", self.proof("b", "run", 0, "--learner", "b", "--class", "w"))[0]
        copy = re.sub(r"seed \d+", seed, own, count=1)
        word = ["--seed-per-learner", "w"]
        self.write({"in/00-a.proof": own, "in/00-b.proof": re.sub(r"session \d+", "session 2", copy)})
        self.assertIn("release 2 wrote no seal", self.rows(*word)["b"]["reason"])
        self.write({"in/00-b.proof": as_release(copy, 5)})
        self.assertEqual(self.rows(*word)["b"]["points"], "")

        self.write({"in/00-b.proof": as_release(copy, 2)})
        listed = self.kubarium("grade", "in", *word, code=1).split("Needs your decision")[1]
        self.assertRegex(listed, r"00-b.proof: .*it has no seal")
        self.assertNotIn("00-a", listed)
        self.assertEqual([bool(row["points"]) for row in self.rows(*word).values()], [True, False])

    def test_work_without_a_seal_is_refused_in_a_lab_or_task_that_came_with_the_seals(self):
        lab = self.proof("a", "run", 40, typed=["true"])
        task = self.proof("b", "drill", "--build", "--seed", 1, typed=["true"])
        self.write({"in/a.proof": as_release(lab, 3), "in/b.proof": as_release(task, 3)})
        for learner in "ab":
            self.assertIn("release 3, which did not have", self.rows()[learner]["reason"])

    def test_every_format_marks_a_step_that_is_not_confirmed(self):
        self.example_course("spring")
        self.write({"in/ann.proof": self.proof("teacher", "run", "spring/labs/01-prices", typed=[FIRST, SECOND])})
        lab = self.folder / "spring/labs/01-prices/lab.md"
        lab.write_text(lab.read_text().replace("configmap/coffee", "configmap/cocoa"))
        self.kubarium("course", "add", "spring")
        row = self.rows()["ann"]
        release = self.kubarium("--version").split(".")[0]
        self.assertEqual((row["outcome"], row["points"], row["release"]), ("passed", "10", release))
        step = row["not_confirmed"]
        self.assertIn(step + "=", row["steps"])
        [entry] = json.loads(self.kubarium("grade", "in", "--format", "json"))["submissions"]
        self.assertEqual([one["name"] for one in entry["steps"] if not one["confirmed"]], [step])
        self.write({"list.csv": "name\nann\n"})
        for words in [[], ["--format", "junit"], ["--gradebook"], ["--gradebook", "--format", "json"]]:
            self.assertIn("not confirmed: step 2", self.kubarium("grade", "in", *words))
        self.assertIn("not confirmed: step 2", self.kubarium("grade", "in", "--fill", "list.csv"))
        self.assertIn("not confirmed: step 2", self.kubarium("verify", "spring/1", "in/ann.proof"))
        self.assertLess(int(self.rows("--confirmed-only")["ann"]["points"]), 10)

    def test_a_learner_keeps_the_points_of_release_3_in_a_course_that_has_changed(self):
        self.example_course("spring")
        lab = ["run", "spring/labs/01-prices"]
        self.kubarium(*lab, typed=[FIRST, SECOND])
        for path in (self.folder / ".teacher/attempts").glob("*/*"):
            unsealed = re.sub(r"(?m)^seal .*\n", "", path.read_text())
            path.write_text(re.sub(r"kubarium-session \d+", "kubarium-session 3", unsealed))
        text = self.folder / "spring/labs/01-prices/lab.md"
        text.write_text(text.read_text().replace("configmap/coffee", "configmap/cocoa"))
        self.kubarium("course", "add", "spring")
        (self.folder / "in").mkdir()
        submit = ["submit", "spring/1", "in/ann.proof"]
        self.assertIn("kubarium run spring/1 --attempt 1", self.kubarium(*submit))
        self.assertIn("grade it with the earlier version", self.rows()["ann"]["unchecked"])
        self.assertIn("You keep your 10 points", self.kubarium("run", "spring/1", "--attempt", 1))
        self.assertIn("will see: 10/10", self.kubarium(*submit))
        self.assertEqual(self.rows()["ann"]["release"], "3")
