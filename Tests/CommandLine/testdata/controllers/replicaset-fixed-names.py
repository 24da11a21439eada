#!/usr/bin/env python3
"""Needs no note: each pod has a fixed name, so the API server refuses a second creation."""

import json
import sys


def reconcile(seen):
    replicaset = seen["object"]
    name, uid = replicaset["metadata"]["name"], replicaset["metadata"]["uid"]
    owner = {"apiVersion": "apps/v1", "kind": "ReplicaSet", "name": name, "uid": uid}
    template = replicaset["spec"]["template"]

    own = {
        pod["metadata"]["name"]: pod
        for pod in seen["cache"]["pods"]
        if any(o["uid"] == uid for o in pod["metadata"].get("ownerReferences", []))
    }
    living = {n: pod for n, pod in own.items() if "deletionTimestamp" not in pod["metadata"]}
    active = {n: pod for n, pod in living.items() if pod["status"]["phase"] not in ("Succeeded", "Failed")}
    wanted = [f"{name}-{index}" for index in range(replicaset["spec"]["replicas"])]

    writes = [{"delete": pod} for n, pod in living.items() if n not in wanted or n not in active]
    for missing in (n for n in wanted if n not in own):
        metadata = {"name": missing, "ownerReferences": [{**owner, "controller": True}]}
        pod = {**template, "kind": "Pod", "metadata": {**template["metadata"], **metadata}}
        writes.append({"create": pod})

    conditions = [c for pod in active.values() for c in pod["status"].get("conditions", [])]
    ready = sum(c["type"] == "Ready" and c["status"] == "True" for c in conditions)
    status = {
        "replicas": len(active),
        "readyReplicas": ready,
        "availableReplicas": ready,
        "observedGeneration": replicaset["metadata"]["generation"],
    }
    if any(replicaset["status"].get(key, 0) != value for key, value in status.items()):
        writes.append({"status": {**replicaset, "status": status}})

    return writes


for line in sys.stdin:
    print(json.dumps({"writes": reconcile(json.loads(line)), "staysAlive": True}), flush=True)
