"""A folder with `labs` and `transcripts` but without `page` brings its own drills and profiles."""

import shutil

from teacher import ROOT, InFolder


class OwnLabsTests(InFolder):
    def test_drills_with_an_application_of_their_own_replace_the_installed_ones(self):
        self.write({"labs/.keep": "", "transcripts/.keep": ""})
        fault = next(ROOT.glob("labs/drills/faults/services/*.txt"))
        self.assertIn(fault.stem, self.kubarium("drill", "--list"))
        shutil.copytree(ROOT / "labs/drills", self.folder / "labs/drills")
        (self.folder / fault.relative_to(ROOT)).rename(self.folder / "labs/drills/faults/services/our-own.txt")
        self.assertIn("our-own", self.kubarium("drill", "--list"))
        self.assertIn("no fault fits", self.kubarium("drill", "--fault", fault.stem, code=2))

    def test_faults_beside_the_labs_are_added_to_the_installed_ones(self):
        fault = next(ROOT.glob("labs/drills/faults/services/*.txt"))
        self.write({"labs/drills/faults/services/our-own.txt": fault.read_bytes(), "transcripts/.keep": ""})
        listed = self.kubarium("drill", "--list")
        self.assertIn(fault.stem, listed)
        self.assertIn("our-own", listed)

    def test_a_fault_beside_the_labs_may_name_an_installed_lab_and_wrap_the_command_of_its_hint(self):
        fault = (ROOT / "labs/drills/faults/services/selector.txt").read_text()
        wrapped = fault.replace("look: kubectl ", "look: kubectl \\\n  ")
        self.assertNotEqual(wrapped, fault)
        self.write({"labs/drills/faults/services/our-own.txt": wrapped, "transcripts/.keep": ""})
        self.kubarium("lint", "--faults", "our-own")
        self.assertIn("Try: `kubectl -n ", self.kubarium("drill", "--fault", "our-own", typed=["hint", "hint"]))

    def test_a_profile_beside_the_labs_is_offered_with_the_installed_ones(self):
        self.write({"labs/profiles/pair.yaml": "kind: Profile\nmachines: [boss, hand]\n", "transcripts/.keep": ""})
        self.assertIn("node/hand", self.kubarium("--profile", "pair", typed=["kubectl get nodes -o name"]))
        self.assertRegex(self.kubarium("--profile", "other", code=2), "the profiles are: .*document, .*pair")


class RecordedLabTests(InFolder):
    def setUp(self):
        super().setUp()
        start = ["# Start a pod web.", "kubectl run web --image=nginx", "kubectl wait --for=condition=Ready pod/web"]
        self.kubarium("record", "web.txt", typed=[*start, "# Find its node.", "kubectl get pod web -o wide"])

    def test_messages_name_a_recorded_lab_by_its_file(self):
        shown = self.kubarium("run", "web.txt", typed=["lab 3"], code=None)
        self.assertIn("only the lab web.txt", shown)
        self.assertIn("session of lab web.txt", self.kubarium("run", "web.txt", "--continue", who="new", code=1))
