// The four parts of the picture. Each takes what the session has sent and returns elements.
// Every state has a word or a sign besides its colour.
import { el } from "./dom.js";

const SIGNS = { good: "●", wait: "◌", bad: "✕", gone: "▽", done: "✓" };
const sign = (mood) => el("span", { ariaHidden: true }, `${SIGNS[mood]} `);

// Each station of a request, with the stages of the trace that belong to it.
const STATIONS = {
  Authentication: ["authentication"], Authorization: ["authorization"], Admission: ["admission", "validation"],
  etcd: ["storage"], Watchers: ["watch", "controllers"], Scheduler: ["scheduler"], Kubelet: ["kubelet"],
};
let chosenStation = null;

export function request(trace, redraw) {
  if (!trace) return [el("h2", "Last request"), el("p.help", "Type a kubectl command to see its way through the cluster.")];
  const refused = (name) => STATIONS[name].includes(trace.refusedBy);
  const lines = (name) => [...STATIONS[name], ...(refused(name) ? ["error"] : [])].flatMap((stage) => trace.stages[stage] ?? []);
  const reached = Object.keys(STATIONS).filter((name) => refused(name) || lines(name).length);
  const shown = reached.includes(chosenStation) ? chosenStation : reached.at(-1);
  const station = (name) => {
    const mood = !reached.includes(name) ? "wait" : refused(name) ? "bad" : "done";
    const onclick = () => {
      chosenStation = name;
      redraw();
    };
    const state = { wait: "not involved", bad: "the request failed", done: "passed" }[mood];
    const properties = { key: mood, onclick, disabled: mood === "wait", ariaLabel: `${name}: ${state}` };
    return el("li", { key: name }, el(`button.${mood}.${name === shown ? "shown" : ""}`, properties, sign(mood), name));
  };
  return [
    el("h2", "Last request: ", el("code", trace.command)),
    el("p.help", `${trace.request} → ${trace.status || "…"}`),
    el("ol.stations", { key: trace.command }, Object.keys(STATIONS).map(station)),
    shown && el("ul.card.lines", { key: shown, tabIndex: 0, ariaLabel: shown }, lines(shown).map((line) => el("li", line))),
  ];
}

function moodOf({ status, ready }) {
  if (status === "Terminating") return "gone";
  if (status === "Completed") return "done";
  if (/Err|BackOff|Killed|Failed|Evicted|Invalid|Unknown/.test(status)) return "bad";
  return ready ? "good" : "wait";
}

function pod(value) {
  const { name, namespace, status, ready, component } = value;
  const mood = moodOf(value);
  const isSystem = namespace === "kube-system";
  const label = isSystem ? component || name : namespace === "default" ? name : `${namespace}/${name}`;
  const state = status === "Running" && !ready ? "Running, not ready" : status;
  return el(`li.pod.${mood}`, { key: `${namespace}/${name}` }, sign(mood), el("b", label),
    !(isSystem && mood === "good") && el("small", state));
}

function node({ name, status, pods, more, isMaster }) {
  const isQuiet = (one) => one.namespace === "kube-system" && !one.component && one.ready;
  const quiet = pods.filter(isQuiet);
  const mood = status.startsWith("Ready") ? "good" : "bad";
  return el(`div.card.node.${isMaster || !name ? "wide" : ""}`, { key: `node ${name}` },
    name ? el("h3", isMaster && "Control plane: ", `${name} `, el(`small.${mood}`, sign(mood), status)) : el("h3", "Waiting for a node"),
    el("ul.pods", { key: "own" }, pods.filter((one) => !isQuiet(one)).map(pod)),
    more > 0 && el("p", `and ${more} more pods`),
    quiet.length > 0 && el("details.help", { key: "quiet" },
      el("summary", `${quiet.length} system pods`), el("ul.pods", quiet.map(pod))));
}

export function nodes({ isServing, nodes, waiting, more }) {
  if (!isServing) return [el("p.card.bad.wide", sign("bad"), "The API server is not running.")];
  const boxes = [...nodes.sort((a, b) => b.isMaster - a.isMaster), ...(waiting.pods.length ? [waiting] : [])];
  return [el("h2.wide", "Nodes and pods"), ...boxes.map(node), more > 0 && el("p", `and ${more} more nodes`)];
}

export function traffic(services) {
  const target = ({ name, count, isLast }) => el(`li.${isLast ? "latest" : ""}`,
    el("span.wire"), el("span", `${name}: ${count}`, isLast && " (latest)"));
  const service = ({ name, address, pods }) => el("div.card.service", { key: name + address },
    el("h3", name, el("small", address)),
    el("ul", { key: "pods" }, pods.length ? pods.map(target) : el("li.bad", sign("bad"), "no ready pod")));
  return [services.length > 0 && el("h2", "Services and their recent connections"), ...services.map(service)];
}

export function raft(members) {
  const entry = ({ index, term, isCommitted }) => el(`li.pod.${isCommitted ? "good" : "wait"}`,
    { key: `${index} ${term}` }, el("b", index, !isCommitted && "?"), el("small", `term ${term}`));
  const member = ({ name, role, term, log }) => el("div.member", { key: name },
    el(`h3.${role === "down" ? "bad" : ""}`, role === "leader" && "★ ", name, el("small", role, term > 0 && `, term ${term}`)),
    el("ol.pods", { key: "log", ariaLabel: `Log of ${name}` }, log.map(entry)));
  return [members.length > 0 && el("h2", "Raft logs (? is not committed)"), ...members.map(member)];
}
