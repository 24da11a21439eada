#!/usr/bin/env python3
"""Lists only the pods that may get traffic, without conditions, and compares sets of addresses."""

import json
import sys


def reconcile(seen):
    service = seen["object"]
    name = service["metadata"]["name"] + "-own"

    wanted = {
        pod["status"]["podIP"]
        for pod in seen["cache"]["pods"]
        if service["spec"]["selector"].items() <= pod["metadata"].get("labels", {}).items()
        and "deletionTimestamp" not in pod["metadata"]
        and ("Ready", "True") in [(c["type"], c["status"]) for c in pod["status"].get("conditions", [])]
    }
    labels = {"kubernetes.io/service-name": service["metadata"]["name"]}
    new = {
        "kind": "EndpointSlice",
        "metadata": {"name": name, "labels": labels},
        "addressType": "IPv4",
        "ports": [{"name": p.get("name", ""), "port": p["port"]} for p in service["spec"]["ports"]],
        "endpoints": [{"addresses": [address]} for address in sorted(wanted)],
    }

    writes = [{"create": new}]
    for old in seen["cache"]["endpointslices"]:
        if old["metadata"]["name"] == name:
            listed = {endpoint["addresses"][0] for endpoint in old.get("endpoints") or []}
            new["metadata"] = old["metadata"]
            writes = [] if listed == wanted else [{"update": new}]
    return writes


for line in sys.stdin:
    print(json.dumps({"writes": reconcile(json.loads(line)), "staysAlive": True}), flush=True)
