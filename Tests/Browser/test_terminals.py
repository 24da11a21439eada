"""Several terminals, and the editor's folders, in the learner's page."""

import unittest

from browser import GECKODRIVER, Browser, Firefox
from case import PageCase
from selenium.webdriver import ActionChains, Keys
from support import Class

FIRST, SECOND = ".pane:nth-child(1)", ".pane:nth-child(2)"
# The page's own words that have no Chinese character.
ENGLISH = """
const parts = "button, legend, th, label, caption, h2, p, small, summary, [aria-label], [placeholder]";
return [...document.querySelectorAll(parts)]
  .filter((one) => !one.closest(".xterm, .canvas, #learners th, .marks"))
  .flatMap((one) => [one.matches("select, section, div, ol, ul") ? "" : one.textContent,
    one.ariaLabel, one.placeholder])
  .filter((text) => /[a-z]{3}/.test(text ?? "") && !/[\\u4e00-\\u9fff]|^kubectl/.test(text));"""

PASTE = """
const clipboardData = {getData: () => arguments[0]};
document.activeElement.dispatchEvent(Object.assign(new Event("paste", {bubbles: true}), {clipboardData}));"""


def interrupt(page: Browser):
    ActionChains(page).key_down(Keys.CONTROL).send_keys("c").key_up(Keys.CONTROL).perform()


class TerminalTests(PageCase):
    browser = Browser

    def two_terminals(self) -> Browser:
        page = self.web(browser=self.browser)
        page.click("#enter")
        page.click("#add")
        page.sees(SECOND + ".front", r"\$$")
        return page

    def test_lab_0_begins_with_one_button_and_the_map_follows(self):
        page = self.web(browser=self.browser)
        page.click("#start", "Start here")
        page.sees("#heading", "Lab 0 · .* step 1 ")
        page.click("#lesson code", "kubectl run NAME")
        page.sees(".xterm-rows", "IMAGE$")
        page.keys(*[Keys.BACKSPACE] * len("NAME --image=IMAGE"), "hello --image=nginx", Keys.ENTER)
        page.next_step(1)
        page.sees(".sentences", "OK: hello")
        page.click_shape("pod/hello")
        page.sees("dialog", "pod/hello")
        page.click("dialog button", "Close")
        page.look("first-minute", "scene")
        page.click_lab(1)
        page.sees("#heading", "Lab 1 ")
        page.click_lab(0)
        page.click("#question button", "Yes")
        page.sees("#heading", "Lab 0 · .* step 2 ")
        self.assertEqual(page.errors(), [])

    def test_a_side_terminal_has_completion_vi_and_watch(self):
        page = self.two_terminals()
        page.keys("kubectl get no server5", Keys.TAB)
        page.sees(SECOND, "server5-node1$")
        page.keys(Keys.ENTER)
        page.sees(SECOND, r"Ready.*\$$")
        page.keys("vi note", Keys.ENTER)
        page.sees(SECOND, "~ ~")
        page.click(FIRST + " .xterm")
        page.sees("#notice", "close its editor")
        page.keys("iastray")
        page.click(SECOND + " .xterm")
        page.keys("ifrom two", Keys.ESCAPE, ":wq", Keys.ENTER)
        page.sees(SECOND, r"Ready.*\$$")
        page.keys("watch -n 1 cat note", Keys.ENTER)
        page.sees(SECOND, r"Every 1.0s.* \d\d:\d\d:\d\d from two$")
        page.click(FIRST + " .xterm")
        page.keys("echo changed > note", Keys.ENTER)
        page.sees(SECOND, "Every 1.0s.*changed$")
        self.assertEqual(page.text(SECOND).count("Every"), 1)
        self.assertNotIn("Every", page.text(FIRST))
        page.refresh()
        page.sees(SECOND, "Every 1.0s.*changed$")
        page.sees(FIRST, r"echo changed > note \S+ ~\]\$$")
        self.server.terminate()
        page = self.web(browser=self.browser)
        page.click("#enter")
        page.sees(SECOND, "`watch -n 1 cat note` is still running|Every 1.0s")
        page.click(SECOND + " button")
        page.sees(SECOND, ".", present=False)
        page.run("cat note", "changed")
        self.assertEqual(page.errors(), [])

    def test_what_is_typed_in_one_terminal_never_runs_in_another(self):
        page = self.two_terminals()
        page.keys("cd /tmp; echo asleep$?; sleep 1000", Keys.ENTER)
        page.sees(SECOND, "asleep0$")
        page.click(FIRST + " .xterm")
        page.keys("echo first $PWD", Keys.ENTER)
        page.sees(FIRST, r"first /root \S+ ~\]\$$")
        page.keys("echo dra")
        page.sees(FIRST, r"\$ echo first \$PWD first /root \S+ ~\]\$ echo dra$")
        page.click(SECOND + " .xterm")
        page.sees(SECOND + ".front", ".")
        interrupt(page)
        page.keys("echo half")
        page.sees(SECOND, r"\$ echo half$")
        page.keys(" $PWD", Keys.ENTER)
        page.sees(SECOND, "half /tmp")
        page.click(FIRST + " .xterm")
        page.keys("ft", Keys.ENTER)
        page.sees(FIRST, r"first /root \S+ ~\]\$ echo draft draft \S+ ~\]\$$")

    def test_a_line_is_edited_with_the_keys_of_readline(self):
        page = self.web(browser=self.browser)
        page.click("#enter")
        page.run("echo one two$?", "one two0")

        def chord(modifier, keys):
            ActionChains(page).key_down(modifier).send_keys(keys).key_up(modifier).perform()

        page.keys(Keys.UP, Keys.HOME, *[Keys.RIGHT] * 5, Keys.DELETE, "茶", Keys.END, " three")
        chord(Keys.CONTROL, "way")
        page.sees(FIRST, r"\$ threeecho 茶 ?ne two\$\?$")
        chord(Keys.CONTROL, "u")
        page.keys(Keys.ENTER)
        page.sees(FIRST, r"ne two0 \S+ ~\]\$$")
        chord(Keys.CONTROL, "r")
        page.keys("o o")
        page.sees(FIRST, r"reverse-i-search\)`o o': echo one two\$\?$")
        page.keys(Keys.END, " " + "x" * 200, Keys.HOME, "a=1; ")
        interrupt(page)
        page.sees(FIRST, r"\$ a=1; echo one two\$\? [x ]{200,205}\^C \S+ ~\]\$$")
        page.keys("kubectl get no server", Keys.TAB, Keys.TAB)
        page.sees(FIRST, r"server4-master +server5-node1 +server6-node2 \S+ ~\]\$ kubectl get no server$")
        interrupt(page)
        page.keys("cat > pasted", Keys.ENTER)
        page.execute_script(PASTE, "a: 1\nb: 2\n")
        chord(Keys.CONTROL, "d")
        page.keys("cat", Keys.ENTER, "dropped")
        page.sees(FIRST, "cat dropped$")
        interrupt(page)
        page.keys("wc -l", Keys.ESCAPE, "b", Keys.END, " pasted", Keys.ENTER)
        page.sees(FIRST, r"dropped\^C \S+ ~\]\$ wc -l pasted 2 pasted")
        page.keys("read -s -p 'Word: ' w; echo got$?", Keys.ENTER, "s3cret", Keys.ENTER, "echo ahea", "d$?", Keys.ENTER)
        page.sees(FIRST, r"got0.*ahead0 \S+ ~\]\$$")
        self.assertNotIn("s3cret", page.text(FIRST))
        page.refresh()
        page.sees(FIRST, r"ahead0 \S+ ~\]\$$")
        page.click(FIRST + " .xterm")
        page.keys("sleep 500; echo slept$?", Keys.ENTER)
        page.sees(FIRST, "Enter: skip the wait")
        page.keys(Keys.ENTER)
        page.sees(FIRST, r"slept0 \S+ ~\]\$$")
        page.keys(Keys.UP, Keys.UP)
        page.sees(FIRST, r"\$ echo ahead\$\?$")
        self.assertEqual(page.errors(), [])

    def test_the_keyboard_follows_the_terminal_command_undo_and_exit(self):
        page = self.two_terminals()
        page.keys("kubectl create cm tea", Keys.ENTER)
        page.sees(SECOND, r"created.*\$$")
        page.keys("undo", Keys.ENTER)
        page.sees(SECOND + ".front", r"taken back.*\$$")
        page.keys("terminal", Keys.ENTER)
        page.sees(FIRST + ".front", r"\$$")
        page.keys("terminal two", Keys.ENTER)
        page.sees(SECOND + ".front", r"\$$")
        page.keys("exit", Keys.ENTER)
        page.sees(SECOND, ".", present=False)
        page.run("kubectl get cm tea", "NotFound")
        page.refresh()
        page.sees(FIRST, "NotFound")
        page.click("#add")
        page.sees(SECOND, r"^terminal two ✕ \(two\) \S+ ~\]\$$")
        page.keys("ssh server5-node1", Keys.ENTER)
        page.sees(SECOND, r"node1 ~\]\$$")
        page.click(SECOND + " button")
        page.sees(SECOND, ".", present=False)

    def test_the_editor_opens_and_makes_files_in_folders(self):
        page = self.web(browser=self.browser)
        page.click("#enter")
        page.run("mkdir -p app/base; echo 'kind: old' > app/base/web.yaml; echo made$?", "made0")
        page.click("#tools button", "Editor")
        for name in ["app/", "base/", "web.yaml"]:
            page.click("#files button", name)
        page.sees("#source", "kind: old")
        page.click("#source .CodeMirror")
        page.keys("new: line")
        page.click("#save")
        page.sees("#file-state", "^saved")
        page.execute_script("document.querySelector('#file').select()")
        page.find_element("id", "file").send_keys("app/prod/web.yaml", Keys.ENTER)
        page.click("#source .CodeMirror")
        page.sees("#source", "kind: old")
        page.execute_script("document.querySelector('.CodeMirror').CodeMirror.execCommand('selectAll')")
        page.keys("kind: prod")
        page.execute_script("addEventListener('beforeunload', (event) => event.stopImmediatePropagation(), true)")
        page.refresh()
        page.click("#tools button", "Editor")
        page.sees("#source", "kind: prod")
        page.click("#files button", "app/")
        page.click("#save")
        page.sees("#files", "base/ prod/$")
        page.type("cd app; cat */web.yaml")
        page.sees(".xterm-rows", r"kind: old new: line ?kind: prod.*app\]\$$")
        page.click("#apply")
        page.sees(".xterm-rows", "error validating")

    def test_the_editor_keeps_its_text_under_a_new_name_and_opens_a_hidden_file_by_its_name(self):
        page = self.web(browser=self.browser)
        page.click("#enter")
        page.run("echo one > a.yaml; echo hidden > .notes; echo made$?", "made0")
        page.click("#tools button", "Editor")
        page.click("#files button", "a.yaml")
        page.sees("#source", "one")
        page.execute_script("document.querySelector('#file').select()")
        page.find_element("id", "file").send_keys("b.yaml")
        page.click("#source .CodeMirror")
        page.keys("two")
        page.click("#save")
        page.sees("#files", "b.yaml")
        page.type("echo $(cat a.yaml) + $(cat b.yaml)")
        page.sees(".xterm-rows", r"one \+ one two")
        page.execute_script("document.querySelector('#file').select()")
        page.find_element("id", "file").send_keys(".notes", Keys.ENTER)
        page.sees("#source", "hidden")
        page.sees("#file-state", "^saved")

    def test_the_editor_warns_if_a_command_has_changed_the_file_of_a_text_that_was_put_aside(self):
        page = self.web(browser=self.browser)
        page.click("#enter")
        page.run("echo one > a.yaml; echo two > b.yaml; echo made$?", "made0")
        page.click("#tools button", "Editor")
        page.click("#files button", "a.yaml")
        page.sees("#source", "one")
        page.click("#source .CodeMirror")
        page.keys("mine")
        for name, text in [("b.yaml", "two"), ("a.yaml", "mine"), ("b.yaml", "two")]:
            page.click("#files button", name)
            page.sees("#source", text)
        self.assertNotIn("has changed", page.text("#notice"))
        page.type("echo three > a.yaml; echo wrote$?")
        page.sees(".xterm-rows", "wrote0")
        page.click("#files button", "a.yaml")
        page.sees("#notice", "A command has changed a.yaml")
        page.sees("#source", "mine")


@unittest.skipUnless(GECKODRIVER, "geckodriver is not on the PATH")
class FirefoxTests(TerminalTests):
    browser = Firefox


class WatchTests(unittest.TestCase):
    def test_the_teacher_sees_each_terminal_and_a_chinese_page_has_no_english_control(self):
        with Class(language="zh") as room, Browser(room.teacher) as teacher:
            ann = room.join("Ann")
            ann.send("front", {"terminal": "two"})
            ann.output("(two) ")
            ann.enter("echo second", "two")
            teacher.click("#learners button", "查看")
            teacher.sees(SECOND, "终端 two.*echo second second")
            self.assertNotIn("second", teacher.text(FIRST))
            self.assertEqual(teacher.execute_script(ENGLISH), [])
            teacher.look("teacher-chinese")
            ann.socket.close()
            teacher.sees("#learners", "不在线")
            teacher.click("#remark")
            teacher.keys("hi", Keys.ENTER)
            teacher.sees("#notice", "留言没有送达")
