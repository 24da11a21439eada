"""A name in an archive that is not UTF-8 gets a message that says so."""

import zipfile

from teacher import FIRST, SECOND, InFolder, csv_rows


class InGBK(zipfile.ZipInfo):
    """A member whose name is GBK, as Chinese Windows writes it."""

    def _encodeFilenameFlags(self):  # noqa: N802
        return self.filename.encode("gbk"), self.flag_bits


class ArchiveNameTests(InFolder):
    def setUp(self):
        super().setUp()
        self.example_course("spring")

    def pack(self, files):
        with zipfile.ZipFile(self.folder / "x.zip", "w") as archive:
            for name, content in files.items():
                archive.writestr(InGBK(name), content)

    def test_grade_names_the_cause_unless_the_proof_or_its_folder_names_the_learner(self):
        self.kubarium("course", "add", "spring")
        self.kubarium("run", "spring/1", "--proof", "made", typed=[FIRST, SECOND])
        proof = (self.folder / "made").read_text()
        self.pack({"张三.proof": proof, "李四.proof": proof + "learner 李四\n", "ann/作业.proof": proof})
        rows = csv_rows(self.kubarium("grade", "x.zip", "--format", "csv", code=1))
        self.assertEqual(sorted(row["learner"] for row in rows if row["points"] == "10"), ["ann", "李四"])
        self.assertEqual(["name is not UTF-8" in row["reason"] for row in rows if row["points"] != "10"], [True])

    def test_course_add_refuses_the_archive(self):
        self.pack(self.files("spring") | {"labs/01-prices/价格.yaml": "a"})
        self.assertIn("a name that is not UTF-8", self.kubarium("course", "add", "x.zip", code=None))
