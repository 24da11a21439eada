"""Builds and runs the Swift and Python tests, and shows how far it is.

Each suite runs in a process of its own, one test after another, and several such processes run at once. So the
memory of a suite is freed when it ends, no suite can block the threads of another, and the test that has started
last is the one that hangs or has crashed.

  ONLY=Scheduler,Tutor   builds and runs only the tests in the folders of these names
  LABS=3,21              the tests that play every lab play only these
  KUBARIUM_SAMPLE=7      chooses the sample of earlier releases' stored work, as CI has printed it
  BUILD=debug            uses a second build, which takes long at first, but then recompiles single files
  SINCE=COMMIT           with `--tier commit`, the changes are those after this commit
"""

import argparse
import math
import os
import re
import select
import signal
import subprocess
import sys
import time
from collections import deque
from contextlib import suppress
from dataclasses import dataclass, field, replace
from pathlib import Path

import choose_tests
import commit_tests

ROOT = Path(__file__).resolve().parent.parent
# What Swift Testing and unittest print when a test or one of its cases starts.
START = re.compile(r"^\S+ +Test (?!run )(.*) started\.$|^(test\w* \(\S+\))", re.MULTILINE)
SKIP = re.compile(r"^\S+ +(Test|Suite) (\S+|\"[^\"]*\") skipped(\.|: .*)$|^test\w* .* \.\.\. skipped .*$", re.MULTILINE)
# What Swift Testing prints about a test that is in order.
NOISE = re.compile(r"^\S+ +(Test|Suite) .*(started\.|passed after [\d.]+ seconds\.)\n", re.MULTILINE)
COLOR = re.compile(r"\033\[[\d;]*m")
# A suite may take several hundred megabytes, and some fork a process for each core.
MOST_AT_ONCE = 8
BUILD_FOLDERS = {"quick": ROOT / ".build/quick/release", "debug": ROOT / ".build/debug"}


@dataclass
class Suite:
    """Tests that run in one process."""

    name: str
    command: list[str]
    environment: dict[str, str] = field(default_factory=dict)
    share: str = ""
    # If the run has lasted longer than this, in seconds, the suite is not started.
    latest_start: float = math.inf

    @property
    def title(self) -> str:
        return f"{self.name} {self.share}".rstrip()


class Run:
    """The process of one suite. It leads a session, so that its children can be ended with it."""

    def __init__(self, suite: Suite) -> None:
        self.suite = suite
        self.output = ""
        self.test = "the start of the suite"
        self.tests = 0
        self.began = self.test_began = time.monotonic()
        self.failure = ""
        self.processor_seconds = 0.0
        self.megabytes = 0
        self.pipe, writing = os.pipe()
        os.set_blocking(self.pipe, False)
        self.process = subprocess.Popen(
            suite.command,
            cwd=ROOT,
            env=os.environ | suite.environment,
            stdin=subprocess.DEVNULL,
            stdout=writing,
            stderr=writing,
            start_new_session=True,
        )
        os.close(writing)
        self._searched = 0
        self.is_open = True

    def read(self) -> None:
        with suppress(BlockingIOError):
            while piece := os.read(self.pipe, 1 << 16):
                self.output += COLOR.sub("", piece.decode(errors="replace"))
            self.is_open = False
        for start in START.finditer(self.output, self._searched):
            self.test, self.test_began = start[1] or start[2], time.monotonic()
            self.tests += 1
            self._searched = start.end()

    def kill(self) -> None:
        with suppress(ProcessLookupError):
            os.killpg(self.process.pid, signal.SIGKILL)

    def has_ended(self, limit: float) -> bool:
        """Also ends the process if its present test has run for more than `limit` seconds."""
        self.read()
        if not self.failure and time.monotonic() - self.test_began > limit:
            self.failure = f"{self.test} did not end within {limit:g} s; the rest of the suite did not run"
            self.kill()
        pid, status, usage = os.wait4(self.process.pid, os.WNOHANG)
        if pid == 0:
            return False
        self.process.returncode = code = os.waitstatus_to_exitcode(status)
        self.processor_seconds, self.megabytes = usage.ru_utime + usage.ru_stime, usage.ru_maxrss >> 10
        self.kill()
        self.read()
        os.close(self.pipe)
        if code < 0:
            self.failure = self.failure or f"{self.test} ended with {signal.Signals(-code).name}"
        elif code > 0:
            self.failure = f"exit code {code}"
        elif self.tests == 0 and not SKIP.search(self.output):
            self.failure = "no test ran"
        return True


def swift_tests(build: Path) -> list[str]:
    """Names such as `JQTests.FilterTests/paths()`."""
    listed = subprocess.run([*swift_program(build), "--list-tests"], stdout=subprocess.PIPE, text=True, check=True)
    return listed.stdout.splitlines()


def swift_program(build: Path) -> list[str]:
    return [str(build / "kubariumPackageTests.xctest"), "--testing-library", "swift-testing"]


def build(mode: str, prefixes: list[str], lines: list[choose_tests.LongLine]) -> None:
    """Builds what the tests with these prefixes need, and no more. Exits if that fails."""
    targets, programs = choose_tests.swift_targets(prefixes), choose_tests.programs(prefixes, lines)
    if targets and "kubarium-server" in programs:
        goals = [["--build-tests"]]
    else:
        goals = [["--product", name] for name in programs + (["kubariumPackageTests"] if targets else [])]
    # Package.swift leaves out the other test targets.
    variables = os.environ | {"KUBARIUM_TESTS": ",".join(targets)}
    for goal in goals:
        if code := subprocess.run([ROOT / "Scripts/build.sh", mode, *goal], env=variables, check=False).returncode:
            sys.exit(code)


def suite(group: choose_tests.Group, build: Path, variables: dict[str, str]) -> Suite:
    if group.name.endswith(".py"):
        folder, file = group.name.split("/")
        program = build / ("kubarium-server" if folder == "Browser" else "kubarium")
        variables = variables | {"KUBARIUM": str(program)}
        command = [sys.executable, "-B", "-W", "ignore", "-m", "unittest", "discover", "-v"]
        return Suite(group.name, [*command, "-s", f"Tests/{folder}", "-p", file], variables)
    chosen = "^(" + "|".join(map(re.escape, group.tests)) + ")"
    command = [*swift_program(build), "--no-parallel", "--filter", chosen]
    return Suite(group.name, command, variables | {"KUBARIUM_SHARE": group.share}, group.share)


def suites_of_commit(
    choice: commit_tests.Choice, names: list[str], lines: list[choose_tests.LongLine], build: Path
) -> list[Suite]:
    """The chosen long suites, each with a latest start, and then all quick ones."""
    long = [
        replace(suite(group, build, choice.variables(group)), latest_start=commit_tests.LONG_SECONDS)
        for group in sorted(choose_tests.groups(names, lines, "long"), key=choice.rank)
        if choice.includes(group)
    ]
    return long + [suite(group, build, {}) for group in choose_tests.groups(names, lines, "quick")]


class Progress:
    """One line that is redrawn on a terminal; elsewhere a new line every minute."""

    def __init__(self, total: int) -> None:
        self.total = total
        self.began = time.monotonic()
        self.is_terminal = sys.stdout.isatty()
        self.interval = 1 if self.is_terminal else 60
        self.next = self.interval

    @property
    def clock(self) -> str:
        return "{}:{:02}".format(*divmod(int(time.monotonic() - self.began), 60))

    def show(self, done: list[Run], running: list[Run]) -> None:
        if time.monotonic() - self.began < self.next:
            return
        self.next += self.interval
        failed = sum(bool(run.failure) for run in done)
        line = f"testing ({self.clock}): {len(done)} of {self.total} suites, {failed} failed; now "
        line += ", ".join(run.suite.title for run in running)
        if self.is_terminal:
            print("\r\033[K" + line[: max(os.get_terminal_size().columns, 40) - 1], end="", flush=True)
        else:
            self.say(line)

    def say(self, text: str) -> None:
        print(("\r\033[K" if self.is_terminal else "") + text, flush=True)


def run_all(chosen: list[Suite], limit: float, progress: Progress) -> list[Run]:
    waiting = deque(chosen)
    running: list[Run] = []
    done: list[Run] = []
    # One more than there are cores, because some suites mostly wait for the wall clock.
    width = min(len(os.sched_getaffinity(0)) + 1, MOST_AT_ONCE)
    try:
        while waiting or running:
            while waiting and len(running) < width:
                following = waiting.popleft()
                if time.monotonic() - progress.began <= following.latest_start:
                    running.append(Run(following))
            pipes = [run.pipe for run in running if run.is_open]
            select.select(pipes, [], [], 0.5 if len(pipes) == len(running) else 0.01)
            for run in [run for run in running if run.has_ended(limit)]:
                running.remove(run)
                done.append(run)
                if run.failure:
                    progress.say(f"{NOISE.sub('', run.output)}\nFAILED {run.suite.title}: {run.failure}\n")
            progress.show(done, running)
    finally:
        for run in running:
            run.kill()
    return done


def report(done: list[Run], progress: Progress, times: bool) -> int:
    """Returns the exit code."""
    if times:
        for run in sorted(done, key=lambda run: run.processor_seconds):
            progress.say(f"{run.processor_seconds:7.1f} s {run.megabytes:5} MB  {run.suite.title}")
    for run in done:
        for skipped in SKIP.finditer(run.output):
            progress.say(f"{run.suite.title}: {skipped[0]}")
    failed = [run for run in done if run.failure]
    for run in failed:
        progress.say(f"FAILED {run.suite.title}: {run.failure}")
    tests = sum(run.tests for run in done)
    progress.say(f"{len(done) - len(failed)} of {len(done)} suites passed ({tests} tests and cases, {progress.clock})")
    if failed:
        progress.say(f"To run a suite again: Scripts/test.sh --filter {failed[0].suite.name}")
    return 1 if failed else 0


def exit_if_a_line_names_no_test(lines: list[choose_tests.LongLine], names: list[str]) -> None:
    """Ignores the lines of folders that were not built."""
    built = set(map(choose_tests.top_folder, names))
    for line in lines:
        if choose_tests.top_folder(line.prefix) in built and not any(name.startswith(line.prefix) for name in names):
            sys.exit(f"Tests/long.txt: no test begins with {line.prefix}; correct or remove that line.")


def main() -> int:
    parser = argparse.ArgumentParser(
        prog="Scripts/test.sh", description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter
    )
    parser.add_argument("--tier", choices=["quick", "long", "commit", "all"], default="all", help="see Tests/README.md")
    parser.add_argument("--filter", type=re.compile, default="", help="only tests whose name matches this pattern")
    parser.add_argument("--seconds", type=float, default=600, help="the time limit of each test or case (600)")
    parser.add_argument("--times", action="store_true", help="list each suite's processor time and memory")
    options = parser.parse_args()
    for number in signal.SIGTERM, signal.SIGHUP, signal.SIGINT:
        signal.signal(number, lambda number, _: sys.exit(128 + number))

    mode = os.environ.get("BUILD") or "quick"
    only = [name.removesuffix("Tests") for name in os.environ.get("ONLY", "").replace(",", " ").split()]
    lines = choose_tests.long_lines()
    if mode not in BUILD_FOLDERS:
        parser.exit(2, f"kubarium: BUILD is quick or debug, not {mode}.\n")
    labs = [folder.name for folder in (ROOT / "labs").glob("[0-9]*")]
    for word in filter(None, os.environ.get("LABS", "").split(",")):
        if not any(lab == word or lab[:2] == word.zfill(2) for lab in labs):
            parser.exit(2, f"kubarium: LABS names no lab: {word}. Give numbers, as in LABS=3,21.\n")
    choice = None
    try:
        prefixes = choose_tests.chosen_prefixes(only, options.tier, lines)
        if options.tier == "commit":
            commit = commit_tests.read_commit(ROOT, os.environ.get("SINCE", ""))
            choice = commit_tests.choose(commit, lines, commit_tests.read_concerns())
            print(f"Choosing the long tests for {len(commit.changed)} changed files.", flush=True)
            prefixes = [prefix for prefix in prefixes if prefix not in choice.left_tests]
    except choose_tests.ChoiceError as error:
        parser.exit(2, f"kubarium: {error}\n")
    build(mode, prefixes, lines)

    folder = BUILD_FOLDERS[mode]
    names = choose_tests.python_tests() + (swift_tests(folder) if choose_tests.swift_targets(prefixes) else [])
    exit_if_a_line_names_no_test(lines, names)
    names = [name for name in names if name.startswith(tuple(prefixes)) and options.filter.search(name)]
    if choice:
        chosen = suites_of_commit(choice, names, lines, folder)
    else:
        chosen = [suite(group, folder, {}) for group in choose_tests.groups(names, lines, options.tier)]
    if not chosen:
        sys.exit(f"No test matches '{options.filter.pattern}'. Names look like LabsTests.LintTests/texts().")
    progress = Progress(len(chosen))
    done = run_all(chosen, options.seconds, progress)
    code = report(done, progress, options.times)
    if choice:
        progress.say(choice.what_is_left)
        started = [run.suite for run in done]
        if late := [one.title for one in chosen if one not in started]:
            progress.say(f"  {len(late)} chosen suites for which no time was left: {', '.join(late)}")
    return code


if __name__ == "__main__":
    sys.exit(main())
