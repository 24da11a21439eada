"""`kubarium grade` with files as they arrive, the gradebook, and the teacher's own table."""

import json
import zipfile

from teacher import FIRST, SECOND, InFolder, csv_rows

LAB = "spring.01-prices"


class GradebookTests(InFolder):
    proofs = {}

    def setUp(self):
        super().setUp()
        self.example_course("spring")
        self.kubarium("course", "add", "spring")
        ways = {"whole": [FIRST, "hint", "kubectl create cm coffee --from-literal price=12"], "part": ["ls", FIRST]}
        for name, typed in ({} if self.proofs else ways).items():
            self.kubarium("run", "spring/1", "--proof", name, "--no-state", typed=typed, cwd="spring")
            self.proofs[name] = (self.folder / "spring" / name).read_text()
        self.whole, self.part = self.proofs["whole"], self.proofs["part"]

    def book(self, *words):
        shown = self.kubarium("grade", *words, "--gradebook", "--format", "csv", code=None)
        return {row["learner"]: row for row in csv_rows(shown)}

    def test_each_way_of_naming_a_file_leads_to_its_learner_of_the_roster(self):
        names = {
            f"{LAB}.proof": "Ann Lee",
            "12-bo ek.proof": "Bo Ek",
            "03-CY (1).proof": "Cy Ng",
            "Di Øst_4711_assignsubmission_file/x.proof": "Di Øst",
            "Ed Fu_4712_assignsubmission_file_x.proof": "Ed Fu",
            "garciajose_LATE_3143_207797_x.proof": "José García",
            "20260007.proof": "Hal Ito",
            "Ida Ko/week1/lab/01.proof": "Ida Ko",
            "张三.proof": "张 三",
        }
        self.write({f"in/{name}": self.part for name in names} | {f"in/{LAB}.proof": self.part + "learner ann lee\n"})
        people = [*names.values(), "Zoe Absent"]
        rows = [
            f"{name.replace(' ', ',')},{name.split()[0].lower()}@example.com,{20260001 + n}"
            for n, name in enumerate(people)
        ]
        self.write({"list.csv": "\n".join(["First name,Last name,Email address,ID number", *rows])})
        book = self.book("in", "--roster", "list.csv")
        self.assertEqual(
            {name: row[LAB] for name, row in book.items()}, dict.fromkeys(people, "4") | {"Zoe Absent": ""}
        )
        self.assertEqual(book["Zoe Absent"]["total"], "")
        self.assertEqual(book["Bo Ek"]["notes"].count("the same as"), 8)

    def test_a_download_of_moodle_fills_its_worksheet_and_nothing_else_in_it_changes(self):
        with zipfile.ZipFile(self.folder / "week.zip", "w", zipfile.ZIP_DEFLATED) as archive:
            for name, text in [("李 伟_11", self.whole), ("李 伟_12", self.part)]:
                archive.writestr(
                    zipfile.ZipInfo(f"{name}_assignsubmission_file_/证明.proof", (2026, 3, 15, 8, 0, 0)), text
                )
        table = 'Identifier;Full name;Grade;Remark\r\nParticipant 12;李 伟;;"a;b"\r\n'
        table += "Participant 11;李 伟;3;=1+1\r\nParticipant 13;王 芳;;\r\n"
        self.write({"sheet.csv": table.encode("gbk")})
        self.assertRegex(self.kubarium("grade", "week.zip", "--fill", "sheet.csv", code=2), "UTF-8.*--encoding gbk")
        shown = self.kubarium("grade", "week.zip", "--fill", "sheet.csv", "--encoding", "gbk", code=1)
        self.assertRegex(shown, r"李 伟 \(Participant 11\) +10 +10 +10 +0 +0 +1 +2026-03-15")
        self.assertIn("Grade was 3, and is 10 in the copy", shown)
        filled = "\ufeff" + table.replace('伟;;"', '伟;4;"').replace(";3;", ";10;")
        self.assertEqual((self.folder / "sheet-graded.csv").read_bytes().decode(), filled)
        self.assertEqual((self.folder / "sheet.csv").read_bytes(), table.encode("gbk"))
        self.assertEqual(sorted(self.book("week.zip")), ["李 伟 (11)", "李 伟 (12)"])

    def test_canvas_gets_the_named_column_and_a_name_that_fits_two_learners_counts_for_neither(self):
        self.write({"in/leeann_31_207797_x-1.proof": self.whole, "in/Bo Ek.proof": self.part})
        table = "Student,ID,Section,Lab 1 (77)\nPoints Possible,,,10\n"
        table += '"Lee, Ann",31,A,\n"Ek, Bo",32,A,\n"Ek, Bo",33,B,\n'
        self.write({"canvas.csv": table})
        shown = self.kubarium("grade", "in", "--fill", "canvas.csv", "--column", "Lab 1", code=1)
        self.assertIn("Bo Ek.proof: it fits Ek, Bo (32) and Ek, Bo (33); it would earn 4/10", shown)
        self.assertEqual((self.folder / "canvas-graded.csv").read_text(), table.replace("31,A,", "31,A,10"))
        self.write({"hundred.csv": table.replace("Points Possible,,,10", "    Points Possible,,,100")})
        self.kubarium("grade", "in", "--fill", "hundred.csv", "--column", "Lab 1", code=1)
        self.assertIn("31,A,100\n", (self.folder / "hundred-graded.csv").read_text())
        self.kubarium("grade", "in", "--fill", "canvas.csv", code=1)
        self.assertIn(
            f'(77),{LAB},total\nPoints Possible,,,10,10,(read only)\n"Lee, Ann",31,A,,10,10\n',
            (self.folder / "canvas-graded.csv").read_text(),
        )

    def test_a_class_word_fits_the_names_that_canvas_writes_and_a_wrong_seed_says_what_is_wrong(self):
        for file, name in [("leeann_31_9001_x.proof", "Ann Lee"), ("_32_9002_x.proof", "张三")]:
            self.kubarium("run", "spring/1", "--learner", name, "--class", "w", typed=[FIRST], who=name, cwd="spring")
            self.write({"in/ekbo_33_9003_x.proof": self.part})
            self.kubarium("submit", "spring/1", f"../in/{file}", who=name, cwd="spring")
        book = self.book("in", "--seed-per-learner", "w")
        self.assertEqual({name: row["total"] for name, row in book.items()}, {"leeann": "4", "张三": "4", "ekbo": ""})
        self.assertIn("needs your decision", book["ekbo"]["notes"])
        self.assertIn("--seed-per-learner WORD", self.kubarium("grade", "in", code=2))

    def test_a_classmate_with_two_equal_files_is_named_once(self):
        signed = self.whole + "learner ann\n"
        self.write({"in/ann/a.proof": self.whole, "in/ann/b.proof": signed, "in/bob/b.proof": self.whole})
        self.assertEqual(self.book("in")["bob"]["notes"].count("the same as ann (100%)"), 1)

    def test_the_best_file_counts_and_a_proof_with_a_classmates_name_is_named(self):
        signed = self.whole + "learner ann\n"
        self.write(
            {"in/ann/a.proof": self.part, "in/ann/b.proof": signed, "in/bob/b.proof": signed, "in/=cy.proof": "?"}
        )
        book = self.book("in")
        self.assertEqual([book["ann"][key] for key in [LAB, "total", "of", "hints"]], ["10", "10", "10", "1"])
        self.assertIn("the same as ann (100%)", book["bob"]["notes"])
        self.assertEqual(["name inside, too" in book[name]["notes"] for name in ["ann", "bob"]], [True, False])
        self.assertIn("another learner's name inside", book["bob"]["feedback"])
        self.assertEqual([book["bob"]["total"], book["'=cy"]["total"]], ["", ""])
        self.assertIn("bob/b.proof: the proof has the name of ann", self.kubarium("grade", "in", code=1))

    def test_the_model_solution_is_named_and_proofs_only_gives_a_console_text_nothing(self):
        self.kubarium("run", "spring/1", "--proof", "typed", typed=[FIRST, SECOND])
        self.write({"in/ann.txt": self.kubarium("demo", "spring/1", "--plain"), "in/cy.proof": self.whole})
        (self.folder / "typed").rename(self.folder / "in/bob.proof")
        rows = json.loads(self.kubarium("grade", "in", "--format", "json"))["submissions"]
        self.assertEqual(["model solution" in (row["reason"] or "") for row in rows], [True, True, False])
        book = self.book("in", "--proofs-only")
        self.assertEqual([row["total"] for row in book.values()], ["0", "10", "10"])
        self.assertIn("this is no proof", book["ann"]["feedback"])
