"""The board of a race, in the page of `kubarium web`."""

import tempfile

from case import PageCase


class RaceTests(PageCase):
    def test_clicks_on_the_board_solve_a_puzzle_and_a_move_can_be_taken_back(self) -> None:
        page = self.web()
        page.open_lab(43)
        page.type("race too-many-pods.yaml")
        page.shows("rule", "good")
        page.move("step replicaset", 1)
        page.move("step replicaset", 2)
        page.next_step(1)
        page.move("step replicaset", 3)
        page.sees("#moves", "Your moves: 3. Best known, from the start: 6.")
        page.shows("replicaset replicaset/web", "busy")
        page.shows("replicaset pod/web-", "untrue")
        page.look("board", "scene")

        # With the pod in its cache, the controller would make no mistake.
        page.move("event replicaset pods", 4)
        page.sees(".xterm-rows", "step replicaset hear pods")
        page.shows("replicaset pod/web-", "untrue", present=False)
        page.click("#undo", "Take back a move")
        page.sees("#moves", "Your moves: 3")
        page.shows("replicaset pod/web-", "untrue")

        page.move("event replicaset replicasets", 4)
        page.move("step replicaset", 5)
        page.move("step replicaset", 6)
        page.shows("rule", "bad")
        page.sees("#heading", r"step 2 of \d+ ✓")
        self.assertEqual(page.errors(), [])

    def test_a_race_outside_a_lab_brings_its_board_and_three_actors_fit_in_both_languages(self) -> None:
        for language in ["en", "zh"]:
            self.state = self.enterContext(tempfile.TemporaryDirectory())
            page = self.web(language)
            page.click("#enter")
            page.run("kubectl create deployment web --image=nginx --replicas=2", "created")
            page.type("race replicaset replicaset-2 scheduler; kubectl scale deployment web --replicas=3")
            page.move("event replicaset replicasets", 1)
            page.move("step replicaset", 2)
            page.shows("step replicaset lose")
            page.look(f"three-actors-{language}", "scene")
            page.type("race --end")
            page.shows("component/etcd")
            self.assertEqual(page.errors(), [])

    def test_the_editor_gives_a_program_to_the_labs_check(self) -> None:
        page = self.web()
        page.open_lab(50)
        page.click("#tools button", "Editor")
        page.click("#files button", "scheduler.sh")
        page.sees(".CodeMirror-code", "millicores")
        self.assertFalse(page.find_element("css selector", "#apply").is_displayed())
        page.click("#check")
        page.sees(".xterm-rows", r"\$ check")
        self.assertEqual(page.find_elements("css selector", ".problem"), [])
