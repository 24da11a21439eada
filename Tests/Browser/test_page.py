"""The pages in headless Chromium."""
import os
import re
import subprocess
import tempfile
import time
from pathlib import Path

from browser import Browser
from case import PageCase
from selenium.webdriver import ActionChains, Keys
from selenium.webdriver.common.actions.wheel_input import ScrollOrigin
from support import KUBARIUM, PATIENCE, PROMPT, ROOT, Class


class PageTests(PageCase):
    def test_lab_0_with_the_keyboard_alone_and_the_teachers_view(self):
        name = "<img src=x> Ann"
        with Class("--listen", "127.0.0.1") as room, Browser(room.url) as ann, Browser(room.teacher) as teacher:
            ann.look("join")
            ann.keys(room.code.lower(), Keys.TAB, name, Keys.ENTER)
            ann.sees(".xterm-rows", re.escape(PROMPT))
            teacher.press("Open for all")
            ann.sees("#heading", "Lab 0.*step 1")
            ann.run("kubectl run hello --image=nginx", "created")
            ann.shows("pod/hello", "good")
            ann.choose("#scene", "scheduler")
            ann.shows("verdict on server4-master", "bad")
            ann.choose("#scene", "")

            ann.refresh()
            ann.sees(".xterm-rows", "pod/hello created")
            ann.shows("pod/hello", "good")
            ann.execute_script("lastSocket.close()")
            ann.sees("#notice", "Trying again")
            ann.sees("#notice", "Trying again", present=False)

            for number in range(3):
                ann.run(f"kubectl get '<b>{number}'", "error")
            teacher.sees("#learners", f"{name} ⚠ stuck.*<b>2")
            ann.press("Raise hand")
            teacher.sees("#learners", "hand raised")
            teacher.go_to("Message to all")
            teacher.keys("<i>Try hint", Keys.ENTER)
            ann.sees("#announcement", "<i>Try hint")
            teacher.press(f"Watch: {name}")
            teacher.sees(".xterm-rows", "<b>2")
            teacher.shows("pod/hello")
            ann.sees("#hand[aria-pressed=false]", "Raise")
            teacher.look("teacher")
            ann.type("")

            self.finish_lab_0(ann)
            ann.press("Stay in this cluster")
            ann.shows("service/blog")
            ann.look("learner")
            self.check_terminal_fits(ann)
            ann.keys("submit", Keys.ENTER)
            ann.sees("#notice", "Lab 0 is handed in")
            teacher.press_in("Grades and seats", "Grade hand-ins")
            teacher.sees("#grades", r"Ann .*?(\d+)/\1")
            ann.press_in("Menu", "Screen reader mode")
            ann.sees(".xterm-accessibility-tree", "blog exposed")
            log = ann.get_log("browser") + teacher.get_log("browser")
            self.assertEqual([entry for entry in log if entry["level"] == "SEVERE"], [])

    def check_terminal_fits(self, ann: Browser):
        """The terminal fills its box, to within two rows and the scroll bar."""
        script = """const [box, rows] = ["#terminal", ".xterm-rows"].map((s) => document.querySelector(s));
            return [box.clientWidth - rows.firstChild.offsetWidth, box.clientHeight - rows.offsetHeight]"""
        for size in [(390, 844), (1366, 680)]:
            ann.resize(*size)
            end = time.monotonic() + PATIENCE
            while not all(0 <= spare < 50 for spare in ann.execute_script(script)):
                self.assertLess(time.monotonic(), end, ann.execute_script(script))
                time.sleep(0.1)

    def finish_lab_0(self, ann: Browser):
        for line in ["get pods", "describe pod hello", "logs hello", "run shop --image=ngimx"]:
            ann.run("kubectl " + line)
        ann.shows("pod/shop", "bad")
        for line in ["describe pod shop", "set image pod/shop shop=nginx"]:
            ann.run("kubectl " + line)
        ann.shows("pod/shop", "good")
        ann.run("kubectl create deployment web --image=nginx --replicas=3")
        ann.run("kubectl rollout status deployment web; kubectl get pods", "rolled out")
        ann.run("kubectl expose deployment web --port=80; sleep 2; echo synced$?", "synced0")  # kube-proxy needs 1 s.
        ann.run("kubectl exec hello -- curl -s web", "Welcome")
        ann.run("traffic service/web", "Sending")
        for _ in ["lost", "scale"]:
            ann.run("kubectl delete pods -l app=web")
            ann.run("kubectl rollout status deployment web; sleep 2", "rolled out")
            ann.run("traffic", "answered")
        ann.next_step(9)
        ann.run("kubectl create deployment blog --image=httpd --replicas=2", "created")
        ann.run("kubectl expose deployment blog --port=80", "exposed")
        ann.sees("#onward", "Finish the lab")
        ann.keys(Keys.ENTER)
        ann.sees("#text .question", "Skip")
        ann.press("Skip")
        ann.sees("#result", "15 of 15 points")

    def test_open_pages_go_on_after_the_class_is_killed(self):
        with Class("--listen", "127.0.0.1") as room, Browser(room.url) as ann, Browser(room.teacher) as teacher:
            ann.keys(room.code, Keys.TAB, "Ff", Keys.ENTER)
            ann.sees(".xterm-rows", re.escape(PROMPT))
            teacher.press("Open for all")
            teacher.go_to("Message to all")
            teacher.keys("Go on", Keys.ENTER)
            ann.sees("#heading", "Lab 0.*step 1")
            ann.run("kubectl run hello --image=nginx", "created")
            teacher.sees("#learners", r"Ff here ✓ ● .*✓ lab 0: [1-9]\d*/15")
            room.restart()
            ann.sees(".xterm-rows", "pod/hello created", present=False)
            ann.sees(".xterm-rows", re.escape(PROMPT))
            ann.run("kubectl get pods", "hello +[01]/1")
            ann.sees("#announcement", "Go on")
            ann.sees("#points", r"[1-9]\d*/15")
            teacher.sees("#learners", r"Ff here .* kubectl get pods ✓ lab 0")
            ann.look("restart")

    def test_the_installed_terminal_follows_the_output_while_its_height_changes(self):
        """XTERM_SYSTEM names a folder with the unpacked packages of another Debian."""
        home = Path(self.enterContext(tempfile.TemporaryDirectory())) / "kubarium"
        subprocess.run([ROOT / "Scripts/package/xterm.sh", home.parent, os.environ.get("XTERM_SYSTEM", "")], check=True)
        self.assertIn("Permission is hereby", (home.parent / "doc/kubarium/licences/xterm.js-copyright").read_text())
        for name in ["labs", "transcripts", "page"]:
            (home / name).symlink_to(ROOT / name)
        with Class(home=home) as room, Browser(room.url) as ann:
            ann.keys("Ann", Keys.ENTER)
            ann.click("#enter")
            ann.sees(".xterm-rows", re.escape(PROMPT))
            ann.run("seq 200", "200")
            self.check_terminal_fits(ann)
            ann.execute_script("""
                const print = (text) =>
                  lastSocket.onmessage({ data: JSON.stringify({ type: "output", value: { terminal: "", text } }) });
                let round = 0;
                (function change() {
                  document.querySelector("#work > header").style.height = round % 4 < 2 ? "50px" : "200px";
                  print("line\\r\\n".repeat(5));
                  if (round++ < 60) requestAnimationFrame(change);
                  else print("line\\r\\n".repeat(50) + "the end\\r\\n");
                })()""")
            ann.sees(".xterm-rows", "the end")
            origin = ScrollOrigin.from_element(ann.find_element("id", "terminal"))
            ActionChains(ann).scroll_from_origin(origin, 0, -300).perform()
            ann.sees(".xterm-rows", "the end", present=False)
            ann.type("echo back")
            ann.sees(".xterm-rows", "back.*back")
            ann.press_in("Menu", "Light / dark")
            ann.press_in("Menu", "Screen reader mode")
            ann.sees(".xterm-accessibility-tree", "back")
            ann.look("terminal")
            self.assertEqual(ann.text("#failure"), "")

    def test_a_script_that_fails_shows_a_message(self):
        with Class() as room, Browser(room.url) as page:
            page.execute_script("window.ResizeObserver = undefined")
            page.keys("Ann", Keys.ENTER)
            page.sees("#failure", "has failed.*ResizeObserver")
            page.execute_cdp_cmd("Network.enable", {})
            page.execute_cdp_cmd("Network.setBlockedURLs", {"urls": ["*/xterm-modules.js"]})
            page.refresh()
            page.sees("#failure", "learner.js or a file that it needs did not load")

    def test_pause_step_and_going_back(self):
        terminal, address = self.start("run", "0", "--no-state")
        with Browser(address) as page:
            page.sees(".canvas", "server5-node1")
            page.press_in("Menu", "Pause")
            page.sees("#timeline", "slowed or paused")
            os.write(terminal, b"kubectl run hello --image=nginx\r")
            page.sees(".sentences", "hello (assigned|starting)")
            for _ in range(8):
                page.press_in("Menu", "Step")
            page.shows("pod/hello", "good")
            page.look("projector")
            page.press("History ▾")
            page.execute_script("document.querySelector('.track input').focus()")
            page.keys(Keys.HOME)
            page.shows("pod/hello", present=False)
            page.press("Go on from here")
            page.sees("#timeline", "paused|the past", present=False)
            os.write(terminal, b"kubectl get pod hello\r")
            page.sees("#terminals", "get pod hello.*NotFound")
