"""The manual's checks find the mistakes that they are meant to find."""

import tempfile
import unittest
from pathlib import Path

from commands import unknown_commands
from examples import mismatch, wrong_examples
from pages import Page, all_pages
from references import Repository, dead_links


class CheckerTests(unittest.TestCase):
    def setUp(self):
        self.root = Path(self.enterContext(tempfile.TemporaryDirectory()))

    def page(self, text, name="page.md"):
        path = self.root / name
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(text, encoding="utf-8")
        return Page(path, self.root)

    def test_a_wrong_output_at_the_prompt_is_found(self):
        page = self.page("```console\n$ kubarium\n[root@server4-master ~]$ hostname\nserver9\n```\n")
        [problem] = wrong_examples(page)
        expected = "page.md:2: `kubarium` does not print `server9`; from there on it prints:\nserver4-master"
        self.assertEqual(problem, expected)

    def test_a_wrong_output_of_the_shell_is_found(self):
        [problem] = wrong_examples(self.page("```console\n$ echo one\none\n$ echo two\nthree\n```\n"))
        self.assertIn("page.md:4: `echo two` does not print `three`", problem)

    def test_an_elision_does_not_hide_wrong_usage(self):
        page = self.page("```console\n$ kubarium labs --no-such-option\n...\n```\n")
        self.assertEqual(wrong_examples(page), ["page.md:2: `kubarium labs --no-such-option` ends with exit code 2"])

    def test_files_and_an_open_session_carry_over_to_later_blocks(self):
        page = self.page(
            "```text notes/a.txt\ntea\n```\n```console\n$ cp notes/a.txt b.txt\n```\n"
            "```console\n$ cat b.txt\ntea\n$ kubarium\n[root@server4-master ~]$ price=12\n```\n"
            "```console\n[root@server4-master ~]$ echo $price\n12\n```\n"
        )
        self.assertEqual(wrong_examples(page), [])

    def test_output_before_the_first_command_is_refused(self):
        with self.assertRaisesRegex(ValueError, "page.md:2: the first console block"):
            wrong_examples(self.page("```console\n[root@server4-master ~]$ hostname\n```\n"))

    def test_three_dots_stand_for_any_lines_or_any_text_in_a_line(self):
        printed = ["a", "b 12s c", "a", "d"]
        for shown in (["..."], ["a", "...", "b ... c", "..."], ["...", "a", "d"]):
            self.assertIsNone(mismatch(shown, printed), shown)
        for shown in ([], ["a"], ["...", "a"], ["a", "b ... d"], ["...", "d", "...", "a"], ["a", "b .2s c", "..."]):
            self.assertIsNotNone(mismatch(shown, printed), shown)

    def test_unknown_subcommands_options_and_targets_are_found(self):
        page = self.page(
            "```sh\nmake run ARGS='run 3' && make fly\nkubarium run 3 --continue --fast  # --slow\n```\n"
            "Try `kubarium --seed=1`, `kubarium-server`, `docker run --rm kubarium` or `kubarium swim`.\n"
        )
        expected = [
            "page.md:2: the Makefile has no target fly",
            "page.md:3: kubarium run has no option --fast",
            "page.md:5: kubarium has no subcommand swim",
        ]
        self.assertEqual(unknown_commands(page), expected)

    def test_dead_links_and_anchors_are_found(self):
        self.page("# The `why` word, again\n## 安装\n## 安装\n```\n# A comment\n```\n", "docs/other.md")
        page = self.page(
            "# Top\n[a](docs/other.md#the-why-word-again) [b](docs/other.md#安装-1) [c](#top) [d](docs)\n"
            "[e](https://example.com/gone.md) `[f](code.md)`\n![g](gone.png)\n[h](docs/other.md#a-comment)\n"
        )
        expected = [
            "page.md:4: the link gone.png leads to no file",
            "page.md:5: the link docs/other.md#a-comment leads to no heading",
        ]
        self.assertEqual(dead_links(page), expected)

    def test_missing_files_are_found_in_long_and_short_forms(self):
        self.page("", "Sources/REPL/Pacer.swift")
        self.page("", "docs/a.md")
        present = "`Sources/REPL/` `Pacer.swift` `REPL/Pacer` `REPL/Pacer.advance` `docs/a.md`"
        foreign = "`pod/web` `/etc/run.sh` `shop.yaml` `docs/NAME.md` `.build/release`"
        missing = ["acer.swift", "Programs/HTTP", "Sources/Pacer.swift", "docs/b.png", "REPL/Pacer.md"]
        page = self.page(f"{present} {foreign}\n" + " ".join(f"`{name}`" for name in missing))
        expected = [f"page.md:2: the repository has no {name}" for name in missing]
        self.assertEqual(Repository(self.root).missing_files(page), expected)

    def test_labs_test_data_and_builds_are_not_pages(self):
        for name in ("Sources/A/README.md", "labs/00-a/lab.md", "Tests/A/testdata/a.md", ".build/a/README.md"):
            self.page("", name)
        self.assertEqual([page.name for page in all_pages(self.root)], ["Sources/A/README.md"])
