// The learner's page: joining, then the task, the terminal and the picture.
import { Connection } from "./connection.js";
import { $, notice, onSubmit, showLabs, showTask } from "./dom.js";
import { showPicture } from "./picture.js";
import { needsCode } from "./settings.js";
import { openTerminal } from "./terminal.js";

const connection = new Connection();
let terminal;

function setJoined(isJoined) {
  $("#join").hidden = isJoined;
  $("#join button").disabled = false;
  $("main").hidden = $("#labs").hidden = !isJoined;
  if (!isJoined) $("#join input").focus();
}

function join() {
  $("#join button").disabled = true;
  connection.open(() =>
    localStorage.token ? { token: localStorage.token } : { code: $("#code")?.value, name: $("#name").value });
}

function ask(type, value) {
  connection.send(type, value);
  terminal.focus();
}

connection.on({
  welcome({ token, labs }) {
    localStorage.token = token;
    setJoined(true);
    showLabs(labs);
    terminal ??= openTerminal(connection, true);
    $("#reader").onchange();
    terminal.focus();
  },
  refused() {
    delete localStorage.token;
    setJoined(false);
  },
  seat: (name) => ($("#who").textContent = name),
  announcement: (text) => ($("#announcement").textContent = text && `Teacher: ${text}`),
  task(task) {
    showTask(task);
    if (task) $("#lab").value = task.lab;
  },
  notice,
});

if (!needsCode) $("#code").parentElement.remove();
onSubmit("#join", join);
onSubmit("#labs", () => ask("lab", Number($("#lab").value)));
$("#hand-in").onclick = () => ask("submit");
$("#reader").checked = localStorage.reader === "true";
$("#reader").onchange = () => terminal.setOption("screenReaderMode", (localStorage.reader = $("#reader").checked));
showPicture(connection, true);
if (localStorage.token) join();
else setJoined(false);
