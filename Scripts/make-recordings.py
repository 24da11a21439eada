#!/usr/bin/env python3
"""Writes Tests/Recordings: the parts of a real cluster's recordings that this repository needs.

    Scripts/make-recordings.py FOLDER

FOLDER has the whole recordings, in the form that Tests/Recordings/README.md describes. Of a console
recording, a command is kept with its output if NAMED lists it, or if it printed an API object in
JSON or YAML. Notes, credentials and upstream's descriptions of table columns are left out.
"""

import json
import re
import shutil
import sys
from pathlib import Path

TARGET = Path(__file__).resolve().parent.parent / "Tests/Recordings"

# The commands that tests look up by name, as a pattern for each file.
NAMED = {
    "01-http-root-and-discovery.txt": r"curl .*:6443/' $",
    "04-job-raw-and-output-formats.txt": r"cat |kubectl (describe job|get job.* -o json$)",
    "10-pod.txt": r"cat |kubectl (describe po|patch pod)",
    "13-deployment.txt": r"cat ",
    "14-daemonset.txt": r"cat ",
    "15-statefulset.txt": r"cat ",
    "17-cronjob.txt": r"cat ",
    "18-service-endpoints.txt": r"cat |kubectl (create -f|get svc -o wide)",
    "20-configmap-secret.txt": r"kubectl create -f - ",
    "22-pv-pvc-storageclass.txt": r"kubectl create -f - ",
    "23-node.txt": r"kubectl describe node",
    "27-crd.txt": r"curl .*/apis/extensions.example.com/v1$",
    "30-errors.txt": r"cat invalid|kubectl create -f (invalid|- )",
    "37-create-subcommands.txt": r".* -o yaml$",
    "41-bootstrap-objects.txt": r"kubectl get \S*role.* -o yaml$",
}
JSON_OBJECT = re.compile(r'^(\{\n  "kind"|\{\n  "apiVersion"|\{"(kind|apiVersion|type)":)', re.M)
# Tokens and private keys, plain or in base64, and tables, whose columns carry upstream's sentences.
LEFT_OUT = re.compile(r"eyJhbG|ZXlKaGJH|PRIVATE KEY|UFJJVkFURS|BSSVZBVEUg|columnDefinitions")
# Unit: characters. Longer outputs repeat the same kinds of objects.
OUTPUT_MAX = 40_000


def is_needed(name, command, output):
    if name in NAMED and re.match(NAMED[name], command):
        return True
    if len(output) > OUTPUT_MAX or LEFT_OUT.search(command + output):
        return False
    return JSON_OBJECT.search(output) or "-o yaml" in command and output.startswith("apiVersion:")


def excerpt(path):
    kept = []
    for block in re.split(r"^\$ ", path.read_text(errors="replace"), flags=re.M)[1:]:
        command, _, output = block.partition("\n")
        output = re.split(r"^(?:# |#####)", output, flags=re.M)[0].rstrip("\n")
        if is_needed(path.name, command, output):
            kept.append(f"$ {command}\n{output}\n")
    return "\n".join(kept)


def columns(path):
    found = json.loads(path.read_text()).get("columnDefinitions", [])
    return [{key: value for key, value in one.items() if key != "description"} for one in found]


def main(source):
    for folder in ("console", "discovery"):
        shutil.rmtree(TARGET / folder, ignore_errors=True)
        (TARGET / folder).mkdir(parents=True)
    for path in sorted(source.glob("[0-9]*.txt")):
        if text := excerpt(path):
            (TARGET / "console" / path.name).write_text(text)
    for path in source.glob("discovery/*.json"):
        shutil.copyfile(path, TARGET / "discovery" / path.name)
    shutil.copyfile(source / "schema.txt", TARGET / "schema.txt")
    rows = [f'"{path.stem}": {json.dumps(columns(path))}' for path in sorted(source.glob("tables/*.json"))]
    (TARGET / "columns.json").write_text("{\n" + ",\n".join(rows) + "\n}\n")


if len(sys.argv) != 2 or not Path(sys.argv[1], "schema.txt").exists():
    sys.exit(__doc__)
main(Path(sys.argv[1]))
