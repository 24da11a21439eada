"""`grade` with the folder of a class, and with an exam in which a learner has earned nothing."""

import shutil

from teacher import ROOT, InFolder, csv_rows


class ClassFolderTests(InFolder):
    def test_unsealed_work_counts_in_a_class_folder_of_release_2_but_not_beside_it(self) -> None:
        shutil.copytree(ROOT / "Tests/ClassroomTests/testdata/release-2", self.folder / "class")
        shutil.copytree(self.folder / "class/hand-ins", self.folder / "class/mail")
        for folder, outcome in [("class/hand-ins", "passed"), ("class/mail", "undecided")]:
            rows = csv_rows(self.kubarium("grade", folder, "--lab", 21, "--format", "csv", code=None))
            self.assertEqual([row["outcome"] for row in rows if row["file"].endswith("21.txt")], [outcome])
