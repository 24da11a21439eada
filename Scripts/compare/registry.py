#!/usr/bin/env python3
"""Stands in for Docker Hub on loopback, with images made of Debian's BusyBox and nginx.

Usage: Scripts/compare/registry.py PORT NGINX    (the path of the program)
"""

import io
import json
import re
import subprocess
import sys
import tarfile
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

import images

OCI = "application/vnd.oci.image"
NGINX_CONF = b"""user nginx;
error_log stderr notice;
pid /run/nginx.pid;
events {}
http {
    types { text/html html; }
    access_log /dev/stdout;
    server {
        listen 80;
        root /usr/share/nginx/html;
    }
}
"""
NGINX_PAGE = b"""<!DOCTYPE html>
<html>
<head>
<title>Welcome to nginx!</title>
</head>
<body>
<h1>Welcome to nginx!</h1>
</body>
</html>
"""
HTTPD_PAGE = b"<html><body><h1>It works!</h1></body></html>\n"
# As process 1, BusyBox's httpd would not hear the stop signal.
HTTPD = ["sh", "-c", "trap 'exit 0' TERM; httpd -f -h /usr/local/apache2/htdocs & wait $!"]

# What is served below /v2/, by repository and then by the rest of the path.
repositories: dict[str, dict[str, bytes]] = {}


def layer(files: dict[str, bytes], programs: dict[str, str], directories: list[str]) -> bytes:
    """A tar archive of files, of programs from this machine, and of empty directories."""
    result = io.BytesIO()
    with tarfile.open(fileobj=result, mode="w") as archive:
        for name in directories:
            images.add(archive, name, type=tarfile.DIRTYPE)
        for name, content in files.items():
            images.add(archive, name, content, mode=0o644)
        for name, source in programs.items():
            images.add(archive, name, Path(source).read_bytes())
    return result.getvalue()


def nginx_layer(program: str) -> bytes:
    """nginx with its libraries, its user and one page."""
    libraries = re.findall(r"(/\S+) \(0x", subprocess.check_output(["ldd", program], text=True))
    files = {
        "etc/passwd": b"root:x:0:0:root:/root:/bin/sh\nnginx:x:101:101:nginx:/nonexistent:/bin/false\n",
        "etc/group": b"root:x:0:\nnginx:x:101:\n",
        "etc/nginx/nginx.conf": NGINX_CONF,
        "usr/share/nginx/html/index.html": NGINX_PAGE,
    }
    programs = {"usr/sbin/nginx": program} | {path[1:]: path for path in libraries}
    return layer(files, programs, ["run", "var/lib/nginx"])


def publish(name: str, tags: list[str], command: list[str], layers: list[bytes], stop: str = "SIGTERM") -> None:
    """Adds a repository. A label makes each tag an image of its own, so that a pod's status names the right one."""
    paths = repositories[f"library/{name}"] = {}

    def blob(kind: str, content: bytes) -> dict[str, object]:
        digest = images.digest(content)
        paths[f"blobs/{digest}"] = content
        return {"mediaType": f"{OCI}.{kind}", "digest": digest, "size": len(content)}

    for tag in tags:
        configuration = images.configuration(command, layers, StopSignal=stop, Labels={"tag": tag})
        manifest = {
            "schemaVersion": 2,
            "mediaType": f"{OCI}.manifest.v1+json",
            "config": blob("config.v1+json", configuration),
            "layers": [blob("layer.v1.tar", content) for content in layers],
        }
        content = json.dumps(manifest).encode()
        paths[f"manifests/{tag}"] = paths[f"manifests/{images.digest(content)}"] = content


class Registry(BaseHTTPRequestHandler):
    """Answers pulls. Like Docker Hub, it wants a token, and takes an unknown repository for a private one."""

    def do_GET(self) -> None:
        path = self.path.partition("?")[0]
        if path == "/token":
            return self.answer(200, b'{"token": "anonymous"}')
        match = re.fullmatch(r"/v2/(.+)/((manifests|blobs)/[^/]+)", path)
        if not match:
            return self.refuse(404, "UNSUPPORTED")
        name, rest, kind = match.groups()
        challenge = f'Bearer realm="http://{self.headers["Host"]}/token",scope="repository:{name}:pull"'
        if "Authorization" not in self.headers:
            return self.refuse(401, "UNAUTHORIZED", {"WWW-Authenticate": challenge})
        if name not in repositories:
            return self.refuse(401, "UNAUTHORIZED", {"WWW-Authenticate": f'{challenge},error="insufficient_scope"'})
        if rest not in repositories[name]:
            return self.refuse(404, "MANIFEST_UNKNOWN" if kind == "manifests" else "BLOB_UNKNOWN")
        content = repositories[name][rest]
        media_type = f"{OCI}.manifest.v1+json" if kind == "manifests" else "application/octet-stream"
        self.answer(200, content, {"Content-Type": media_type, "Docker-Content-Digest": images.digest(content)})

    do_HEAD = do_GET

    def refuse(self, status: int, code: str, headers: dict[str, str] | None = None) -> None:
        self.answer(status, json.dumps({"errors": [{"code": code}]}).encode(), headers)

    def answer(self, status: int, content: bytes, headers: dict[str, str] | None = None) -> None:
        self.send_response(status)
        defaults = {"Content-Type": "application/json", "Content-Length": str(len(content))}
        for name, value in (defaults | (headers or {})).items():
            self.send_header(name, value)
        self.end_headers()
        if self.command != "HEAD":
            self.wfile.write(content)


def main() -> None:
    port, program = sys.argv[1:]
    busybox = images.layer()
    nginx = nginx_layer(program)
    httpd = layer({"usr/local/apache2/htdocs/index.html": HTTPD_PAGE}, {}, [])
    publish("busybox", ["latest", "1.36"], ["sh"], [busybox])
    publish("nginx", ["latest", "1.27", "1.28", "1.29"], ["nginx", "-g", "daemon off;"], [busybox, nginx], "SIGQUIT")
    publish("httpd", ["latest"], HTTPD, [busybox, httpd])
    ThreadingHTTPServer(("127.0.0.1", int(port)), Registry).serve_forever()


if __name__ == "__main__":
    main()
