// The teacher's page: who is where, any learner's screen, a message or a lab for all, and the grades.
import { Connection, keyFromAddress } from "./connection.js";
import { $, el, notice, onSubmit, place, sentence, showLabs, update } from "./dom.js";
import { showPicture } from "./picture.js";
import { openTerminal } from "./terminal.js";

const connection = new Connection();
let terminal, watched;

function watch(name) {
  $("#watched").hidden = false;
  terminal ??= openTerminal(connection, false);
  connection.send("watch", (watched = name));
  $("#watched h2").textContent = `Screen of ${name}`;
  $("#watched h2").focus();
}

function row({ name, task, typed, minutes, isStuck, presence, handedIn }) {
  const button = (label, onclick) => el("button", { onclick, ariaLabel: `${label}: ${name}` }, label);
  const confirmed = (type, question) => () => confirm(question) && connection.send(type, name);
  const stuck = isStuck && el("div",
    el("strong.bad", `⚠ stuck: ${minutes} min, ${typed?.failures ?? 0} failed commands`), el("p", sentence(task.text)));
  return el("tr", { key: name },
    el("th", { scope: "row" }, name),
    el("td", task ? `Lab ${task.lab}, ${place(task)}` : "no lab"),
    el("td", stuck && presence === "here" ? stuck : presence),
    el("td", el("code", typed?.command)),
    el("td", handedIn.map((lab) => `✓ lab ${lab}`).join(", ")),
    el("td.actions",
      button("Watch", () => watch(name)),
      button("Free name", confirmed("free", `Sign ${name} out? The next to join with that name gets the session.`)),
      button("Remove", confirmed("remove", `End the session of ${name}? Progress and hand-ins stay.`))));
}

function showGrades(text) {
  $("#grades").hidden = false;
  $("#grades").textContent = text;
}

connection.on({
  welcome({ labs, code }) {
    $("main").hidden = false;
    $("#who").textContent = `Join at ${location.origin}` + (code && ` with code ${code}`);
    showLabs(labs);
    if (watched) connection.send("watch", watched);
  },
  learners(all) {
    $("#summary").textContent = `${all.length} joined, ${all.filter((learner) => learner.isStuck).length} stuck`;
    update($("#learners"), all.sort((a, b) => a.name.localeCompare(b.name)).map(row));
  },
  grades: showGrades,
});

onSubmit("#labs", () => connection.send("lab", Number($("#lab").value)));
onSubmit("#announce", () => {
  connection.send("announce", $("#message").value);
  notice($("#message").value ? "Sent. An empty message takes it away." : "");
});
$("#grade").onclick = () => {
  showGrades("Grading…");
  connection.send("grade");
};
showPicture(connection, false);
connection.open(keyFromAddress);
