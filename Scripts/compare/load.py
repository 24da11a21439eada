"""The load generator of `make bench-real`: JSON over HTTPS, on connections that stay open.

Usage: load.py KUBECONFIG PIDS KUBECONFIG PIDS

It divides answers by the processor time of PIDS. The servers take turns in each row, so that a change
in the machine's speed affects both.

Requests come in two ways, because a server that sleeps between requests needs more time for each:
from 8 threads with Python's own client, which is slower than Kubarium, and from 32 connections with
prepared bytes, which keep both servers busy.
"""
import base64
import ctypes
import http.client
import json
import re
import selectors
import ssl
import sys
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import yaml

MAPS = "/api/v1/namespaces/default/configmaps"
PODS = "/api/v1/namespaces/default/pods"
TURNS = 10
LENGTH = re.compile(rb"content-length: (\d+)", re.IGNORECASE)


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
        self.connections = []

    def reconnect(self):
        """Opens new connections, because a server may have closed idle ones."""
        for connection in self.connections:
            connection.close()
        self.connections = [self.connect() for _ in range(32)]
        self.send(range(32), "GET", lambda _: "/version", connections=32)

    def seconds(self) -> float:
        """User and system time of the server's processes."""
        return sum(map(time.clock_gettime, self.clocks))

    def connect(self) -> http.client.HTTPSConnection:
        connection = http.client.HTTPSConnection(self.address, context=self.tls, timeout=120)
        connection.connect()
        return connection

    def send(self, numbers: range, method: str, path, body=None, connections: int = 8) -> int:
        """`path` and `body` are functions of the request's number."""

        def client(first: int):
            connection = self.connections[first]
            for number in numbers[first::connections]:
                data = body and json.dumps(body(number)).encode()
                connection.request(method, path(number), data, {"Content-Type": kind(method)})
                answer = connection.getresponse()
                text = answer.read()
                assert answer.status < 300, text

        with ThreadPoolExecutor(connections) as pool:
            list(pool.map(client, range(connections)))
        return len(numbers)

    def flood(self, numbers: range, method: str, path, body=None) -> int:
        """As `send`, on all connections. Each sends its next request when it has its answer."""
        def encoded(number: int) -> bytes:
            data = json.dumps(body(number)) if body else ""
            return (f"{method} {path(number)} HTTP/1.1\r\nHost: {self.address}\r\n"
                    f"Content-Type: {kind(method)}\r\nContent-Length: {len(data)}\r\n\r\n{data}").encode()

        requests = [encoded(number) for number in reversed(numbers)]
        with selectors.DefaultSelector() as waiting:
            for connection in self.connections:
                connection.sock.sendall(requests.pop())
                waiting.register(connection.sock, selectors.EVENT_READ, bytearray())
            while waiting.get_map():
                ready = waiting.select(timeout=120)
                assert ready, "no answer"
                for (socket, _, _, answer), _ in ready:
                    received = socket.recv(65536)
                    assert received, "the server closed a connection"
                    answer += received
                    if not is_whole(answer):
                        continue
                    assert answer.startswith(b"HTTP/1.1 20"), answer
                    answer.clear()
                    if requests:
                        socket.sendall(requests.pop())
                    else:
                        waiting.unregister(socket)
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


def kind(method: str) -> str:
    return "application/" + ("merge-patch+json" if method == "PATCH" else "json")


def is_whole(answer: bytearray) -> bool:
    end = answer.find(b"\r\n\r\n") + 4
    length = LENGTH.search(answer, 0, end)
    return len(answer) == end + int(length[1]) if length else answer.endswith(b"\r\n0\r\n\r\n")


def config_map(number: int, label: str = "plain") -> dict:
    metadata = {"name": f"{label}-{number}", "labels": {label: "yes"}}
    return {"metadata": metadata, "data": {"colour": "blue"}}


def pod(number: int) -> dict:
    spec = {"schedulerName": "nobody", "containers": [{"name": "main", "image": "busybox"}]}
    return {"metadata": {"name": f"p-{number}"}, "spec": spec}


def request_rows(send, title: str, first: int) -> dict:
    """The rows of one way to `send`; its objects are numbered from `first` on."""
    def row(count: int, *request):
        size = count // TURNS
        return TURNS, lambda s, t: send(s, range(first + size * t, first + size * (t + 1)), *request)

    return {
        f"POST of a ConfigMap, {title}": row(3000, "POST", lambda _: MAPS, config_map),
        f"PATCH of a ConfigMap, {title}": row(
            3000, "PATCH", lambda n: f"{MAPS}/plain-{n}", lambda n: {"data": {"n": str(n)}}),
        f"POST of a pod, {title}": row(5000, "POST", lambda _: PODS, pod),
        f"GET of a pod, {title}": row(5000, "GET", lambda n: f"{PODS}/p-{n}"),
    }


# Each row has its number of turns, and a function of the server and the turn.
ROWS = {
    "100 watchers times 1,000 events": (3, lambda s, t: s.watch(100, 1000, t)),
    **request_rows(Server.send, "8 threads", 0),
    "LIST of 5,000 pods": (TURNS, lambda s, _: s.send(range(1), "GET", lambda _: PODS)),
    **request_rows(Server.flood, "32 connections", 5000),
}

if __name__ == "__main__":
    servers = [Server(*sys.argv[1:3]), Server(*sys.argv[3:5])]
    print("| answers for a second of processor time | Kubarium | kube-apiserver and etcd | ratio |")
    print("| --- | --- | --- | --- |")
    for name, (turns, load) in ROWS.items():
        for server in servers:
            server.reconnect()
        answers, seconds = [0, 0], [0.0, 0.0]
        for turn in range(turns):
            for index, server in enumerate(servers):
                before = server.seconds()
                answers[index] += load(server, turn)
                seconds[index] += server.seconds() - before
        rates = [count / spent for count, spent in zip(answers, seconds)]
        print(f"| {name} | {rates[0]:,.1f} | {rates[1]:,.1f} | {rates[0] / rates[1]:.1f} |", flush=True)
