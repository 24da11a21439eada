"""What the mirror of `--workspace` leaves alone."""

import os
import re

from teacher import InFolder


class WorkspaceTests(InFolder):
    def test_the_data_folder_and_the_state_folder_are_left_out(self):
        words, state = ["--workspace", ".", "--data-dir", "sub/d"], "x/../state"
        (self.folder / "sub").mkdir()
        (self.folder / ".x").mkdir()
        self.kubarium("run", 21, typed=["skip"], who=state)
        typed = ["kubectl create namespace early", "rm -r *", "mkdir -p state; echo x > state/progress.json"]
        shown = self.kubarium(*words, typed=[*typed, "kubectl create namespace later"], who=state)
        self.assertIn("not in the session: state, sub/d of the workspace; Kubarium keeps its own data there", shown)
        self.kubarium(*words, typed=["kubectl get namespace early later"], who=state)
        self.assertRegex(self.kubarium("progress", who=state), "21-optimistic-locking +1/")
        self.assertIn("cannot be the workspace", self.kubarium("--workspace", "sub", "--data-dir", "sub", code=1))

    def test_skip_leaves_the_learner_s_file_and_the_step_still_passes(self):
        self.write({"work/self.yaml": "my first try\n"})
        shown = self.kubarium("run", 3, "--workspace", "work", typed=["skip"] * 5 + ["true"])
        self.assertRegex(shown, "03-downward-env is done")
        self.assertIn("skip leaves your self.yaml", shown)
        self.assertEqual(self.files("work")["self.yaml"], b"my first try\n")

    def test_a_dot_file_comes_in_only_when_a_command_names_it(self):
        self.write({"work/.env": "A=1\n", "work/app/.npmrc": "B=2\n", "work/.dockerignore": "C\n"})
        typed = ["grep -r = .; ls -a . app; echo .spec.env .envrc", "kubectl create cm a --from-env-file=app/.npmrc"]
        shown = self.kubarium("run", 21, "--workspace", "work", "--proof", "a.proof", typed=[*typed, "grep -r = ."])
        self.assertIn(".env, app/.npmrc of the workspace; a dot file comes in when", shown)
        self.assertRegex(shown, r"(?s)\.dockerignore.*configmap/a created.*app/.npmrc:B=2")
        self.assertNotIn("A=1", shown)
        self.assertNotIn("/root/.env", (self.folder / "a.proof").read_text())

    def test_only_the_dot_file_at_the_named_path_comes_in(self):
        self.write({f"work/{folder}/.env": f"in={folder}\n" for folder in [".", "a", "b", "c", "d", "e"]})
        typed = ["echo .env >> .gitignore", "cat >> .gitignore <<EOF", ".env", "EOF", "ssh server5-node1", "cat .env"]
        typed += ["exit", "cat a/.env", "cd b && cat .env", "cat ../c/.env", "echo $(cat ~/d/.env)", "cd"]
        shown = self.kubarium("--workspace", "work", typed=[*typed, "grep -rh --exclude=.env x .", "grep -rh in= ."])
        self.assertEqual(re.findall(r"(?m)^in=(.)$", shown), [*"abcd", *"abcd"])

    def test_a_file_whose_name_is_not_utf_8_is_reported(self):
        self.write({"work/" + os.fsdecode("笔记.txt".encode("gbk")): "x"})
        self.assertIn("only names in UTF-8", self.kubarium("--workspace", "work", typed=["ls"]))

    def test_a_course_s_lab_that_goes_on_does_not_claim_to_have_changed_a_file(self):
        self.example_course("spring")
        self.write({"work/notes.txt": "mine"})
        for words in [[], ["--continue"]]:
            shown = self.kubarium("run", "spring/labs/01-prices", "--workspace", "work", *words, typed=["touch a"])
            self.assertNotIn("has changed", shown)
