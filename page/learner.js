// The learner's page: joining, then the task, the terminal and the picture.
import { Connection } from "./connection.js";
import { $, notice, onSubmit, score, showLabs, showTask } from "./dom.js";
import { showPicture } from "./picture.js";
import { needsCode } from "./settings.js";
import { openTerminal } from "./terminal.js";
import { keepToken, tokens } from "./tokens.js";

const connection = new Connection();
let terminal, openLab;
let [labs, points] = [[], []];
// The token of this tab's seat, once it has one.
let ownToken;

function setJoined(isJoined) {
  $("#join").hidden = isJoined;
  $("#join button").disabled = false;
  $("main").hidden = $("#labs").hidden = !isJoined;
  if (!isJoined) $("#join input").focus();
}

/** Without `form` it asks for the seat that this browser had last. */
function join(form) {
  $("#join button").disabled = true;
  connection.open(() => (ownToken ? { tokens: [ownToken] } : { ...form, tokens: tokens() }));
}

function showPoints() {
  showLabs(labs, points);
  const entry = points.find(({ lab }) => lab === openLab);
  $("#points").textContent = entry ? `Handed in: ${score(entry)}` : "";
}

function ask(type, value) {
  connection.send(type, value);
  terminal.focus();
}

connection.on({
  welcome(value) {
    ({ token: ownToken, labs } = value);
    keepToken(ownToken);
    delete localStorage.asksName;
    setJoined(true);
    showPoints();
    terminal ??= openTerminal(connection, true);
    $("#reader").onchange();
    terminal.focus();
  },
  refused() {
    ownToken = undefined;
    $("#who").textContent = "";
    setJoined(false);
  },
  seat: (name) => ($("#who").textContent = name),
  announcement: (text) => ($("#announcement").textContent = text && `Teacher: ${text}`),
  task(task) {
    showTask(task);
    if (task) $("#lab").value = task.lab;
    openLab = task?.lab;
    showPoints();
  },
  points(value) {
    points = value;
    showPoints();
  },
  notice,
});

if (!needsCode) $("#code").parentElement.remove();
onSubmit("#join", () => join({ code: $("#code")?.value, name: $("#name").value }));
$("#leave").onclick = () => {
  localStorage.asksName = true;
  location.reload();
};
onSubmit("#labs", () => ask("lab", Number($("#lab").value)));
$("#hand-in").onclick = () => ask("submit");
$("#reader").checked = localStorage.reader === "true";
$("#reader").onchange = () => terminal.setOption("screenReaderMode", (localStorage.reader = $("#reader").checked));
showPicture(connection, true);
if (tokens().length && !localStorage.asksName) join();
else setJoined(false);
