"""The points that the end of a lab shows are those that `submit` gives."""

import json
import re
import shutil
import socket
import subprocess

from teacher import FIRST, SECOND, InFolder

RECORDED, REFUSED, ANNOUNCED = "recorded", "refused", "announced"
# What each option of `run` means for the proof, and the words that try it from a pipe.
OPTIONS = {
    "--seed": (RECORDED, ["--seed", 7]),
    "--pace": (RECORDED, ["--pace", "step"]),
    "--workspace": (RECORDED, ["--workspace", "work"]),
    "--addons": (RECORDED, ["--addons", "default-storageclass"]),
    "--enable-admission-plugins": (RECORDED, ["--enable-admission-plugins", "AlwaysPullImages"]),
    "--disable-admission-plugins": (RECORDED, ["--disable-admission-plugins", "DefaultTolerationSeconds"]),
    "--learner": (RECORDED, ["--learner", "ann", "--class", "w"]),
    "--class": (REFUSED, ["--class", "w"]),
    "--proof": (RECORDED, ["--proof", "own.proof"]),
    "--continue": (RECORDED, ["--continue"]),
    "--attempt": (RECORDED, ["--attempt", 1]),
    "--lang": (RECORDED, ["--lang", "zh"]),
    "--color": (RECORDED, ["--color", "never"]),
    "--plain-prompt": (RECORDED, ["--plain-prompt"]),
    # No line that is typed here names an address, so nothing is downloaded.
    "--online": (RECORDED, ["--online"]),
    "--allow-program": (RECORDED, ["--workspace", "work", "--allow-program", "none.py"]),
    "--mirror": (RECORDED, ["--mirror", "work"]),
    "--nodes": (ANNOUNCED, ["--nodes", 4]),
    "--etcd-members": (ANNOUNCED, ["--etcd-members", 3]),
    "--data-dir": (ANNOUNCED, ["--data-dir", "data"]),
    "--no-state": (ANNOUNCED, ["--no-state"]),
    "--store-ca": (REFUSED, ["--store-ca", "x"]),
    "--store-cert": (REFUSED, ["--store-cert", "x"]),
    "--store-key": (REFUSED, ["--store-key", "x"]),
    "--context": (REFUSED, ["--context", "x"]),
    "--yes": (REFUSED, ["--yes"]),
    # These two need a terminal. Tests/Terminal/test_kubeconfig.py and Tests/Browser hand in such work.
    "--kubeconfig": (REFUSED, ["--kubeconfig", "config"]),
    "--page": (REFUSED, ["--page"]),
    # A lab that is not for real clusters. Tests/Terminal/test_real.py has the announcement in one that is.
    "--cluster": (REFUSED, ["--cluster", "config", "--yes"]),
}
LAB = "spring/labs/01-prices"
LOOK = "kubectl get pods,storageclass -A -o yaml | md5sum"


def last_points(shown):
    return int(re.findall(r"(\d+)/10 (?:points|分)", shown)[-1])


def free_port():
    with socket.create_server(("127.0.0.1", 0)) as listener:
        return listener.getsockname()[1]


class PointsTests(InFolder):
    def setUp(self):
        super().setUp()
        self.example_course("spring")
        (self.folder / "work").mkdir()

    def submitted(self, *words, who="teacher"):
        shown = self.kubarium("submit", LAB, f"{who}.proof", *words, who=who, code=None)
        return last_points(shown) if "teacher will see" in shown else 0

    def assert_announced(self, shown):
        self.assertRegex(shown.split("## Do:")[0], "cannot be handed in|is not saved")
        self.assertNotIn("leave Kubarium", shown)

    def test_each_option_of_run_is_in_the_table(self):
        listed = set(re.findall(r"(?m)^  (?:-\w, )?(--[a-z-]+)", self.kubarium("run", "--help")))
        self.assertEqual(listed - {"--help", "--version", "--store"}, set(OPTIONS))

    def test_each_option_is_recorded_refused_or_announced_before_the_first_task(self):
        for option, (meaning, words) in OPTIONS.items():
            with self.subTest(option):
                who, typed = option.strip("-"), [LOOK, FIRST, SECOND]
                if option in ["--continue", "--attempt"]:
                    self.kubarium("run", LAB, "--addons", "default-storageclass", typed=[LOOK, FIRST], who=who)
                shown = self.kubarium("run", LAB, *words, typed=typed, who=who, code=2 if meaning == REFUSED else 0)
                if meaning == ANNOUNCED:
                    self.assert_announced(shown)
                    self.assertEqual(self.submitted(who=who), 0)
                elif meaning == RECORDED:
                    self.assertRegex(shown, "(teacher will see: |老师将看到：)10/10")
                    self.assertEqual(self.submitted(who=who), 10)

    def test_a_lab_on_a_real_etcd_is_announced(self):
        if not shutil.which("etcd"):
            self.skipTest("etcd is not installed")
        url, peer = (f"http://127.0.0.1:{free_port()}" for _ in range(2))
        words = ["etcd", "--listen-client-urls", url, "--advertise-client-urls", url, "--listen-peer-urls", peer]
        with subprocess.Popen(words, cwd=self.folder, stderr=subprocess.PIPE, text=True) as etcd:
            try:
                next(line for line in etcd.stderr if "ready to serve" in line)
                self.assert_announced(self.kubarium("run", LAB, "--store", url, typed=["true"]))
            finally:
                etcd.kill()

    def test_a_session_keeps_its_add_ons_when_it_goes_on_and_when_it_opens_a_lab(self):
        self.kubarium("course", "add", "spring")
        classes = "kubectl get storageclass -o name"
        self.kubarium("--addons", "default-storageclass", typed=["lab spring/1", FIRST])
        self.assertIn("leave out", self.kubarium("run", "spring/1", "--continue", "--addons", "metrics-server", code=2))
        shown = self.kubarium("run", "spring/1", "--continue", typed=[classes, SECOND])
        self.assertRegex(shown, r"(?s)storageclass.storage.k8s.io/.*teacher will see: 10/10")

    def test_the_end_names_the_seed_if_submit_would_choose_another(self):
        shown = self.kubarium("run", LAB, "--seed", 7, typed=[FIRST, SECOND])
        self.kubarium("run", LAB, typed=[FIRST])
        self.assertRegex(shown, r"(?s)kubarium submit \S+ --seed 7.*with seed 7")
        self.assertEqual([self.submitted("--seed", 7), last_points(shown)], [10, 10])

    def test_a_typo_in_the_class_word_is_shown_and_does_not_replace_the_better_file(self):
        self.kubarium("run", LAB, typed=[FIRST, SECOND])
        self.assertEqual(self.submitted(), 10)
        self.kubarium("run", LAB, "--learner", "ann", "--class", "w", typed=[FIRST])
        self.assertRegex(self.kubarium("submit", LAB, "teacher.proof"), r"(?s)with seed 3, which is now.*4/10")
        self.kubarium("run", LAB, "--learner", "ann", "--class", "w", typed=[FIRST, SECOND])
        self.assertEqual(self.submitted(), 10)
        shown = self.kubarium("run", LAB, "--learner", "ann", "--class", "ww", typed=[FIRST, "submit"])
        self.assertIn('class word is "ww"', shown)
        shown = self.kubarium("submit", LAB, "teacher.proof")
        self.assertRegex(shown, r'stays, but earns its 10/10 .* word "w" .* "ww" .*\(4/10 points\).* --seed \d+')

    def test_attempts_shows_the_class_word_and_continue_advises_only_attempts_with_that_word(self):
        ann = ["--learner", "ann", "--class", "w"]
        self.kubarium("run", LAB, typed=[FIRST])
        self.assertIn("begin the lab again", self.kubarium("run", LAB, "--continue", *ann, code=2))
        self.kubarium("run", LAB, *ann, typed=["kubectl create configmap other"])
        rows = self.kubarium("attempts", LAB).splitlines()[1:]
        self.assertEqual(["--learner ann --class w" in row for row in rows], [False, True])
        self.assertNotIn("got further", self.kubarium("run", LAB, "--continue", typed=[FIRST]))
        self.assertIn("attempt 3 got further", self.kubarium("run", LAB, "--attempt", 2))

    def test_a_drill_keeps_its_own_seed_whatever_the_options_say(self):
        drill = "drill-1-1-74b3fb"
        self.assertIn("leave out --seed", self.kubarium("run", drill, "--seed", 7, code=2))
        self.kubarium("run", drill, "--learner", "ann", "--class", "w", "--proof", "p", typed=["true"])
        self.assertIn("\nseed 1\n", (self.folder / "p").read_text())

    def test_a_command_that_outgrows_the_proof_says_so_and_undo_takes_it_back(self):
        self.write({"work/a": b"a" * 7_000_000, "work/b": b"b" * 7_000_000})
        command = "head -c 1 a b"
        shown = self.kubarium("run", LAB, "--workspace", "work", typed=[FIRST, command, SECOND], who="ann")
        self.assertRegex(shown, r"(?s)## the proof has grown too large.*coffee created.*is done.*too large")
        self.assertNotIn("leave Kubarium", shown)
        self.assertEqual([last_points(shown), self.submitted(who="ann")], [4, 4])
        self.assertLess(sum(path.stat().st_size for path in (self.folder / ".ann").rglob("*.proof")), 100_000)
        shown = self.kubarium("run", LAB, "--workspace", "work", typed=[command, "undo", FIRST, SECOND])
        self.assertIn("taken back (1): head -c 1 a b", shown)
        self.assertEqual([last_points(shown), self.submitted()], [10, 10])

    def test_a_command_that_makes_the_replay_too_slow_says_so_and_undo_takes_it_back(self):
        # A watcher of Leases prevents the skipping of their renewals.
        slow = "kubectl get leases -A -w > /dev/null & clock advance 9h"
        shown = self.kubarium("run", 39, typed=[slow, "undo", "true"])
        self.assertRegex(shown, r"(?s)## judging this attempt may now take too long.*taken back \(1\): kubectl get")
        self.assertEqual(shown.count("too long"), 1)

    def test_a_proof_that_the_state_folder_cannot_take_is_kept_elsewhere_and_submit_finds_it(self):
        self.write({".teacher/attempts": "a file is in the way"})
        shown = self.kubarium("run", LAB, typed=[FIRST, SECOND])
        self.assertRegex(shown, r"(?s)step create done.*cannot be saved.*is done.*cannot be saved.*the proof is in")
        self.assertEqual([last_points(shown), self.submitted()], [10, 10])

    def test_if_no_folder_takes_the_proof_the_end_gives_no_points_and_save_prints_it(self):
        self.write({".teacher/attempts": "a file is in the way"})
        self.kubarium("run", LAB, typed=[FIRST])
        spare = next(self.folder.glob("kubarium-proofs-*"))
        shutil.rmtree(spare)
        spare.write_text("a file is in the way")
        shown, printed = self.kubarium("run", LAB, typed=[FIRST, SECOND, "save -"]).split("$ save -\n")
        self.assertNotIn("leave Kubarium", shown)
        self.assertIn("`save -`", shown)
        self.assertEqual([last_points(shown), self.submitted()], [0, 0])
        self.assertIn("passed (10 points)", self.kubarium("verify", LAB, "-", typed=printed.splitlines()))

    def test_an_export_carries_the_drills_and_a_second_import_adds_none(self):
        repair = "kubectl -n kube-system scale deployment coredns --replicas=2"
        self.kubarium("drill", "--fault", "no-server", "--seed", "1", typed=[repair, "check"], who="ann")
        self.kubarium("progress", "--export", "all.json", who="ann")
        for _ in range(2):
            self.kubarium("progress", "--import", "all.json", who="new")
        self.assertIn("10/10", self.kubarium("submit", "drill", who="new"))
        self.kubarium("progress", "--export", "again.json", who="new")
        drills = json.loads((self.folder / "again.json").read_text())["drills"]
        self.assertEqual([drill["solved"] for drill in drills], [True])

    def test_a_screen_counts_with_the_echo_of_several_lines_that_were_typed_ahead(self):
        screen = self.kubarium("run", LAB, typed=["sleep 4", "true", FIRST, SECOND])
        echoed = screen.replace("$ sleep 4\n", f"$ sleep 4\ntrue\n{FIRST}\n")
        self.assertNotEqual(echoed, screen)
        self.assertIn("passed (10 points)", self.kubarium("verify", LAB, "-", typed=echoed.splitlines()))

    def test_a_screen_that_was_made_with_a_class_word_names_the_uid_and_asks_for_the_proof(self):
        typed = ["kubectl get namespace default -o yaml", FIRST, SECOND]
        self.write({"in/ann.txt": self.kubarium("run", LAB, "--learner", "ann", "--class", "w", typed=typed)})
        self.assertRegex(self.kubarium("verify", LAB, "in/ann.txt", code=1), "(?s)your file: +uid: .*kubarium submit")

    def test_verify_takes_the_seed_of_a_proof_and_names_a_changed_line_above_it(self) -> None:
        self.kubarium("run", LAB, "--learner", "ann", "--class", "w", typed=["echo $((6 * 7))", FIRST, SECOND])
        self.kubarium("submit", LAB, "ann.txt")
        self.assertRegex(self.kubarium("verify", LAB, "ann.txt"), r"(?s)its own seed.*passed \(10 points\)")
        self.write({"ann.txt": (self.folder / "ann.txt").read_text().replace("\n42\n", "\n43\n")})
        shown = self.kubarium("verify", LAB, "ann.txt", code=1)
        self.assertRegex(shown, r"(?s)expected: +42\n +your file: +43\n.*earns 10 of 10")

    def test_an_export_carries_the_best_proof_and_hides_no_unfinished_attempt(self):
        self.kubarium("course", "add", "spring", who="ann")
        self.kubarium("run", LAB, "--learner", "ann", "--class", "w", typed=[FIRST, SECOND], who="ann")
        self.kubarium("run", LAB, typed=[FIRST], who="ann")
        self.kubarium("progress", "--export", "all.json", who="ann")
        self.kubarium("run", LAB, typed=["touch here"], who="new")
        for _ in range(2):
            self.kubarium("progress", "--import", "all.json", who="new")
        self.assertEqual(self.submitted(who="new"), 10)
        self.assertEqual(len(self.kubarium("attempts", LAB, who="new").splitlines()), 4)
        self.assertIn("$ ls here\nhere", self.kubarium("run", LAB, "--continue", typed=["ls here"], who="new"))

        export = json.loads((self.folder / "all.json").read_text())
        self.assertIn("held another export", self.kubarium("progress", "--export", "all.json", who="empty"))
        self.write({"old.json": json.dumps(export | {"proofs": []})})
        self.kubarium("progress", "--import", "old.json", who="old")
        self.assertIn("your progress has 2 steps", self.kubarium("submit", LAB, who="old", code=1))
        export["proofs"][0]["lab"] = "../../x"
        self.write({"climbs.json": json.dumps(export)})
        self.assertIn("damaged", self.kubarium("progress", "--import", "climbs.json", who="old", code=2))

    def test_a_reset_of_the_progress_goes_through_the_trash(self):
        self.kubarium("course", "add", "spring")
        self.kubarium("run", "spring/1", typed=[FIRST])
        self.kubarium("run", 21, typed=["skip"])
        before = self.kubarium("progress")
        self.assertIn("kubarium restore 1", self.kubarium("progress", "--reset", "--lab", "spring/1"))
        self.assertRegex(self.kubarium("progress"), r"21-optimistic-locking +1/.*\nall labs")
        self.kubarium("progress", "--reset")
        self.assertNotIn("21-optimistic-locking", self.kubarium("progress"))
        self.kubarium("restore", 1)
        self.assertEqual(self.kubarium("progress"), before)

    def test_submit_says_that_it_replaces_the_proof_of_another_lab(self):
        self.kubarium("run", 21, "--proof", "hw.proof", typed=["skip"])
        self.kubarium("run", LAB, typed=[FIRST])
        self.assertIn("held a proof of lab 21-optimistic-locking", self.kubarium("submit", LAB, "hw.proof"))

    def test_a_cluster_that_does_not_come_up_names_the_option(self):
        shown = self.kubarium("--disable-admission-plugins", "ServiceAccount", code=1)
        self.assertRegex(shown, "--disable-admission-plugins ServiceAccount.*--nodes 0")
