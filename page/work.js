// The work pane: the terminals, the editor, the web tab, and the keys that a phone lacks.
import { $, el } from "./dom.js";
import { openEditor } from "./editor.js";
import { showSites } from "./sites.js";

const KEYS = {
  Esc: "\x1b",
  Tab: "\t",
  "^C": "\x03",
  "^D": "\x04",
  "←": "\x1b[D",
  "↓": "\x1b[B",
  "↑": "\x1b[A",
  "→": "\x1b[C",
  "|": "|",
  "-": "-",
  "/": "/",
};

/**
 * Makes the buttons in `bar` choose one value of `owner`'s `data-shows`, by which the style sheet shows a part.
 * @type {(bar: HTMLElement, owner: HTMLElement, onChoice?: (value: string) => void) => (value: string) => void}
 */
export function tabs(bar, owner, onChoice) {
  const buttons = [...bar.querySelectorAll("button")];
  /** @param {string} value */
  const choose = (value) => {
    owner.dataset.shows = value;
    for (const button of buttons) button.ariaPressed = String(button.value === value);
    onChoice?.(value);
  };
  for (const button of buttons) button.onclick = () => choose(button.value);
  choose(buttons[0].value);
  return choose;
}

/**
 * @param {import("./messages.js").Link} link
 * @param {import("./typist.js").Typist} typist
 * @param {import("./screens.js").Screens} screens
 */
export function showWork(link, typist, screens) {
  const showEditor = openEditor(link, (command) => typist.run(command, false, true));
  const choose = tabs($("#tools"), $("#work"), (tool) => tool === "editor" && showEditor());
  showSites(link);
  $("#add").onclick = () => {
    choose("terminal");
    screens.add(typist.freeName);
  };
  // A key that took the focus would close the phone's keyboard.
  const onpointerdown = (/** @type {Event} */ event) => event.preventDefault();
  const keys = Object.entries(KEYS).map(([label, key]) =>
    el("button", { onpointerdown, onclick: () => link.send("keys", key) }, label),
  );
  $("#keys").append(...keys);
}
