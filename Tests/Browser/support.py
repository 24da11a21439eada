"""Starts a class on loopback, and talks to it as a browser does. KUBARIUM names the program."""
import json
import os
import re
import ssl
import subprocess
import tempfile
import time
from pathlib import Path

import websocket

ROOT = Path(__file__).resolve().parents[2]
KUBARIUM = os.environ.get("KUBARIUM", str(ROOT / ".build/quick/release/kubarium-server"))
PROMPT = "[root@server4-master ~]$"
# Seconds until a test gives up; nothing is expected to take this long.
PATIENCE = int(os.environ.get("PATIENCE", 120))


def parents() -> dict[int, int]:
    """The parent of each process that has not ended."""
    found = {}
    for path in Path("/proc").glob("[0-9]*"):
        try:
            state, parent = (path / "stat").read_text(errors="replace").rpartition(")")[2].split()[:2]
        except (OSError, ValueError):
            continue
        if state != "Z":
            found[int(path.name)] = int(parent)
    return found


def descendants(pid: int) -> set[int]:
    table, found = parents(), {pid}
    while more := {child for child, parent in table.items() if parent in found} - found:
        found |= more
    return found - {pid}


class Class:
    def __init__(self, *options: str, home: Path = ROOT, language: str = "en"):
        self.folder = tempfile.TemporaryDirectory()
        self.options, self.home, self.language = options, home, language
        self.start("0")

    def restart(self, *options: str):
        """Kills the class, and starts it at the same address."""
        self.process.kill()
        self.process.communicate()
        self.start(self.url.rstrip("/").split(":")[-1], *options)

    def start(self, port: str, *options: str):
        words = [KUBARIUM, "class", "--port", port, "--lang", self.language, "--folder", self.folder.name]
        self.process = subprocess.Popen(
            [*words, *self.options, *options], cwd=self.home, stdout=subprocess.PIPE, text=True)
        printed = ""
        for line in self.process.stdout:
            printed += line
            if "Ctrl-C" in line:
                break
        fields = dict(re.findall(r"(?m)^([\w ]+): +(\S+)", printed))
        self.url, self.teacher, self.code = fields["Learners"], fields["Teacher"], fields.get("Join code")

    def __enter__(self):
        return self

    def __exit__(self, *_):
        # A seat saves its work when the class has ended, and must not meet a folder that is being removed.
        seats = descendants(self.process.pid)
        self.process.terminate()
        self.process.communicate()
        deadline = time.monotonic() + PATIENCE
        while seats & parents().keys() and time.monotonic() < deadline:
            time.sleep(0.02)
        self.folder.cleanup()

    def join(self, name: str) -> "Client":
        client = Client(self.url, {"code": self.code, "name": name})
        client.output(PROMPT)
        return client


class Client:
    """The page's WebSocket without the page."""

    def __init__(self, url: str, first: dict, **options):
        self.socket = websocket.create_connection(
            url.replace("http", "ws", 1), PATIENCE, sslopt={"cert_reqs": ssl.CERT_NONE},
            skip_utf8_validation=True, **{"origin": url.rstrip("/"), **options})
        self.socket.send(json.dumps(first))
        self.messages: list[dict] = []
        self.screen = b""
        # The prompt at the end of the screen, which the echo of the next line repeats.
        self.prompt = None

    def send(self, type: str, value=None, **more):
        self.socket.send(json.dumps({"type": type, "value": value, **more}))

    def receive(self):
        message = json.loads(self.socket.recv())
        if message["type"] == "output":
            self.screen += message["value"]["text"].removeprefix(self.prompt or "").encode()
            self.prompt = None
            return
        self.messages.append(message)
        for terminal in message["value"] if message["type"] == "terminals" else []:
            if terminal["isFront"] and terminal["prompt"] not in (None, self.prompt):
                self.prompt = terminal["prompt"]
                self.screen += self.prompt.encode()

    def enter(self, line: str, terminal: str = "", **more):
        self.send("line", {"terminal": terminal, "text": line}, **more)

    def until(self, is_done):
        # The clock's message comes each second, so the socket's own timeout never ends a wait.
        end = time.monotonic() + PATIENCE
        while not is_done():
            assert time.monotonic() < end, self.screen[-2000:]
            self.receive()

    def message(self, type: str):
        """The value of the next message of this type."""
        self.messages = []
        self.until(lambda: self.messages and self.messages[-1]["type"] == type)
        return self.messages[-1]["value"]

    def output(self, end: str) -> str:
        """What the terminal shows up to `end`."""
        self.until(lambda: end.encode() in self.screen)
        shown, self.screen = self.screen.split(end.encode(), 1)
        return shown.decode(errors="replace")

    def run(self, line: str) -> str:
        self.enter(line)
        return self.output(PROMPT)
