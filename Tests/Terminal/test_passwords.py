"""No program shows a password that it asks for."""

import re

from prompt import KUBARIUM, InFolder


class PasswordTests(InFolder):
    needs_kubectl = False

    def test_a_pipe_shows_no_password(self):
        lines = [
            *["etcdctl user add ann", "s3cret", "s3cret", "etcdctl user passwd ann --interactive=false", "s3cret"],
            *["read -s -p 'Word: ' word", "s3cret", "echo got $word"],
            "kubectl run db --image=mysql:8.0 --env MYSQL_ROOT_PASSWORD=$word; sleep 60",
            *["kubectl exec -it db -- mysql -p -e 'select 6 * 7'", "s3cret"],
            *["read line", "visible"],
        ]
        shown = self.run_program(KUBARIUM, typed="".join(line + "\n" for line in lines))
        self.assertRegex(
            shown, r"(?s)User ann created.*Password updated.*got substitute-1.*Enter password: \n.*42.*visible"
        )
        self.assertNotIn("s3cret", shown)

    def test_a_terminal_shows_no_password_and_its_copy_and_the_submitted_text_still_count(self):
        self.use_tea_lab()
        prompt = self.prompt("run", "3")
        screen = prompt.expect(r"\]\$ ")
        for line, questions in [("etcdctl user add ann", ["of ann: ", "confirmation: "]), ("mysql -p", ["word: "])]:
            prompt.wait_for_readline()
            prompt.press(line + "\n")
            for question in questions:
                screen += prompt.expect(question)
                prompt.wait_for_readline()
                prompt.press("s3cret\n")
            screen += prompt.expect(r"\]\$ ")
        prompt.wait_for_readline()
        prompt.press("kubectl create configmap tea\n")
        screen += prompt.expect(r"(?s)is done.*\]\$ ")
        prompt.leave()
        self.assertIn("User ann created", screen)
        self.assertNotIn("s3cret", screen + (self.folder / "state/history").read_text())
        self.run_program(KUBARIUM, "verify", "3", "-", typed=screen)
        self.run_program(KUBARIUM, "submit", "3", "work.txt")
        self.run_program(KUBARIUM, "verify", "3", "work.txt")

    def test_a_registry_password_leaves_the_screen_and_stays_out_of_the_history(self):
        self.use_tea_lab()
        prompt = self.prompt("run", "3", columns=60)
        prompt.expect(r"\]\$ ")
        prompt.wait_for_readline()
        prompt.press("docker login registry.example.com -u ann -p s3cret\n")
        prompt.expect(r"(?s)\]\$ docker login registry.example.com -u ann -p substitute-1\nLogin Succeeded.*\]\$ ")
        prompt.leave()
        self.assertIn("-p substitute-1\n", (self.folder / "state/history").read_text())

    def test_a_recording_by_script_counts_although_the_prompt_has_redrawn_a_line(self):
        self.use_tea_lab()
        words = ["-qc", f"{KUBARIUM} run 3", "typescript"]
        prompt = self.prompt(*words, program="script", columns=80)
        prompt.expect(r"\]\$ ")
        prompt.press("kubectl create secret docker-registry a --docker-username=ann --docker-password=s3cret -o yaml\n")
        prompt.expect(r"(?s)kind: Secret.*\]\$ ")
        prompt.press("kubectl create configmap tea\n")
        prompt.expect(r"(?s)is done.*\]\$ ")
        prompt.press("exit\n")
        prompt.expect("logout")
        prompt.process.wait()
        self.run_program(KUBARIUM, "verify", "3", "typescript")

    def test_the_real_etcdctl_shows_no_password(self):
        server = self.start(KUBARIUM, "serve", "--port", "0", "--nodes", "0", "--etcd-port", "0")
        command = next(found[0] for line in server.stdout if (found := re.search(r"etcdctl .*client.key", line)))
        prompt = self.prompt(*command.split(), "user", "add", "ann")
        screen = ""
        for question in ["of ann: ", "confirmation: "]:
            screen += prompt.expect(question)
            prompt.press("s3cret\n")
        self.assertNotIn("s3cret", screen + prompt.expect("User ann created"))
