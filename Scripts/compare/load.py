"""The load generator of `make bench-real`: JSON over HTTPS, on connections that stay open.

Usage: load.py KUBECONFIG PIDS KUBECONFIG PIDS

It divides answers by the processor time of PIDS, so its own speed hardly matters. The servers take
turns in each row, so that a change in the machine's speed affects both.
"""
import base64
import ctypes
import http.client
import json
import ssl
import sys
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import yaml

MAPS = "/api/v1/namespaces/default/configmaps"
PODS = "/api/v1/namespaces/default/pods"
TURNS = 10


def processor_clock(pid: int) -> int:
    clock = ctypes.c_int()
    assert ctypes.CDLL(None).clock_getcpuclockid(pid, ctypes.byref(clock)) == 0
    return clock.value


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
        self.clocks = [processor_clock(int(pid)) for pid in pids.split()]
        self.connections = [self.connect() for _ in range(8)]

    def seconds(self) -> float:
        """User and system time of the server's processes."""
        return sum(map(time.clock_gettime, self.clocks))

    def connect(self) -> http.client.HTTPSConnection:
        return http.client.HTTPSConnection(self.address, context=self.tls, timeout=120)

    def send(self, numbers: range, method: str, path, body=None, connections: int = 8) -> int:
        """`path` and `body` are functions of the request's number."""
        kind = "application/" + ("merge-patch+json" if method == "PATCH" else "json")

        def client(first: int):
            connection = self.connections[first]
            for number in numbers[first::connections]:
                data = body and json.dumps(body(number)).encode()
                connection.request(method, path(number), data, {"Content-Type": kind})
                answer = connection.getresponse()
                text = answer.read()
                assert answer.status < 300, text

        with ThreadPoolExecutor(connections) as pool:
            list(pool.map(client, range(connections)))
        return len(numbers)

    def watch(self, watchers: int, events: int, turn: int) -> int:
        def read(answer):
            for _ in range(events):
                assert b'"ADDED"' in answer.readline()
            answer.close()

        label = f"watched{turn}"
        connections = [self.connect() for _ in range(watchers)]
        for connection in connections:
            connection.request("GET", f"{MAPS}?watch=1&resourceVersion=0&labelSelector={label}")
        with ThreadPoolExecutor(watchers) as pool:
            reading = pool.map(read, [connection.getresponse() for connection in connections])
            self.send(range(events), "POST", lambda _: MAPS, lambda n: config_map(n, label), 1)
            list(reading)
        for connection in connections:
            connection.close()
        return watchers * events


def config_map(number: int, label: str = "plain") -> dict:
    metadata = {"name": f"{label}-{number}", "labels": {label: "yes"}}
    return {"metadata": metadata, "data": {"colour": "blue"}}


def pod(number: int) -> dict:
    spec = {"schedulerName": "nobody", "containers": [{"name": "main", "image": "busybox"}]}
    return {"metadata": {"name": f"p-{number}"}, "spec": spec}


def part(count: int, turn: int) -> range:
    return range(count * turn // TURNS, count * (turn + 1) // TURNS)


# Each row has its number of turns, and a function of the server and the turn.
ROWS = {
    "100 watchers times 1,000 events": (3, lambda s, t: s.watch(100, 1000, t)),
    "POST of a ConfigMap": (
        TURNS, lambda s, t: s.send(part(3000, t), "POST", lambda _: MAPS, config_map)),
    "PATCH of a ConfigMap": (TURNS, lambda s, t: s.send(
        part(3000, t), "PATCH", lambda n: f"{MAPS}/plain-{n}", lambda n: {"data": {"n": str(n)}})),
    "POST of a pod": (TURNS, lambda s, t: s.send(part(5000, t), "POST", lambda _: PODS, pod)),
    "GET of a pod": (TURNS, lambda s, t: s.send(part(5000, t), "GET", lambda n: f"{PODS}/p-{n}")),
    "LIST of 5,000 pods": (TURNS, lambda s, _: s.send(range(1), "GET", lambda _: PODS)),
}

servers = [Server(*sys.argv[1:3]), Server(*sys.argv[3:5])]
print("| answers for a second of processor time | Kubarium | kube-apiserver and etcd | ratio |")
print("| --- | --- | --- | --- |")
for name, (turns, load) in ROWS.items():
    answers, seconds = [0, 0], [0.0, 0.0]
    for turn in range(turns):
        for index, server in enumerate(servers):
            before = server.seconds()
            answers[index] += load(server, turn)
            seconds[index] += server.seconds() - before
    rates = [count / spent for count, spent in zip(answers, seconds)]
    print(f"| {name} | {rates[0]:,.1f} | {rates[1]:,.1f} | {rates[0] / rates[1]:.1f} |", flush=True)
