// Terminals as plain text: those beside the one in front, all of them in the past, and those of a demonstration.
import { el, update } from "./dom.js";
import { say } from "./words.js";

/** @typedef {import("./messages.js").Link} Link */

/** @param {string} name */
const titleOf = (name) => (name ? say("terminal {0}", name) : say("first terminal"));

/**
 * Shows what `terminal` had printed by the moment. The style sheet keeps its end in view.
 * @param {HTMLElement} screen
 * @param {import("./past.js").Past} past
 * @param {string} terminal
 */
export function fill(screen, past, terminal) {
  const pieces = past.output(terminal).map(({ text, isEcho }) => el(isEcho ? "b" : "span", text.replaceAll("\r", "")));
  update(screen, [el("div", { key: "output" }, pieces)]);
}

/**
 * A line to type into `terminal`, with Ctrl-C, Ctrl-D and a history.
 * @type {(link: Link, terminal: string) => HTMLElement}
 */
function inputLine(link, terminal) {
  const input = el("input", {
    ariaLabel: titleOf(terminal),
    autocomplete: "off",
    autocapitalize: "off",
    spellcheck: false,
  });
  /** @type {string[]} */
  const typed = [];
  let place = 0;
  input.onkeydown = (/** @type {KeyboardEvent} */ event) => {
    const { key, ctrlKey, isComposing } = event;
    if (isComposing) return;
    if (key === "Enter") {
      link.send("line", { terminal, text: input.value });
      place = input.value ? typed.push(input.value) : typed.length;
      input.value = "";
    } else if (ctrlKey && key === "c" && input.selectionStart === input.selectionEnd) {
      link.send("interrupt", { terminal });
      input.value = "";
    } else if (ctrlKey && key === "d" && !input.value) link.send("end", { terminal });
    else if (key === "ArrowUp" || key === "ArrowDown") {
      place = Math.min(Math.max(place + (key === "ArrowUp" ? -1 : 1), 0), typed.length);
      input.value = typed[place] ?? "";
    } else return;
    event.preventDefault();
  };
  // A field of one line would join the lines of a paste.
  input.onpaste = (/** @type {ClipboardEvent} */ event) => {
    const lines = (input.value + (event.clipboardData?.getData("text") ?? "")).split(/\r\n?|\n/);
    if (lines.length === 1) return;
    event.preventDefault();
    input.value = lines.pop();
    for (const text of lines) link.send("line", { terminal, text });
  };
  return el("label.line", el("code"), input);
}

/**
 * Keeps a pane in `parent` for each terminal that is not drawn elsewhere.
 * @param {HTMLElement} parent
 * @param {Link} link
 * @param {import("./past.js").Past} past
 * @param {boolean} isOwn Whether the reader types here; the terminal in front then is xterm.js's.
 */
export function showPanes(parent, link, past, isOwn) {
  /** @type {import("./messages.js").Terminal[]} */
  let terminals = [];
  /** @type {Map<string, HTMLElement>} */
  const panes = new Map();

  /** @param {string} terminal */
  function newPane(terminal) {
    const stop = el("button", { onclick: () => link.send("interrupt", { terminal }) }, "Ctrl-C");
    const onclick = () => {
      link.send("interrupt", { terminal });
      link.send("end", { terminal });
    };
    const close = terminal && el("button", { onclick, ariaLabel: `${say("Close")}: ${titleOf(terminal)}` }, "✕");
    const screen = el("pre.screen", { tabIndex: 0, role: "log", ariaLabel: titleOf(terminal) });
    const pane = el(
      "div.pane",
      el("header", el("h3", titleOf(terminal)), isOwn && [stop, close]),
      screen,
      isOwn && inputLine(link, terminal),
    );
    parent.append(pane);
    return pane;
  }

  past.onChange(() => {
    const wanted = terminals.filter(({ isFront }) => !(isOwn && isFront));
    for (const [name, pane] of panes) {
      if (wanted.some((terminal) => terminal.name === name)) continue;
      pane.remove();
      panes.delete(name);
    }
    for (const { name, prompt } of wanted) {
      const pane = panes.get(name) ?? newPane(name);
      panes.set(name, pane);
      fill(/** @type {HTMLElement} */ (pane.querySelector("pre")), past, name);
      pane.querySelector(".line code")?.replaceChildren(prompt?.replace(/^\(.*?\) /, "") ?? "");
    }
  });
  link.on({
    terminals(value) {
      terminals = value;
      past.changed();
    },
  });
}
