"""What installers, editors and file managers leave beside a lab's files is no part of the lab."""

import re

from teacher import InFolder

STRAY = [
    "__pycache__/tea.cpython-311.pyc",
    "tea.pyc",
    "tea.yaml~",
    "old~/tea.yaml",
    "#tea.yaml#",
    ".#tea.yaml",
    ".tea.yaml.swp",
    "tea.yaml.bak",
    "tea.yaml.orig",
    "tea.yaml.save",
    "tea.yaml.dpkg-new",
    "tea.yaml:Zone.Identifier",
    ".DS_Store",
    "._tea.yaml",
    "Thumbs.db",
    "desktop.ini",
]


class StrayFileTests(InFolder):
    def contents(self, lab, folder):
        """The lab's version, and the files in `folder` of its cluster."""
        shown = self.kubarium("run", lab, typed=[f"find {folder} -type f", "save -"])
        return re.search(r"\nseal lab .*", shown)[0], sorted(re.findall(rf"(?m)^{folder}/(.*)", shown))

    def test_a_lab_keeps_its_version_and_its_files(self):
        self.example_course("spring")
        [shop] = (self.folder / "spring/labs").glob("01-*/shop")
        self.write({shop / "etcd.bak": "the author's own"})
        clean = self.contents("spring/labs/" + shop.parent.name, "shop")
        self.assertEqual(clean[1], ["etcd.bak", "tea.yaml"])
        self.write({shop / name: "stray" for name in STRAY})
        self.assertEqual(self.contents("spring/labs/" + shop.parent.name, "shop"), clean)
        self.kubarium("course", "add", "spring")
        self.assertEqual(self.contents("spring/1", "shop"), clean)

    def test_a_scenario_keeps_its_version_and_gets_a_copy_only_by_its_name(self):
        files = {"one.md": "Look.", "assets/tea.yaml": "a", "assets/.vimrc": "b", "assets/tea.yaml.rej": "c"}
        assets = [{"file": name, "target": "/shop"} for name in ["*", "tea.yaml.rej"]]
        self.scenario("s", files, steps=[{"text": "one.md"}], assets={"host01": assets})
        clean = self.contents("s", "/shop")
        self.assertEqual(clean[1], [".vimrc", "tea.yaml", "tea.yaml.rej"])
        self.write({f"s/assets/{name}": "stray" for name in STRAY})
        self.assertEqual(self.contents("s", "/shop"), clean)
