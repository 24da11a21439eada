"""What the tests of each release share.

With ALL=1 the tests grade every file. Otherwise they grade a sample, which the number in KUBARIUM_SAMPLE chooses.
"""

import csv
import io
import os
import re
import subprocess
import tarfile
import tempfile
import unittest
from pathlib import Path

HERE = Path(__file__).resolve().parent
KUBARIUM = os.environ.get("KUBARIUM", str(HERE.parents[1] / ".build/quick/release/kubarium"))
IS_ALL = os.environ.get("ALL") == "1"
SAMPLE = int(os.environ.get("KUBARIUM_SAMPLE") or 0)


class StoredWork(unittest.TestCase):
    """A copy of stored.tar.gz of `release`, in which the built program runs."""

    release = 0

    def unpack(self, name, folder):
        with tarfile.open(HERE / f"release-{self.release}" / name) as archive:
            archive.extractall(folder, **({"filter": "data"} if hasattr(tarfile, "data_filter") else {}))

    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.unpack("stored.tar.gz", folder.name)
        self.folder = Path(folder.name) / f"release-{self.release}"
        self.home = ""

    def kubarium(self, *words, typed=(), state="state", code=0):
        variables = {"KUBARIUM_STATE": str(self.folder / state), "LANG": "C", "TMPDIR": str(self.folder)}
        variables["KUBARIUM_HOME"] = str(self.home)
        result = subprocess.run(
            [KUBARIUM, *map(str, words)],
            input="".join(line + "\n" for line in typed),
            cwd=self.folder,
            env=variables,
            capture_output=True,
            text=True,
            check=False,
        )
        if code is not None:
            self.assertEqual(result.returncode, code, result.stdout + result.stderr)
        return result.stdout

    def graded(self, folder, *words):
        if self.release <= 3:
            # That release wrote no seals, so each of its files needs the teacher's decision.
            files = [path for path in (self.folder / folder).rglob("[!.]*") if path.is_file()]
            words = (*words, "--accept", *(path.relative_to(self.folder / folder) for path in files))
        shown = self.kubarium("grade", folder, "--format", "csv", "--seconds", 600, *words, code=None)
        return {row["file"]: row for row in csv.DictReader(io.StringIO(shown)) if row["file"]}

    def assert_points(self, expected, step):
        """`expected` has the points by a path below the folder. A sample is every `step`th file."""
        chosen = expected if IS_ALL else dict(list(expected.items())[SAMPLE % step :: step])
        for path in chosen:
            (self.folder / "chosen" / path).parent.mkdir(parents=True, exist_ok=True)
            (self.folder / path).rename(self.folder / "chosen" / path)
        rows = self.graded("chosen")
        self.assertGreater(len(rows), 5)
        self.assertEqual(
            {path: rows[path] for path in chosen if int(rows[path]["points"] or -1) < int(chosen[path])}, {}
        )

    def points(self, table):
        return {row["file"]: row["points"] for row in csv.DictReader(io.StringIO(table.read_text()))}

    def assert_versions_are_listed(self, labs=43):
        self.unpack("recorded.tar.gz", self.folder)
        listed = (HERE.parents[1] / "labs/released-versions.txt").read_text().splitlines()
        rows = list(csv.DictReader(io.StringIO((self.folder / "points.csv").read_text())))
        proofs = [row for row in rows if re.fullmatch(r"routes/.*\.proof", row["file"])]
        self.assertEqual(len({row["lab"] for row in proofs}), labs)
        for row in proofs:
            version = re.search(r"(?m)^seal lab \S+ (\S+)", (self.folder / row["file"]).read_text())[1]
            self.assertIn(f"{row['lab']} {version} {row['of']}", listed)

    def assert_data_folders_open(self):
        typed = [
            "kubectl -n shop get configmap settings -o jsonpath={.data.colour}",
            "kubectl get ship ever -o jsonpath={.spec.length}",
            "sleep 60; kubectl -n shop exec keeper -- cat /data/stock.txt",
            "cat home.txt; helm list -A -q",
            "kubectl run own --image=registry.local/own:1; kubectl wait --for=condition=Ready pod/own",
        ]
        shown = self.kubarium("--data-dir", "data-prompt", typed=typed)
        self.assertRegex(shown, r"(?s)\nblue.*\n400.*\nforty crates.*\nkept at home.*\nsite.*condition met")
        self.assertIn("\nblue", self.kubarium("--data-dir", "data-serve", typed=typed[:1]))
