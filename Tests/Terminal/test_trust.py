"""`--cluster` beside the real kubectl: the same kubeconfig must let both reach a server of ours, or neither."""

import base64
import contextlib
import http.server
import json
import ssl
import subprocess
import threading

from prompt import KUBARIUM, InFolder

KEYS = {
    "p256": ["ec", "-pkeyopt", "ec_paramgen_curve:P-256"],
    "p521": ["ec", "-pkeyopt", "ec_paramgen_curve:P-521"],
    "ed25519": ["ed25519"],
    "rsa": ["rsa:2048"],
}
AUTHORITY = "basicConstraints=critical,CA:true"
ADDRESS = "subjectAltName=IP:127.0.0.1"
PLUGIN = """#!/bin/sh
echo "$KUBERNETES_EXEC_INFO" > "$(dirname "$0")/info"
echo '{"apiVersion": "client.authentication.k8s.io/v1beta1", "kind": "ExecCredential", "status": {"token": "t"}}'
"""
EXEC = {"apiVersion": "client.authentication.k8s.io/v1beta1", "command": "./plugin", "interactiveMode": "Never"}


class Server(http.server.ThreadingHTTPServer):
    """Answers `probe`, after `busy` answers with 429, and refuses all else."""

    busy = 0

    def handle_error(self, *_):
        """A client that refuses the certificate hangs up."""


class Handler(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        is_probe = self.path.startswith(self.server.probe)
        self.server.busy -= is_probe
        code = 403 if not is_probe else 429 if self.server.busy >= 0 else 200
        if code == 200:
            self.server.seen.append(self.headers.get("Authorization"))
        self.rfile.read(int(self.headers.get("Content-Length", 0)))
        self.send_response(code)
        for name, value in [("Retry-After", "1"), ("Content-Length", "2"), ("Content-Type", "application/json")]:
            self.send_header(name, value)
        self.end_headers()
        self.wfile.write(b"{}")

    def do_POST(self):
        self.do_GET()

    def log_message(self, *_):
        pass


class TrustTests(InFolder):
    def setUp(self):
        super().setUp()
        self.certificate("ca", None, AUTHORITY)
        (self.folder / "plugin").write_text(PLUGIN)
        (self.folder / "plugin").chmod(0o755)

    def certificate(self, name, issuer, *extensions, key="p256", days=1, subject=None):
        def openssl(*words):
            subprocess.run(["openssl", *map(str, words)], cwd=self.folder, capture_output=True, check=True)

        (self.folder / "extensions").write_text("\n".join(["subjectKeyIdentifier=hash", *extensions]))
        openssl(
            "req",
            "-newkey",
            *KEYS[key],
            "-nodes",
            "-keyout",
            f"{name}.key",
            "-subj",
            f"/CN={subject or name}",
            "-out",
            "csr",
        )
        signer = ["-CA", f"{issuer}.crt", "-CAkey", f"{issuer}.key"] if issuer else ["-signkey", f"{name}.key"]
        openssl(
            "x509",
            "-req",
            "-in",
            "csr",
            *signer,
            "-set_serial",
            1,
            "-days",
            days,
            "-extfile",
            "extensions",
            "-out",
            f"{name}.crt",
        )

    @contextlib.contextmanager
    def server(self, *chain):
        with Server(("127.0.0.1", 0), Handler) as server:
            if chain:
                (self.folder / "chain").write_text("".join((self.folder / f"{name}.crt").read_text() for name in chain))
                context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
                context.load_cert_chain(self.folder / "chain", self.folder / f"{chain[0]}.key")
                server.socket = context.wrap_socket(server.socket, server_side=True)
            threading.Thread(target=server.serve_forever, args=(0.05,), daemon=True).start()
            yield server
            server.shutdown()

    def compare(self, chain, expected, url="https://127.0.0.1", user=None, busy=0, **cluster):
        """`expected` is the Authorization of each request that gets through. Returns what Kubarium has said."""
        info, infos = self.folder / "info", []
        with self.server(*chain) as server:
            cluster = {"server": f"{url}:{server.server_port}", "certificate-authority": "ca.crt"} | {
                name.replace("_", "-"): value for name, value in cluster.items()
            }
            config = {
                "apiVersion": "v1",
                "kind": "Config",
                "current-context": "c",
                "contexts": [{"name": "c", "context": {"cluster": "c", "user": "u"}}],
                "clusters": [{"name": "c", "cluster": cluster}],
                "users": [{"name": "u", "user": user or {"token": "t"}}],
            }
            (self.folder / "config").write_text(json.dumps(config))
            # Some builds of kubectl ask for /version by themselves.
            for probe, words in [
                ("/probe", ["kubectl", "get", "--raw", "/probe"]),
                ("/version", [KUBARIUM, "run", "21", "--cluster", "config", "--yes"]),
            ]:
                server.probe, server.seen, server.busy = probe, [], busy
                info.unlink(missing_ok=True)
                shown = self.run_program(*words, code=None)
                self.assertEqual(server.seen, expected, shown)
                infos.append(json.loads(info.read_text())["spec"].get("cluster") if info.exists() else "not run")
        self.assertEqual(*infos)
        return shown

    def test_no_credentials_go_over_plain_http(self):
        for user in [{"token": "t"}, {"exec": EXEC}]:
            self.compare([], [None], url="http://127.0.0.1", user=user)
        self.compare([], [None], url="127.0.0.1")

    def test_only_the_name_counts_and_only_against_the_alternative_names(self):
        self.certificate("s", "ca", f"{ADDRESS},IP:192.0.2.1,DNS:*.example.com")
        self.certificate("common", "ca", subject="localhost")
        self.compare(["s"], ["Bearer t"])
        for name in ["192.0.2.1", "API.example.com", ""]:
            self.compare(["s"], ["Bearer t"], tls_server_name=name)
        for name in ["wrong.example", "a.b.example.com", "example.com", "192.0.2.2"]:
            self.assertIn(f"not {name}", self.compare(["s"], [], tls_server_name=name))
        self.compare(["s"], [], url="https://localhost")
        self.compare(["common"], [], url="https://localhost")

    def test_any_certificate_of_the_authority_is_an_anchor_and_no_other(self):
        self.certificate("middle", "ca", AUTHORITY)
        self.certificate("s", "middle", ADDRESS)
        self.certificate("own", None, ADDRESS)
        self.certificate("below", "s", ADDRESS)
        self.compare(["s", "middle"], ["Bearer t"])
        for served, anchor in [("s", "middle"), ("s", "s"), ("own", "own")]:
            self.compare([served], ["Bearer t"], certificate_authority=f"{anchor}.crt")
        for chain in [["s"], ["own"]]:
            self.assertIn("unknown authority", self.compare(chain, []))
        self.compare(["below", "s", "middle"], [])
        self.compare(["s", "middle"], [], certificate_authority="")
        self.compare(["own"], ["Bearer t"], certificate_authority="", insecure_skip_tls_verify=True)
        self.compare(["own"], [], insecure_skip_tls_verify=True)

    def test_each_kind_of_key_works_and_an_expired_or_a_client_s_certificate_is_named(self):
        for key in KEYS:
            self.certificate("other", None, AUTHORITY, key=key)
            self.certificate("s", "other", ADDRESS, "extendedKeyUsage=serverAuth", key=key)
            self.compare(["s"], ["Bearer t"], certificate_authority="other.crt")
        self.certificate("s", "ca", ADDRESS, days=-1)
        self.assertIn("certificate has expired or is not yet valid", self.compare(["s"], []))
        self.certificate("s", "ca", ADDRESS, "extendedKeyUsage=clientAuth")
        self.assertIn("incompatible key usage", self.compare(["s"], []))

    def test_empty_fields_count_as_absent_and_429_is_tried_again(self):
        self.certificate("s", "ca", ADDRESS)
        self.compare(
            ["s"], ["Bearer t"], user={"token": "t", "tokenFile": "", "username": "", "as-groups": []}, proxy_url=""
        )
        self.compare(["s"], ["Bearer t"], busy=2)

    def test_a_plugin_is_told_the_same_about_the_cluster(self):
        self.certificate("s", "ca", ADDRESS)
        user = {"exec": EXEC | {"provideClusterInfo": True}}
        extensions = [{"name": name, "extension": {"of": name}} for name in ["x", "client.authentication.k8s.io/exec"]]
        self.compare(["s"], ["Bearer t"], user=user, extensions=extensions)
        data = base64.b64encode((self.folder / "ca.crt").read_bytes()).decode()
        self.compare(["s"], ["Bearer t"], user=user, certificate_authority="", certificate_authority_data=data)
