// The learner's page: joining, the start page, and then the step's card beside the map and the terminal.

import { showScenePane } from "../map/scene-pane.js";
import { showTimeline } from "../map/timeline.js";
import { isAlone, needsCode } from "../settings.js";
import { Connection, keyFromAddress } from "../shared/connection.js";
import { $, el, notice, onSubmit } from "../shared/dom.js";
import { SessionHistory } from "../shared/history.js";
import { showLesson } from "../shared/lesson.js";
import { tabs } from "../shared/tabs.js";
import { TerminalPanes } from "../shared/terminal-panes.js";
import { say, translate } from "../shared/translations.js";
import { Typist } from "../shared/typist.js";
import { followAddress } from "./address.js";
import { showDrills } from "./drills.js";
import { showExam } from "./exam.js";
import { showEnding } from "./lab-result.js";
import { arrangePanels } from "./pane-sizes.js";
import { showPoll } from "./poll.js";
import { offerDownloads } from "./proof-download.js";
import { hideResult } from "./result.js";
import { forgetToken, keepToken, tokens } from "./seat-tokens.js";
import { score, showCourse } from "./start-page.js";
import { TerminalEnlargement } from "./terminal-enlargement.js";
import { showWork } from "./work-pane.js";

translate();
const connection = new Connection();
/** @type {import("../messages.js").Link} */
const link = connection;
const [past, typist] = [new SessionHistory(link), new Typist(link, (keys) => terminalPanes.press(keys))];
const terminalPanes = new TerminalPanes(link, past, true);
/** @type {string | undefined} The token of this tab's seat, once it has one. */
let ownToken;
/** What brings the learner back to the seat in any browser. */
let personalCode = "";
/** @type {import("../messages.js").Lesson | null | undefined} Undefined until the session has said it. */
let lesson;
/** @type {import("../messages.js").HandIn[]} */
let handIns = [];
/** @type {import("../messages.js").LabKey[]} */
let closedLabs = [];
/** Whether a lab has been chosen, and has not opened yet. A question about it is asked on the start page. */
let isChoosing = false;
const showPane = tabs($("#panes"), $("main"));

/** @param {boolean} isJoined */
function setJoined(isJoined) {
  $("#join").hidden = isJoined || isAlone;
  $("#join button").disabled = false;
  $("#layout").hidden = $("#bar").hidden = !isJoined;
  document.body.classList.toggle("joined", isJoined);
  if (!isJoined) $("#join input").focus();
}

/** @param {{code?: string, name: string, personalCode: string, isNew?: boolean}} [form] Without it, this asks for the seat that this browser had last. */
function join(form) {
  $("#join button").disabled = true;
  $("#join-new").hidden = true;
  const seat = () => (ownToken ? { tokens: [ownToken] } : { ...form, tokens: tokens() });
  connection.open(isAlone ? () => keyFromAddress(localStorage) : seat);
}

/** @param {boolean} isShown */
function setCourse(isShown) {
  hideResult();
  $("#course").hidden = !isShown;
  $("main").inert = isShown;
  document.body.classList.toggle("at-start", isShown);
  if (isShown) $($("#start").hidden ? "#enter" : "#start").focus();
  else terminalPanes.focus();
}

function showScore() {
  const own = lesson?.kind === "exam" ? undefined : lesson?.score;
  const handIn = handIns.find(({ lab }) => lab === lesson?.lab);
  $("#points").textContent = [
    own && say("{0} of {1} points", own.points, own.of),
    handIn && say("Handed in: {0}", score(handIn)),
    lesson && closedLabs.includes(lesson.lab) && say("Hand-ins are closed"),
  ]
    .filter(Boolean)
    .join(" · ");
}

/** @type {import("../messages.js").Run} */
function run(command, isWord) {
  past.show(null);
  typist.run(command, isWord);
  terminalPanes.focus();
}

const aboutCode = () =>
  say("Your personal code is {0}. Write it down: with your name, it opens your seat on any computer.", personalCode);

/** Gives up this browser's right to the seat. */
function leave() {
  if (!confirm(`${aboutCode()}\n\n${say("Leave your seat now?")}`)) return;
  link.send("leave", null);
  if (ownToken) forgetToken(ownToken);
  localStorage.asksName = true;
  sessionStorage.clear();
  forgetSeat();
}

// A tab that has missed the leaving must not keep the seat: another one of this browser, or one in its history.
addEventListener("storage", () => ownToken && !tokens().includes(ownToken) && forgetSeat());
addEventListener("pageshow", ({ persisted }) => persisted && !isAlone && forgetSeat());

/** The reload leaves nothing of the learner's on the screen. */
function forgetSeat() {
  [ownToken, personalCode] = [undefined, ""];
  delete sessionStorage.drafts;
  document.body.style.display = "none";
  location.reload();
}

link.on({
  welcome({ token, personalCode: code = "", isCodeNew }) {
    [ownToken, personalCode] = [token, code];
    $("#personal-code").value = "";
    if (isCodeNew) notice(aboutCode());
    if (token) keepToken(token);
    delete localStorage.asksName;
    setJoined(true);
  },
  refused() {
    // Another tab has left, or the seat has moved: the next person here must not see the code.
    [ownToken, personalCode] = [undefined, ""];
    $("#who").textContent = "";
    setJoined(false);
  },
  seat(name) {
    $("#who").replaceChildren(name);
    if ($("#course").hidden && !document.activeElement?.closest("#layout, #poll")) terminalPanes.focus();
  },
  announcement: (text) => $("#announcement").replaceChildren(text && say("The teacher says: {0}", text)),
  lesson(value) {
    if (value ? value.lab !== lesson?.lab : lesson === undefined) setCourse(!value && !sessionStorage.hasEntered);
    // What was said about a lab is over with that lab.
    if (lesson && value?.lab !== lesson.lab) notice("");
    if (value?.lab !== lesson?.lab) isChoosing = false;
    lesson = value;
    $("#download").textContent =
      value?.kind === "lab" ? say("Download the proof of lab {0}", value.label) : say("Download the proof");
    $("#hand-in").disabled = $("#download").disabled = !value;
    showScore();
  },
  points(value) {
    handIns = value;
    showScore();
  },
  closed(labs) {
    closedLabs = labs;
    showScore();
  },
  namesake() {
    $("#join-new").hidden = false;
  },
  held(isHeld) {
    if (!isHeld || (isChoosing && $("#question").hasChildNodes())) return;
    past.show(null);
    showPane("work");
    setCourse(false);
  },
  question(text) {
    const wasAsked = $("#question").hasChildNodes();
    /** @type {(kind: string, label: string, key: string) => HTMLElement} */
    const answer = (kind, label, key) => {
      const onclick = () => {
        // A second answer would run as a command.
        for (const button of $("#question").querySelectorAll("button")) button.disabled = true;
        // Ctrl-U takes back what the learner has begun to type.
        terminalPanes.press(`\x15${key}\r`);
        terminalPanes.focus();
      };
      return el(kind, { onclick }, say(label));
    };
    $("#question").replaceChildren(
      ...(text ? [text, answer("button.primary", "Yes", "y"), answer("button", "No", "n")] : []),
    );
    if (!isChoosing || (!text && !wasAsked)) return;
    isChoosing = !!text;
    setCourse(isChoosing);
    $("#question button")?.focus();
  },
  remark: (text) => notice(say("The teacher says: {0}", text)),
  hand: (isUp) => $("#hand").setAttribute("aria-pressed", isUp),
  notice,
});

/** @param {import("../messages.js").LabKey} lab */
function openLab(lab) {
  if (typist.refuses()) return setCourse(isChoosing);
  isChoosing = lab !== lesson?.lab;
  if (isChoosing) terminalPanes.clear();
  notice("");
  link.send("lab", lab);
  setCourse(false);
}

showCourse(link, openLab);
followAddress(link, (lab) => (lab === lesson?.lab ? setCourse(false) : openLab(lab)));
showDrills(link, (command) => {
  run(command);
  setCourse(false);
});
const showSection = showLesson(link, run, {
  goOn() {
    past.show(null);
    if (!typist.refuses()) link.send("go-on", null);
    terminalPanes.focus();
  },
  showEnd: () => showEnd(),
});
const showEnd = showEnding(link, { run, showSection, stay: () => terminalPanes.focus() });
const enlargement = new TerminalEnlargement(link, terminalPanes, () => showTool("terminal"));
const showTool = showWork(link, typist, terminalPanes, (tool) => enlargement.showTool(tool));
offerDownloads(link);
showPoll(link);
showExam(link, run);
showTimeline(link, past, true);
showScenePane(link, past, { isLive: true, run });
arrangePanels((type) => terminalPanes.setLook({ type }));

/** @param {MouseEvent | KeyboardEvent} event */
function offerCode(event) {
  const code = event.target instanceof Element && event.target.closest("code[role=button]");
  if (!code || ("key" in event && event.key !== "Enter" && event.key !== " ")) return;
  event.preventDefault();
  past.show(null);
  showPane("work");
  if (code.matches(".runs")) typist.execute(code.textContent ?? "", code.matches(".interrupts"));
  else typist.offer(code.textContent ?? "", code.matches(".command"));
  terminalPanes.focus();
}
$("#lesson").onclick = $("#lesson").onkeydown = offerCode;
$("#hint").onclick = () => run("hint", true);
$("#undo").onclick = () => run("undo", true);
$("#hand").onclick = () => link.send("hand", $("#hand").ariaPressed !== "true");
$("#hand-in").onclick = () => link.send("submit", null);
$("#to-course").onclick = () => setCourse(true);
$("#resume").onclick = () => setCourse(false);
$("#download").onclick = () => link.send("download", { of: lesson?.kind === "exam" ? "exam" : "lab" });
$("#own-work").onclick = () => $("#menu").removeAttribute("open");
$("#enter").onclick = () => {
  sessionStorage.hasEntered = true;
  if (lesson && !typist.refuses()) link.send("own-cluster", null);
  setCourse(false);
};
$("#my-code").onclick = () => notice(aboutCode());
$("#leave").onclick = leave;
$("#reader").checked = localStorage.reader === "true";
$("#reader").onchange = () => {
  localStorage.reader = $("#reader").checked;
  terminalPanes.setLook({ isForReader: $("#reader").checked });
};
$("#reader").onchange();
$("#hand").hidden = $("#hand-in").hidden = $("#my-code").hidden = $("#leave").hidden = isAlone;
if (!needsCode) $("#code").parentElement.remove();
onSubmit("#join", () =>
  join({ code: $("#code")?.value, name: $("#name").value, personalCode: $("#personal-code").value }),
);
$("#join-new").onclick = () => join({ code: $("#code")?.value, name: $("#name").value, personalCode: "", isNew: true });
$("#name").oninput = () => {
  $("#join-new").hidden = true;
};
if (isAlone || (tokens().length && !localStorage.asksName)) join();
else setJoined(false);
