"""Scripts/run-tests.py names the test that hangs or crashes."""

import contextlib
import importlib.util
import io
import subprocess
import sys
import tempfile
import time
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
sys.path.append(str(ROOT / "Scripts"))
SPEC = importlib.util.spec_from_file_location("run_tests", ROOT / "Scripts/run-tests.py")
runner = sys.modules["run_tests"] = importlib.util.module_from_spec(SPEC)
SPEC.loader.exec_module(runner)

STARTS = """echo '◇ Test "first" started.'; echo '◇ Test "second" started.'; """


def run(*scripts, limit=600):
    """The exit code and the output for one suite of each shell script."""
    suites = [runner.Suite(f"suite{number}", ["sh", "-c", script]) for number, script in enumerate(scripts)]
    with contextlib.redirect_stdout(io.StringIO()) as shown:
        progress = runner.Progress(len(suites))
        code = runner.report(runner.run_all(suites, limit, progress), progress, times=False)
    return code, shown.getvalue()


def is_running(pid):
    with contextlib.suppress(FileNotFoundError, ProcessLookupError):
        return Path(f"/proc/{pid}/stat").read_text().split()[2] != "Z"
    return False


class RunnerTests(unittest.TestCase):
    def test_a_test_that_hangs_fails_by_name_and_the_other_suites_run(self):
        code, shown = run(STARTS + "sleep 600", STARTS, STARTS, limit=3)
        self.assertEqual(code, 1)
        self.assertIn('FAILED suite0: "second" did not end within 3 s;', shown)
        self.assertIn("2 of 3 suites passed", shown)

    def test_a_python_test_that_hangs_fails_by_name(self):
        _, shown = run("printf 'test_a (m.C.test_a) ... ok\\ntest_b (m.C.test_b) ... '; sleep 600", limit=3)
        self.assertIn("test_b (m.C.test_b) did not end", shown)

    def test_a_crash_a_failure_and_a_suite_without_tests_fail(self):
        for script, reason in [
            (STARTS + "kill -ILL $$", '"second" ended with SIGILL'),
            (STARTS + "echo the cause; exit 1", "the cause\n\nFAILED suite0: exit code 1"),
            ("echo '◇ Test run started.'", "no test ran"),
        ]:
            code, shown = run(script)
            self.assertEqual(code, 1)
            self.assertIn(reason, shown)

    def test_a_process_that_a_suite_leaves_behind_is_ended(self):
        with tempfile.NamedTemporaryFile("r") as file:
            self.assertEqual(run(STARTS + f"sleep 600 & echo $! >{file.name}")[0], 0)
            pid, end = int(file.read()), time.monotonic() + 60
        while is_running(pid) and time.monotonic() < end:
            time.sleep(0.05)
        self.assertFalse(is_running(pid))

    def test_a_suite_is_not_started_after_its_latest_start(self):
        suites = [runner.Suite(name, ["true"], latest_start=latest) for name, latest in [("late", 5), ("due", 600)]]
        progress = runner.Progress(len(suites))
        progress.began -= 10
        with contextlib.redirect_stdout(io.StringIO()):
            self.assertEqual([run.suite.name for run in runner.run_all(suites, 600, progress)], ["due"])

    def test_a_skipped_test_is_named(self):
        code, shown = run("""echo '➜ Test "with etcd" skipped: "etcd is missing"'""")
        self.assertEqual(code, 0)
        self.assertIn('suite0: ➜ Test "with etcd" skipped: "etcd is missing"', shown)
        self.assertNotIn("skipped", run("""echo '◇ Test "a turn is skipped: it is idle" started.'""")[1])


class SizeTests(unittest.TestCase):
    def test_an_installation_or_a_download_that_is_too_large_is_refused_by_name(self):
        for installed, download, refused in [(119, 39, ""), (120, 39, "the installation"), (119, 40, "a.deb")]:
            with tempfile.TemporaryDirectory() as folder:
                for name, megabytes in ("tree", installed), ("a.deb", download):
                    with open(f"{folder}/{name}", "wb") as file:
                        file.truncate(megabytes * 1000000)
                words = [ROOT / "Scripts/package/sizes.sh", "tree", "a.deb"]
                result = subprocess.run(words, cwd=folder, capture_output=True, text=True, check=False)
            self.assertEqual(result.returncode, 1 if refused else 0)
            self.assertEqual(result.stderr.partition(" must")[0].removeprefix("kubarium: "), refused)
