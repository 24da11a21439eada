"""Decides which tests a run includes, what must be built for them, and which of them share a process.

Tests have names such as `JQTests.FilterTests/paths()` in Swift, and `Manual/test_manual.py` in Python.
"""

import re
from dataclasses import dataclass
from pathlib import Path

TESTS = Path(__file__).resolve().parent.parent / "Tests"
TYPE = re.compile(r"^(?:struct|final class|enum) (\w+)", re.MULTILINE)


class ChoiceError(Exception):
    """The options choose no test; the text says what to do."""


@dataclass(frozen=True)
class LongLine:
    """A line of Tests/long.txt: the beginning of some tests' names, and among how many processes they are divided."""

    prefix: str
    shares: int = 1
    plays_each_lab: bool = False


@dataclass
class Group:
    """Tests that run in one process. `share` is a text such as `2/4` if the process runs only some of their cases."""

    name: str
    tests: list[str]
    share: str = ""


def rows(name: str) -> list[list[str]]:
    """The words of each line in the file `name` of Tests, without comments. An indented line continues a line."""
    lines = re.sub(r"\n +", " ", (TESTS / name).read_text()).splitlines()
    return [line.split() for line in lines if line and not line.startswith("#")]


def long_lines() -> list[LongLine]:
    return [
        LongLine(prefix, next(map(int, filter(str.isdigit, words)), 1), "each-lab" in words)
        for prefix, *words in rows("long.txt")
    ]


def python_tests() -> list[str]:
    return sorted(str(file.relative_to(TESTS)) for file in TESTS.glob("*/test_*.py"))


def top_folder(prefix: str) -> str:
    """What the names of all tests in the same folder of Tests begin with, such as `JQTests.` or `Manual/`."""
    return re.split(r"(?<=[./])", prefix)[0]


def prefixes_by_folder() -> dict[str, list[str]]:
    """For each name that ONLY takes, what the names of its tests begin with."""
    found = {name.split("/")[0]: [top_folder(name)] for name in python_tests()}
    for target in sorted(TESTS.glob("*Tests")):
        found.setdefault(target.name.removesuffix("Tests"), []).append(f"{target.name}.")
        for file in sorted(target.glob("*/*Tests.swift")):
            suites = [f"{target.name}.{name}/" for name in TYPE.findall(file.read_text())]
            found.setdefault(file.parent.name, []).extend(suites)
    return found


def chosen_prefixes(only: list[str], tier: str, lines: list[LongLine]) -> list[str]:
    """What the names of the tests in the folders `only` begin with; all folders if it is empty.

    The quick tier leaves out each folder whose tests are all long, so that it is not built.
    """
    known = prefixes_by_folder()
    skipped = {line.prefix for line in lines} if tier == "quick" else set()
    chosen = []
    for name in only or known:
        if name not in known:
            raise ChoiceError(
                f"Tests has no folder for {name}; exercises test such modules (Tests/README.md). "
                f"ONLY takes: {' '.join(sorted(known))}"
            )
        prefixes = [prefix for prefix in known[name] if prefix not in skipped]
        if only and not prefixes:
            raise ChoiceError(f"All tests of {name} are long. Run them with: make test-long ONLY={name}")
        chosen += prefixes
    return chosen


def swift_targets(prefixes: list[str]) -> list[str]:
    return sorted({folder[:-1] for folder in map(top_folder, prefixes) if folder.endswith(".")})


def programs(prefixes: list[str], lines: list[LongLine]) -> list[str]:
    """The programs that these tests start. Only a folder whose tests are all long may start kubarium-server."""

    def starts_program(folder: str) -> bool:
        return folder.endswith("/") or any(
            "BuiltProgram" in file.read_text() for file in (TESTS / folder[:-1]).rglob("*.swift")
        )

    starting = set(filter(starts_program, set(map(top_folder, prefixes))))
    if any(line.prefix in starting for line in lines):
        return ["kubarium", "kubarium-server"]
    return ["kubarium"] if starting else []


def groups(names: list[str], lines: list[LongLine], tier: str) -> list[Group]:
    """The processes of a tier: one for each suite, except that the tests of a long line get their own.

    The long ones come first, in the order of their lines.
    """
    long = []
    for line in lines:
        for suite in by_suite([name for name in names if name.startswith(line.prefix)]):
            name = max(suite.name, line.prefix.removesuffix("(").removesuffix("/"), key=len)
            shares = [f"{number + 1}/{line.shares}" for number in range(line.shares)] if line.shares > 1 else [""]
            long += [Group(name, suite.tests, share) for share in shares]
        names = [name for name in names if not name.startswith(line.prefix)]
    return {"quick": by_suite(names), "long": long, "all": long + by_suite(names)}[tier]


def by_suite(names: list[str]) -> list[Group]:
    tests: dict[str, list[str]] = {}
    for name in names:
        tests.setdefault(name if name.endswith(".py") else name.split("/")[0], []).append(name)
    return [Group(name, members) for name, members in tests.items()]
