"""Gives each fault of a recording to the real program, and writes down what that does.

Usage: faults.py RECORDING PROGRAMS [TEXT]    only the faults whose line has TEXT

The programs listen on loopback, on kubeadm's ports, and find kubeadm's files in a temporary folder.
"""

import base64
import http.client
import json
import re
import shutil
import socket
import ssl
import subprocess
import sys
import tempfile
import time
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from dataclasses import dataclass, field
from pathlib import Path

PKI = "/etc/kubernetes/pki"
PORTS = (2379, 2380, 2381, 2399, 6443, 7443, 10257, 10259)


def component(name: str) -> str:
    """The flags that the scheduler and the controller manager share."""
    conf = f"/etc/kubernetes/{name}.conf"
    return f"""--authentication-kubeconfig={conf} --authorization-kubeconfig={conf}
        --bind-address=127.0.0.1 --kubeconfig={conf} --leader-elect=true"""


# kubeadm's command lines, with loopback as the machine's address. etcd 3.6 has only the logger zap.
COMMANDS = {
    "etcd": f"""--logger=zap --name=master --data-dir=/var/lib/etcd --client-cert-auth=true
        --advertise-client-urls=https://127.0.0.1:2379 --listen-client-urls=https://127.0.0.1:2379
        --initial-advertise-peer-urls=https://127.0.0.1:2380 --listen-peer-urls=https://127.0.0.1:2380
        --initial-cluster=master=https://127.0.0.1:2380 --listen-metrics-urls=http://127.0.0.1:2381
        --cert-file={PKI}/etcd/server.crt --key-file={PKI}/etcd/server.key
        --peer-cert-file={PKI}/etcd/peer.crt --peer-key-file={PKI}/etcd/peer.key
        --peer-client-cert-auth=true --peer-trusted-ca-file={PKI}/etcd/ca.crt
        --trusted-ca-file={PKI}/etcd/ca.crt --snapshot-count=10000""",
    "kube-apiserver": f"""--advertise-address=127.0.0.1 --bind-address=127.0.0.1 --secure-port=6443
        --allow-privileged=true --authorization-mode=Node,RBAC --client-ca-file={PKI}/ca.crt
        --enable-admission-plugins=NodeRestriction --enable-bootstrap-token-auth=true
        --etcd-cafile={PKI}/etcd/ca.crt --etcd-certfile={PKI}/apiserver-etcd-client.crt
        --etcd-keyfile={PKI}/apiserver-etcd-client.key --etcd-servers=https://127.0.0.1:2379
        --kubelet-client-certificate={PKI}/apiserver-kubelet-client.crt
        --kubelet-client-key={PKI}/apiserver-kubelet-client.key
        --proxy-client-cert-file={PKI}/front-proxy-client.crt
        --proxy-client-key-file={PKI}/front-proxy-client.key
        --requestheader-allowed-names=front-proxy-client
        --requestheader-client-ca-file={PKI}/front-proxy-ca.crt
        --requestheader-extra-headers-prefix=X-Remote-Extra-
        --requestheader-group-headers=X-Remote-Group --requestheader-username-headers=X-Remote-User
        --service-account-issuer=https://kubernetes.default.svc.cluster.local
        --service-account-key-file={PKI}/sa.pub --service-account-signing-key-file={PKI}/sa.key
        --service-cluster-ip-range=10.0.0.0/24 --endpoint-reconciler-type=none
        --tls-cert-file={PKI}/apiserver.crt --tls-private-key-file={PKI}/apiserver.key""",
    "kube-controller-manager": f"""{component("controller-manager")} --allocate-node-cidrs=true
        --client-ca-file={PKI}/ca.crt --cluster-cidr=10.1.0.0/16
        --cluster-signing-cert-file={PKI}/ca.crt --cluster-signing-key-file={PKI}/ca.key
        --controllers=*,bootstrapsigner,tokencleaner --root-ca-file={PKI}/ca.crt
        --requestheader-client-ca-file={PKI}/front-proxy-ca.crt
        --service-account-private-key-file={PKI}/sa.key --use-service-account-credentials=true
        --flex-volume-plugin-dir=/var/lib/volumes""",
    "kube-scheduler": component("scheduler"),
    "kubelet": "--root-dir=/var/lib/kubelet",
}
# How long a program is watched before it counts as running, in seconds.
PATIENCE = {"etcd": 4, "kube-apiserver": 60, "kube-controller-manager": 30}
DECIDING = re.compile(
    r'^Error: |^flag provided|^invalid |^F\d{4} |"command failed"|"level":"(fatal|warn)".*"error"'
    r"|Error starting|Error building"
)


@dataclass
class Fault:
    """One `$` line of the recording, with the lines below it."""

    line: str
    asks: list[str] = field(default_factory=list)
    results: list[str] = field(default_factory=list)

    @property
    def program(self) -> str:
        return self.line.split()[1]

    def ask(self, mark: str) -> str | None:
        return next((line[2:] for line in self.asks if line.startswith(mark)), None)

    def arguments(self) -> list[str]:
        words = COMMANDS[self.program].split()
        for edit in self.line.split()[2:]:
            name = edit.lstrip("!").split("=")[0]
            words = [word for word in words if word.split("=")[0] != name]
            if not edit.startswith("!"):
                words.append(edit)
        return words


class Machine:
    """A folder that stands for the root of a master."""

    def __init__(self, root: Path, programs: Path) -> None:
        self.root, self.programs = root, programs
        self.pki = root / PKI[1:]
        (self.pki / "etcd").mkdir(parents=True)
        for name in ("ca", "etcd/ca", "front-proxy-ca"):
            self.certificate(name, f"/CN={name.replace('/', '-')}", None)
        for name, subject, issuer in (
            ("apiserver", "/CN=kube-apiserver", "ca"),
            ("apiserver-kubelet-client", "/CN=kube-apiserver-kubelet-client", "ca"),
            ("apiserver-etcd-client", "/CN=kube-apiserver-etcd-client", "etcd/ca"),
            ("etcd/server", "/CN=master", "etcd/ca"),
            ("etcd/peer", "/CN=master", "etcd/ca"),
            ("front-proxy-client", "/CN=front-proxy-client", "front-proxy-ca"),
            ("admin", "/O=system:masters/CN=admin", "ca"),
            ("controller-manager", "/CN=system:kube-controller-manager", "ca"),
            ("scheduler", "/CN=system:kube-scheduler", "ca"),
        ):
            self.certificate(name, subject, issuer)
        self.openssl("genrsa -out sa.key 2048")
        self.openssl("rsa -in sa.key -pubout -out sa.pub")
        for name in ("controller-manager", "scheduler"):
            self.kubeconfig(name)

    def openssl(self, words: str) -> None:
        subprocess.run(["openssl", *words.split()], cwd=self.pki, check=True, capture_output=True)

    def certificate(self, name: str, subject: str, issuer: str | None) -> None:
        words = f"req -x509 -newkey rsa:2048 -nodes -keyout {name}.key -out {name}.crt"
        if issuer:
            words += f" -CA {issuer}.crt -CAkey {issuer}.key -addext basicConstraints=CA:FALSE"
            words += " -addext subjectAltName=IP:127.0.0.1"
        self.openssl(f"{words} -subj {subject}")

    def kubeconfig(self, name: str) -> None:
        def data(file: str) -> str:
            return base64.b64encode((self.pki / file).read_bytes()).decode()

        cluster = {"server": "https://127.0.0.1:6443", "certificate-authority-data": data("ca.crt")}
        user = {"client-certificate-data": data(f"{name}.crt")}
        user["client-key-data"] = data(f"{name}.key")
        config = {
            "apiVersion": "v1",
            "kind": "Config",
            "clusters": [{"name": "c", "cluster": cluster}],
            "users": [{"name": "u", "user": user}],
            "contexts": [{"name": "x", "context": {"cluster": "c", "user": "u"}}],
            "current-context": "x",
        }
        (self.pki.parent / f"{name}.conf").write_text(json.dumps(config))

    @contextmanager
    def running(self, fault: Fault) -> Iterator[subprocess.Popen[bytes]]:
        """The program of `fault`, whose output goes to `log`."""
        words = [re.sub(r"=/(etc|var)/", rf"={self.root}/\1/", word) for word in fault.arguments()]
        path = shutil.which(fault.program, path=self.programs) or fault.program
        with (self.root / f"{fault.program}.log").open("wb") as log:
            process = subprocess.Popen([path, *words], cwd=self.root, stdout=log, stderr=log)
        try:
            yield process
        finally:
            process.kill()
            process.wait()

    def log(self, program: str) -> list[str]:
        text = (self.root / f"{program}.log").read_text(errors="replace")
        return text.replace(str(self.root), "").splitlines()

    def answer(self, user: str, path: str, port: int = 6443) -> str:
        """The status with which the API server answers."""
        context = ssl.create_default_context(cafile=self.pki / "ca.crt")
        if user == "admin":
            context.load_cert_chain(self.pki / "admin.crt", self.pki / "admin.key")
        connection = http.client.HTTPSConnection("127.0.0.1", port, context=context, timeout=5)
        try:
            connection.request("GET", path)
            return str(connection.getresponse().status)
        except OSError:
            return "refused"
        finally:
            connection.close()

    def is_serving(self) -> bool:
        return any(self.answer("admin", "/readyz", port) in ("200", "401") for port in (6443, 7443))


def essence(line: str) -> str:
    """A line of a log without its time, its place in the source, and numbers of connections."""
    if line.startswith("{"):
        entry = json.loads(line)
        return str(entry.get("error", entry["msg"]))
    line = re.sub(r"^[IWEF]\d{4} [\d:.]+ +\d+ \S+\] ", "", line)
    return re.sub(r"^\[core\].*Err: |^\S+ \S+ E \| etcdmain: ", "", line).strip()


def record(fault: Fault, machine: Machine) -> list[str]:
    """Runs one fault, and returns the lines of its result."""
    with machine.running(fault) as process:
        end = time.monotonic() + PATIENCE.get(fault.program, 10)
        while process.poll() is None and time.monotonic() < end:
            if fault.program == "kube-apiserver" and machine.is_serving():
                break
            time.sleep(0.2)
        code = process.poll()
        results = ["running" if code is None else f"exit {code}"]
        if question := fault.ask("?"):
            user, path = question.split()
            results.append("answer " + machine.answer(user, path))
    log = machine.log(fault.program)
    if text := fault.ask("~"):
        results += ["log " + essence(line) for line in log if text in line][:1]
    if code is not None:
        deciding = [line for line in log if DECIDING.search(line)] or log[-1:]
        results.append("log " + essence(deciding[-1]))
    return ["= " + result for result in results]


def record_all(faults: list[Fault], machine: Machine) -> None:
    """Each program meets its faults while the healthy ones before it run."""
    with ExitStack() as healthy:
        for program in COMMANDS:
            for fault in faults:
                if fault.program != program:
                    continue
                fault.results = record(fault, machine)
                print(fault.line, *fault.results, sep="\n", flush=True)
            if program in ("etcd", "kube-apiserver"):
                healthy.enter_context(machine.running(Fault("$ " + program)))
            for _ in range(300 if program == "kube-apiserver" else 0):
                if machine.is_serving():
                    break
                time.sleep(0.2)


def main() -> None:
    recording, programs, wanted = Path(sys.argv[1]), Path(sys.argv[2]), "".join(sys.argv[3:])
    for port in PORTS:
        with socket.socket() as probe:
            probe.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
            try:
                probe.bind(("127.0.0.1", port))
            except OSError:
                sys.exit(f"faults: port {port} is in use; stop what listens there")
    parts: list[str | Fault] = []
    for line in recording.read_text().splitlines():
        if line.startswith("$"):
            parts.append(Fault(line))
        elif line and line[0] != "#" and isinstance(last := parts[-1], Fault):
            (last.results if line[0] == "=" else last.asks).append(line)
        else:
            parts.append(line)
    faults = [part for part in parts if isinstance(part, Fault) and wanted in part.line]
    with tempfile.TemporaryDirectory() as root:
        record_all(faults, Machine(Path(root), programs))
    blocks = [[p.line, *p.asks, *p.results] if isinstance(p, Fault) else [p] for p in parts]
    recording.write_text("".join(line + "\n" for block in blocks for line in block))


if __name__ == "__main__":
    main()
