"""The proofs in arm64/ were made on arm64 by `make test-arm`. A replay on this machine finishes all their steps."""

import csv
import io
import subprocess
import tempfile
import unittest

from stored import HERE, KUBARIUM


class Arm64Tests(unittest.TestCase):
    def test_a_replay_of_each_proof_earns_all_points(self):
        names = sorted(path.name for path in (HERE / "arm64").glob("*.proof"))
        # --accept lets a proof count after a change of what the cluster prints.
        words = ["grade", "arm64", "--format", "csv", "--seconds", "600", "--confirmed-only", "--accept", *names]
        with tempfile.TemporaryDirectory() as state:
            variables = {"KUBARIUM_STATE": state, "LANG": "C"}
            result = subprocess.run(
                [KUBARIUM, *words], cwd=HERE, env=variables, capture_output=True, text=True, check=False
            )
        outcomes = {row["file"]: row["outcome"] for row in csv.DictReader(io.StringIO(result.stdout))}
        self.assertGreater(len(names), 3)
        self.assertEqual(outcomes, dict.fromkeys(names, "passed"), result.stdout + result.stderr)
