"""A command refuses a file above its limit without reading it, and stops reading an endless one."""

import os
import resource
import subprocess

from teacher import KUBARIUM, InFolder

MEGABYTE = 1 << 20
COMMANDS = [
    "verify 3 {}",
    "progress --import {}",
    "grade in --roster {}",
    "grade in --fill {}",
    "check {}",
    "lint --puzzles {}",
    "--profile {}",
    "what-if {}",
]


def limit_process() -> None:
    """Ends a command that reads on, before it takes the computer's memory."""
    resource.setrlimit(resource.RLIMIT_DATA, (1000 * MEGABYTE, 1000 * MEGABYTE))
    resource.setrlimit(resource.RLIMIT_CPU, (20, 20))


class FileLimitTests(InFolder):
    def setUp(self):
        super().setUp()
        self.write({"in/ann.txt": "text", "video.md": ""})
        os.truncate(self.folder / "video.md", 300 * MEGABYTE)

    def refusal(self, command, typed=os.devnull):
        """What the command prints, and the most memory that it has used, in megabytes."""
        variables = {"KUBARIUM_STATE": str(self.folder / "state"), "LANG": "C"}
        with (
            open(typed, "rb") as stdin,
            subprocess.Popen(
                [KUBARIUM, *command.split()],
                cwd=self.folder,
                env=variables,
                stdin=stdin,
                stdout=subprocess.PIPE,
                stderr=subprocess.STDOUT,
                text=True,
                preexec_fn=limit_process,
            ) as process,
        ):
            shown = process.stdout.read()
            _, status, usage = os.wait4(process.pid, 0)
        self.assertIn(os.waitstatus_to_exitcode(status), [1, 2], shown[:1000])
        return shown, usage.ru_maxrss // 1024

    def test_a_large_file_is_not_read(self):
        for command in [*COMMANDS, "run {}"]:
            with self.subTest(command):
                shown, megabytes = self.refusal(command.format("video.md"))
                self.assertIn(" MiB", shown)
                self.assertLess(megabytes, 200)

    def test_an_endless_file_is_read_up_to_the_limit(self):
        for command in COMMANDS:
            with self.subTest(command):
                self.assertIn(" MiB", self.refusal(command.format("/dev/zero"))[0])

    def test_endless_standard_input_is_read_up_to_the_limit(self):
        for command in ["verify 3 -", "--no-state"]:
            with self.subTest(command):
                self.assertRegex(self.refusal(command, typed="/dev/zero")[0], "standard input.* 16 MiB")
