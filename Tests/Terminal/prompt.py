"""The built program at a terminal, in a temporary folder with a state of its own."""

import codecs
import fcntl
import os
import pty
import re
import select
import shutil
import struct
import subprocess
import tempfile
import termios
import time
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
KUBARIUM = os.environ.get("KUBARIUM", str(ROOT / ".build/quick/release/kubarium"))
# Only a test that fails waits so long.
PATIENCE = 120


def until(condition):
    """The first true value of condition()."""
    end = time.monotonic() + PATIENCE
    while not (value := condition()):
        if time.monotonic() > end:
            raise AssertionError("it has not come true")
        time.sleep(0.1)
    return value


def step_done(goal: str) -> str:
    """The pattern of a step's end: the tick of a goal whose name begins so, and the pause behind the result."""
    return rf"(?s)✓ {goal}.*Enter: next step"


class Prompt:
    def __init__(self, words, folder, variables, program=KUBARIUM, columns=400):
        self.keyboard, screen = pty.openpty()
        fcntl.ioctl(screen, termios.TIOCSWINSZ, struct.pack("HHHH", 50, columns, 0, 0))
        self.process = subprocess.Popen(
            ["setsid", "--ctty", program, *words],
            stdin=screen,
            stdout=screen,
            stderr=screen,
            cwd=folder,
            env=variables,
        )
        os.close(screen)
        self.unread = ""
        # A character may arrive in two pieces.
        self.decoder = codecs.getincrementaldecoder("utf-8")(errors="replace")

    def read(self, patience):
        """Takes what is shown within so many seconds; false if nothing is."""
        try:
            if not select.select([self.keyboard], [], [], max(0, patience))[0]:
                return False
            shown = self.decoder.decode(os.read(self.keyboard, 65536))
        except OSError:
            return False
        self.unread += re.sub(r"\x1b\[[0-9;?]*[A-Za-z]|\r", "", shown)
        return True

    def expect(self, pattern):
        """All that is shown up to the end of the pattern."""
        end = time.monotonic() + PATIENCE
        while not (found := re.search(pattern, self.unread)):
            if not self.read(end - time.monotonic()):
                raise AssertionError(f"no {pattern!r} in:\n{self.unread}")
        shown, self.unread = self.unread[: found.end()], self.unread[found.end() :]
        return shown

    def press(self, keys):
        os.write(self.keyboard, keys.encode())

    def wait_for_readline(self):
        """If a line were typed ahead, the prompt before it could be taken for its end."""

        def is_reading():
            self.read(patience=0)
            return not termios.tcgetattr(self.keyboard)[3] & termios.ICANON

        until(is_reading)

    def type(self, line, until=r"\]\$ "):
        """What the line shows, up to the next prompt."""
        self.wait_for_readline()
        self.press(line + "\n")
        self.expect(re.escape(line) + "\n")
        return self.expect(until)

    def close_terminal(self):
        """As when its window is closed. The descriptor stays valid for the clean-up."""
        with open(os.devnull) as nothing:
            os.dup2(nothing.fileno(), self.keyboard)

    def leave(self):
        self.type("exit", until="logout")
        self.process.wait(PATIENCE)


class InFolder(unittest.TestCase):
    needs_kubectl = True

    def setUp(self):
        if self.needs_kubectl and not shutil.which("kubectl"):
            self.skipTest("kubectl is not installed")
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = Path(folder.name)
        self.variables = {"PATH": os.environ["PATH"], "LANG": "C.UTF-8", "TERM": "xterm", "HOME": folder.name}
        self.variables |= {"KUBARIUM_HOME": str(ROOT), "KUBARIUM_STATE": f"{folder.name}/state"}
        self.variables |= {"KUBECONFIG": f"{folder.name}/config", "TMPDIR": folder.name}

    def use_tea_lab(self):
        """Replaces the labs with lab 3, whose one step asks for a ConfigMap named tea."""
        for folder in ["labs/03-tea", "transcripts"]:
            (self.folder / folder).mkdir(parents=True)
        (self.folder / "transcripts/03-tea.txt").touch()
        (self.folder / "labs/03-tea/lab.md").write_text(
            "title: Tea\nformat: 4\nseed: 3\npoints: 1\n\nText.\n\n"
            "```step tea\ndo: Create tea.\ngoal: configmap/tea is there\nname: Create it\n```\n"
        )
        self.variables["KUBARIUM_HOME"] = str(self.folder)

    def ended_with_test(self, process):
        self.addCleanup(process.communicate)
        self.addCleanup(process.kill)
        return process

    def prompt(self, *words, **options):
        prompt = Prompt(words, self.folder, self.variables, **options)
        self.addCleanup(os.close, prompt.keyboard)
        self.ended_with_test(prompt.process)
        return prompt

    def start(self, *words):
        """A program that goes on beside the test."""
        return self.ended_with_test(
            subprocess.Popen(
                words, cwd=self.folder, env=self.variables, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True
            )
        )

    def run_program(self, *words, typed="", code=0):
        """Its standard output and error as one text."""
        result = subprocess.run(
            words,
            input=typed,
            cwd=self.folder,
            env=self.variables,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            text=True,
            timeout=3 * PATIENCE,
            check=False,
        )
        if code is not None:
            self.assertEqual(result.returncode, code, result.stdout)
        return result.stdout

    def kubectl(self, line, **options):
        return self.run_program("kubectl", *line.split(), **options)
