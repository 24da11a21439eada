"""`grade` takes the lab and the learner from what a hand-in says, and `submit` writes the right learner's work."""

import re
import textwrap
from email.message import EmailMessage

from teacher import FIRST, SECOND, InFolder, csv_rows

OWN_WAY = ["alias k=kubectl", "check", "k create -f shop/tea.yaml", "k create cm coffee --from-literal price=12"]
ANN = ["--learner", "ann", "--class", "w"]
WORD = ["--seed-per-learner", "w"]
RENAMED = [
    "01-ann-1.proof",
    "01_ann.proof",
    "ann-01.proof",
    "01-ann - Copy.proof",
    "01-ann (2).proof",
    "01-ann.proof.txt",
    "spring.01-prices-1.proof",
    "lab1_ann.proof",
    "homework 1.proof",
    "Copy of homework.proof",
    "ATT00001.proof",
    "Homework Kubernetes.txt",
    "作业/spring.01-prices.proof",
]


class HandInTests(InFolder):
    def setUp(self):
        super().setUp()
        self.example_course("spring")
        self.kubarium("course", "add", "spring")

    def rows(self, *words, folder="in"):
        shown = self.kubarium("grade", folder, "--format", "csv", *words, code=None)
        return csv_rows(shown)

    def results(self, *words, **more):
        return sorted((row["learner"], row["lab"], row["points"]) for row in self.rows(*words, **more))

    def proof(self, *options, name="ann"):
        self.kubarium("run", "spring/1", *options, typed=[FIRST, SECOND])
        self.kubarium("submit", "spring/1", "made.proof", "--name", name)
        return (self.folder / "made.proof").read_text()

    def test_a_console_text_without_a_heading_is_tried_as_the_lab_of_the_other_files(self):
        screen = self.kubarium("run", "spring/1", typed=OWN_WAY)
        self.write({"in/ann.txt": screen[screen.index("[root@") :]})
        self.assertIn("give it with --lab", self.rows()[0]["decision"])
        self.write({"in/bob.proof": self.proof(name="bob")})
        self.assertEqual(self.results(), [(name, "spring.01-prices", "10") for name in ["ann", "bob"]])

    def test_a_console_text_of_a_drill_gets_no_mark(self):
        self.write({"in/ann.txt": self.kubarium("drill", "--fault", "selector", "--seed", 1, typed=["check"])})
        self.assertEqual([(row["points"], bool(row["decision"])) for row in self.rows()], [("", True)])

    def test_text_around_a_proof_does_no_harm_and_each_proof_of_a_file_counts(self):
        proof = self.proof()
        self.kubarium("run", 0, typed=["kubectl run hello --image=nginx", "sleep 5"])
        self.kubarium("submit", 0, "first.proof")
        first = (self.folder / "first.proof").read_text()
        texts = ["Hello,\n\n" + proof, proof + "-- \nAnn\n", proof + proof, f"Lab 0:\n{first}\nLab 1:\n{proof}"]
        self.write({f"in/ann/{number}/mail.txt": text for number, text in zip("abcd", texts, strict=True)})
        [(_, lab, points), *others] = self.results()
        self.assertEqual((lab, int(points) > 0), ("00-first-steps", True))
        self.assertEqual(others, [("ann", "spring.01-prices", "10")] * len(texts))

    def test_a_proof_that_a_mail_has_changed_is_broken_and_the_note_names_the_cause(self):
        lines = self.proof().splitlines()
        mail = EmailMessage()
        mail.add_attachment("\n".join(lines).encode(), maintype="application", subtype="octet-stream")
        wrapped = "".join(textwrap.fill(line, 72) + "\n" for line in lines)
        quoted = "".join(f"> {line}\n" for line in lines)
        self.write({"in/ann.txt": wrapped, "in/bob.txt": quoted, "in/cy.eml": mail.as_string()})
        self.assertEqual([(row["outcome"], "mail" in row["reason"]) for row in self.rows()], [("broken", True)] * 3)

    def test_a_screen_that_shows_a_proof_before_further_work_keeps_its_points(self):
        self.write({"in/ann.txt": self.kubarium("run", "spring/1", typed=["save -", FIRST, SECOND])})
        self.assertEqual(self.results(), [("ann", "spring.01-prices", "10")])

    def test_a_first_name_fits_the_only_learner_on_the_list_who_has_it(self):
        self.kubarium("run", "spring/1", typed=[FIRST, SECOND])
        self.kubarium("submit", "spring/1", "made.proof")
        proof = (self.folder / "made.proof").read_text()
        self.write(
            {"list.csv": "name\nAnn Lee\nAnn Roy\nBob Stone\n", "in/01-ann.proof": proof, "in/01-bob.proof": proof}
        )
        rows = self.rows("--roster", "list.csv")
        self.assertEqual([row["learner"] for row in rows if row["points"]], ["Bob Stone"])
        self.assertIn("it fits Ann Lee and Ann Roy", rows[-1]["decision"])

    def test_without_a_class_word_submit_leaves_out_what_another_learner_has_handed_in(self):
        self.proof(name="Eve Park")
        again = self.kubarium("submit", "spring/1", "--name", "Eva Parks")
        self.assertRegex(again, r"(?s)handed in before under the name Eve Park.*10/10")
        self.kubarium("run", "spring/1", typed=[FIRST])
        self.assertRegex(
            self.kubarium("submit", "spring/1", "--name", "Finn"), r"(?s)Eve Park handed in are left out.* 4/10"
        )
        self.assertIn("10/10", self.kubarium("submit", "spring/1", "--name", "eve"))

    def test_submit_says_when_it_takes_an_earlier_attempt_and_its_owner_keeps_it(self):
        self.kubarium("run", "spring/1", typed=[FIRST, SECOND])
        self.kubarium("run", "spring/1", typed=[FIRST])
        first = self.kubarium("submit", "spring/1", "--name", "Bob")
        self.assertRegex(first, r"this is attempt 1,.*: kubarium submit spring/1 --name Bob --attempt 2\n")
        self.assertIn("4/10", self.kubarium("submit", "spring/1", "--name", "Bob", "--attempt", 2))
        self.assertNotIn("coffee", (self.folder / "spring.01-prices-Bob.proof").read_text())
        own = self.kubarium("submit", "spring/1", "--name", "Ann")
        self.assertIn("10/10", own)
        self.assertNotRegex(own, "handed in before|not the latest")
        self.assertIn("no attempt 9", self.kubarium("submit", "spring/1", "--attempt", 9, code=1))

    def test_a_learner_who_hands_in_the_latest_attempt_leaves_an_earlier_one_to_its_owner(self):
        self.kubarium("run", "spring/1", typed=["ls", FIRST])
        self.kubarium("run", "spring/1", typed=[FIRST])
        self.kubarium("run", "spring/1", "--continue", typed=[SECOND])
        self.assertNotIn("not the latest", self.kubarium("submit", "spring/1", "--name", "Bob"))
        self.assertRegex(self.kubarium("submit", "spring/1", "--name", "Ann"), r"(?s)Bob handed in are left out.* 4/10")
        self.assertEqual((self.folder / ".teacher/attempts/spring.01-prices/2.learner").read_text(), "Bob")

    def test_a_renamed_proof_goes_to_its_learner_with_or_without_a_class_word_or_a_list(self):
        self.write({"list.csv": "name\nann\nbob\n"})
        for folder, options, word in [("plain", [], []), ("word", ANN, WORD)]:
            proof = self.proof(*options)
            self.write({f"{folder}/{name}": proof for name in RENAMED})
            self.assertEqual(self.results(*word, folder=folder), [("ann", "spring.01-prices", "10")] * len(RENAMED))
            shown = self.kubarium("grade", folder, *word, "--fill", "list.csv", code=1)
            self.assertEqual(shown.count("-> line 2, ann: 10/10"), len(RENAMED))

    def test_the_name_inside_decides_whose_a_proof_with_a_strange_name_is_and_a_note_says_so(self):
        self.write({"in/thursday.proof": self.proof(*ANN)})
        [row] = self.rows(*WORD)
        self.assertEqual((row["learner"], row["points"]), ("ann", "10"))
        self.assertIn("the file's name says thursday", row["reason"])

    def test_numbers_in_the_learners_names_stay(self):
        screen = self.kubarium("run", "spring/1", typed=OWN_WAY)
        self.write({f"in/{name}.txt": screen for name in ["student-1", "student-2", "20240017"]})
        self.assertEqual([name for name, _, _ in self.results()], ["20240017", "student-1", "student-2"])

    def test_a_proof_of_a_newer_release_is_reported_and_puts_no_zero_into_the_gradebook(self):
        self.write({"in/ann.proof": re.sub(r"session \d+", "session 99", self.proof()), "list.csv": "name\nann\n"})
        [row] = self.rows()
        self.assertEqual((row["outcome"], row["lab"]), ("broken", "spring.01-prices"))
        self.assertIn("newer Kubarium (release 99); update", row["reason"])
        self.kubarium("grade", "in", "--fill", "list.csv", code=1)
        self.assertNotIn("0", (self.folder / "list-graded.csv").read_text().splitlines()[1])

    def test_submit_takes_the_attempts_of_the_learner_that_it_names(self):
        self.kubarium("run", "spring/1", *ANN, typed=[FIRST, SECOND])
        self.kubarium("run", "spring/1", "--learner", "bob", "--class", "w", typed=[FIRST])
        self.kubarium("run", 0, "--learner", "cy", "--class", "w")
        (self.folder / "in").mkdir()
        for name in ["ann", "Bob"]:
            self.assertNotIn("warning", self.kubarium("submit", "spring/1", "--name", name, cwd="in"))
        self.assertIn("cy has no attempt", self.kubarium("submit", "spring/1", "--name", "cy", cwd="in", code=1))
        self.assertEqual(sorted(self.files("in")), ["spring.01-prices-Bob.proof", "spring.01-prices-ann.proof"])
        self.assertEqual(self.results(*WORD), [("Bob", "spring.01-prices", "4"), ("ann", "spring.01-prices", "10")])

    def test_an_attempt_goes_on_in_its_language_unless_another_is_named(self):
        self.kubarium("run", "spring/1", "--lang", "zh", typed=[FIRST])
        self.assertIn("尚未完成", self.kubarium("run", "spring/1", "--continue", typed=["check"]))
        self.assertIn("not done yet", self.kubarium("run", "spring/1", "--continue", "--lang", "en", typed=["check"]))

    def test_a_worksheet_with_a_scale_is_refused(self):
        sheet = 'Identifier,Full name,Grade,Scale\nParticipant 11,Ann Lee,,"Not yet competent\nCompetent"\n'
        self.write({"sheet.csv": sheet, "in/ann.proof": self.proof()})
        self.assertIn("graded with a scale", self.kubarium("grade", "in", "--fill", "sheet.csv", code=2))


class PaperTests(InFolder):
    def sit(self, who, *options):
        """Solves an exam of one task, hands it in, and returns the paper's name."""
        exam = ["exam", "new", "--class", "fall", "--learner", who, "--tasks", 1, "--level", 1, *options]
        task = re.search(r"(exam-\w+)-1of1(\S+):", self.kubarium(*exam, who=who))
        self.kubarium("run", "drill" + task[2], "--no-state", "--proof", "model", typed=["skip"])
        lines = re.findall(r"(?m)^@\d+ \S+ line ?(.*)", (self.folder / "model").read_text())[1:]
        typed = [line.replace("\\20;", " ").replace("\\5c;", "\\") for line in lines]
        self.assertIn("10/10", self.kubarium("exam", typed=[*typed, "exam end"], who=who))
        shown = self.kubarium("submit", "exam", f"in/{who}", who=who)
        self.assertNotIn("call the folder", shown)
        return task[1], shown

    def test_one_learners_extra_exam_changes_nobodys_grade(self):
        self.write(
            {"sheet.csv": "Identifier,Full name,Grade,Maximum grade\nParticipant 1,ann,,100\nParticipant 2,bob,,100\n"}
        )
        paper, _ = self.sit("ann")
        self.sit("bob")
        first = self.files("in/bob")
        extra, shown = self.sit("bob", "--minutes", 61)
        self.assertRegex(shown, "another exam.*kubarium restore")
        self.assertEqual([name[:9] for name in self.files("in/bob")], [extra])

        self.write({f"in/bob/{name}": text for name, text in first.items()})
        grade = ["grade", "in", "--seed-per-learner", "fall", "--fill", "sheet.csv"]
        self.assertRegex(self.kubarium(*grade, code=2), rf"several labs: .*{extra} \(1 learner\).*--lab")
        self.assertFalse((self.folder / "sheet-graded.csv").exists())
        self.kubarium(*grade, "--lab", paper, code=1)
        self.assertEqual(re.findall(r",(\d+),100", (self.folder / "sheet-graded.csv").read_text()), ["100", "100"])
