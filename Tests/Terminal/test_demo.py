"""A teacher takes the prompt of a demonstration, and gives it back."""

from prompt import InFolder


class TakeoverTests(InFolder):
    needs_kubectl = False

    def take_over(self, prompt):
        prompt.press("t")
        prompt.expect(r"(?s)resume.*\]\$ ")

    def test_the_demonstration_returns_to_its_cluster_from_a_lab_that_the_teacher_has_opened(self):
        prompt = self.prompt("demo", "3")
        prompt.expect("dow.yaml")
        self.take_over(prompt)
        prompt.type("kubectl create configmap mine")
        prompt.type("lab 4")
        prompt.type("resume", until="paused")
        self.take_over(prompt)
        self.assertIn("configmap/mine", prompt.type("kubectl get configmaps -o name"))
