"""Records the fixtures of a release with that release's program.

    KUBARIUM_HOME=CHECKOUT python3 Scripts/record/release.py KUBARIUM FOLDER [N]

CHECKOUT has the labs and the routes of the release's commit. FOLDER gets a proof for the first honest routes of each
lab in routes/, a proof for each fault in faults/ and for each building task in tasks/, and in points.csv the points
of each file. With N, only every Nth fault and task is recorded. Standard output gets the lines to append to
labs/released-versions.txt.
"""

import os
import re
import subprocess
import sys
import tempfile
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from pathlib import Path

ROUTES_PER_LAB = 2
KUBARIUM, FOLDER = (str(Path(sys.argv[1]).resolve()), Path(sys.argv[2]).resolve())
DRILL_STEP = int(sys.argv[3]) if len(sys.argv) > 3 else 1
CHECKOUT = Path(os.environ["KUBARIUM_HOME"])


def kubarium(*words: object, typed: str = "") -> str:
    with tempfile.TemporaryDirectory() as state:
        variables = os.environ | {"KUBARIUM_STATE": state, "LANG": "C"}
        command = [KUBARIUM, *map(str, words)]
        return subprocess.run(
            command, input=typed, env=variables, stdout=subprocess.PIPE, text=True, check=False
        ).stdout


def record_routes(file: Path) -> None:
    """Leaves out the routes that try wrong answers, and those that begin in another lab."""
    routes = [route.splitlines() for route in ("\n" + file.read_text()).split("\n== ")[1:]]
    honest = [lines for lines in routes if not any(line.startswith(("!! ", "lab")) for line in lines[1:])]
    with tempfile.TemporaryDirectory() as folder:
        chosen = Path(folder, file.name)
        chosen.write_text("".join("== " + "\n".join(lines) + "\n" for lines in honest[:ROUTES_PER_LAB]))
        kubarium("check", chosen, "--homework", FOLDER / "routes")
    # A copied screen stores no result, so it earns its points only while the cluster prints the same.
    for screen in (FOLDER / "routes").glob("*.txt"):
        screen.unlink()
    if not any((FOLDER / "routes").glob(file.stem + "-*")):
        sys.exit(f"no route of {file.stem} has earned all points")


def record_drill(kind: str, seed: int, name: str) -> None:
    """Types the solution that `skip` types in another run of the same drill. `kind` is `fault` or `task`."""
    proof = FOLDER / f"{kind}s" / f"{name}.proof"
    level = 1 + seed % 2 if kind == "fault" else 1
    drill = ["drill", f"--{kind}", name, "--seed", seed, "--level", level, "--proof", proof]
    kubarium(*drill, typed="skip\n")
    entries = [entry.split(" ", 3) for entry in proof.read_text().splitlines()]
    lines = [entry[3] if len(entry) > 3 else "" for entry in entries if entry[2:3] == ["line"]][1:]
    proof.unlink()
    typed = "".join(line.replace("\\20;", " ").replace("\\5c;", "\\") + "\n" for line in lines)
    if "is done: 10/10" not in kubarium(*drill, typed=typed):
        sys.exit(f"the solution of {name} has not passed")


def write_points() -> None:
    """Writes points.csv and prints the labs' versions. Only proofs with all points were recorded."""
    rows, versions = ["file,lab,points,of"], set()
    for file in sorted(FOLDER.glob("*/*.proof")):
        [(lab, version, total)] = re.findall(r"(?m)^seal lab (\S+) (\S+).*\nseal total (\d+)", file.read_text())
        rows.append(f"{file.relative_to(FOLDER)},{lab},{total},{total}")
        if file.parent.name == "routes":
            versions.add(f"{lab} {version} {total}")
    (FOLDER / "points.csv").write_text("\n".join(rows) + "\n")
    print(*sorted(versions), sep="\n")


def main() -> None:
    for name in ["routes", "faults", "tasks"]:
        (FOLDER / name).mkdir(parents=True, exist_ok=True)
    for file in sorted(CHECKOUT.glob("Tests/LabsTests/routes/*.txt")):
        record_routes(file)
    for kind in ["fault", "task"]:
        names = sorted(file.stem for file in CHECKOUT.glob(f"labs/drills/{kind}s/**/*.txt"))[::DRILL_STEP]
        with ThreadPoolExecutor(os.cpu_count()) as pool:
            list(pool.map(partial(record_drill, kind), range(1, len(names) + 1), names))
    write_points()


main()
