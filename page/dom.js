// Building the page. All text enters it through `el` or `textContent`; nothing is parsed as HTML.

export const $ = (selector) => document.querySelector(selector);

/** `el("li.pod", {title: "x"}, "text", child)`. Children that are false or null are left out. */
export function el(kind, ...parts) {
  const [tag, ...classes] = kind.split(".");
  const element = document.createElement(tag);
  element.classList.add(...classes.filter(Boolean));
  for (const part of parts.flat()) {
    if (part?.constructor === Object) Object.assign(element, part);
    else if (part || part === 0) element.append(part);
  }
  return element;
}

/** Gives `parent` these children. Equal elements stay, and so keep their focus and animations. */
export function update(parent, children) {
  const wanted = children.filter((child) => child instanceof Node);
  const old = [...parent.childNodes];
  const isSame = (a, b) => (b.key ? a.key === b.key : a.isEqualNode(b));
  const kept = wanted.map((child) => {
    const index = old.findIndex((other) => isSame(other, child));
    if (index < 0) return child;
    const [same] = old.splice(index, 1);
    if (child.key) {
      same.className = child.className;
      update(same, [...child.childNodes]);
    }
    return same;
  });
  for (const child of old) child.remove();
  kept.forEach((child, index) => {
    if (parent.childNodes[index] !== child) parent.insertBefore(child, parent.childNodes[index]);
  });
}

export function notice(text) {
  const close = el("button", { onclick: () => notice("") }, "Close");
  $("#notice").replaceChildren(...(text ? [text, close] : []));
}

export function onSubmit(selector, action) {
  $(selector).onsubmit = (event) => {
    event.preventDefault();
    action();
  };
}

/** Lists the labs, each with the learner's `points` if it has some. */
export function showLabs(labs, points = []) {
  const chosen = $("#lab").value;
  update($("#lab"), labs.map(({ number, title }) => {
    const entry = points.find(({ lab }) => lab === number);
    return el("option", { value: number }, `${number}: ${entry ? `[${score(entry)}] ` : ""}${title}`);
  }));
  if (chosen) $("#lab").value = chosen;
}

/** The points of a hand-in. */
export const score = ({ points, of }) => (points === undefined ? "not judged yet" : `${points}/${of}`);

export const place = (task) => (task.step < task.steps ? `step ${task.step + 1} of ${task.steps}` : "done");

/** A lab's sentence, in which `backticks` mark code. */
export const sentence = (text) => text.split("`").map((part, index) => (index % 2 ? el("code", part) : part));

export function showTask(task) {
  update($("#task"), task
    ? [el("h2", `Lab ${task.lab}: ${task.title} (${place(task)})`), el("p", sentence(task.text))]
    : [el("h2", "Your own cluster"), el("p", sentence("Type `start` for the first lab, or choose one above."))]);
}

const root = document.documentElement.classList;
root.toggle("dark", localStorage.dark ? localStorage.dark === "true" : matchMedia("(prefers-color-scheme: dark)").matches);
$("#theme").onclick = () => {
  localStorage.dark = root.toggle("dark");
  dispatchEvent(new Event("theme"));
};
