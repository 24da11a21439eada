"""`kubectl explain` is the only reference at the prompt, so it must describe the fields that solutions use."""

import json
import re
from collections.abc import Iterator
from typing import Any

from teacher import ROOT, InFolder

Schema = dict[str, Any]

# Prints the cluster's kinds, and then one line of JSON for each API group.
COMMANDS = [
    "kubectl api-resources --no-headers",
    "for path in $(kubectl get --raw /openapi/v3 | jq -r '.paths | keys[]'); do"
    " kubectl get --raw /openapi/v3/$path; echo; done",
]
ADD_ONS = "gateway-api,cert-manager,csi-hostpath,metallb"


def solutions() -> Iterator[tuple[str, str]]:
    """The file and the text of each solution of a task or a fault, and of the commands and manifests of each lab."""
    for path in sorted((ROOT / "labs/drills").glob("*/*/*.txt")):
        yield path.name, "".join(re.findall(r"(?m)^(?:solution|repair):(.*\n(?:  .*\n)*)", path.read_text()))
    for path in sorted((ROOT / "transcripts").glob("*.txt")):
        for command in re.findall(r"(?m)^\S*\[.*?\][$#] (.*\n(?:> .*\n)*)", path.read_text()):
            yield path.name, command
    for path in sorted((ROOT / "labs").glob("[0-9]*/**/*.yaml")):
        # A hunt's file is no manifest that a learner writes.
        if path.name.startswith("hunt-"):
            continue
        for document in path.read_text().split("\n---"):
            yield f"{path.parent.name}/{path.name}", document


def is_written(field: str, schema: Schema) -> bool:
    """False for no description, and for one such as "Min replicas: a number.", which only repeats the name."""
    text = schema.get("description", "")
    return bool(text) and text.split(":")[0].replace(" ", "").lower() != field.lower()


def undescribed(name: str, schema: Schema, words: set[str], types: dict[str, Schema]) -> Iterator[str]:
    """The fields without a sentence to which a path of `words` leads from `schema`."""
    pending, seen = [(name, schema)], set()
    while pending:
        name, schema = pending.pop()
        if reference := (schema.get("allOf") or [schema])[0].get("$ref"):
            name = reference.split("/")[-1]
            if name not in seen:
                seen.add(name)
                pending.append((name, types[name]))
        elif isinstance(inner := schema.get("items") or schema.get("additionalProperties"), dict):
            pending.append((name, inner))
        for field, inner in schema.get("properties", {}).items():
            if field in words:
                if not is_written(field, inner):
                    yield f"{name}.{field}"
                pending.append((f"{name}.{field}", inner))


class ExplainTests(InFolder):
    def test_each_field_that_a_solution_uses_has_a_sentence(self) -> None:
        types: dict[str, Schema] = {}
        names: dict[str, set[str]] = {}
        for line in self.kubarium("--addons", ADD_ONS, typed=COMMANDS).splitlines():
            if line.startswith("{"):
                types |= json.loads(line).get("components", {}).get("schemas", {})
            elif row := re.fullmatch(r"(\w+) +(\S*) +\S+ +(?:true|false) +(\w+)", line):
                names.setdefault(row[3], set()).update([row[1], row[3], row[3].lower(), *row[2].split(",")])
        kinds = [
            (name, names.get(schema["x-kubernetes-group-version-kind"][0]["kind"], set()))
            for name, schema in types.items()
            if "x-kubernetes-group-version-kind" in schema
        ]
        missing: dict[str, str] = {}
        used = set()
        for place, text in solutions():
            words = set(re.findall(r"\w+", text))
            for name in [name for name, spellings in kinds if spellings & words]:
                used.add(name.split(".")[-1])
                missing |= dict.fromkeys(undescribed(name, types[name], words, types), place)
        self.assertLessEqual({"Pod", "HorizontalPodAutoscaler", "HTTPRoute", "Certificate"}, used)
        self.assertFalse(missing, "".join(f"\n{field} ({place})" for field, place in sorted(missing.items())))
