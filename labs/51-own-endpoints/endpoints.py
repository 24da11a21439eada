#!/usr/bin/env python3
"""An EndpointSlice controller in Python. It runs on your own computer.
Type exit, go to an empty folder, which will get a copy of this file, and type:

    kubarium run 51 --continue --workspace . --allow-program .
    controller endpointslice endpoints.py

print(..., file=sys.stderr) writes to standard error, which the command `controller` shows.
"""

import json
import sys
from typing import Any

Json = dict[str, Any]
LABEL = "kubernetes.io/service-name"


def is_ready(pod: Json) -> bool:
    conditions = pod["status"].get("conditions", [])
    return any(c["type"] == "Ready" and c["status"] == "True" for c in conditions)


def new_slice(service: Json) -> Json:
    name, uid = service["metadata"]["name"], service["metadata"]["uid"]
    owner = {"apiVersion": "v1", "kind": "Service", "name": name, "uid": uid, "controller": True}
    metadata = {"name": name, "labels": {LABEL: name}, "ownerReferences": [owner]}
    ports = [{"name": p.get("name", ""), "port": p["targetPort"]} for p in service["spec"]["ports"]]
    return {"kind": "EndpointSlice", "metadata": metadata, "addressType": "IPv4", "ports": ports}


def reconcile(seen: Json) -> Json:
    service = seen["object"]
    name = service["metadata"]["name"]
    slices = seen["cache"]["endpointslices"]
    old = next((s for s in slices if s["metadata"].get("labels", {}).get(LABEL) == name), None)
    endpoints: list[Json] = []

    if old is None:
        return {"writes": [{"create": {**new_slice(service), "endpoints": endpoints}}]}
    return {"writes": [{"update": {**old, "endpoints": endpoints}}]}


# With "staysAlive", Kubarium sends each further input as a line, and need not start Python again.
# Keep nothing in global variables: `check` asks about many different clusters in turn.
for line in sys.stdin:
    print(json.dumps({**reconcile(json.loads(line)), "staysAlive": True}), flush=True)
