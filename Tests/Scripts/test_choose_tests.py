"""Which tests a run includes, what it builds for them, and which of them share a process."""

import re
import sys
import unittest
from pathlib import Path

sys.path.append(str(Path(__file__).parents[2] / "Scripts"))

from choose_tests import (
    TESTS,
    ChoiceError,
    Group,
    LongLine,
    chosen_prefixes,
    groups,
    long_lines,
    programs,
    swift_targets,
)

LINES = long_lines()


def built(*only, tier="quick"):
    prefixes = chosen_prefixes(list(only), tier, LINES)
    return swift_targets(prefixes) + programs(prefixes, LINES)


def imports(folder):
    text = "\n".join(file.read_text() for file in folder.rglob("*.swift"))
    return set(re.findall(r"^(?:@testable |package )?import (\w+)", text, re.MULTILINE))


class ChoiceTests(unittest.TestCase):
    def test_the_two_tiers_together_hold_each_test_once(self):
        names = ["A.B/c()", "A.B/d(_:)", "A.E/f()", "G/test_h.py"]
        lines = [LongLine("G/"), LongLine("A.B/d("), LongLine("G/test")]
        quick = [Group("A.B", ["A.B/c()"]), Group("A.E", ["A.E/f()"])]
        long = [Group("G/test_h.py", ["G/test_h.py"]), Group("A.B/d", ["A.B/d(_:)"])]
        self.assertEqual([groups(names, lines, tier) for tier in ("quick", "long", "all")], [quick, long, long + quick])

    def test_a_line_with_a_number_gets_that_many_processes(self):
        found = groups(["A.B/c(_:)"], [LongLine("A.B/c(", 3)], "long")
        self.assertEqual(found, [Group("A.B/c", ["A.B/c(_:)"], share) for share in ("1/3", "2/3", "3/3")])

    def test_each_long_line_names_a_folder_of_tests(self):
        self.assertEqual([line for line in LINES if not (TESTS / re.split(r"[./]", line.prefix)[0]).is_dir()], [])

    def test_the_quick_tier_builds_no_module_that_needs_nio_or_grpc(self):
        modules = {folder.name: imports(folder) for folder in [*TESTS.parent.glob("Sources/*/*"), *TESTS.iterdir()]}
        needed = set(built())
        while more := set().union(*(modules.get(name, ()) for name in needed)) - needed:
            needed |= more
        self.assertLessEqual({"LabsTests", "kubarium", "Commands", "Crypto"}, needed)
        self.assertEqual([name for name in needed if name.startswith(("NIO", "GRPC"))], [])

    def test_only_builds_what_its_folders_need(self):
        self.assertEqual(built("JQ"), ["JQTests"])
        self.assertEqual(built("Manual"), ["kubarium"])
        self.assertEqual(built("Grading", tier="all"), ["LabsTests", "kubarium"])
        self.assertEqual(built("Kubectl"), ["KubectlTests", "SessionTests", "kubarium"])
        self.assertEqual(built("Browser", tier="long"), ["kubarium", "kubarium-server"])

    def test_only_chooses_the_suites_of_a_subfolder(self):
        prefixes = chosen_prefixes(["Grading"], "quick", LINES)
        self.assertIn("LabsTests.GradeCommandTests/", prefixes)
        self.assertFalse("LabsTests.LintTests/texts()".startswith(tuple(prefixes)))

    def test_a_folder_without_tests_in_the_tier_is_refused_with_advice(self):
        for name, advice in ("Gateway", "make test-long ONLY=Gateway"), ("Nothing", "ONLY takes: .* Tutor"):
            with self.assertRaisesRegex(ChoiceError, advice):
                built("JQ", name)
