"""Ctrl-C at the prompt ends a learner's program that hangs."""

from prompt import InFolder, until


class ProgramTests(InFolder):
    needs_kubectl = False

    def test_ctrl_c_ends_a_program_before_its_time_limit(self):
        (self.folder / "work").mkdir()
        (self.folder / "work/own.py").write_text("#!/bin/sh\ntouch ../started\nsleep 30\n")
        prompt = self.prompt("--workspace", "work", "--allow-program", "own.py")
        prompt.expect(r"\]\$ ")
        prompt.type("controller scheduler own.py")
        prompt.type("kubectl run web --image=nginx; sleep 60", until="")
        until((self.folder / "started").exists)
        prompt.press("\x03")
        prompt.expect(r"\]\$ ")
        self.assertIn("Ctrl-C has ended own.py", prompt.type("controller"))
