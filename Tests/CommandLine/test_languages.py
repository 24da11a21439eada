"""Work is judged by the questions that the learner has read, whatever the language of the judge."""

from teacher import InFolder

LAB = """title: Tea
format: 4
seed: 3
points: 10

```question before
ask: Does the pod keep running?
answer: yes | {word}
wrong no: x
because: x
proof: namespace/default is there
```

```step tea
do: x
goal: configmap/tea is there
name: x
solution: kubectl create configmap tea
```

```prediction after
ask: Does the pod keep running?
answer: yes | {word}
wrong no: x
because: x
proof: namespace/default is there
```

```step coffee
do: x
goal: configmap/coffee is there
name: x
solution: kubectl create configmap coffee
```
"""
# Each word is a yes only because the file of its own language lists it.
WORDS = {"en": "running", "zh": "还会响应"}
FOLDER = "labs/90-tea"


class LanguageTests(InFolder):
    def setUp(self):
        super().setUp()
        texts = {"lab.md": WORDS["en"], "lab.zh.md": WORDS["zh"]}
        self.write({f"{FOLDER}/{name}": LAB.format(word=word) for name, word in texts.items()})
        self.write({"transcripts/90-tea.txt": ""})

    def work(self, language, name):
        return [f"answer {WORDS[language]}", f"kubectl create configmap {name}"]

    def assert_passes_in_both_languages(self, file):
        for language in WORDS:
            self.kubarium("verify", 90, file, "--lang", language)

    def test_a_proof_and_a_screen_pass_in_the_other_language(self):
        for language in WORDS:
            with self.subTest(language):
                typed = self.work(language, "tea") + self.work(language, "coffee")
                proof = f"{language}.proof"
                screen = self.kubarium("run", 90, "--lang", language, "--proof", proof, typed=typed, who=language)
                self.assertIn("seal understood 2 2 0", (self.folder / proof).read_text())
                self.write({"screen.txt": screen})
                self.assert_passes_in_both_languages(proof)
                self.assert_passes_in_both_languages("screen.txt")

    def test_a_proof_passes_if_only_one_language_foresees_a_mistake(self):
        text = LAB.format(word=WORDS["zh"]).replace("because:", "wrong 404: x\nbecause:")
        self.write({f"{FOLDER}/lab.zh.md": text})
        typed = self.work("zh", "tea") + self.work("zh", "coffee")
        self.kubarium("run", 90, "--lang", "zh", "--proof", "zh.proof", typed=typed)
        self.assert_passes_in_both_languages("zh.proof")

    def test_a_learner_may_go_on_in_the_other_language(self):
        self.kubarium("run", 90, "--lang", "zh", typed=self.work("zh", "tea"))
        self.kubarium("run", 90, "--lang", "en", "--continue", typed=self.work("en", "coffee"))
        self.kubarium("submit", 90, "both.proof")
        self.assertIn("seal understood 2 2 0", (self.folder / "both.proof").read_text())
        self.assert_passes_in_both_languages("both.proof")
