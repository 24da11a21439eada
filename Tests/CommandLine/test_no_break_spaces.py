"""No-break spaces in a console text cost no points."""

from teacher import FIRST, SECOND, InFolder, csv_rows

NO_BREAK = "\u00a0"


class NoBreakSpaceTests(InFolder):
    def setUp(self):
        super().setUp()
        self.example_course("spring")
        self.kubarium("course", "add", "spring")

    def points(self, texts):
        self.write({f"in/{name}.txt": text for name, text in texts.items()})
        return [row["points"] for row in csv_rows(self.kubarium("grade", "in", "--format", "csv", code=None))]

    def test_a_copy_may_have_them_in_place_of_some_or_all_spaces(self):
        screen = self.kubarium("run", "spring/1", typed=[FIRST, "kubectl get  configmaps -o name", SECOND])
        texts = {
            "ann": screen.replace(" ", NO_BREAK),
            "bob": screen.replace("  ", " " + NO_BREAK),
            "cy": screen.replace(" created", "\u202fcreated"),
        }
        self.assertEqual(self.points(texts), ["10"] * 3)

    def test_a_learner_may_have_pasted_one_into_a_command(self):
        screen = self.kubarium("run", "spring/1", typed=[FIRST.replace(" ", NO_BREAK, 1), FIRST, SECOND])
        self.assertIn("command not found", screen)
        self.assertEqual(self.points({"ann": screen}), ["10"])
