"""A whole term with the installed package: thirty learners, and a course of three labs and a scenario."""

import csv
import io
import os
import re
import shutil
import subprocess
import tempfile
import unittest
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from unittest import mock

import support
from support import ROOT, Class, Client

LABS = ["term.01-prices", "term.02-repair", "term.03-salt", "term.04-sugar"]
TEA, COFFEE = "kubectl apply -f shop/tea.yaml", "kubectl create cm coffee --from-literal=price=12"
MEND = "kubectl set selector service shop app=shop; sleep 2"


def lab(word):
    return f"""title: {word}
format: 3

```step make
do: Create the ConfigMap `{word}`.
goal: configmap/{word} is there
solution: kubectl create configmap {word}
```
"""


class Learner:
    """A browser that keeps its token."""

    def __init__(self, name):
        self.name, self.token, self.points = name, None, {}

    def enter(self, room, lab):
        self.client = Client(room.url, {"tokens": [self.token]} if self.token else {"name": self.name})
        self.token = self.client.message("welcome")["token"]
        self.wait(lambda task: task["lab"] == lab)

    def wait(self, fits):
        def is_done():
            tasks = [message["value"] for message in self.client.messages if message["type"] == "task"]
            return tasks and tasks[-1] and fits(tasks[-1])

        self.client.until(is_done)

    def work(self, lab, lines, steps, points):
        """Types `lines`, and waits until the class has the proof of `steps` steps."""
        for line in lines:
            self.client.enter(line)
        self.wait(lambda task: task["step"] == steps)
        self.points[lab] = points


class TermTests(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.home = Path(folder.name)
        subprocess.run([ROOT / "Scripts/package/install.sh", self.home / "usr", support.KUBARIUM], check=True)
        self.enterContext(mock.patch.object(support, "KUBARIUM", str(self.home / "usr/bin/kubarium")))
        self.enterContext(mock.patch.dict(os.environ, KUBARIUM_STATE=str(self.home / "state"), KUBARIUM_HOME=""))
        shutil.copytree(ROOT / "Tests/CommandLine/testdata/example-course", self.home / "term")
        (self.home / "term/course.yaml").write_text("name: term\ntitle: My course\n")
        for name in LABS[2:]:
            folder = self.home / "term/labs" / name.removeprefix("term.")
            folder.mkdir()
            (folder / "lab.md").write_text(lab(name.split("-")[1]))
        self.kubarium("course", "add", shutil.make_archive(str(self.home / "term"), "zip", self.home, "term"))
        shutil.rmtree(self.home / "term")

    def kubarium(self, *words):
        result = subprocess.run(
            [support.KUBARIUM, *words, "--lang", "en"], cwd=self.home, capture_output=True, check=False
        )
        self.assertLess(result.returncode, 2, result.stderr)
        return result.stdout.decode()

    def lesson(self, room, lab, learners, work):
        """Opens `lab` for all; `work` gives the lines, steps and points of the learner at each place."""
        teacher = Client(room.url, {"key": room.teacher.split("#")[1]})
        teacher.send("show-solutions", lab)
        teacher.send("lab", lab)
        teacher.send("grid", lab)
        teacher.message("grid")

        def attend(place, learner):
            learner.enter(room, lab)
            learner.work(lab, *work(place))

        with ThreadPoolExecutor(2) as pool:
            list(pool.map(attend, range(len(learners)), learners))
        return teacher

    def test_the_gradebook_is_right_after_two_restarts_a_late_joiner_and_a_copied_proof(self):
        learners, late = [Learner(f"L{number:02}") for number in range(28)] + [Learner("李 伟")], Learner("Late")
        with Class(home=self.home) as room:
            ways = [([TEA, COFFEE], 2, 10), ([TEA], 1, 4), (["hint", TEA, "solution", COFFEE], 2, 4)]
            self.lesson(room, LABS[0], learners, lambda place: ways[place % 3])
            room.restart()
            self.lesson(room, LABS[1], learners[:4], lambda _: (["check", MEND, "check"], 1, 10))
            self.lesson(room, LABS[2], learners[2:6], lambda _: (["kubectl create cm salt"], 1, 10))
            room.restart()
            teacher = self.lesson(room, LABS[3], [learners[0], late], lambda _: (["kubectl create cm sugar"], 1, 10))
            hand_ins = Path(room.folder.name) / "hand-ins"
            seeds = {re.search(r"seed (\d+)", path.read_text())[1] for path in hand_ins.glob(f"*/{LABS[0]}.txt")}
            self.assertEqual(len(seeds), 29)
            shutil.copy(hand_ins / f"L00/{LABS[0]}.txt", hand_ins / "Late")

            teacher.send("gradebook")
            with mock.patch.object(support, "PATIENCE", 10 * support.PATIENCE):
                download = teacher.message("gradebook")
        book = {row["learner"]: row for row in csv.DictReader(io.StringIO(download.removeprefix("\ufeff")))}
        self.assertEqual(
            {
                name: ({lab: int(row[lab]) for lab in LABS if row[lab]}, row["total"], row["of"])
                for name, row in book.items()
            },
            {one.name: (one.points, str(sum(one.points.values())), "40") for one in learners}
            | {"Late": (late.points, "", "40")},
        )
        self.assertEqual([book[name]["hints"] for name in ["L00", "L02"]], ["0", "1"])
        self.assertEqual([name for name, row in book.items() if "the same as" in row["notes"]], ["L00", "Late"])
        self.assertIn("the proof has the name of L00", book["Late"]["notes"])
        self.assertIn("needs your decision", book["Late"]["notes"])
