#!/usr/bin/env python3
"""A ReplicaSet controller in Python. It runs on your own computer.
Type exit, go to an empty folder, which will get a copy of this file, and type:

    kubarium run 49 --continue --workspace . --allow-program .
    controller replicaset replicaset.py

print(..., file=sys.stderr) writes to standard error, which the command `controller` shows.
"""

import json
import sys
from typing import Any

Json = dict[str, Any]


def is_ready(pod: Json) -> bool:
    conditions = pod["status"].get("conditions", [])
    return any(c["type"] == "Ready" and c["status"] == "True" for c in conditions)


def is_active(pod: Json) -> bool:
    has_finished = pod["status"].get("phase") in ("Succeeded", "Failed")
    return not has_finished and "deletionTimestamp" not in pod["metadata"]


def reconcile(seen: Json) -> Json:
    replicaset = seen["object"]
    wanted = replicaset["spec"]["replicas"]

    def new_pod() -> Json:
        template = replicaset["spec"]["template"]
        metadata = {**template["metadata"], "generateName": replicaset["metadata"]["name"] + "-"}
        return {"kind": "Pod", "metadata": metadata, "spec": template["spec"]}

    pods = [pod for pod in seen["cache"]["pods"] if is_active(pod)]
    writes: list[Json] = []
    note = None

    return {"writes": writes, "note": note}


# With "staysAlive", Kubarium sends each further input as a line, and need not start Python again.
# Keep nothing in global variables: `check` asks about many different clusters in turn.
for line in sys.stdin:
    print(json.dumps({**reconcile(json.loads(line)), "staysAlive": True}), flush=True)
