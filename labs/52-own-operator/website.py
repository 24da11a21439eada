#!/usr/bin/env python3
"""An operator for Websites in Python. It runs on your own computer.
Type exit, go to an empty folder, which will get a copy of this file, and type:

    kubarium run 52 --continue --workspace . --allow-program .
    controller website website.py --watch deployments,services,configmaps

print(..., file=sys.stderr) writes to standard error, which the command `controller` shows.
"""

import json
import sys
from typing import Any

Json = dict[str, Any]
FINALIZER = "example.com/dns"


def find(objects: list[Json], name: str) -> Json | None:
    return next((o for o in objects if o["metadata"]["name"] == name), None)


def new_metadata(site: Json) -> Json:
    return {"name": site["metadata"]["name"]}


def new_deployment(site: Json) -> Json:
    labels = {"website": site["metadata"]["name"]}
    pod = {"metadata": {"labels": labels}, "spec": {"containers": [{"name": "main", "image": site["spec"]["image"]}]}}
    spec = {"replicas": site["spec"]["replicas"], "selector": {"matchLabels": labels}, "template": pod}
    return {"kind": "Deployment", "metadata": new_metadata(site), "spec": spec}


def new_service(site: Json) -> Json:
    spec = {"selector": {"website": site["metadata"]["name"]}, "ports": [{"port": 80}]}
    return {"kind": "Service", "metadata": new_metadata(site), "spec": spec}


def reconcile(seen: Json) -> Json:
    site = seen["object"]
    name = site["metadata"]["name"]
    deployment = find(seen["cache"]["deployments"], name)
    service = find(seen["cache"]["services"], name)
    dns = find(seen["cache"]["configmaps"], "dns")
    writes: list[Json] = []

    return {"writes": writes}


# With "staysAlive", Kubarium sends each further input as a line, and need not start Python again.
# Keep nothing in global variables: `check` asks about many different clusters in turn.
for line in sys.stdin:
    print(json.dumps({**reconcile(json.loads(line)), "staysAlive": True}), flush=True)
