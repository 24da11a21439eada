"""The presenter's page: from a file, beside a terminal, and on the projector of a class."""

import os
import subprocess
from pathlib import Path

from browser import SETTLE, Browser
from case import PageCase
from selenium.webdriver import ActionChains, Keys
from support import KUBARIUM, ROOT, Class, Client

# The visible texts that are lower than 3 % of the window's height.
SMALL_TEXTS = """
const [walker, small] = [document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT), []];
while (walker.nextNode()) {
  const { data, parentElement: parent } = walker.currentNode;
  if (!data.trim() || !parent.getClientRects().length) continue;
  const style = getComputedStyle(parent);
  const map = parent.closest("svg");
  const stretch = map ? map.getScreenCTM().d * Number(style.scale.split(" ").at(-1)) : 1;
  if (!(parseFloat(style.fontSize) * stretch >= 0.03 * innerHeight)) small.push(data);
}
return small;"""
# Goes through all slides. Gives the small texts, and for each hop the part of the window that the map has.
SURVEY = f"""
const [small, shares] = [[], []];
while (document.body.dataset.slide !== "end") {{
  small.push(...(() => {{ {SMALL_TEXTS} }})());
  const {{ width, height }} = document.querySelector("#wall").getBoundingClientRect();
  if (document.body.dataset.slide === "hop") shares.push(width * height / innerWidth / innerHeight);
  dispatchEvent(new KeyboardEvent("keydown", {{ key: "PageDown" }}));
}}
return [small, shares];"""


def kind(page: Browser) -> str:
    return page.execute_script("return document.body.dataset.slide")


def go_on_until(page: Browser, wanted: str, key: str = Keys.PAGE_DOWN) -> list[str]:
    """Presses `key` until a slide of the kind `wanted` comes; returns the kinds on the way."""
    kinds = []
    while not kinds or kinds[-1] != wanted:
        assert len(kinds) < 400, kinds
        page.keys(key)
        kinds.append(kind(page))
    return kinds


class PresenterTests(PageCase):
    def file(self, lab: str, language: str = "en") -> Browser:
        file = Path(self.state) / "lab.html"
        subprocess.run([KUBARIUM, "demo", lab, "--lang", language, "--html", file], cwd=ROOT, check=True)
        page = self.enterContext(Browser(file.as_uri()))
        page.sees("#card h1", ".")
        return page

    def test_each_key_shows_one_thing_and_a_prediction_comes_before_its_task(self):
        page = self.file("23")
        self.assertEqual(kind(page), "title")
        page.keys(Keys.PAGE_DOWN)
        self.assertRegex(page.text("#card"), "^Kubernetes keeps all .* etcd.$")
        page.keys(Keys.SPACE)
        self.assertRegex(page.text("#card > :last-child"), "^Here etcd runs .* all the data.$")
        self.assertEqual(go_on_until(page, "heading"), ["sentence", "heading"])
        self.assertEqual(page.text("#side"), "Lab 23 · step 1 of 11 Five members")
        while "Write to the minority" not in page.text("#card"):
            go_on_until(page, "heading")
        self.assertEqual(set(go_on_until(page, "question")[:-1]), {"sentence"})
        self.assertRegex(page.text("#card"), r"Will it confirm the write with OK\? Yes No$")
        page.keys(Keys.PAGE_DOWN)
        page.sees("#card", "^partition cuts the network.$")
        self.assertEqual(go_on_until(page, "command"), ["sentence", "block", "task", "command"])
        page.sees("#wall", "2 of 5")
        self.assertEqual(page.find_element("id", "wall").size["height"], 680, "a short result leaves the map whole")
        self.assertEqual(go_on_until(page, "hop"), ["answer", "hop"])
        page.sees("#card", "Hop 1 of .* The network is cut")
        page.keys(Keys.PAGE_UP)
        page.sees("#card", "✓ no The write reaches only two of the five members")
        page.keys(Keys.PAGE_UP)
        page.sees("#result", r"^\$ partition .* Error: context deadline exceeded$")
        page.refresh()
        page.sees("#result", "partition")
        go_on_until(page, "question", "n")
        self.assertFalse(page.find_element("id", "wall").is_displayed(), "the map would show the colour")
        page.keys("t")
        page.sees("#notice", "kubarium demo 23 --page")
        self.assertEqual(page.errors(), [])

    def test_no_text_is_smaller_than_3_percent_of_the_height_and_the_map_fills_most_of_the_screen(self):
        for lab, language, size in [("23", "en", (1920, 1080)), ("21", "zh", (1366, 680)), ("0", "en", (1024, 768))]:
            page = self.file(lab, language)
            page.resize(*size)
            # The map follows a new size in the next frame, and the survey would not wait for that.
            page.execute_async_script("requestAnimationFrame(() => requestAnimationFrame(arguments[0]))")
            small, shares = page.execute_script(SURVEY)
            self.assertEqual(small, [], lab)
            self.assertGreater(min(shares, default=1), 0.5, lab)

    def test_a_result_that_is_longer_than_the_screen_is_shown_to_its_end(self):
        page = self.file("0")
        while "describe pod hello" not in page.text("#result"):
            page.keys("n")
        seen_end = "return result.scrollTop + result.clientHeight >= result.scrollHeight - 8"
        self.assertFalse(page.execute_script(seen_end))
        while not page.execute_script(seen_end):
            page.keys(Keys.SPACE)
            self.assertIn("describe pod hello", page.text("#result"))
        page.keys(Keys.SPACE)
        self.assertNotIn("describe pod hello", page.text("#result"))

    def test_a_detour_starts_from_the_slides_cluster_and_leaves_the_script_as_it_was(self):
        terminal, address = self.start("demo", "23", "--lang", "en")
        with Browser(address) as page:
            page.sees("#card h1", "Split brain")
            os.write(terminal, b"\x1b[6~")
            page.sees("#card", "^Kubernetes keeps all")
            while "put colour blue" not in page.text("#result"):
                page.keys("n")
            for _ in range(2):
                page.keys("t")
                page.keys("undo", Keys.ENTER)
                page.sees("#result", "no command to take back")
                page.keys("etcdctl --endpoints=https://etcd2:2379 get colour; echo status$?", Keys.ENTER)
                page.sees("#result", "colour blue status0$")
                page.keys("crash etcd2; sleep 1000", Keys.ENTER)
                page.sees("#result", "etcd2 is down")
                page.sees("#wall", "4 of 5")
                ActionChains(page).key_down(Keys.CONTROL).send_keys("c").key_up(Keys.CONTROL).perform()
                page.sees("#line", r"^\$$")
                self.assertEqual(page.execute_script(SETTLE + SMALL_TEXTS), [])
                page.keys(Keys.ESCAPE)
                page.sees("#result", "put colour blue OK$")
                page.sees("#wall", "5 of 5")
            os.write(terminal, b"t")
            page.sees("#card", "Esc returns")
            os.write(terminal, b"echo from the terminal\r")
            page.sees("#result", "terminal from the terminal$")
            os.write(terminal, b"resume\r")
            page.sees("#result", "put colour blue OK$")
            self.assertEqual(page.errors(), [])

    def test_a_class_answers_a_prediction_and_sees_the_spread_before_the_cluster_decides(self):
        with Class() as room, Browser(room.teacher) as teacher, Browser(room.url) as ann:
            ann.keys("Ann", Keys.ENTER)
            others = [room.join(name) for name in ["Bob", "Cy", "Di"]]
            teacher.sees("#lab", "Split brain")
            teacher.choose("#lab", "23")
            teacher.sees("#asked", "Which colour")
            teacher.choose("#asked", "1")
            teacher.click("#present button")
            ann.sees("#poll", "Which colour does etcd1 have in its own data")
            ann.click("#poll input")
            ann.keys("red", Keys.ENTER)
            ann.sees("#poll", "Your answer: red")
            ann.click("#poll input")
            ann.keys("still blue", Keys.ENTER)
            for learner, answer in zip(others, ["Blue!", "green", "rudeword"], strict=True):
                learner.send("vote", answer)
            teacher.sees("#spread", "4 of 4 have answered")
            own, projector = teacher.current_window_handle, teacher.window_handles[-1]
            teacher.switch_to.window(projector)
            teacher.sees("#card", r"blue, red or green\? 4 of 4 have answered$")
            self.assertNotIn("#", teacher.current_url)
            teacher.switch_to.window(own)
            teacher.click("#slide-next")
            teacher.switch_to.window(projector)
            teacher.sees("#card", "answered blue 2 green 1 other answers 1$")
            others[1].send("vote", "blue")
            self.assertEqual(others[1].message("notice"), "The question is closed.")
            teacher.refresh()
            teacher.sees("#card", "blue 2 green 1")
            self.assertEqual(set(go_on_until(teacher, "answer")), {"task", "command", "answer"})
            teacher.sees("#card", "✓ blue 2 green 1 other answers 1 Blue is the last value")
            ann.sees("#poll", "Your answer was right")
            ann.look("poll")
            teacher.switch_to.window(own)
            teacher.choose("#lab", "11")
            teacher.click("#labs button")
            ann.sees("#poll", ".", present=False)
            teacher.switch_to.window(projector)
            teacher.sees("#card", "Waiting for a lab")

    def test_only_the_teachers_key_opens_the_projector_and_it_comes_back_after_a_restart(self):
        with Class() as room:
            key = room.teacher.split("#")[1]
            self.assertIn("not valid", Client(room.url, {"key": "x", "isProjector": True}).message("refused"))
            teacher, ann = Client(room.url, {"key": key}), room.join("Ann")
            ann.send("present", {"lab": 0, "question": 0, "id": 1})
            teacher.send("present", {"lab": 21, "question": 1, "id": 2})
            with Browser(f"{room.url}presenter.html#{key}") as projector:
                projector.sees("#card", "0 of 1 have answered")
                ann.send("ask", {"question": 1, "phase": "revealed"})
                ann.send("vote", "12")
                while "given" not in (poll := ann.message("poll") or {}):
                    pass
                self.assertEqual((poll["phase"], poll.get("answer")), ("open", None))
                projector.sees("#card", "1 of 1 have answered")
                room.restart()
                projector.sees("#card", "Predict.* 0 of 0 have answered")
                bob = room.join("Bob")
                projector.sees("#card", "0 of 1 have answered")
            while bob.message("poll") is not None:
                pass
