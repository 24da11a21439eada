"""What the server allows a client that is not its page."""
import socket
import unittest
from urllib.parse import urlsplit

import websocket
from support import PROMPT, Class, Client


class ServerTests(unittest.TestCase):
    def test_a_teacher_who_watches_gets_a_line_only_when_it_is_entered_and_without_its_password(self):
        with Class() as room:
            ann = room.join("Ann")
            early, late = (Client(room.url, {"key": room.teacher.split("#")[1]}) for _ in range(2))
            early.send("watch", "Ann")
            early.output(PROMPT)
            ann.send("complete", {"terminal": "", "before": "docker login -u ann -p Herbst77", "after": ""})
            self.assertIn("Herbst77", ann.message("completion")["before"])
            ann.send("interrupt", {"terminal": ""})
            ann.output("^C")
            ann.run("echo Herbst77 | docker login -u ann --password-stdin")
            ann.run("echo done$((6*7))")
            late.send("watch", "Ann")
            for teacher in early, late:
                shown = teacher.output("done42")
                self.assertRegex(shown, r"(?s)\^C.*echo substitute-1 \| docker login.*Login Succeeded")
                self.assertNotIn("Herbst", shown + str(teacher.messages))

    def test_learners_reach_neither_each_other_nor_the_teacher(self):
        with Class("--listen", "127.0.0.1", "--learners", "2") as room:
            ann, bob = room.join("Ann"), room.join("Bob")
            ann.run("kubectl create configmap of-ann")
            for type in ["watch", "remove", "free", "announce", "grade"]:
                bob.send(type, "Ann")
            bob.enter("touch of-bob", name="Ann", seat="Ann")
            bob.output(PROMPT)
            self.assertNotIn("of-ann", bob.run("kubectl get configmaps"))
            self.assertIn("No such file", bob.run(f"ls {room.folder.name}"))
            self.assertNotIn("Ann", str(bob.messages))
            self.assertNotIn("of-bob", ann.run("ls"))
            for first, reason in [
                ({"code": room.code, "name": "ann"}, "taken"),
                ({"code": room.code, "name": "Cy"}, "full"),
                ({"name": "Cy"}, "not the code"),
                ({"tokens": [""]}, "join again"),
                ({"key": room.code}, "not valid"),
                ({"key": bob.messages[0]["value"]["token"]}, "not valid"),
            ]:
                self.assertIn(reason, Client(room.url, first).message("refused"))

            # The editor is Kubarium's own, which can start no shell.
            bob.enter("vi x")
            bob.output(":wq saves and leaves")

            teacher = Client(room.url, {"key": room.teacher.split("#")[1]})
            teacher.send("free", "Ann")
            self.assertIn("signed you out", ann.message("refused"))
            room.join("Ann").output("configmap/of-ann created")

    def test_head_gets_no_body_and_a_close_frame_is_answered(self) -> None:
        with Class() as room:
            address = urlsplit(room.url)
            with socket.create_connection((address.hostname, address.port), 30) as connection:
                connection.sendall(b"HEAD / HTTP/1.1\r\nHost: localhost\r\n\r\n")
                answer = connection.makefile("rb").read()
            self.assertTrue(answer.startswith(b"HTTP/1.1 200") and answer.endswith(b"\r\n\r\n"), answer)
            ann = room.join("Ann").socket
            ann.send_close(websocket.STATUS_GOING_AWAY)
            while (frame := ann.recv_frame()).opcode != websocket.ABNF.OPCODE_CLOSE:
                pass
            self.assertEqual(int.from_bytes(frame.data, "big"), websocket.STATUS_GOING_AWAY)

    def test_a_seat_keeps_its_owner_and_only_sessions_count_for_the_limit(self):
        with Class("--listen", "127.0.0.1", "--learners", "1") as room:
            token = room.join("Ff").messages[0]["value"]["token"]
            old = (room.code, room.teacher)
            room.restart()
            self.assertEqual((room.code, room.teacher), old)
            self.assertIn("taken", Client(room.url, {"code": room.code, "name": "ff"}).message("refused"))
            bob = room.join("Bob")
            self.assertIn("full", Client(room.url, {"tokens": [token]}).message("refused"))
            Client(room.url, {"key": room.teacher.split("#")[1]}).send("remove", "Bob")
            bob.message("refused")
            room.restart("--new-keys")
            self.assertNotIn(room.code, old)
            self.assertIn("taken", Client(room.url, {"code": room.code, "name": "Bob"}).message("refused"))
            self.assertEqual(Client(room.url, {"tokens": [token]}).message("seat"), "Ff")

    def test_a_long_paste_arrives_whole_or_is_refused_and_ctrl_c_drops_waiting_lines(self):
        def paste(text: str):
            for start in range(0, len(text), 4000):
                ann.send("part", text[start:start + 4000])
            ann.enter("")

        with Class() as room:
            ann = room.join("Ann")
            lines = ("x" * 99 + "\n") * 1000
            paste(f"wc -c <<END\n{lines}END")
            ann.output("100000")
            ann.output(PROMPT)
            paste(lines * 3)
            self.assertIn("Nothing was typed", ann.message("notice"))
            for command in ["sleep 1000", "yes"]:
                ann.enter(f"echo $((6*7))a; {command}")
                ann.output("42a")
                paste("touch dropped")
                ann.send("interrupt", {"terminal": ""})
                ann.output("^C")
                ann.output(PROMPT)
                self.assertNotIn("dropped", ann.run("ls"))

    def test_other_sites_cannot_connect(self):
        with Class() as room:
            self.assertTrue(room.url.startswith("http://127.0.0.1:"))
            for headers in [{"origin": "http://a.test"}, {"origin": "http://a.test", "host": "a.test"}]:
                with self.assertRaises(websocket.WebSocketException):
                    Client(room.url, {"name": "Eve"}, **headers)

    def test_limits_are_said_when_met(self):
        with Class("--memory", "250", "--seconds", "10") as room:
            ann = room.join("Ann")
            ann.enter("for i in $(seq 99); do head -c 30000000 /dev/zero > f$i; done")
            ann.output("250 MB of memory")
            ann.run("")
            ann.enter("kubectl run a --image=jpetazzo/clock; clock advance 8000h")
            self.assertIn("10 seconds of processor time", ann.message("notice"))
            ann.output(PROMPT)
