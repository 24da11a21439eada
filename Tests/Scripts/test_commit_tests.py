"""Which long tests CI runs for a commit."""

import os
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path
from unittest import mock

sys.path.append(str(Path(__file__).parents[2] / "Scripts"))

from choose_tests import TESTS, ChoiceError, Group, long_lines
from commit_tests import EVERY_COMMIT, SHARES, Commit, choose, long_suites, read_commit, read_concerns

LINES = long_lines()
CONCERNS = read_concerns()
SUITES = set(long_suites(LINES))
LABS = {folder.name for folder in TESTS.parent.glob("labs/[0-9]*")}


def choices(*changed):
    """The choice of each share."""
    return [choose(Commit(number, list(changed)), LINES, CONCERNS) for number in range(SHARES)]


def always_run(*changed):
    """The suites and labs that run for these changes, whatever the commit's hash is."""
    return (SUITES | LABS).difference(*(choice.left_tests + choice.left_labs for choice in choices(*changed)))


class ChoiceTests(unittest.TestCase):
    def test_the_shares_together_run_each_suite_and_each_lab_once(self):
        every_time = always_run()
        run = [name for choice in choices() for name in SUITES - every_time - set(choice.left_tests)]
        self.assertCountEqual(run, SUITES - every_time)
        self.assertCountEqual([lab for choice in choices() for lab in choice.labs], LABS)

    def test_each_commit_opens_the_stored_work_of_each_release(self):
        files = {f"Releases/{file.name}" for file in TESTS.glob("Releases/test_*.py")}
        self.assertEqual(always_run("README.md"), files | {"LabsTests.ReleaseTests/"})

    def test_a_changed_file_runs_the_tests_that_it_concerns(self):
        browser = {suite for suite in SUITES if suite.startswith("Browser/")}
        for path, expected in [
            ("labs/03-downward-env/goals.md", {"03-downward-env"}),
            ("transcripts/21-optimistic-locking.txt", {"21-optimistic-locking"}),
            ("page/map/film.js", browser),
            ("Tests/Browser/support.py", browser),
            ("Tests/Browser/test_map.py", {"Browser/test_map.py"}),
            ("Tests/ClassroomTests/testdata/a", {"ClassroomTests."}),
            ("Tests/SessionTests/Diagnosis/VerdictTests.swift", {"SessionTests.VerdictTests/"}),
            ("Sources/Teaching/Migration/Work/Release.swift", {"CommandLine/test_releases.py"}),
        ]:
            self.assertEqual(always_run(path) - always_run(), expected, path)

    @mock.patch.dict(os.environ, clear=True)
    def test_only_the_long_tests_of_each_lab_are_limited_to_some_labs(self):
        choice = choices()[0]
        lint, route = "LabsTests.LintTests/realLabs(_:)", "LabsTests.CheckCommandTests/firstRoute(_:)"
        self.assertEqual(choice.variables(Group("", [lint]))["LABS"].split(","), choice.labs)
        self.assertNotIn("LABS", choice.variables(Group("", [route])))

    def test_a_test_of_each_lab_runs_also_if_the_rest_of_its_suite_is_left(self):
        choice = next(choice for choice in choices() if "LabsTests.VerifyTests/" in choice.left_tests)
        self.assertTrue(choice.includes(Group("", ["LabsTests.VerifyTests/demonstrationPasses(_:)"])))
        self.assertFalse(choice.includes(Group("", ["LabsTests.VerifyTests/lastLine()"])))

    def test_each_long_suite_has_a_concern(self):
        named = tuple(test for tests in CONCERNS.values() for test in tests)
        self.assertEqual([suite for suite in SUITES if not suite.startswith(named)], [])

    def test_stored_work_and_concerned_suites_start_before_the_share(self):
        choice = choices("page/a.js")[0]
        names = ["Releases/test_release_6.py", "Browser/test_map.py", "LabsTests.LintTests/realLabs()", "Terminal/a.py"]
        self.assertEqual(sorted(reversed(names), key=lambda name: choice.rank(Group("", [name]))), names)

    def test_the_output_names_what_is_left(self):
        choice = choose(Commit(0, ["page/a.js"]), LINES, CONCERNS)
        self.assertRegex(choice.what_is_left, r"(?s)long suites: .*Terminal/test_\w+\.py.* labs: 01 02 ")
        self.assertNotIn("Browser", choice.what_is_left)

    def test_each_concern_names_a_path_and_tests_that_exist(self):
        for start, tests in CONCERNS.items():
            self.assertTrue(start == EVERY_COMMIT or list(TESTS.parent.glob(start + "*")), start)
            for test in tests:
                self.assertTrue(any(suite.startswith(test) for suite in SUITES), test)


class ChangeTests(unittest.TestCase):
    def setUp(self):
        self.root = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.git("init")
        for hour, name in (1, "old"), (8, "recent"), (9, "last"):
            (self.root / name).write_text(name)
            self.git("add", name)
            self.git("commit", "-m", name, GIT_COMMITTER_DATE=f"2023-03-15T0{hour}:00:00Z")

    def git(self, *words, **variables):
        words = ["git", "-c", "user.name=a", "-c", "user.email=a@example.com", *words]
        subprocess.run(words, cwd=self.root, env=os.environ | variables, capture_output=True, check=True)

    def test_the_changes_are_those_after_the_base_or_else_those_of_the_last_hours(self):
        self.assertEqual(read_commit(self.root, "HEAD~1").changed, ["last"])
        self.assertEqual(read_commit(self.root, "").changed, ["last", "recent"])

    def test_changes_count_before_they_are_committed(self):
        self.git("mv", "old", "moved")
        (self.root / "new").write_text("")
        self.assertEqual(read_commit(self.root, "HEAD").changed, ["moved", "new", "old"])

    def test_an_unknown_base_is_refused(self):
        with self.assertRaisesRegex(ChoiceError, "nowhere"):
            read_commit(self.root, "nowhere")
