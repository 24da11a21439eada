"""`submit` at the prompt and `kubarium submit` follow the same rules."""

import re
import shlex

from teacher import FIRST, SECOND, InFolder

LAB = "spring/1"
ANNS = "spring.01-prices-Ann-Lee.proof"
BOBS = "spring.01-prices-Bob.proof"
UNNAMED = "spring.01-prices.proof"


def enrolled(learner, word="spring"):
    return ["--learner", learner, "--class", word]


class CommandTests(InFolder):
    def setUp(self):
        super().setUp()
        self.example_course("spring")
        self.work = self.folder / "spring/work"
        self.work.mkdir()

    def do(self, *typed, options=(), who="pc"):
        return self.kubarium("run", LAB, "--workspace", ".", *options, typed=typed, who=who, cwd=self.work, code=None)

    def submit(self, *words, who="pc"):
        return self.kubarium("submit", LAB, *words, who=who, cwd=self.work, code=None)

    def text(self, name):
        return (self.work / name).read_text()

    def restored(self, shown):
        number = re.search(r"kubarium restore (\d+)", shown)
        self.assertIsNotNone(number, shown)
        return self.kubarium("restore", number[1], "--to", "-", who="pc")

    def test_a_better_file_from_another_computer_stays_and_gets_nobodys_name(self):
        self.do(FIRST, SECOND, who="laptop")
        self.submit(who="laptop")
        better = self.text(UNNAMED)
        self.do(FIRST)
        for words in [[], [UNNAMED, "--name", "Bob"]]:
            self.assertRegex(self.submit(*words), r"(?s)so it stays.*10/10.*has no name")
            self.assertEqual(self.text(UNNAMED), better)
        self.assertIn(f"{UNNAMED} earns more points (10)", self.submit())

    def test_lines_in_the_unnamed_file_move_into_the_named_one_once(self):
        self.do(FIRST)
        self.submit()
        (self.work / UNNAMED).write_text(self.text(UNNAMED) + "My explanation.\n")
        for _ in range(2):
            self.submit("--name", "Bob")
            self.assertTrue(self.text(BOBS).endswith("\nlearner Bob\nMy explanation.\n"))

    def test_lines_below_other_work_in_the_unnamed_file_are_only_mentioned(self):
        self.do(FIRST)
        self.submit()
        (self.work / UNNAMED).write_text(self.text(UNNAMED) + "My explanation.\n")
        self.do("ls", FIRST, SECOND)
        self.assertIn(f"{UNNAMED} has added lines", self.submit("--name", "Bob"))
        self.assertNotIn("My explanation", self.text(BOBS))

    def test_lines_for_another_lab_stay_in_their_file(self):
        self.kubarium("run", 0, typed=["kubectl run hello --image=nginx", "sleep 5"], who="pc")
        self.kubarium("submit", 0, "homework.txt", who="pc", cwd=self.work)
        earlier = self.text("homework.txt") + "My explanation.\n"
        (self.work / "homework.txt").write_text(earlier)
        self.do(FIRST)
        self.assertIn("added to lab 00-first-steps, so it stays", self.submit("homework.txt"))
        self.assertEqual(self.text("homework.txt"), earlier)

    def test_after_a_corrected_typo_the_best_attempt_counts_again(self):
        self.kubarium("run", 0, typed=["kubectl run hello --image=nginx", "sleep 5"], who="pc")
        self.kubarium("submit", 0, "--name", "Ann Lea", who="pc")
        offer = self.kubarium("submit", 0, "--name", "Ann Lee", who="pc")
        self.kubarium("submit", 0, "--name", "Ann Lee", "--attempt", 1, who="pc")
        self.do(FIRST, SECOND)
        self.do("ls", FIRST)
        self.assertIn("10/10", self.submit("--name", "Ann Lee"))
        self.assertRegex(offer, "Ann Lea was a typo.*--name 'Ann Lee' --attempt 1")

    def test_a_new_start_after_a_hand_in_needs_a_name(self):
        self.do(FIRST)
        self.submit("--name", "Ann Lee")
        anns = self.text(ANNS)
        self.do("ls", FIRST, SECOND)
        self.assertRegex(self.submit(), f"no file was written.*submit {LAB} --name 'Ann Lee'")
        self.assertIn("10/10", self.submit("--name", "Bob"))
        self.assertEqual(self.text(ANNS), anns)

    def test_continued_work_keeps_its_owner_and_the_replaced_file_is_named(self):
        self.do(FIRST)
        self.submit("--name", "Ann Lee")
        earlier = self.text(ANNS)
        self.do(SECOND, options=["--continue"])
        shown = self.submit()
        self.assertRegex(shown, rf"(?s)10/10.*has the name Ann Lee.*submit {LAB} --name")
        self.assertEqual(self.restored(shown), earlier)

    def test_a_corrected_name_leaves_no_file_under_the_remembered_one(self):
        self.kubarium("submit", 0, "--name", "Ann Lee", who="pc", code=1)
        self.do(FIRST, SECOND)
        self.submit()
        misnamed = self.text(ANNS) + "My explanation.\n"
        (self.work / ANNS).write_text(misnamed)
        self.assertEqual(self.restored(self.submit("--name", "Bob")), misnamed)
        self.assertEqual([path.name for path in self.work.glob("*.proof")], [BOBS])
        self.assertTrue(self.text(BOBS).endswith("My explanation.\n"))
        self.do("ls", FIRST)
        self.assertIn("4/10", self.submit("--name", "Ann Lee"))

    def test_another_learners_file_stays(self):
        self.do(FIRST)
        self.submit("homework.txt", "--name", "Ann Lee")
        anns = self.text("homework.txt")
        self.do("ls", FIRST, SECOND)
        self.assertIn("holds the work of Ann Lee", self.submit("homework.txt", "--name", "Bob"))
        self.assertEqual(self.text("homework.txt"), anns)

    def test_on_a_shared_computer_an_earlier_attempt_without_an_owner_is_only_offered(self):
        self.do(FIRST, SECOND)
        self.submit("--name", "Ann Lee")
        self.do("ls", FIRST, SECOND)
        self.do("pwd", FIRST)
        self.assertRegex(self.submit("--name", "Bob"), r"(?s)4/10.*may be another learner's.*--name Bob --attempt 2")
        self.assertIn("10/10", self.submit("--name", "Bob", "--attempt", "2"))

    def test_lines_at_the_end_move_into_the_new_file_and_an_edited_screen_stays(self):
        self.do(FIRST)
        self.submit("homework.txt", "--name", "Bob")
        words = "\nMy explanation:\nend of story\n"
        (self.work / "homework.txt").write_bytes((self.text("homework.txt") + words).replace("\n", "\r\n").encode())
        self.do(SECOND, options=["--continue"])
        self.submit("homework.txt")
        self.assertTrue(self.text("homework.txt").endswith("\nlearner Bob\n" + words))
        self.assertIn("passed (10 points)", self.kubarium("verify", LAB, "homework.txt", cwd=self.work))

        edited = self.text("homework.txt").replace("coffee created\n", "coffee created\nThis is my ConfigMap.\n")
        (self.work / "homework.txt").write_text(edited)
        self.assertIn("above its proof, so it stays", self.submit("homework.txt"))
        self.assertEqual(self.text("homework.txt"), edited)

    def test_a_line_at_the_top_of_a_hand_in_is_to_move_to_its_end(self):
        self.do(FIRST)
        self.submit("homework.txt", "--name", "Bob")
        edited = "Bob, group 2\n" + self.text("homework.txt")
        (self.work / "homework.txt").write_text(edited)
        shown = self.submit("homework.txt")
        self.assertIn("move your words to the file's end", shown)
        self.assertNotIn("delete", shown)
        self.assertEqual(self.text("homework.txt"), edited)

    def test_on_a_shared_computer_the_advice_leads_to_the_learners_own_attempt(self):
        self.do(FIRST, options=enrolled("Bob"))
        self.do("touch note", options=enrolled("Ann Lee"))
        self.do(FIRST, options=enrolled("Ann Lee"))
        self.assertIn(f"`kubarium run {LAB} --attempt 1`", self.submit("--name", "Bob"))
        self.assertIn("attempt 3 is the work of Ann Lee", self.do(options=["--continue"]))
        self.assertIn("attempt 1 is the work of Bob", self.do(options=["--attempt", 1]))

    def test_a_better_file_with_another_class_word_stays_and_the_choice_comes_first(self):
        self.do(FIRST, SECOND, options=enrolled("Ann Lee", "Spring"))
        self.submit()
        self.do(FIRST, options=enrolled("Ann Lee"))
        shown = self.submit()
        self.assertNotIn("your teacher will see", shown)
        choice = re.search(r'10/10 points only with the class word "Spring".*"spring".*4/10.*--seed (\d+)', shown)
        self.assertIsNotNone(choice, shown)
        self.assertIn("your teacher will see: 4/10", self.submit("--seed", choice[1]))

    def test_a_name_without_its_accents_may_earn_its_points(self):
        self.do(FIRST, options=enrolled("Bob Müller"))
        shown = self.submit("--name", "Bob Muller")
        self.assertIn("the spelling in your teacher's list", shown)
        self.assertNotIn("earns nothing", shown)

    def test_the_advice_on_a_class_word_names_no_other_learner(self):
        self.kubarium("run", 0, *enrolled("Ann Lee"), typed=["true"], who="pc", code=None)
        self.do(FIRST)
        shown = self.submit("--name", "Bob")
        self.assertIn(BOBS, shown)
        self.assertNotIn("Ann Lee", shown)

    def test_a_name_that_does_not_fit_the_seed_is_promised_no_points(self):
        self.do(FIRST, options=enrolled("Ann Lea"))
        shown = self.submit("--name", "Ann Lee", "--attempt", "1")
        self.assertIn("then earns nothing", shown)
        self.assertNotIn("your teacher will see", shown)


class PromptTests(CommandTests):
    def submit(self, *words, who="pc"):
        typed = [shlex.join(["submit", LAB, *words])]
        shown = self.kubarium("--workspace", ".", typed=typed, who=who, cwd=self.work)
        return shown.split("\n", 1)[1].replace("\n## ", " ")

    def test_the_open_step_of_another_learners_session_is_not_named(self):
        self.do(FIRST, options=enrolled("Bob"))
        shown = self.do("touch note", "submit --name Bob", options=enrolled("Ann Lee"))
        self.assertIn(f"`kubarium run {LAB} --attempt 1`", shown.replace("\n## ", " "))

    def test_the_owner_of_the_open_attempt_hands_in(self):
        self.do(FIRST, "submit --name Bob")
        self.do("touch note", FIRST, "submit --name 'Ann Lee'")
        anns = self.text(ANNS)
        self.assertIn(BOBS, self.do(SECOND, "submit", options=["--attempt", 1]))
        self.assertIn(SECOND, self.text(BOBS))
        self.assertEqual(self.text(ANNS), anns)

    def test_the_owner_of_the_open_attempt_does_not_get_another_attempt(self):
        self.do(FIRST, "submit --name Bob")
        self.do("touch note", FIRST, SECOND, "submit --name 'Ann Lee'")
        bobs = self.text(BOBS)
        self.do("submit --attempt 2", options=["--attempt", 1])
        self.assertEqual(self.text(BOBS), bobs)

    def test_save_names_the_proof_that_it_replaces(self):
        self.do(FIRST, "save my.proof")
        earlier = self.text("my.proof")
        self.assertEqual(self.restored(self.do("save my.proof")), earlier)

    def test_an_unknown_option_writes_no_file(self):
        self.do(FIRST)
        self.assertIn("submit [N] [FILE]", self.submit("--nmae", "Bob"))
        self.assertEqual(list(self.work.glob("*.proof")), [])
