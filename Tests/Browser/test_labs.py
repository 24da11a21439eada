"""Labs in the page of `kubarium web`, and what the scene shows at each one's deciding moment."""

import re
import subprocess
import sys
from pathlib import Path

from browser import Browser
from case import PageCase
from selenium.webdriver import ActionChains, Keys
from support import KUBARIUM, PROMPT, ROOT, Class, Client

# Whether an element of the card begins and ends inside the part that is scrolled into view.
IS_IN_VIEW = """
const [box, part] = ["#step", arguments[0]].map((s) => document.querySelector(s).getBoundingClientRect());
return part.top >= box.top - 1 && part.bottom <= box.bottom + 1"""


class LabTests(PageCase):
    def test_the_checklist_ticks_a_goal_and_explains_a_broken_guard(self):
        page = self.web()
        page.open_lab(21, step=8)
        self.assertNotIn("price stays", page.text(".checklist"))
        page.type("""kubectl patch configmap shop -p '{"data":{"stock":"4"}}'""")
        page.sees(".checklist li:has(.reached)", "stock of 4 is stored")
        page.type("grep -v resourceVersion a.yaml | kubectl replace -f -")
        page.sees(".checklist", "price stays.*has the old price")
        page.look("checklist", pane="lesson")

    def test_a_step_shows_its_question_its_task_and_its_result_one_after_the_other(self):
        page = self.web()
        page.open_lab(21, step=7)
        page.sees("#text", r"afterwards, 10 or 11\? Answer Skip$")
        self.assertEqual(page.text("#task"), "The task and its goals appear when you have answered.")
        self.assertTrue(page.execute_script(IS_IN_VIEW, "#text .question"))
        page.type("clear; echo cleared")
        page.sees("#task", "^Change the stock to 4")
        page.sees("#text code.block", "^sed -i")
        page.keys("kubectl replace -f a")
        page.sees(".xterm-rows", "-f a$")
        for number in range(1, 3):
            page.click("#hint")
            page.sees(f"#task .hint:nth-child({number + 1})", ".")
        page.sees("#task .hint:last-child code", "^sed -i .*a.yaml$")
        page.keys(".yaml; kubectl get configmap shop -o yaml", Keys.ENTER)
        page.sees("#task", "only the first succeeds.$")
        self.assertEqual(page.text("#onward"), "Next step ⏎")
        self.assertTrue(page.execute_script(IS_IN_VIEW, ".explanation"))
        page.sees(".xterm-rows", "## ✓ step 7 " + re.escape(PROMPT) + "$")
        self.assertNotRegex(page.text(".xterm-rows"), "hint|✓.*✓")
        page.next_step(7)
        page.sees("#task", "^As Alice")
        page.sees(".xterm-rows", "## ✓ step 7 " + re.escape(PROMPT) + "$")
        page.click("#text .before", "Step 7")
        page.sees("#task", "only the first succeeds.$")
        page.click("#onward button", "Back to the open step")
        page.sees("#task", "^As Alice")
        page.type("")
        page.run("kubectl create configmap other", "created")
        page.click("#undo")
        page.sees(".xterm-rows", "taken back.*" + re.escape(PROMPT) + "$")
        page.refresh()
        page.sees("#task", "^As Alice")
        page.skip_to(9)
        page.click(".question button", "Skip")
        page.sees("#task", "^Read the revisions")
        self.assertEqual(page.errors(), [])

    def test_lab_0_by_lesson_time_line_and_scene_and_its_progress_after_a_restart(self):
        page = self.web()
        page.sees("#course", "Learn.*Repair.*Exam.*Use Kubernetes.*First steps.*Deployment")
        page.look("course")
        page.open_lab(0)
        self.assertNotIn("Do:", page.text(".xterm-rows"))
        page.refresh()
        page.sees(".xterm-rows", re.escape(PROMPT))
        page.type("vi notes")
        page.sees(".xterm-rows", "~ ~")
        page.click("#hint")
        page.sees("#notice", "close its editor")
        page.keys(":q", Keys.ENTER)
        page.sees("#notice", "editor", present=False)
        page.click("#hint")
        page.sees("#task .hint", ".")
        page.run("kubectl run hello --image=nginx", "created")
        page.next_step(1)
        page.click("#lesson code", "kubectl get pods")
        page.sees(".xterm-rows", "kubectl get pods -o wide$")
        page.keys(Keys.ENTER)
        page.sees("#heading", "step 2 ")
        page.shows("pod/hello", "good")
        page.click_shape("pod/hello")
        page.sees("dialog pre", r"^now pod/hello is ready on \S+$")
        ActionChains(page).move_to_element(page.find_element("id", "heading")).click().perform()
        page.sees("dialog", ".", present=False)
        page.click_shape("pod/hello")
        page.click("dialog button", "History")
        page.sees("dialog pre", "default-scheduler reconciles")
        page.click("dialog button", "YAML")
        page.sees("dialog", "image: nginx")
        page.look("inspection")
        page.click("dialog .action", "Delete")
        page.sees(".xterm-rows", "kubectl delete pod/hello")
        page.shows("pod/hello", present=False)
        page.sees(".xterm-rows", re.escape(PROMPT) + "$")
        page.go_back_to("kubectl get")
        page.shows("pod/hello", "good")
        page.sees(".screen.earlier", "pod/hello created")
        self.assertNotIn("delete", page.text(".screen.earlier"))
        page.click("#undo")
        page.sees(".xterm-rows", "taken back")
        page.shows("pod/hello", "good")
        page.run("submit", "Download the proof")
        self.assertEqual(page.errors(), [])
        self.server.terminate()
        page = self.web("zh")
        page.sees("#heading", "实验 0 · .*第 3/10 步")
        page.look("chinese", "lesson")
        page.click("#to-course")
        page.sees("#course", "使用 Kubernetes.* 2/10")
        page.click_lab(1)
        page.sees("#heading", "实验 1 ")
        page.click_lab(0)
        page.sees("#question", "从上次的位置继续吗？ ?是 ?否$")
        page.refresh()
        page.click("#question button", "是")
        page.sees("#question", ".", present=False)
        page.sees("#heading", "实验 0 · .*第 3/10 步")

    def test_lab_7_shows_the_token_join_the_request_behind_localhost(self):
        page = self.web()
        page.open_lab(7, step=5)
        page.type("answer no")
        page.type("kubectl exec curl-am -c main -- curl -s localhost:8001/api")
        page.sees(".canvas", "container main.*plain HTTP to 127.0.0.1:8001.*ambassador.*HTTPS.*GET /api: 200")
        page.shows("token", "good")
        page.look("pod", "scene")

    def test_lab_11_shows_two_revisions_while_a_watch_runs_beside_the_change(self):
        page = self.web()
        page.open_lab(11, step=2)
        page.type("kubectl get pods -w")
        page.click("#add")
        page.sees(".pane.front", r"terminal two.*\$$")
        page.keys("kubectl set image deployment web main=ngimx:1.29", Keys.ENTER)
        page.sees(".pane.front", "image updated")
        page.sees(".xterm-rows", "ContainerCreating|ErrImagePull")
        page.shows("pod/web-", "bad")
        page.shows("surge web")
        page.look("owners", "scene")
        page.click("#undo")
        page.sees(".canvas", "revision 2", present=False)

    def test_lab_21_marks_the_lost_update_in_a_picture_that_long_output_does_not_hide(self):
        page = self.web()
        page.open_lab(21)
        row = "document.querySelector('#text .block .row-of-code')"
        self.assertEqual(page.execute_script(f"return getComputedStyle({row}, '::before').content[1]"), "↳")
        page.skip_to(4)
        page.type("answer b")
        page.run("kubectl replace -f alice.yaml", "replaced")
        page.run("kubectl get configmap shop -o yaml", "step 4")
        page.sees("#grow.offered", "Enlarge")
        page.sees(".canvas", "lost update")
        page.sees(".sentences", "alice.yaml: no version.*price: 10. Lost: price: 11")
        page.look("lost-update", "scene")

    def test_lab_21_shows_the_stale_write_bounce_and_judges_the_prediction(self):
        page = self.web()
        page.open_lab(21, step=7)
        page.click(".question input")
        page.keys("11", Keys.ENTER)
        page.sees("#text", "Noted")
        page.type("kubectl replace -f a.yaml; kubectl get configmap shop -o yaml")
        page.shows("status", "bad")
        page.shows("copy 0", "busy")
        self.assertEqual(page.execute_script("return String([...CSS.highlights.get('hue-1')][0])"), "Alice")
        page.sees(".question.right", "You predicted: 11. Right")
        page.look("versions", "scene")

    def test_lab_23_shows_the_cut_and_an_entry_that_never_counts(self):
        page = self.web()
        page.open_lab(23, step=6)
        page.sees(".canvas", "The map would show the answer")
        page.type("answer blue")
        page.shows("side 0", "bad")
        page.shows("entry etcd1", "open")
        self.assertTrue(page.find_elements("css selector", "[data-id^='entry etcd3'].hue-3"))
        page.sees(".sentences", "colour = red; etcd1: open; etcd2: open; etcd3: -")
        page.look("raft", "scene")
        page.click_shape("etcd/etcd1")
        page.click("dialog .action", "Repair the network")
        page.sees(".xterm-rows", r"\$ heal")
        page.shows("lost etcd1")

    def test_lab_26_shows_the_rule_and_where_the_packet_ends_without_it(self):
        page = self.web()
        page.open_lab(26, step=2)
        page.type("curl -s 10.96.0.50")
        page.sees(".canvas", "KUBE-SEP-.*pod/web-")
        page.look("packet", "scene")
        page.type("iptables -t nat -F KUBE-SERVICES; curl -m 1 10.96.0.50")
        page.shows("choice", "bad")
        page.sees(".caption", "had no packet rule for service/web")

    def test_the_editor_marks_the_servers_objection_and_a_pods_page_runs_no_script(self):
        page = self.web()
        page.click("#enter")
        page.click("#tools button", "Editor")
        page.click("#file")
        page.keys("a b.yaml", Keys.ENTER)
        site = "echo '<h1>Shop</h1><script>document.body.append(1+1)</script>' >/tmp/index.html; httpd -f -h /tmp"
        manifest = f"""apiVersion: v1
kind: Pod
metadata: {{name: shop, labels: {{app: shop}}}}
spec:
  containers:
  - name: main
    imag: busybox
    command: [sh, -c, "{site}"]
"""
        write = "document.querySelector('.CodeMirror').CodeMirror.setValue(arguments[0])"
        page.execute_script(write, manifest)
        page.click("#check")
        page.sees(".CodeMirror-code > :nth-child(7) .problem", "imag")
        page.look("editor")
        page.execute_script(write, manifest.replace("imag: busybox", "image: [busybox]"))
        page.click("#check")
        page.sees(".CodeMirror-code > :nth-child(7) .problem", "array, not string")
        page.execute_script(write, manifest.replace("imag:", "image:"))
        page.click("#apply")
        page.shows("pod/shop", "good")
        page.type("kubectl expose pod shop --port=80; sleep 2; echo exposed$?")
        page.sees(".xterm-rows", "exposed0")
        page.click("#tools button", "Web")
        page.click("#visit button")
        page.sees("#fetched", "200 OK")
        page.look("web")
        page.switch_to.frame(page.find_element("css selector", "#answer iframe"))
        self.assertEqual(page.find_element("tag name", "body").text, "Shop")
        self.server.terminate()
        page = self.web()
        page.click("#enter")
        page.run("grep image 'a b.yaml'", "image: busybox")
        page.run("echo precious > .notes; echo made$?", "made0")
        page.click("#tools button", "Editor")
        page.execute_script(write, "other")
        page.click("#file")
        page.keys(".notes", Keys.ENTER)
        page.click("#save")
        page.sees("#notice", ".notes exists, and the editor has not opened it")
        page.click("#tools button", "Terminal")
        page.type("rev .notes")
        page.sees(".xterm-rows", "suoicerp")

    def test_no_scene_overlaps_with_30_pods_and_long_names(self):
        page, name = self.web(), "a-name-that-is-as-long-as-a-name-may-be-and-then-some"
        page.click("#enter")
        page.run(f"kubectl create deploy {name} --image=nginx --replicas=30; kubectl expose deploy {name} --port=80")
        page.run(f"clock advance 1m; kubectl exec deploy/{name} -- curl -so /dev/null {name}; echo called$?", "called0")
        for scene in ["service", "cluster", "owners", "pod", "access", "versions", "scheduler", "loop"]:
            title = page.text(".chosen")
            page.choose("#scene", scene)
            page.sees(".chosen", f"^{re.escape(title)}$", present=False)
            page.shows("no shape", present=False)
            page.look("crowded-" + scene, "scene")

    def test_work_in_the_editor_and_a_second_terminal_earns_its_points_in_the_teachers_replay(self):
        with Class() as room:
            ann, teacher = room.join("Ann"), Client(room.url, {"key": room.teacher.split("#")[1]})
            ann.send("lab", 21)
            ann.output("Optimistic locking")
            ann.enter("kubectl get configmaps -w")
            ann.output("kube-root-ca.crt")
            ann.send("write", {"name": "../etc/x", "text": "x"})
            self.assertIn("was not saved", ann.message("notice"))
            text = "{apiVersion: v1, kind: ConfigMap, metadata: {name: shop}, data: {price: '10'}}"
            ann.send("write", {"name": "c.yaml", "text": text})
            ann.send("check", "c.yaml")
            self.assertIn("created (server dry run)", ann.message("result")["output"])
            ann.send("inspect", "node/server5-node1")
            self.assertIn("power off server5-node1", str(ann.message("inspection")))
            ann.send("line", {"terminal": "two", "text": "kubectl create -f c.yaml"})
            points = ann.message("points")[0]["points"]
            self.assertGreater(points, 0)
            teacher.send("grade")
            [row] = teacher.message("grades")["submissions"]
            self.assertEqual((row["learner"], row["points"], row["of"]), ("Ann", points, 20))

    def test_the_site_plays_a_lab_from_a_file_and_a_labs_html_stays_text(self):
        subprocess.run(
            [sys.executable, ROOT / "Scripts/package/site.py", KUBARIUM, self.state, "7", "21"],
            check=True,
            capture_output=True,
        )
        with Browser((Path(self.state) / "index.html").as_uri()) as page:
            page.look("site")
            page.click(".lab", "ambassador")
            page.click("#links a", "Lab 21")
            page.click("#links a", "中文")
            page.click("#links a", "全部实验")
            page.click("header a", "English")
            page.click(".lab", "Optimistic")
            page.sees("#headline", "Optimistic")
            page.keys(Keys.SPACE)
            page.click("#steps button:nth-child(8)")
            page.sees("#slide-map", "Alice.*a.yaml|a.yaml.*Alice")
            page.look("html")
            script = """import("shared/markdown.js").then(({ blocks }) => {
                document.querySelector("#card").replaceChildren(...blocks(arguments[0]));
                arguments[1](document.querySelectorAll("#card :is(img, script, a, b)").length);
            })"""
            text = "<img src=x onerror=alert(1)>\n\n[a](javascript:alert(1)) <b>b</b> ![c](x.png) `<script>`"
            self.assertEqual(page.execute_async_script(script, text), 0)
            page.sees("#card", "<img src=x.*<b>b</b>.*<script>")
            self.assertEqual(page.errors(), [])
