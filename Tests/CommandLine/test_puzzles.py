"""`lint --puzzles` searches the orders of a puzzle, and claims only what it has tried."""

import re

from teacher import ROOT, InFolder

# The example of the manual.
PUZZLE = re.findall(r"```yaml\n(.*?)```", (ROOT / "docs/write/puzzles.md").read_text(), re.DOTALL)[0]
WITHOUT = "without: [expectations, own-writes]"
RACES = ROOT / "Tests/CommandLine/testdata/races"


class PuzzleTests(InFolder):
    def lint(self, text: str, code: int) -> str:
        self.write({"twice.yaml": text})
        return self.kubarium("lint", "--puzzles", "twice.yaml", code=code)

    def test_the_solution_that_lint_proposes_passes(self):
        shown = self.lint(PUZZLE, code=1)
        solution = re.findall(r"solution:\n.*isShortest: true\n", shown, re.DOTALL)[0]
        self.assertEqual(solution.count("- step replicaset"), 6)
        shown = self.lint(PUZZLE + solution, code=0)
        self.assertIn("no order is shorter than 6 moves", shown)
        self.assertIn("no order breaks a rule", shown)

    def test_a_solution_that_is_too_long_is_reported(self):
        moves = ["step replicaset crash"] + ["step replicaset"] * 3
        moves += ["step replicaset hear replicasets"] + ["step replicaset"] * 2
        shown = self.lint(PUZZLE + f"crashes: 1\norders: 100\nsolution: [{', '.join(moves)}]\n", code=1)
        self.assertIn("an order is shorter than the solution", shown)

    def test_a_search_that_stops_early_does_not_claim_all_orders(self):
        shown = self.lint(PUZZLE.replace(WITHOUT, "orders: 2"), code=0)
        self.assertIn("no rule has broken in 2 orders of events. Other orders were not tried.", shown)

    def test_a_failing_order_loses_its_needless_moves_even_beyond_the_limit(self):
        extra = "orders: 1\ninterventions: [{command: kubectl run a --image=nginx, text: A pod appears}]"
        puzzle = PUZZLE.replace(WITHOUT, extra).replace("<= $wanted", "< 2")
        shown = self.lint(puzzle, code=1)
        self.assertRegex(shown, r"this one breaks the rule:\n +1 .*\n +2 .* has created .*\n +3  A pod appears\n")

    def test_a_rule_that_is_broken_at_the_start_gets_no_solution(self):
        shown = self.lint(PUZZLE.replace("<= $wanted", "== $wanted"), code=1)
        self.assertIn("a rule is broken before the first move: web wants 1 pod, and has 0", shown)
        self.assertNotIn("solution:", shown)

    def test_a_lost_answer_defeats_both_safeguards(self):
        shown = self.lint(PUZZLE.replace(WITHOUT, "lostAnswers: 1"), code=1)
        self.assertIn("Result: web wants 1 pod, and has 2.", shown)

    def test_an_intervention_that_never_works_is_a_mistake(self):
        extra = "orders: 3\ninterventions: [{command: kubectl delete pod nobody, text: A typo}]"
        shown = self.lint(PUZZLE.replace(WITHOUT, extra), code=1)
        self.assertIn("`kubectl delete pod nobody` has failed in every order", shown)

    def test_the_built_in_controllers_pass_the_first_orders_of_the_soak(self):
        # These need more orders to reach a late event that once deleted an orphan, or ran a Job twice.
        orders = {"garbage-collector.yaml": 60, "job.yaml": 60}
        names = sorted(path.name for path in RACES.glob("*.yaml"))
        self.write({name: (RACES / name).read_text() + f"orders: {orders.get(name, 10)}\n" for name in names})
        shown = self.kubarium("lint", "--puzzles", *names)
        self.assertEqual(shown.count("with all safeguards"), len(names))


class UndoTests(InFolder):
    def test_undo_passes_over_what_has_made_no_move(self):
        moves = ["race too-many-pods.yaml", "step replicaset", "step replicaset", "step replicaset hear pods"]
        others = [moves[-1], "step replicaste", "step 2", "race --hint", "race none.yaml", "race --bogus"]
        others += ["clock", "clock advance soon", "controller", "crash"]
        shown = self.kubarium("run", 43, typed=[*moves, *others, "undo", "step --list", "undo"], code=None)
        first, listed, second = re.split(r"\$ (?:undo|step --list)\n", shown)[1:]
        self.assertIn(f"taken back ({len(others) + 1}): step replicaset hear pods", first)
        self.assertIn("hear pods", listed)
        self.assertIn("taken back (2): step replicaset\n", second)

    def test_undo_takes_back_the_beginning_and_the_end_of_a_race(self):
        typed = ["touch a", "race replicaset", "race --end", "undo", "undo"]
        taken = re.findall(r"taken back .*", self.kubarium("run", 21, typed=typed, code=None))
        self.assertEqual(taken, ["taken back (1): race --end", "taken back (1): race replicaset"])

    def test_a_line_with_a_move_and_a_refused_move_is_taken_back_alone(self):
        line = "for move in replicaset nobody; do step $move; done"
        shown = self.kubarium("run", 43, typed=["race too-many-pods.yaml", line, "undo"], code=None)
        self.assertIn(f"taken back (1): {line}", shown)
