"""The load generator of `make bench-real`: JSON over HTTPS, on connections that stay open.

Usage: load.py KUBECONFIG PIDS KUBECONFIG PIDS

It divides answers by the processor time of PIDS, so its own speed hardly matters.
"""
import base64
import http.client
import json
import os
import ssl
import sys
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import yaml

MAPS = "/api/v1/namespaces/default/configmaps"
PODS = "/api/v1/namespaces/default/pods"


class Server:
    def __init__(self, kubeconfig: str, pids: str):
        config = yaml.safe_load(Path(kubeconfig).read_text())
        entries = config["clusters"][0]["cluster"] | config["users"][0]["user"]

        def file(name: str) -> Path:
            if name in entries:
                return Path(kubeconfig).parent / entries[name]
            path = Path(f"{kubeconfig}.{name}")
            path.write_bytes(base64.b64decode(entries[name + "-data"]))
            return path

        self.tls = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
        self.tls.load_verify_locations(file("certificate-authority"))
        self.tls.load_cert_chain(file("client-certificate"), file("client-key"))
        self.address = entries["server"].removeprefix("https://")
        self.pids = pids.split()

    def seconds(self) -> float:
        """User and system time of the server's processes."""
        fields = [Path(f"/proc/{pid}/stat").read_text().split(")")[-1].split() for pid in self.pids]
        return sum(int(f[11]) + int(f[12]) for f in fields) / os.sysconf("SC_CLK_TCK")

    def connect(self) -> http.client.HTTPSConnection:
        return http.client.HTTPSConnection(self.address, context=self.tls, timeout=120)

    def send(self, count: int, method: str, path, body=None, connections: int = 8) -> int:
        """`path` and `body` are functions of the request's number."""
        kind = "application/" + ("merge-patch+json" if method == "PATCH" else "json")

        def client(first: int):
            connection = self.connect()
            for number in range(first, count, connections):
                data = body and json.dumps(body(number)).encode()
                connection.request(method, path(number), data, {"Content-Type": kind})
                answer = connection.getresponse()
                text = answer.read()
                assert answer.status < 300, text

        with ThreadPoolExecutor(connections) as pool:
            list(pool.map(client, range(connections)))
        return count

    def watch(self, watchers: int, events: int) -> int:
        def read(answer):
            for _ in range(events):
                assert b'"ADDED"' in answer.readline()
            answer.close()

        connections = [self.connect() for _ in range(watchers)]
        for connection in connections:
            connection.request("GET", MAPS + "?watch=1&resourceVersion=0&labelSelector=watched")
        with ThreadPoolExecutor(watchers) as pool:
            reading = pool.map(read, [connection.getresponse() for connection in connections])
            self.send(events, "POST", lambda _: MAPS, lambda n: config_map(n, "watched"), 1)
            list(reading)
        return watchers * events


def config_map(number: int, label: str = "plain") -> dict:
    metadata = {"name": f"{label}-{number}", "labels": {label: "yes"}}
    return {"metadata": metadata, "data": {"colour": "blue"}}


def pod(number: int) -> dict:
    spec = {"schedulerName": "nobody", "containers": [{"name": "main", "image": "busybox"}]}
    return {"metadata": {"name": f"p-{number}"}, "spec": spec}


ROWS = {
    "100 watchers times 1,000 events": lambda s: s.watch(100, 1000),
    "POST of a ConfigMap": lambda s: s.send(3000, "POST", lambda _: MAPS, config_map),
    "PATCH of a ConfigMap": lambda s: s.send(
        3000, "PATCH", lambda n: f"{MAPS}/plain-{n}", lambda n: {"data": {"n": str(n)}}),
    "POST of a pod": lambda s: s.send(5000, "POST", lambda _: PODS, pod),
    "GET of a pod": lambda s: s.send(5000, "GET", lambda n: f"{PODS}/p-{n}"),
    "LIST of 5,000 pods": lambda s: s.send(10, "GET", lambda _: PODS, connections=1),
}

servers = [Server(*sys.argv[1:3]), Server(*sys.argv[3:5])]
print("| answers for a second of processor time | Kubarium | kube-apiserver and etcd | ratio |")
print("| --- | --- | --- | --- |")
for name, load in ROWS.items():
    rates = []
    for server in servers:
        before = server.seconds()
        rates.append(load(server) / (server.seconds() - before))
    print(f"| {name} | {rates[0]:,.1f} | {rates[1]:,.1f} | {rates[0] / rates[1]:.1f} |", flush=True)
