"""The pages in headless Chromium. With SCREENSHOTS=FOLDER they also leave pictures."""
import os
import pty
import re
import subprocess
import tempfile
import time
import unittest
from pathlib import Path

from selenium import webdriver
from selenium.webdriver import ActionChains, Keys
from selenium.webdriver.chrome.service import Service
from selenium.webdriver.common.actions.wheel_input import ScrollOrigin
from support import KUBARIUM, PATIENCE, PROMPT, ROOT, Class


class Browser(webdriver.Chrome):
    def __init__(self, url: str):
        options = webdriver.ChromeOptions()
        options.accept_insecure_certs = True
        # No name resolves, so the page cannot need the Internet.
        for flag in ["--headless", "--no-sandbox", "--no-proxy-server", "--disable-gpu",
                     "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1"]:
            options.add_argument(flag)
        super().__init__(service=Service("/usr/bin/chromedriver"), options=options)
        self.execute_cdp_cmd("Page.addScriptToEvaluateOnNewDocument", {"source": """
            window.WebSocket = class extends WebSocket {
              constructor(url) { super(url); window.lastSocket = this; }
            }"""})
        self.resize(1280, 800)
        self.get(url)

    def resize(self, width: int, height: int):
        metrics = {"width": width, "height": height, "deviceScaleFactor": 1, "mobile": False}
        self.execute_cdp_cmd("Emulation.setDeviceMetricsOverride", metrics)

    def text(self, selector: str) -> str:
        script = "return document.querySelector(arguments[0])?.innerText ?? ''"
        return " ".join(self.execute_script(script, selector).split())

    def sees(self, selector: str, pattern: str, present: bool = True):
        end = time.monotonic() + PATIENCE
        while bool(re.search(pattern, self.text(selector))) != present:
            assert time.monotonic() < end, (pattern, self.text(selector), self.get_log("browser"))
            time.sleep(0.1)

    def keys(self, *keys: str):
        ActionChains(self).send_keys(*keys).perform()

    def run(self, line: str, shows: str = ""):
        self.keys(line, Keys.ENTER)
        self.sees(".xterm-rows", f"{shows}.*{re.escape(PROMPT)}$")

    def go_to(self, label: str):
        """Moves the focus with Shift+Tab alone."""
        for _ in range(60):
            if self.switch_to.active_element.accessible_name == label:
                return
            ActionChains(self).key_down(Keys.SHIFT).send_keys(Keys.TAB).key_up(Keys.SHIFT).perform()
        raise AssertionError(f"the keyboard does not reach {label}")

    def press(self, label: str):
        self.go_to(label)
        self.keys(Keys.ENTER)

    def look(self, name: str):
        """Checks that the page fits a laptop and a phone."""
        for width, height in [(1280, 800), (390, 844)]:
            self.resize(width, height)
            if folder := os.environ.get("SCREENSHOTS"):
                time.sleep(1.5)
                self.save_screenshot(f"{folder}/{name}-{width}.png")
            assert self.execute_script("return document.documentElement.scrollWidth") <= width, name
        self.resize(1280, 800)


class PageTests(unittest.TestCase):
    def test_lab_0_with_the_keyboard_alone_and_the_teachers_view(self):
        name = "<img src=x> Ann"
        with Class("--listen", "127.0.0.1") as room, Browser(room.url) as ann, Browser(room.teacher) as teacher:
            ann.look("join")
            ann.keys(room.code.lower(), Keys.TAB, name, Keys.ENTER)
            ann.sees(".xterm-rows", re.escape(PROMPT))
            teacher.press("Open for all")
            ann.sees("#task", "Lab 0.*step 1")
            ann.run("kubectl run hello --image=nginx", "created")
            ann.sees(".nodes", "hello Running")
            ann.sees(".request", "POST .*✓ Authentication.*✓ etcd.*✓ Scheduler.*✓ Kubelet")

            ann.refresh()
            ann.sees(".xterm-rows", "pod/hello created")
            ann.sees(".nodes", "hello Running")
            ann.execute_script("lastSocket.close()")
            ann.sees("#notice", "Trying again")
            ann.sees("#notice", "Trying again", present=False)

            for number in range(3):
                ann.run(f"kubectl get '<b>{number}'", "error")
            teacher.sees("#learners", f"{name} Lab 0.*stuck.*<b>2")
            teacher.go_to("Message to all")
            teacher.keys("<i>Try hint", Keys.ENTER)
            ann.sees("#announcement", "<i>Try hint")
            teacher.press(f"Watch: {name}")
            teacher.sees(".xterm-rows", "<b>2")
            teacher.look("teacher")

            self.finish_lab_0(ann)
            ann.sees(".traffic", r"web-\S+: 1 \(latest\)")
            ann.look("learner")
            self.check_terminal_fits(ann)
            ann.keys("submit", Keys.ENTER)
            ann.sees("#notice", "Lab 0 is handed in")
            teacher.press("Grade hand-ins")
            teacher.sees("#grades", r"Ann .*?(\d+)/\1")
            ann.go_to("Screen reader mode")
            ann.keys(Keys.SPACE)
            ann.sees(".xterm-accessibility-tree", "blog exposed")
            log = ann.get_log("browser") + teacher.get_log("browser")
            self.assertEqual([entry for entry in log if entry["level"] == "SEVERE"], [])

    def check_terminal_fits(self, ann: Browser):
        """The terminal fills its box, to within two rows and the scroll bar."""
        script = """const [box, rows] = ["#terminal", ".xterm-rows"].map((s) => document.querySelector(s));
            return [box.clientWidth - rows.firstChild.offsetWidth, box.clientHeight - rows.offsetHeight]"""
        for size in [(390, 844), (1280, 800)]:
            ann.resize(*size)
            end = time.monotonic() + PATIENCE
            while not all(0 <= spare < 50 for spare in ann.execute_script(script)):
                self.assertLess(time.monotonic(), end, ann.execute_script(script))
                time.sleep(0.1)

    def finish_lab_0(self, ann: Browser):
        for line in ["get pods", "describe pod hello", "logs hello", "run shop --image=ngimx"]:
            ann.run("kubectl " + line)
        ann.sees(".nodes", "✕ shop")
        for line in ["describe pod shop", "set image pod/shop shop=nginx"]:
            ann.run("kubectl " + line)
        ann.sees(".nodes", "shop Running")
        for line in ["create deployment web --image=nginx --replicas=3", "delete pods -l app=web"]:
            ann.run("kubectl " + line)
            ann.run("kubectl rollout status deployment web; kubectl get pods", "rolled out")
        ann.run("kubectl expose deployment web --port=80", "exposed")
        ann.run("kubectl exec hello -- curl -s web", "Welcome")
        ann.sees("#task", "step 10 of 10")
        ann.run("kubectl create deployment blog --image=httpd --replicas=2", "created")
        ann.run("kubectl expose deployment blog --port=80", "exposed")
        ann.sees("#task", r"\(done\)")

    def test_open_pages_go_on_after_the_class_is_killed(self):
        with Class("--listen", "127.0.0.1") as room, Browser(room.url) as ann, Browser(room.teacher) as teacher:
            ann.keys(room.code, Keys.TAB, "Ff", Keys.ENTER)
            ann.sees(".xterm-rows", re.escape(PROMPT))
            teacher.press("Open for all")
            teacher.go_to("Message to all")
            teacher.keys("Go on", Keys.ENTER)
            ann.sees("#task", "Lab 0.*step 1")
            ann.run("kubectl run hello --image=nginx", "created")
            teacher.sees("#learners", r"Ff Lab 0, step 2 .*✓ lab 0: [1-9]\d*/15")
            room.restart()
            ann.sees(".xterm-rows", "pod/hello created", present=False)
            ann.sees(".xterm-rows", re.escape(PROMPT))
            ann.run("kubectl get pods", "hello +[01]/1")
            ann.sees("#announcement", "Go on")
            ann.sees("#points", r"[1-9]\d*/15")
            teacher.sees("#learners", r"Ff Lab 0.* here kubectl get pods ✓ lab 0")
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
            ann.sees(".xterm-rows", re.escape(PROMPT))
            ann.run("seq 200", "200")
            self.check_terminal_fits(ann)
            ann.execute_script("""
                const print = (text) => lastSocket.onmessage({ data: new TextEncoder().encode(text).buffer });
                let round = 0;
                (function change() {
                  document.querySelector("#task").style.height = round % 4 < 2 ? "50px" : "200px";
                  print("line\\r\\n".repeat(5));
                  if (round++ < 60) requestAnimationFrame(change);
                  else print("line\\r\\n".repeat(50) + "the end\\r\\n");
                })()""")
            ann.sees(".xterm-rows", "the end")
            origin = ScrollOrigin.from_element(ann.find_element("id", "terminal"))
            ActionChains(ann).scroll_from_origin(origin, 0, -300).perform()
            ann.sees(".xterm-rows", "the end", present=False)
            ann.run("echo back", "back")
            ann.press("Light / dark")
            ann.go_to("Screen reader mode")
            ann.keys(Keys.SPACE)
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

    def start(self, *words: str) -> tuple[int, str]:
        """Runs Kubarium at a terminal; returns the terminal and the address of its page."""
        terminal, device = pty.openpty()
        process = subprocess.Popen([KUBARIUM, *words, "--page"], cwd=ROOT, stdin=device, stdout=device, stderr=device)
        os.close(device)
        for cleanup in [lambda: os.close(terminal), process.wait, process.terminate]:
            self.addCleanup(cleanup)
        shown = b""
        while not (address := re.search(rb"(http\S+)\s", shown)):
            shown += os.read(terminal, 1000)
        return terminal, address[1].decode()

    def test_pause_step_and_going_back(self):
        terminal, address = self.start("run", "0", "--no-state")
        with Browser(address) as page:
            page.sees(".nodes", "kube-apiserver")
            page.press("Pause")
            page.sees("[aria-pressed=true]", "Pause")
            os.write(terminal, b"kubectl run hello --image=nginx\r")
            page.sees(".nodes", "hello (Pending|ContainerCreating)")
            for _ in range(8):
                page.press("Step")
            page.sees(".nodes", "hello Running")
            page.look("projector")
            page.go_to("Moment of the session")
            page.keys(Keys.HOME)
            page.sees(".nodes", "hello", present=False)
            page.press("Go on from here")
            page.sees("[aria-pressed=true]", "Run")
            os.write(terminal, b"kubectl get pod hello\r")
            page.sees(".request", "→ 404")

    def test_a_demo_shows_the_members_of_etcd(self):
        terminal, address = self.start("demo", "23")
        with Browser(address) as page:
            os.write(terminal, b"\r")
            page.sees(".raft", r"★ etcd\d leader, term \d+ \d+\?? term")
            page.press("Light / dark")
            page.look("raft")
