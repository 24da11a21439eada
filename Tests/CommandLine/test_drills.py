"""`drill --continue` returns to the learner's work."""

from teacher import InFolder

LOOK = "kubectl get configmap mine -o name"


class ContinueTests(InFolder):
    def setUp(self):
        super().setUp()
        self.kubarium("drill", "--fault", "selector", "--seed", 1, typed=["kubectl create configmap mine"])

    def test_at_the_prompt_it_goes_on_without_a_question(self):
        self.assertIn("\nconfigmap/mine\n", self.kubarium(typed=["drill --continue", LOOK]))

    def test_at_the_prompt_it_returns_to_a_finished_drill(self):
        shown = self.kubarium("drill", "--continue", typed=["skip", "drill --continue", LOOK])
        self.assertIn("\nconfigmap/mine\n", shown)
        self.assertIn("\nconfigmap/mine\n", self.kubarium(typed=["drill --continue", LOOK]))

    def test_a_later_attempt_that_only_looked_does_not_hide_the_work(self):
        self.assertIn("NotFound", self.kubarium("drill", "--fault", "selector", "--seed", 1, typed=[LOOK], code=None))
        self.assertIn("\nconfigmap/mine\n", self.kubarium("drill", "--continue", typed=[LOOK]))

    def test_chinese_replaces_no_single_words_in_a_sentence_of_kubariums_own(self):
        words = ["drill", "--task", "replace-a-bare-pod", "--seed", 1, "--lang", "zh"]
        shown = self.kubarium(*words, typed=["check --all"], code=None)
        self.assertIn("仍然存在", shown)
        self.assertNotIn("is 已不存在", shown)
