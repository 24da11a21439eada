"""Counts the instructions of six jobs with valgrind, and compares them with the figures in instructions.json.

Usage: instructions.py KUBARIUM-SERVER

A count hardly depends on the machine's speed or load. It leaves out the kernel's work. The script names each row that
has grown by a tenth, and then exits with 1. With REWRITE=1, it saves the new counts as the figures instead.
"""

import json
import os
import platform
import re
import subprocess
import sys
import tempfile
from collections.abc import Callable, Iterator
from pathlib import Path

import load

HERE = Path(__file__).resolve().parent
FIGURES = HERE / "instructions.json"
MOST_GROWTH = 1.1
LAB = "11"
REQUESTS = 200
WATCHERS = 50
FEW_ORDERS, MORE_ORDERS = 2, 12


class Counter:
    """Runs the program under valgrind, which writes its counts into files in `folder`."""

    def __init__(self, program: Path, folder: Path) -> None:
        self.program = program
        self.folder = folder

    def command(self, *words: str | Path) -> list[str | Path]:
        # A forked process inherits its parent's count, so the parent writes that count and resets it before each fork.
        options = ["--quiet", "--dump-before=fork", f"--callgrind-out-file={self.folder}/count.%p"]
        return ["valgrind", "--tool=callgrind", *options, self.program, *words]

    def take_count(self) -> int:
        """The sum of the counts that were written since the last call."""
        total = 0
        for file in self.folder.glob("count.*"):
            text = file.read_text(errors="replace")
            total += sum(map(int, re.findall(r"(?m)^totals: (\d+)", text)))
            # An empty file is one that a running process has reserved.
            if text:
                file.unlink()
        if total == 0:
            sys.exit("valgrind has written no count.")
        return total

    def of_command(self, *words: str | Path) -> int:
        run(*self.command(*words))
        return self.take_count()

    def of_server(self, server: subprocess.Popen[str], work: Callable[[], object]) -> int:
        """What the running `server` executes during `work`."""
        run("callgrind_control", "--zero", str(server.pid))
        work()
        run("callgrind_control", "--dump", str(server.pid))
        return self.take_count()


def run(*words: str | Path) -> None:
    result = subprocess.run(words, input="", capture_output=True, text=True, check=False)
    if result.returncode:
        sys.exit(f"{' '.join(map(str, words))} has failed:\n{result.stdout}{result.stderr}")


def command_rows(counter: Counter) -> Iterator[tuple[str, int]]:
    yield "a start", counter.of_command("prompt", "--no-state")
    yield f"a replay of lab {LAB}, with its start", counter.of_command("verify", LAB)

    def search(orders: int) -> int:
        puzzle = counter.folder / "race.yaml"
        puzzle.write_text(re.sub(r"(?m)^orders: \d+", f"orders: {orders}", (HERE / "race.yaml").read_text()))
        return counter.of_command("lint", "--puzzles", puzzle)

    yield "one order of a race", (search(MORE_ORDERS) - search(FEW_ORDERS)) // (MORE_ORDERS - FEW_ORDERS)


def request_rows(counter: Counter, process: subprocess.Popen[str], server: load.Server) -> Iterator[tuple[str, int]]:
    server.connections = [server.connect()]

    def post(numbers: range) -> None:
        server.send(numbers, "POST", lambda _: load.MAPS, load.config_map, connections=1)

    def get(numbers: range) -> None:
        server.send(numbers, "GET", lambda _: f"{load.PODS}/p-0", connections=1)

    # The first requests of each kind fill caches.
    server.send(range(1), "POST", lambda _: load.PODS, load.pod, connections=1)
    get(range(10))
    post(range(REQUESTS, REQUESTS + 10))
    yield "a GET of a pod over HTTPS", counter.of_server(process, lambda: get(range(REQUESTS))) // REQUESTS

    server.connections[0].request("GET", f"{load.MAPS}?limit=1")
    version = json.load(server.connections[0].getresponse())["metadata"]["resourceVersion"]
    yield "a POST of a ConfigMap over HTTPS", counter.of_server(process, lambda: post(range(REQUESTS))) // REQUESTS

    # The watches ask for the events of those POSTs. Live events come in batches whose size depends on the machine.
    watchers = [server.connect() for _ in range(WATCHERS)]
    for watcher in watchers:
        watcher.request("GET", "/version")
        watcher.getresponse().read()

    def watch() -> None:
        for watcher in watchers:
            watcher.request("GET", f"{load.MAPS}?watch=1&resourceVersion={version}&labelSelector=plain")
            events = watcher.getresponse()
            for _ in range(REQUESTS):
                assert b'"ADDED"' in events.readline()

    yield "a watch event over HTTPS", counter.of_server(process, watch) // (WATCHERS * REQUESTS)


def server_rows(counter: Counter) -> Iterator[tuple[str, int]]:
    kubeconfig = counter.folder / "kubeconfig"
    command = counter.command("serve", "--port", "0", "--nodes", "0", "--kubeconfig", kubeconfig)
    with subprocess.Popen(command, stdout=subprocess.PIPE, text=True) as process:
        try:
            if not any("serving https" in line for line in process.stdout or ()):
                sys.exit("kubarium serve has not started.")
            yield from request_rows(counter, process, load.Server(str(kubeconfig), ""))
        finally:
            process.kill()


def main() -> int:
    figures: dict[str, dict[str, int]] = json.loads(FIGURES.read_text())
    committed = figures.get(platform.machine(), {})
    counts = {}
    print("| what | instructions | committed | ratio |\n| --- | --- | --- | --- |")
    with tempfile.TemporaryDirectory() as folder:
        os.environ["KUBARIUM_STATE"] = f"{folder}/state"
        counter = Counter(Path(sys.argv[1]).resolve(), Path(folder))
        for rows in command_rows, server_rows:
            for name, count in rows(counter):
                counts[name] = count
                figure = f"{committed[name]:,} | {count / committed[name]:.2f}" if name in committed else "none |"
                print(f"| {name} | {count:,} | {figure} |", flush=True)
    if os.environ.get("REWRITE") == "1":
        FIGURES.write_text(json.dumps(figures | {platform.machine(): counts}, indent=2) + "\n")
        return 0
    problems = list(compare(counts, committed))
    for problem in problems:
        print(problem)
    if problems:
        print("To accept these counts, run `REWRITE=1 make bench ARGS=instructions`, and commit the figures.")
    return 1 if problems else 0


def compare(counts: dict[str, int], committed: dict[str, int]) -> Iterator[str]:
    """A sentence for each row that has grown by a tenth, or that has no figure."""
    for name, count in counts.items():
        if name not in committed:
            yield f"No figure for this architecture: {name}."
        elif count >= committed[name] * MOST_GROWTH:
            yield f"Slower: {name} takes {count / committed[name] - 1:.0%} more instructions."


if __name__ == "__main__":
    sys.exit(main())
