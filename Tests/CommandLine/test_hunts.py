"""The hunts of labs 49 to 52 catch planted bugs, and pass correct programs and the built-in components.

`make soak` sets HUNT_ORDERS, so that the built-in components get as many orders as a learner's program.
"""

import os
import re
import shutil
from typing import NamedTuple

from teacher import ROOT, InFolder

ORDERS_OF_BUILT_IN = int(os.environ.get("HUNT_ORDERS", "40"))
PROMPT = "[root@server4-master ~]$ "
DESIGNS = ROOT / "Tests/CommandLine/testdata/controllers"
ROLES = {49: "replicaset", 50: "scheduler", 51: "endpointslice", 52: "website"}
TOO_MANY = "Never more pods than wanted"
WRONG_NUMBER = "The right number of active pods"
OVERFULL = "No node gets more than it has room for"
WAITS = "No pod waits in the end"
WRONG_TRAFFIC = "Traffic goes to exactly"
NOT_SELECTED = "Only selected pods are listed"
OUTLIVES = "Never a record without its Website"
BUSY = "No writes at rest"


class Bug(NamedTuple):
    """A replacement in the lab's own solution, and the rule that it breaks in a step's hunt."""

    step: str
    correct: str
    wrong: str
    rule: str


FAILED = '.outcome != "done"'
MINE = "select(is_active and is_owned_by($set))"
BUGS = {
    49: [
        Bug("count", " + $deletes", "", WRONG_NUMBER),
        Bug("count", "$pods[$wanted:][]", "select($pods | length > $wanted) | $pods[]", "Only surplus pods"),
        Bug("count", ' and .status.phase != "Failed"', "", WRONG_NUMBER),
        Bug("count", ".metadata.deletionTimestamp == null and ", "", WRONG_NUMBER),
        Bug("own", MINE, "select(is_active)", ""),
        Bug("own", ".uid == $set.metadata.uid", ".name == $set.metadata.name", WRONG_NUMBER),
        Bug("own", ", controller: true", "", "Each new pod names its ReplicaSet"),
        Bug("stale", "(.note // 0)", "0", TOO_MANY),
        Bug("stale", " and (.object | is_owned_by($set))", "", TOO_MANY),
        Bug("stale", '.type == "ADDED" and ', "", TOO_MANY),
        Bug("crash", FAILED, '(.outcome | IN("refused", "skipped"))', WRONG_NUMBER),
        Bug("crash", FAILED, '(.outcome | IN("unknown", "skipped"))', WRONG_NUMBER),
        Bug("crash", FAILED, '(.outcome | IN("unknown", "refused"))', WRONG_NUMBER),
        Bug("crash", "- ($pods | length) -", "- (if .note then $pods | length else 0 end) -", TOO_MANY),
        Bug("status", '.type == "Ready" and ', "", "The status is true"),
        Bug("status", "select($has_changed)", "select(true)", BUSY),
        # This is the lab's own solution, which behaves like the built-in controller.
        Bug("safer", FAILED, FAILED, TOO_MANY),
    ],
    50: [
        Bug("taints", "select(is_tainted | not)", ".", "No pod goes to a node with"),
        Bug("taints", '.effect != "PreferNoSchedule"', "true", WAITS),
        Bug("room", "| add // 0) as $used", "| max // 0) as $used", OVERFULL),
        Bug("room", "<= capacity", "< capacity", WAITS),
        Bug("room", ".spec.containers[] |", ".spec.containers[0] |", OVERFULL),
        Bug("room", ".spec.initContainers[]?", "empty", OVERFULL),
        Bug("room", ".status.allocatable", ".status.capacity", OVERFULL),
        Bug("room", '.status.phase != "Succeeded" and ', "", WAITS),
        Bug("room", ".cache.pods[] |", '.cache.pods[] | select(.metadata.namespace == "default") |', OVERFULL),
        Bug("assume", "($pod.metadata | {name, uid})", "{name: $pod.metadata.name}", OVERFULL),
        Bug("assume", ".note // {}", "{}", OVERFULL),
        Bug("assume", "if $node == null then", "if $node == null or $assumed[$pod.metadata.uid] then", WAITS),
    ],
    51: [
        Bug("select", "$labels + $service.spec.selector", "$service.spec.selector", WRONG_TRAFFIC),
        Bug(
            "select",
            "$labels + $service.spec.selector == $labels",
            "$labels.app == $service.spec.selector.app",
            NOT_SELECTED,
        ),
        Bug("select", "(.metadata.labels // {})", "(.metadata.labels | map_values(.))", "The program gives a valid"),
        Bug("ready", " and .metadata.deletionTimestamp == null", "", WRONG_TRAFFIC),
        Bug("ready", '.status == "True"', '.status != "False"', WRONG_TRAFFIC),
        Bug("rest", "name, labels:", 'generateName: "web-", labels:', ""),
        Bug("rest", "($old.endpoints // [])", "$old.endpoints", BUSY),
        Bug("rest", "($old.endpoints // []) == $endpoints", "($old.endpoints | length) == ($endpoints | length)", ""),
    ],
    52: [
        Bug("own", ", controller: true", "", "Each new object has its Website's name"),
        Bug("own", "select($service == null)", "select($deployment == null)", "Each Website has a Deployment"),
        Bug(
            "follow", "[$deployment | select(is_owned_by($site))", "[$deployment | values", "An object that the Website"
        ),
        Bug(
            "follow",
            "containers[0].image = $site.spec.image",
            'containers = [{name: "main", image: $site.spec.image}]',
            "",
        ),
        Bug("follow", "containers[0].image =", "containers[].image =", "What others have added"),
        Bug("status", "select(is_owned_by($site)) | .status", ".status", "The status is true"),
        Bug(
            "finalizer",
            "record($name; null), {update",
            "(select($dns.data[$name]) | record($name; null)), {update",
            OUTLIVES,
        ),
        Bug(
            "finalizer",
            "elif $has_finalizer | not then {writes: [",
            "elif $has_finalizer | not then {writes: [record($name; $site.spec.host), ",
            OUTLIVES,
        ),
        Bug(
            "finalizer",
            '.metadata.finalizers -= ["example.com/dns"]',
            ".metadata.finalizers = []",
            "The records and finalizers of others",
        ),
        Bug(
            "finalizer",
            "{update: ($site | .metadata.finalizers +=",
            "{patch: ($site | del(.metadata.resourceVersion) | .metadata.finalizers +=",
            "The records and finalizers",
        ),
    ],
}


def sections(lab: int) -> dict[str, str]:
    """The sections of the lab's transcript, by step."""
    (path,) = ROOT.glob(f"transcripts/{lab}-*.txt")
    parts = re.split(r"^=== (.*)\n", path.read_text(), flags=re.MULTILINE)
    return dict(zip(parts[1::2], parts[2::2], strict=True))


def commands(section: str) -> list[str]:
    return [line.removeprefix(PROMPT) for line in section.splitlines() if line.startswith(PROMPT)]


def model_script(lab: int) -> str:
    """The last file that the lab's own solution writes."""
    return "".join(sections(lab).values()).split(PROMPT + "vi ")[-1].split("\n", 1)[1].split(PROMPT)[0]


def steps_with_hunts(lab: int) -> list[str]:
    return [step for step, text in sections(lab).items() if "check" in commands(text)]


class HuntTests(InFolder):
    def play(self, lab: int, files: dict[str, str], typed: list[str]) -> str:
        """Does the lab's first step, and then types `typed`."""
        self.write({f"work/{name}": text for name, text in files.items()})
        options = ["--no-state", "--workspace", "work", "--allow-program", "."]
        return self.kubarium("run", lab, *options, typed=commands(sections(lab)["start"]) + typed, code=None)

    def catch_bugs(self, lab: int) -> None:
        script, files, typed = model_script(lab), {}, []
        for number, bug in enumerate(BUGS[lab]):
            self.assertIn(bug.correct, script)
            files[f"bug{number}.sh"] = script.replace(bug.correct, bug.wrong)
            typed += [f"controller {ROLES[lab]} bug{number}.sh", f"race hunt-{bug.step}.yaml --hunt"]
        verdicts = self.play(lab, files, typed).split(" --hunt\n")[1:]
        for bug, verdict in zip(BUGS[lab], verdicts, strict=True):
            with self.subTest(bug):
                self.assertTrue(verdict.startswith("✗ " + bug.rule), verdict)

    def finish(self, lab: int, name: str) -> None:
        """Does the whole lab with one of the DESIGNS."""
        *earlier, last = sections(lab).values()
        typed = [f"controller {ROLES[lab]} {name}", *["check"] * len(steps_with_hunts(lab)), *commands(last)]
        count = len(earlier) + 1
        self.assertIn(f"done ({count} of {count}", self.play(lab, {name: (DESIGNS / name).read_text()}, typed))

    def hunt_built_in_component(self, lab: int, step: str) -> str:
        (folder,) = ROOT.glob(f"labs/{lab}-*")
        shutil.copytree(folder, self.folder / "lab", dirs_exist_ok=True)
        limits = f"orders: {ORDERS_OF_BUILT_IN}\ncombinations: {ORDERS_OF_BUILT_IN // 100}\n"
        self.write({"lab/short.yaml": f"extends: hunt-{step}.yaml\n{limits}"})
        return self.kubarium("lint", "--puzzles", "lab/short.yaml")

    def test_bugs_of_a_replicaset_controller_are_caught(self) -> None:
        self.catch_bugs(49)

    def test_bugs_of_a_scheduler_are_caught(self) -> None:
        self.catch_bugs(50)

    def test_bugs_of_an_endpoints_controller_are_caught(self) -> None:
        self.catch_bugs(51)

    def test_bugs_of_an_operator_are_caught(self) -> None:
        self.catch_bugs(52)

    def test_the_built_in_components_pass_every_hunt_that_gives_points(self) -> None:
        for lab in 49, 50, 51:
            for step in steps_with_hunts(lab):
                with self.subTest(lab=lab, step=step):
                    self.assertIn("The rules have held", self.hunt_built_in_component(lab, step))

    def test_the_built_in_components_fail_the_steps_that_are_safer_than_kubernetes(self) -> None:
        orders = {
            49: ["", "lose", "", "hear replicasets", "", "", ""],
            50: ["", "lose", "", "", "", ""],
        }
        for lab, moves in orders.items():
            typed = ["race hunt-safer.yaml", *(f"step {ROLES[lab]} {move}" for move in moves)]
            self.assertIn("You have broken the rule", self.kubarium("run", lab, "--no-state", typed=typed, code=None))

    def test_the_hint_of_the_first_step_works_although_the_input_is_larger_than_a_pipe(self) -> None:
        typed = [
            "controller scheduler scheduler.sh",
            "kubectl run first --image=nginx; controller scheduler --input | head",
        ]
        self.assertIn("done (1 of 6", self.kubarium("run", 50, "--no-state", typed=typed, code=None))

    def test_the_last_check_repeats_the_earlier_hunts(self) -> None:
        script = model_script(51)
        files = {"right.sh": script, "wrong.sh": script.replace('.status == "True"', '.status != "False"')}
        typed = ["controller endpointslice right.sh", "check", "check", "controller endpointslice wrong.sh", "check"]
        shown = self.play(51, files, typed)
        self.assertRegex(shown, r"(?s)done \(3 of 5.*earlier\s+(## +)?step.*✗ " + WRONG_TRAFFIC)
        self.assertNotIn("done (4 of 5", shown)

    def test_replicaset_with_fixed_names_passes(self) -> None:
        self.finish(49, "replicaset-fixed-names.py")

    def test_replicaset_with_one_write_at_a_time_passes(self) -> None:
        self.finish(49, "replicaset-one-at-a-time.sh")

    def test_scheduler_that_takes_the_oldest_pod_first_passes(self) -> None:
        self.finish(50, "scheduler-oldest-first.py")

    def test_scheduler_with_one_binding_at_a_time_passes(self) -> None:
        self.finish(50, "scheduler-one-at-a-time.sh")

    def test_endpoints_that_list_only_ready_pods_pass(self) -> None:
        self.finish(51, "endpoints-only-ready.py")

    def test_endpoints_with_an_expectation_pass(self) -> None:
        self.finish(51, "endpoints-expectation.sh")
