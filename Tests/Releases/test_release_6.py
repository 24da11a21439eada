"""What release 6 has written keeps its points and opens whole.

recorded.tar.gz is made by Scripts/record/release.py. stored.tar.gz has work typed at the prompt, and stored folders;
its README.txt describes them.
"""

import csv
import hashlib
import io
import re
import time

from stored import HERE, StoredWork


class Release6Tests(StoredWork):
    release = 6

    def test_the_routes_the_faults_and_the_tasks_keep_their_points(self):
        self.unpack("recorded.tar.gz", self.folder)
        self.assert_points(self.points(self.folder / "points.csv"), step=17)

    def test_work_with_detours_and_typos_keeps_its_points(self):
        self.assert_points(self.points(HERE / "release-6/stored-points.csv"), step=2)

    def test_a_proof_keeps_its_points_although_a_login_now_reads_the_next_line(self):
        lines = (self.folder / "proofs/00-unfinished.proof").read_text().splitlines()[:-2]
        lines[5:5] = ["@1678918211752720000 . line docker login -u ann", "@1678918211752740000 . told"]
        checksum = hashlib.sha256("\n".join(lines).encode()).hexdigest()
        (self.folder / "login").mkdir()
        (self.folder / "login/ann.proof").write_text("\n".join([*lines, f"seal sum {checksum}", "end", ""]))
        self.assertEqual(self.graded("login")["ann.proof"]["points"], "1")

    def test_each_version_that_it_has_sealed_is_listed_with_its_total(self):
        self.assert_versions_are_listed(labs=52)

    def test_the_data_folders_open_with_all_that_was_in_them(self):
        self.assert_data_folders_open()
        typed = ["kubectl -n shop get configmap settings -o jsonpath={.data.colour}"]
        self.assertIn("\nblue", self.kubarium("--data-dir", "data-members", "--etcd-members", 3, typed=typed))

    def test_progress_trash_and_attempts_open_and_an_attempt_goes_on(self):
        self.assertRegex(self.kubarium("progress"), r"03-downward-env +1/5 steps +3/15")
        self.assertEqual(self.kubarium("restore", 1, "--to", "-"), "my notes\n")
        shown = self.kubarium("run", 3, "--continue", typed=["cat todo.txt", "kubectl exec downward -- env"])
        self.assertRegex(shown, r"(?s)half done.*step environment done")
        self.assertIn("will see: 6/15", self.kubarium("submit", 3))

    def test_an_attempt_goes_on_after_its_jump(self):
        self.assertRegex(self.kubarium("run", 0, "--continue", typed=["kubectl get pods"]), r"hello +1/1 .* 3d\n")

    def test_a_race_goes_on_from_its_last_move(self):
        typed = ["step replicaset hear replicasets", "step replicaset", "step replicaset", "step --replay --safe"]
        self.assertIn("is done: 10/10", self.kubarium("run", 43, "--continue", typed=typed))

    def test_an_attempt_at_lab_49_opens_with_its_program_and_its_replicaset(self):
        shown = self.kubarium("run", 49, "--continue", typed=["grep -c 'wanted - len' replicaset.py", "kubectl get rs"])
        self.assertRegex(shown, r"(?s)replicaset.py\n1\n.*\ndemo +2 ")
        self.assertIn("will see: 5/24", self.kubarium("submit", 49))

    def test_a_finished_exam_keeps_its_points_and_its_reviews(self):
        rows = self.graded("exam", "--seed-per-learner", "leaves").values()
        self.assertEqual([(row["learner"], row["points"]) for row in rows], [("ines", "10")])
        self.assertIn("half-way", self.kubarium("exam", 2, typed=["kubectl get configmaps -A"], state="exam-state"))

    def test_an_unfinished_exam_goes_on(self):
        # An exam ends by the wall clock, so the stored one gets more time.
        practice = self.folder / "open-exam-state/practice.json"
        practice.write_text(re.sub(r'"end":\d+', f'"end":{int(time.time()) + 3000}', practice.read_text()))
        shown = self.kubarium("exam", 2, typed=["kubectl get configmaps -A"], state="open-exam-state")
        self.assertIn("half-way", shown)
        self.assertIn("will see: 10/10", self.kubarium("submit", "exam", "again", state="open-exam-state"))

    def test_the_course_and_the_hand_ins_of_the_class_keep_their_points(self):
        self.kubarium("course", "add", "course-autumn")
        rows = self.graded("course-work", "--seed-per-learner", "leaves").values()
        self.assertEqual([row["points"] for row in rows], ["15", "10", "5"])
        book = self.kubarium("grade", "class/hand-ins", "--gradebook", "--format", "csv", code=None)
        self.assertEqual([int(row["total"]) for row in csv.DictReader(io.StringIO(book))], [10, 4, 5])

    def test_a_puzzle_passes_lint_once_it_also_removes_own_writes(self):
        puzzle = self.folder / "twice.yaml"
        puzzle.write_text(puzzle.read_text().replace("[expectations]", "[expectations, own-writes]"))
        self.assertIn("twice.yaml", self.kubarium("lint", "--puzzles", "twice.yaml"))
