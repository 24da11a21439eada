#!/usr/bin/env python3
"""Writes an archive of container images that have this machine's BusyBox and nothing else.

Usage: Scripts/compare/images.py FILE
"""

import hashlib
import io
import json
import subprocess
import sys
import tarfile

BUSYBOX = "/bin/busybox"
PATH = "PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"
PAUSE = ["sh", "-c", "trap 'exit 0' TERM; while :; do sleep 3600 & wait $!; done"]
# Unlike that of Docker Hub, Debian's BusyBox greets at the start of a shell, and has no printenv.
GREETING = b"\n\n%s %s\nEnter 'help' for a list of built-in commands.\n\n"
PRINTENV = b"""#!/bin/sh
[ $# -gt 0 ] || exec env
exec awk 'BEGIN { for (i = 1; i < ARGC; i++) if (ARGV[i] in ENVIRON) print ENVIRON[ARGV[i]]; else s = 1; exit s }' "$@"
"""
IMAGES = {"registry.k8s.io/pause:3.10": PAUSE, "docker.io/library/busybox:1.36": ["sh"]}


def add(archive, name, content=b"", **members):
    """Adds a file, or what the members make of it."""
    entry = tarfile.TarInfo(name)
    entry.size = len(content)
    entry.mode = 0o755
    for member, value in members.items():
        setattr(entry, member, value)
    archive.addfile(entry, io.BytesIO(content))


def layer():
    """The files of a small system, as a tar archive."""
    result = io.BytesIO()
    with tarfile.open(fileobj=result, mode="w") as archive:
        for directory in ("bin", "dev", "etc", "proc", "root", "sys", "usr/bin", "var"):
            add(archive, directory, type=tarfile.DIRTYPE)
        add(archive, "tmp", type=tarfile.DIRTYPE, mode=0o1777)
        add(archive, "etc/passwd", b"root:x:0:0:root:/root:/bin/sh\n", mode=0o644)
        add(archive, "etc/group", b"root:x:0:\n", mode=0o644)
        with open(BUSYBOX, "rb") as file:
            add(archive, "bin/busybox", file.read().replace(GREETING, bytes(len(GREETING))))
        add(archive, "usr/bin/printenv", PRINTENV)
        for name in subprocess.check_output([BUSYBOX, "--list"], text=True).split():
            if name != "busybox":
                add(archive, f"bin/{name}", type=tarfile.SYMTYPE, linkname="busybox")
    return result.getvalue()


def configuration(command, layers, **settings):
    """What an image of these layers says of itself."""
    return json.dumps({
        "architecture": "amd64",
        "os": "linux",
        "config": {"Cmd": command, "Env": [PATH], **settings},
        "rootfs": {"type": "layers", "diff_ids": [digest(content) for content in layers]},
    }).encode()


def digest(content):
    """The name by which images refer to content."""
    return f"sha256:{hashlib.sha256(content).hexdigest()}"


def main():
    content = layer()
    manifest = []
    with tarfile.open(sys.argv[1], "w") as archive:
        add(archive, "layer.tar", content)
        for number, (name, command) in enumerate(IMAGES.items()):
            add(archive, f"{number}.json", configuration(command, [content]))
            manifest.append({"Config": f"{number}.json", "RepoTags": [name], "Layers": ["layer.tar"]})
        add(archive, "manifest.json", json.dumps(manifest).encode())


if __name__ == "__main__":
    main()
