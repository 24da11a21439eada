"""The learner's first minute and panes, and the teacher's overview."""

from browser import Browser
from case import PageCase
from selenium.webdriver import ActionChains, Keys
from support import Class

WIDTH = "return document.querySelector(arguments[0]).offsetWidth"


class DeskTests(PageCase):
    def columns(self, page: Browser) -> int:
        page.type("clear; printf 'x%.0s' $(seq 200); echo; echo measured$?")
        page.sees(".xterm-rows", "measured0")
        return len(page.execute_script("return document.querySelector('.xterm-rows').firstChild.textContent").strip())

    def test_the_start_page_has_the_map_and_one_button_and_a_command_replaces_the_line(self):
        page = self.web()
        page.shows("component/etcd")
        self.assertTrue(page.find_element("css selector", "#preview .map").is_displayed())
        self.assertNotIn("lab 0", page.text(".xterm-rows"))
        page.click("#start", "Start here")
        page.sees("#heading", "Lab 0 · step 1 ")
        page.click("#lesson code", "kubectl run NAME")
        page.sees(".xterm-rows", "IMAGE$")
        page.click("#lesson code", "kubectl get pods")
        page.sees(".xterm-rows", r"\$ kubectl get pods$")
        page.keys(Keys.ENTER)
        page.skip_to(2)
        page.click("#to-course")
        preview, chapters = (page.find_element("id", name).rect for name in ["stage", "chapters"])
        self.assertLessEqual(preview["x"] + preview["width"], chapters["x"])
        page.click("#start", "Go on with lab 0")
        page.sees("#heading", "Lab 0 · step 2 ")
        page.resize(820, 1100)
        page.click("#panes button", "Work")
        for part in ["#task", "#terminal"]:
            self.assertTrue(page.find_element("css selector", part).is_displayed(), part)
        page.look("tablet")

    def test_a_finished_lab_is_not_started_again_without_a_question_and_an_exam_can_be_ended(self):
        page = self.web()
        page.open_lab(7, step=3)
        page.type("echo mine > note")
        page.skip_to(6)
        page.type("skip")
        page.sees("#task", "Skip the question")
        page.click("section:last-child .question button", "403")
        page.sees("#task", "The lab is done")
        page.open_lab(0)
        page.click("#to-course")
        page.click(".lab[value='7']")
        page.sees("#question", "You have finished this lab")
        page.click("#question button", "Yes")
        page.sees("#task", "The lab is done")
        page.type("rev note")
        page.sees(".xterm-rows", "enim")
        page.click("#add")
        page.sees(".pane.front", r"terminal two.*\$$")
        page.keys("exam --tasks 2", Keys.ENTER)
        page.sees("#solved", "0 of 2")
        page.sees(".pane.front", "rev note.*Each task has a cluster")
        page.execute_script("confirm = () => true")
        page.click("#end-exam")
        page.sees(".pane.front", "The exam is over")

    def test_the_terminal_has_80_columns_and_the_panes_and_the_type_are_remembered(self):
        page = self.web()
        page.click("#enter")
        self.assertGreaterEqual(self.columns(page), 80)
        before = page.execute_script(WIDTH, "#stage")
        ActionChains(page).drag_and_drop_by_offset(page.find_element("css selector", ".of-scene"), -150, 0).perform()
        page.click("#wide")
        for _ in range(3):
            page.click("#larger")
        width = page.execute_script(WIDTH, "#stage")
        self.assertGreater(width, before + 130)
        page.refresh()
        page.sees(".xterm-rows", "measured0")
        self.assertEqual([page.execute_script(WIDTH, pane) for pane in ["#lesson", "#stage"]], [0, width])
        self.assertLess(self.columns(page), 80)

    def test_the_teacher_sees_who_is_stuck_at_which_step_and_a_reload_keeps_the_view(self):
        with Class() as room, Browser(room.teacher) as teacher:
            ann, bob = room.join("Ann"), room.join("Bob")
            teacher.sees("#lab", "Optimistic")
            teacher.choose("#lab", "3")
            teacher.click("#labs button")
            teacher.sees("#bars", "^1 A pod that asks about itself 2 Ann Bob 2 What the container knows 0 ")
            ann.send("keys", "skip\r")
            for number in range(3):
                bob.send("keys", f"kubectl get nothing{number}\r")
                bob.output(f'type "nothing{number}"')
            teacher.sees("#bars", r"^1 \D+ 1 Bob: stuck, \d+ min 2 \D+ 1 Ann ")
            teacher.click("#bars button", "Bob")
            teacher.refresh()
            teacher.sees("#opened", "Open for all: lab 3")
            teacher.sees("#bars", r"2 \D+ 1 Ann ")
            teacher.sees(".xterm-rows", "nothing2")
            screen, scene = (teacher.find_element("id", name).rect for name in ["terminals", "stage"])
            self.assertEqual(screen["y"], scene["y"])
            teacher.click("#remark")
            teacher.keys("<i>Try hint", Keys.ENTER)
            self.assertEqual(bob.message("remark"), "<i>Try hint")
            teacher.look("overview")
