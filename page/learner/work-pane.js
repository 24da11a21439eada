// The work pane: the terminals, the editor, the web tab, and the keys that a phone lacks.
import { $, el } from "../shared/dom.js";
import { tabs } from "../shared/tabs.js";
import { openEditor } from "./editor.js";
import { showSites } from "./web-tab.js";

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
 * Returns what brings a tool in front.
 * @param {import("../messages.js").Link} link
 * @param {import("../shared/typist.js").Typist} typist
 * @param {import("../shared/terminal-panes.js").TerminalPanes} terminalPanes
 * @param {(tool: string) => void} onTool
 */
export function showWork(link, typist, terminalPanes, onTool) {
  const showEditor = openEditor(link, (command) => typist.run(command, false, true));
  const choose = tabs($("#tools"), $("#work"), (tool) => {
    onTool(tool);
    if (tool === "editor") showEditor();
    if (tool === "terminal") terminalPanes.focus();
  });
  showSites(link);
  $("#add").onclick = () => {
    choose("terminal");
    terminalPanes.add(typist.freeName);
  };
  // A key that took the focus would close the phone's keyboard.
  const onpointerdown = (/** @type {Event} */ event) => event.preventDefault();
  const keys = Object.entries(KEYS).map(([label, key]) =>
    el("button", { onpointerdown, onclick: () => terminalPanes.press(key) }, label),
  );
  $("#keys").append(...keys);
  return choose;
}
