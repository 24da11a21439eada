#!/usr/bin/env python3
"""Needs no note: only the oldest pod that fits is bound, so the next waits until the cache shows that."""

import json
import sys
from typing import Any

Json = dict[str, Any]


def cpus(text: str) -> float:
    return int(text[:-1]) if text.endswith("m") else int(text) * 1000


def request(pod: Json) -> float:
    def of(kind: str) -> list[float]:
        return [cpus(c["resources"].get("requests", {}).get("cpu", "0")) for c in pod["spec"].get(kind, [])]

    return max([sum(of("containers")), *of("initContainers")])


def reconcile(seen: Json) -> list[Json]:
    pods = [p for p in seen["cache"]["pods"] if p["status"]["phase"] not in ("Succeeded", "Failed")]

    def room(node: Json) -> float:
        here = [p for p in pods if p["spec"].get("nodeName") == node["metadata"]["name"]]
        return cpus(node["status"]["allocatable"]["cpu"]) - sum(map(request, here))

    nodes = [
        n for n in seen["cache"]["nodes"] if all(t["effect"] == "PreferNoSchedule" for t in n["spec"].get("taints", []))
    ]
    best = max(nodes, key=room, default=None)
    fitting = [
        p
        for p in pods
        if "nodeName" not in p["spec"]
        and p["spec"]["schedulerName"] == "default-scheduler"
        and best
        and request(p) <= room(best)
    ]
    oldest = min(fitting, key=lambda pod: (pod["metadata"]["creationTimestamp"], pod["metadata"]["name"]), default=None)

    writes = []
    if best and oldest and oldest == seen["object"]:
        target = {"name": best["metadata"]["name"]}
        metadata = {"name": oldest["metadata"]["name"], "uid": oldest["metadata"]["uid"]}
        writes.append({"create": {"kind": "Binding", "metadata": metadata, "target": target}})
    return writes


for line in sys.stdin:
    print(json.dumps({"writes": reconcile(json.loads(line)), "staysAlive": True}), flush=True)
