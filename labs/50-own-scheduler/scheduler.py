#!/usr/bin/env python3
"""A scheduler in Python. It runs on your own computer.
Type exit, go to an empty folder, which will get a copy of this file, and type:

    kubarium run 50 --continue --workspace . --allow-program .
    controller scheduler scheduler.py

print(..., file=sys.stderr) writes to standard error, which the command `controller` shows.
"""

import json
import sys
from typing import Any

Json = dict[str, Any]


def millicores(text: str) -> float:
    return float(text[:-1]) if text.endswith("m") else float(text) * 1000


def request(pod: Json) -> float:
    """Containers run together, and init containers one at a time before them."""

    def cpu(container: Json) -> float:
        return millicores(container.get("resources", {}).get("requests", {}).get("cpu", "0"))

    return max([sum(map(cpu, pod["spec"]["containers"])), *map(cpu, pod["spec"].get("initContainers", []))])


def capacity(node: Json) -> float:
    return millicores(node["status"]["allocatable"]["cpu"])


def binding(pod: Json, node_name: str) -> Json:
    metadata = {"name": pod["metadata"]["name"], "uid": pod["metadata"]["uid"]}
    return {"kind": "Binding", "metadata": metadata, "target": {"name": node_name}}


def reconcile(seen: Json) -> Json:
    pod = seen["object"]
    pods = [p for p in seen["cache"]["pods"] if p["status"]["phase"] not in ("Succeeded", "Failed")]
    names = [node["metadata"]["name"] for node in seen["cache"]["nodes"]]
    writes: list[Json] = []
    note = None

    return {"writes": writes, "note": note}


# With "staysAlive", Kubarium sends each further input as a line, and need not start Python again.
# Keep nothing in global variables: `check` asks about many different clusters in turn.
for line in sys.stdin:
    print(json.dumps({**reconcile(json.loads(line)), "staysAlive": True}), flush=True)
