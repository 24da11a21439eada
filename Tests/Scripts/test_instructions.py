"""`make bench ARGS=instructions` names the rows that have grown."""

import sys
import unittest
from pathlib import Path

sys.path.append(str(Path(__file__).parents[2] / "Scripts/compare"))

from instructions import compare


class ComparisonTests(unittest.TestCase):
    def test_a_row_is_named_if_it_has_grown_by_a_tenth_or_has_no_figure(self):
        counts = {"a start": 1090, "a GET": 1120, "a POST": 500, "an order": 1}
        self.assertEqual(
            list(compare(counts, {"a start": 1000, "a GET": 1000, "a POST": 1000})),
            ["Slower: a GET takes 12% more instructions.", "No figure for this architecture: an order."],
        )
