"""Records the fixtures of a release with that release's program.

    KUBARIUM_HOME=CHECKOUT python3 Scripts/record-release.py KUBARIUM FOLDER

CHECKOUT has the labs and the routes of the release's commit. FOLDER gets a proof and a screen for the first honest
routes of each lab in routes/, a proof for each fault in faults/, and in points.csv what the release gives each file.
"""

import csv
import io
import os
import subprocess
import sys
import tempfile
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

ROUTES_PER_LAB = 4
KUBARIUM, FOLDER = (str(Path(sys.argv[1]).resolve()), Path(sys.argv[2]).resolve())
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
    honest = [lines for lines in routes if not any(line.startswith(("!! ", "lazy", "lab")) for line in lines[1:])]
    with tempfile.TemporaryDirectory() as folder:
        chosen = Path(folder, file.name)
        chosen.write_text("".join("== " + "\n".join(lines) + "\n" for lines in honest[:ROUTES_PER_LAB]))
        kubarium("check", chosen, "--homework", FOLDER / "routes")
    if not any((FOLDER / "routes").glob(file.stem + "-*")):
        sys.exit(f"no route of {file.stem} has earned all points")


def record_fault(seed: int, fault: str) -> None:
    """Types the repair that `skip` types in another run of the same drill."""
    proof = FOLDER / "faults" / f"{fault}.proof"
    drill = ["drill", "--fault", fault, "--seed", seed, "--level", 1 + seed % 2, "--proof", proof]
    kubarium(*drill, typed="skip\n")
    entries = [entry.split(" ", 3) for entry in proof.read_text().splitlines()]
    lines = [entry[3] if len(entry) > 3 else "" for entry in entries if entry[2:3] == ["line"]][1:]
    proof.unlink()
    typed = "".join(line.replace("\\20;", " ").replace("\\5c;", "\\") + "\n" for line in lines)
    if "is done: 10/10" not in kubarium(*drill, typed=typed):
        sys.exit(f"the repair of {fault} has not passed")


def main() -> None:
    for name in ["routes", "faults"]:
        (FOLDER / name).mkdir(parents=True, exist_ok=True)
    for file in sorted(CHECKOUT.glob("Tests/LabsTests/routes/*.txt")):
        record_routes(file)
    faults = sorted(file.stem for file in CHECKOUT.glob("labs/drills/faults/*/*.txt"))
    with ThreadPoolExecutor(os.cpu_count()) as pool:
        list(pool.map(record_fault, range(1, len(faults) + 1), faults))
    with (FOLDER / "points.csv").open("w") as table:
        print("file,lab,points,of", file=table)
        for row in csv.DictReader(io.StringIO(kubarium("grade", FOLDER, "--format", "csv", "--seconds", 600))):
            if row["lab"]:
                print(row["file"], row["lab"], row["points"], row["of"], sep=",", file=table)


main()
