"""`make bench-class` [LEARNERS=40]: learners join over TLS, and each types a command every ten seconds."""
import os
import random
import re
import subprocess
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from support import PROMPT, Class, Client

LEARNERS = int(os.environ.get("LEARNERS", 40))
COMMANDS = ["create deployment web --image=nginx --replicas=3", "get pods", "get pods -A",
            "expose deployment web --port 80", "get nodes", "get all"]
times: dict[str, list[float]] = {}


def timed(name: str, action):
    start = time.monotonic()
    result = action()
    times.setdefault(name, []).append(1000 * (time.monotonic() - start))
    return result


def learn(client: Client):
    due = time.monotonic() + random.uniform(0, 10)
    for command in COMMANDS:
        time.sleep(max(0, due - time.monotonic()))
        due += 10
        timed("Enter to the end of kubectl " + command.split()[0], lambda: client.run("kubectl " + command))


def megabytes(pid) -> float:
    """Its proportional set size: pages that processes share count in parts."""
    return int(re.search(r"Pss: +(\d+)", Path(f"/proc/{pid}/smaps_rollup").read_text())[1]) / 1000


with Class("--listen", "127.0.0.1", "--learners", str(LEARNERS)) as room, ThreadPoolExecutor(LEARNERS) as pool:
    clients = [timed("join to prompt, one after another", lambda: room.join(f"L{n}")) for n in range(LEARNERS)]
    list(pool.map(learn, clients))
    print("| what | median | p95 |\n| --- | --- | --- |")
    for name, values in times.items():
        values.sort()
        print(f"| {name} | {values[len(values) // 2]:.1f} ms | {values[len(values) * 95 // 100]:.1f} ms |")
    seats = subprocess.check_output(["pgrep", "-P", str(room.process.pid)], text=True).split()
    print(f"memory: {sum(map(megabytes, seats)) / len(seats):.0f} MB for each learner, "
          f"{megabytes(room.process.pid):.0f} MB for the server")
