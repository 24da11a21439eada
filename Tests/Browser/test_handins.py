"""What reaches the gradebook: closed hand-ins, a proof from home, a full disk, and the end of an exam."""

import json
import os
import signal
import subprocess
import tempfile
import unittest
from pathlib import Path
from unittest import mock

from browser import Browser
from support import KUBARIUM, ROOT, Class, Client, descendants
from test_drills import repair_of

FIRST_STEP = "kubectl run hello --image=nginx; kubectl wait --for=condition=Ready pod/hello"


def teacher_of(room):
    teacher = Client(room.url, {"key": room.teacher.split("#")[1]})
    teacher.message("welcome")
    return teacher


def value(client, kind, fits=bool):
    """The first value of this type that fits, also among the messages that have come already."""

    def found():
        return [each["value"] for each in client.messages if each["type"] == kind and fits(each["value"])]

    client.until(found)
    return found()[0]


def in_lab_0(room):
    ann = room.join("Ann")
    ann.send("lab", 0)
    value(ann, "task")
    return ann


def wait_until_saved(learner):
    """A session sends a proof before it saves it, and reads the next line after both."""
    learner.enter("echo saved$((6*7))")
    learner.output("saved42")


def gradebook(room):
    teacher = teacher_of(room)
    teacher.send("gradebook")
    return teacher.message("gradebook")


class HandInTests(unittest.TestCase):
    def test_closed_hand_ins_outlast_a_restart_and_the_teacher_adds_a_proof_from_home(self):
        with Class() as room, Browser(room.teacher) as teacher, tempfile.TemporaryDirectory() as home:
            Client(room.url, {"name": "Bob"}).message("welcome")
            ann = in_lab_0(room)
            teacher.sees("#learners", "Ann")
            teacher.press("Close hand-ins")
            teacher.sees("#closed", "closed: lab 0")
            teacher.press("Watch: Ann")
            teacher.sees(".xterm-rows", "master")
            ann.enter(FIRST_STEP)
            self.assertIn("not handed in", value(ann, "notice"))
            wait_until_saved(ann)
            teacher.sees(".xterm-rows", "saved42")
            self.assertNotIn("not handed in", teacher.text("#notice"), "the banner is for the learner")
            room.restart()
            self.assertEqual(gradebook(room), "")

            words = [KUBARIUM, "run", "0", "--no-state", "--proof", f"{home}/0.proof"]
            subprocess.run(words, cwd=ROOT, input=FIRST_STEP, capture_output=True, text=True, check=True)
            teacher.sees("#learners", "Ann away")
            teacher.execute_script("document.querySelector('#proof-file').click = () => {}; confirm = () => true")
            teacher.press_in("Actions: Bob", "Add a proof: Bob")
            teacher.find_element("id", "proof-file").send_keys(f"{home}/0.proof")
            teacher.sees("#notice", "Added for Bob: lab 0, 1 of 15")
            teacher.look("closed")
            self.assertRegex(gradebook(room), r"Ann,,,15.*\s+Bob,1,1,15")
            teacher.press("Open hand-ins again")
            teacher.sees("#learners", "Ann .* lab 0: 1/15 .* Bob .* lab 0: 1/15")

    def test_a_hand_in_that_was_not_saved_is_named_and_collected_after_a_restart(self):
        with Class() as room:
            obstacle = Path(room.folder.name, "attempts")
            obstacle.touch()
            teacher = teacher_of(room)
            ann = in_lab_0(room)
            ann.enter(FIRST_STEP)
            self.assertIn("not handed in yet", value(ann, "notice"))
            self.assertIn("Ann for lab 0", value(teacher, "notice"))
            wait_until_saved(ann)
            room.process.kill()
            obstacle.unlink()
            room.restart()
            self.assertIn("Ann,1,1,15", gradebook(room))

    def test_a_closing_that_could_not_be_saved_is_saved_once_the_disk_is_writable(self):
        with Class() as room:
            teacher = teacher_of(room)
            record = Path(room.folder.name, "class.json")
            record.unlink()
            record.mkdir()
            teacher.send("close-hand-ins", 3)
            self.assertIn("cannot write", value(teacher, "notice"))
            record.rmdir()
            value(teacher, "notice", lambda notice: "saved now" in notice)
            self.assertEqual([closed["lab"] for closed in json.loads(record.read_text())["closedLabs"]], [3])

    def test_a_step_that_no_folder_of_the_class_could_take_is_collected_after_a_restart(self):
        with tempfile.TemporaryDirectory() as spare, mock.patch.dict(os.environ, TMPDIR=spare), Class() as room:
            ann = room.join("Ann")
            obstacles = [Path(room.folder.name, name) for name in ["attempts", "learners/Ann/attempts/00-first-steps"]]
            for obstacle in obstacles:
                obstacle.parent.mkdir(parents=True, exist_ok=True)
                obstacle.touch()
            ann.send("lab", 0)
            value(ann, "task")
            ann.enter(FIRST_STEP)
            self.assertIn("not handed in yet", value(ann, "notice"))
            wait_until_saved(ann)
            seats = descendants(room.process.pid)
            for process in [*seats, room.process.pid]:
                os.kill(process, signal.SIGKILL)
            for obstacle in obstacles:
                obstacle.unlink()
            room.restart()
            self.assertIn("Ann,1,1,15", gradebook(room))

    def test_more_time_outlasts_a_restart_and_unchecked_work_of_an_absent_learner_counts(self):
        with Class() as room, Browser(room.teacher) as teacher:
            ann = room.join("Ann")
            teacher_of(room).send("exam", {"tasks": 1, "minutes": 30, "level": 1})
            end = value(ann, "sitting")["end"]
            commands = "; ".join(repair_of(value(ann, "task")["lab"]))
            ann.enter(f"{commands}; echo repaired$?")
            ann.output("repaired0")
            teacher.execute_script("prompt = () => '15'; confirm = () => true")
            teacher.sees("#learners", "Exam, task 1")
            teacher.press_in("Actions: Ann", "More time: Ann")
            value(ann, "sitting", lambda sitting: sitting and sitting["end"] == end + 900)
            room.restart()
            teacher.sees("#learners", "away .* exam: 15 min more")
            teacher.look("more-time")
            record = json.loads(Path(room.folder.name, "learners/Ann/practice.json").read_text())
            self.assertEqual(record["exams"][0]["end"], end + 900)
            teacher.click("#end-exam")
            teacher.sees("#learners", "1 of 1 tasks handed in")
            self.assertIn("Ann,10,10,10", gradebook(room))
