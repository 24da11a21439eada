"""Chooses the long tests that run for one commit: those that concern its changes, and a share of the others.

The commit's hash chooses the share, so a second run of the same commit repeats the first.
"""

import os
import subprocess
from dataclasses import dataclass
from pathlib import Path

import choose_tests

# One commit runs one of this many shares.
SHARES = 10
# Without a base, the changes are those of the commits that were made within this time before the last one.
RECENT_SECONDS = 3 * 3600
# After this time, a run starts no further long suite. So it ends in time on a slow machine, or after a wide change.
LONG_SECONDS = 15 * 60
# In Tests/concerns.txt, the path that stands for every commit.
EVERY_COMMIT = "*"


@dataclass(frozen=True)
class Commit:
    """What the choice depends on."""

    hash_number: int
    # The paths of the changed files.
    changed: list[str]

    def has_in_share(self, place: int) -> bool:
        """Whether the suite or lab at this place of its list runs for this commit, whatever has changed."""
        return place % SHARES == self.hash_number % SHARES


@dataclass(frozen=True)
class Choice:
    """What one commit runs of the long tier. Tests are given by the beginning of their names."""

    # The suites that every commit runs, and then those that concern its changes.
    first_tests: list[str]
    # The tests that play each lab, and the labs that they play for this commit.
    each_lab_tests: list[str]
    labs: list[str]
    left_labs: list[str]
    left_tests: list[str]
    # Chooses the sample of each release's stored work.
    sample: int

    @property
    def chosen_sample(self) -> str:
        return os.environ.get("KUBARIUM_SAMPLE") or str(self.sample)

    def plays_each_lab(self, group: choose_tests.Group) -> bool:
        return group.tests[0].startswith(tuple(self.each_lab_tests))

    def includes(self, group: choose_tests.Group) -> bool:
        return self.plays_each_lab(group) or not group.tests[0].startswith(tuple(self.left_tests))

    def variables(self, group: choose_tests.Group) -> dict[str, str]:
        """The environment variables that limit the tests of `group` to this commit's labs and sample."""
        labs = {"LABS": ",".join(self.labs)} if self.plays_each_lab(group) and "LABS" not in os.environ else {}
        return {"KUBARIUM_SAMPLE": self.chosen_sample} | labs

    def rank(self, group: choose_tests.Group) -> int:
        """The place of a long suite in the order of starting. The share comes last."""
        last = len(self.first_tests)
        if self.plays_each_lab(group):
            return last
        return next((place for place, test in enumerate(self.first_tests) if group.tests[0].startswith(test)), last + 1)

    @property
    def what_is_left(self) -> str:
        tests = " ".join(test.rstrip("(/.") for test in self.left_tests)
        labs = " ".join(lab.partition("-")[0] for lab in self.left_labs)
        return (
            "Left to other commits and to `make test-all`:\n"
            f"  {len(self.left_tests)} long suites: {tests}\n"
            f"  the long tests of {len(self.left_labs)} labs: {labs}\n"
            f"  the files of earlier releases that are not in the sample of KUBARIUM_SAMPLE={self.chosen_sample}"
        )


def read_commit(root: Path, since: str) -> Commit:
    """The last commit in `root`, with all changes after the commit `since`, also those that are not committed."""

    def git(*words: str) -> str:
        result = subprocess.run(["git", *words], cwd=root, capture_output=True, text=True, check=False)
        if result.returncode:
            raise choose_tests.ChoiceError(f"git cannot list the changed files: {result.stderr.strip()}")
        return result.stdout

    name, seconds = git("log", "-1", "--format=%H %ct").split()
    base = since or git("rev-list", "-1", "--first-parent", f"--before=@{int(seconds) - RECENT_SECONDS}", name).strip()
    # If the history has no older commit, every file counts as changed.
    listing = ["diff", "--name-only", "--no-renames", "-z", "--merge-base", base, "--"] if base else ["ls-files", "-z"]
    changed = git(*listing) + git("ls-files", "--others", "--exclude-standard", "-z")
    return Commit(int(name[:8], 16), sorted(set(changed.split("\0")) - {""}))


def read_concerns() -> dict[str, list[str]]:
    """Tests/concerns.txt: for the beginning of a path, the beginnings of the tests' names."""
    concerns: dict[str, list[str]] = {}
    for start, *tests in choose_tests.rows("concerns.txt"):
        concerns.setdefault(start, []).extend(tests)
    return concerns


def long_suites(lines: list[choose_tests.LongLine]) -> list[str]:
    """The units of the choice: each file of Python tests, and each line of Swift tests in Tests/long.txt."""
    files = choose_tests.python_tests()
    return [
        suite
        for line in lines
        if not line.plays_each_lab
        for suite in [file for file in files if file.startswith(line.prefix)] or [line.prefix]
    ]


def is_own_file(path: str, suite: str) -> bool:
    """Whether `path` holds the tests of `suite`, or is code or data that all suites of a long folder share."""
    folder = choose_tests.top_folder(suite)
    if not path.startswith(f"Tests/{folder[:-1]}/"):
        return False
    if suite.endswith(".py"):
        return path == f"Tests/{suite}" or not Path(path).name.startswith("test_")
    return suite == folder or suite.startswith(f"{folder}{Path(path).stem}/")


def choose(commit: Commit, lines: list[choose_tests.LongLine], concerns: dict[str, list[str]]) -> Choice:
    suites = long_suites(lines)
    concerned = tuple(
        test
        for start, tests in concerns.items()
        if any(path.startswith(start) for path in commit.changed)
        for test in tests
    )
    first_tests = [suite for suite in suites if suite.startswith(tuple(concerns[EVERY_COMMIT]))] + [
        suite
        for suite in suites
        if suite.startswith(concerned) or any(is_own_file(path, suite) for path in commit.changed)
    ]
    share = [suite for place, suite in enumerate(suites) if commit.has_in_share(place)]
    all_labs = sorted(file.stem for file in (choose_tests.TESTS / "LabsTests/routes").glob("*.txt"))
    labs = [
        lab
        for place, lab in enumerate(all_labs)
        if commit.has_in_share(place) or any(is_lab_file(path, lab) for path in commit.changed)
    ]
    return Choice(
        first_tests=first_tests,
        each_lab_tests=[line.prefix for line in lines if line.plays_each_lab],
        labs=labs,
        left_labs=[lab for lab in all_labs if lab not in labs],
        left_tests=[suite for suite in suites if suite not in first_tests + share],
        sample=commit.hash_number,
    )


def is_lab_file(path: str, lab: str) -> bool:
    return path.startswith((f"labs/{lab}/", f"transcripts/{lab}.", f"Tests/LabsTests/routes/{lab}."))
