"""Offers each random pod first to a real kube-scheduler, then to Kubarium's, and compares their logs.

Both run at --v=10 against the same served cluster. The real one's pod is deleted before ours is created,
so both see the same nodes with the same pods on them. No image exists, so ImageLocality has no part.
"""

import base64
import collections
import http.client
import json
import os
import random
import re
import ssl
import subprocess
import sys
import time
from pathlib import Path

import yaml

WORK, COUNT = Path(sys.argv[1]), int(sys.argv[2])
PODS = "/api/v1/namespaces/default/pods"
HOST, ZONE = "kubernetes.io/hostname", "topology.kubernetes.io/zone"
draw = random.Random(1)


def connect():
    config = yaml.safe_load((WORK / "ours.conf").read_text())
    cluster, user = config["clusters"][0]["cluster"], config["users"][0]["user"]
    context = ssl.create_default_context(cadata=base64.b64decode(cluster["certificate-authority-data"]).decode())
    parts = [base64.b64decode(user[f"client-{part}-data"]) for part in ("certificate", "key")]
    (WORK / "client.pem").write_bytes(b"\n".join(parts))
    context.load_cert_chain(WORK / "client.pem")
    return http.client.HTTPSConnection(cluster["server"].removeprefix("https://"), context=context)


def call(method, path, body=None):
    kind = "application/merge-patch+json" if method == "PATCH" else "application/json"
    connection.request(method, path, body and json.dumps(body), {"Content-Type": kind})
    answer = connection.getresponse()
    text = answer.read().decode()
    assert answer.status < 300, text
    return text


def configuration(name, **more):
    return json.dumps({"apiVersion": "kubescheduler.config.k8s.io/v1", "kind": "KubeSchedulerConfiguration",
                       "leaderElection": {"leaderElect": False}, "profiles": [{"schedulerName": name}], **more})


def prepare():
    for index, node in enumerate(json.loads(call("GET", "/api/v1/nodes"))["items"]):
        # The last node has no zone.
        patch = {"metadata": {"labels": {ZONE: "abc"[index % 3] if index < 7 else None, "disk": ["ssd", "hdd"][index % 2]}}}
        if index in (4, 5):
            patch["spec"] = {"taints": [{"key": "team", "effect": ["NoSchedule", "PreferNoSchedule"][index % 2]}]}
        call("PATCH", "/api/v1/nodes/" + node["metadata"]["name"], patch)
    call("POST", "/apis/rbac.authorization.k8s.io/v1/clusterrolebindings", {
        "metadata": {"name": "ours"}, "roleRef": {"kind": "ClusterRole", "name": "cluster-admin"},
        "subjects": [{"kind": "ServiceAccount", "name": "default", "namespace": "default"}]})
    call("POST", "/api/v1/namespaces/default/configmaps", {"metadata": {"name": "ours"}, "data": {"file": configuration("ours")}})
    call("POST", PODS, {"metadata": {"name": "ours"}, "spec": {
        "volumes": [{"name": "config", "configMap": {"name": "ours"}}],
        "containers": [{"name": "main", "image": "registry.k8s.io/kube-scheduler:" + json.loads(call("GET", "/version"))["gitVersion"],
                        "command": ["kube-scheduler", "--config=/config/file", "--v=10"],
                        "volumeMounts": [{"name": "config", "mountPath": "/config"}]}]}})
    (WORK / "real.json").write_text(configuration("real", clientConnection={"kubeconfig": str(WORK / "ours.conf")}))
    command = [os.environ["PROGRAMS"] + "/kube-scheduler", "--secure-port=0", "--v=10", f"--config={WORK}/real.json"]
    return subprocess.Popen(command, stderr=(WORK / "real.log").open("w"))


def container(name):
    choices = {"cpu": ["10m", "25m", "50m", "150m", "900m"], "memory": ["16Mi", "64Mi", "300Mi"]}
    requests = {resource: draw.choice(amounts) for resource, amounts in choices.items() if draw.random() < 0.6}
    return {"name": name, "image": "none", "imagePullPolicy": "Never", "resources": {"requests": requests}}


def random_spec():
    term = {"labelSelector": {"matchLabels": {"app": draw.choice("abcdef")}}, "topologyKey": draw.choice([HOST, ZONE])}
    zones = {"matchExpressions": [{"key": ZONE, "operator": "In", "values": draw.sample("abc", 2)}]}
    must, may = (word + "DuringSchedulingIgnoredDuringExecution" for word in ("required", "preferred"))
    side, weight = draw.choice(["podAffinity", "podAntiAffinity"]), draw.randint(1, 100)
    features = {
        "initContainers": [container("init"), {**container("sidecar"), "restartPolicy": "Always"}],
        "nodeSelector": {"disk": draw.choice(["ssd", "hdd"])},
        "tolerations": [{"key": "team", "operator": "Exists"}],
        "topologySpreadConstraints": [{**term, "maxSkew": draw.randint(1, 3),
                                       "whenUnsatisfiable": draw.choice(["DoNotSchedule", "ScheduleAnyway"])}],
        "affinity": draw.choice([
            {"nodeAffinity": {must: {"nodeSelectorTerms": [zones]}}},
            {"nodeAffinity": {may: [{"weight": weight, "preference": zones}]}},
            {side: {must: [term]}}, {side: {may: [{"weight": weight, "podAffinityTerm": term}]}}]),
    }
    return {"containers": [container("main")], **{key: value for key, value in features.items() if draw.random() < 0.3}}


def make_owners():
    """A Service for the apps a to c, and an owner for b to e. Being deleted, an owner leaves its pods alone."""
    for app in "abc":
        call("POST", "/api/v1/namespaces/default/services", {
            "metadata": {"name": app}, "spec": {"selector": {"app": app}, "ports": [{"port": 80}]}})
    owners = {}
    for app, kind in zip("bcde", ["ReplicaSet", "StatefulSet", "ReplicationController", "ReplicaSet"]):
        version, labels = "v1" if kind == "ReplicationController" else "apps/v1", {"app": app, "owned": "yes"}
        path = f"/{'api' if version == 'v1' else 'apis'}/{version}/namespaces/default/{kind.lower()}s"
        template = {"metadata": {"labels": labels}, "spec": {"containers": [{"name": "main", "image": "none"}]}}
        spec = {"replicas": 0, "selector": labels if version == "v1" else {"matchLabels": labels}, "template": template}
        made = json.loads(call("POST", path, {"metadata": {"name": app, "finalizers": ["example.com/stay"]}, "spec": spec}))
        call("DELETE", f"{path}/{app}")
        owners[app] = {"apiVersion": version, "kind": kind, "name": app, "uid": made["metadata"]["uid"], "controller": True}
    return owners


def offer(scheduler, number, app, spec):
    """The node that the pod got, or None."""
    name = f"{scheduler}-{number}"
    time.sleep(0.05)  # The scheduler hears of the last binding or deletion first.
    metadata = {"name": name, "labels": {"app": app}}
    if app in owners and number % 3:
        metadata["labels"]["owned"] = "yes"
        metadata["ownerReferences"] = [owners[app]]
    call("POST", PODS, {"metadata": metadata, "spec": {**spec, "schedulerName": scheduler}})
    for _ in range(3000):
        pod = json.loads(call("GET", f"{PODS}/{name}"))
        if pod["status"].get("conditions"):
            node = pod["spec"].get("nodeName")
            if scheduler == "real" or not node:
                call("DELETE", f"{PODS}/{name}?gracePeriodSeconds=0")
            return node
        time.sleep(0.02)
    sys.exit(f"{scheduler} has not decided for {name}")


def scores(log):
    """By pod number, node and plugin."""
    found = collections.defaultdict(dict)
    for number, plugin, node, score in re.findall(r'pod="default/\w+-(\d+)" plugin="(\w+)" node="(\S+)" score=(\d+)', log):
        found[int(number)].setdefault(node, collections.Counter())[plugin] = int(score)
    return found


connection = connect()
owners = make_owners()
process = prepare()
try:
    pods = [(draw.choice("abcdef"), random_spec()) for _ in range(COUNT)]
    nodes = [[offer(side, number, *pod) for side in ("real", "ours")] for number, pod in enumerate(pods)]
finally:
    process.kill()
logs = scores((WORK / "real.log").read_text(errors="replace")), scores(call("GET", PODS + "/ours/log"))
different = 0
for number, chosen in enumerate(nodes):
    # With one feasible node, or with none, nothing is scored.
    real, ours = (log[number] or {node: collections.Counter()} for log, node in zip(logs, chosen))
    if real != ours:
        different += 1
        print(f"pod {number}: {json.dumps(pods[number])}\n  real {real}\n  ours {ours}")
print(f"{COUNT} pods, {sum(map(bool, logs[0].values()))} of them scored, {different} with differences")
sys.exit(different > 0)
