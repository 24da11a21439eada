// A seat's terminals, each in a pane of #terminals with its own screen and keyboard.
import { $, el, notice } from "./dom.js";
import { TerminalKeyboard } from "./terminal-keyboard.js";
import { TerminalScreen } from "./terminal-screen.js";
import { fill, titleOf } from "./terminal-text.js";
import { say } from "./translations.js";
import { NAMES } from "./typist.js";

/** How much is kept for a terminal that has no pane yet. Unit: characters. */
const EARLY_MAX = 100_000;
/** So many shells inside each other are ended when a terminal is closed. */
const NESTED_SHELLS = 4;

/** @typedef {{element: HTMLElement, screen: TerminalScreen, keyboard: TerminalKeyboard, earlier: HTMLElement}} Pane */

export class TerminalPanes {
  #link;
  #isOwn;
  /** @type {Map<string, Pane>} */
  #panes = new Map();
  /** @type {Map<string, string>} Output that has come before the list of terminals. */
  #early = new Map();
  /** @type {string[]} The lines that were entered, oldest first. All terminals share them. */
  #history = [];
  #hasAskedForHistory = false;
  /** @type {unknown} The open lab. */
  #lab;
  #front = "";
  /** @type {string | undefined} The terminal that the learner has chosen, until the session has put it in front. */
  #wanted;
  /** Whether the focus is to go to the next terminal that comes in front, wherever the focus is now. */
  #isAdding = false;
  #isHeld = false;
  #look = { type: 1, isForReader: false };
  /** @type {import("../messages.js").Size | undefined} The learner's size, which the teacher's terminals take. */
  #size;

  /**
   * #terminals must be visible when the message `seat` comes. Without `isOwn` the terminals are read-only.
   * @param {import("../messages.js").Link} link
   * @param {import("./history.js").SessionHistory} past
   * @param {boolean} isOwn
   */
  constructor(link, past, isOwn) {
    this.#link = link;
    this.#isOwn = isOwn;
    link.on({
      seat: () => this.#startOver(),
      output: ({ terminal, text }) => this.#write(text, terminal),
      completion: (completion) => this.#panes.get(completion.terminal)?.keyboard.complete(completion),
      history: ({ lines, isWhole }) => {
        if (isWhole) this.#history.length = 0;
        this.#history.push(...lines);
      },
      question: (text) => text && this.#panes.get(this.#front)?.keyboard.dropLine(),
      task: (task) => {
        // A line that was begun in one lab is of no use in the next.
        if (this.#lab !== undefined && this.#lab !== (task?.lab ?? null))
          for (const { keyboard } of this.#panes.values()) keyboard.dropLine();
        this.#lab = task?.lab ?? null;
      },
      terminals: (terminals) => this.#list(terminals),
      size: (size) => {
        this.#size = size;
        for (const { screen } of isOwn ? [] : this.#panes.values()) screen.resize(size);
      },
      held: (isHeld) => {
        this.#isHeld = isHeld;
        if (!isHeld || !isOwn) return;
        this.#wanted = undefined;
        this.focus();
      },
    });
    past.onChange(() => {
      for (const [name, { earlier }] of past.moment === null ? [] : this.#panes) fill(earlier, past, name);
    });
  }

  focus() {
    this.#panes.get(this.#wanted ?? this.#front)?.screen.focus();
  }

  /**
   * Presses `keys` for the learner in the terminal in front.
   * @param {string} keys
   */
  press(keys) {
    this.#panes.get(this.#wanted ?? this.#front)?.keyboard.press(keys);
  }

  clear() {
    for (const { screen, keyboard } of this.#panes.values()) {
      screen.clear();
      keyboard.clear();
    }
  }

  /** The size of the terminal in front. */
  get size() {
    return this.#panes.get(this.#front)?.screen.size;
  }

  /** @param {string} name */
  add(name) {
    if (this.#refuses()) return;
    this.#isAdding = true;
    this.#link.send("front", { terminal: name });
  }

  /** @param {{type?: number, isForReader?: boolean}} change */
  setLook(change) {
    Object.assign(this.#look, change);
    for (const { screen } of this.#panes.values()) screen.setLook(this.#look);
  }

  #startOver() {
    this.#list([]);
    this.#early.clear();
    this.#wanted = undefined;
    this.#isHeld = false;
    this.#hasAskedForHistory = false;
    this.#write("\x1bc", "");
    this.#sendSize();
  }

  /** @type {(text: string, name: string) => void} */
  #write(text, name) {
    const pane = this.#panes.get(name);
    if (pane) pane.keyboard.write(text);
    else this.#early.set(name, ((this.#early.get(name) ?? "") + text).slice(-EARLY_MAX));
  }

  /** @param {import("../messages.js").Terminal[]} terminals */
  #list(terminals) {
    const hasFocus = $("#terminals").contains(document.activeElement);
    const names = new Set(["", ...terminals.map(({ name }) => name)]);
    for (const [name, { element, screen }] of this.#panes) {
      if (names.has(name)) continue;
      screen.close();
      element.remove();
      this.#panes.delete(name);
    }
    for (const name of names) if (!this.#panes.has(name)) this.#open(name);
    const [former, wanted] = [this.#front, this.#wanted];
    this.#front = terminals.find(({ isFront }) => isFront)?.name ?? "";
    for (const [name, { element }] of this.#panes) element.classList.toggle("front", name === this.#front);
    if (former !== this.#front) this.#sendSize();
    if (wanted === this.#front || !names.has(wanted ?? "")) this.#wanted = undefined;
    // After `terminal NAME`, the keys that were typed ahead belong to that terminal.
    const followsCommand = former !== this.#front && wanted === undefined;
    const typedAhead = (followsCommand && this.#panes.get(former)?.keyboard.takeKeys()) || "";
    for (const [name, { keyboard }] of this.#panes) keyboard.update(terminals.find((one) => one.name === name));
    this.press(typedAhead);
    if (this.#isOwn && !this.#hasAskedForHistory && typeof terminals[0]?.entered === "number") {
      this.#hasAskedForHistory = true;
      this.#link.send("history", null);
    }
    if (former === this.#front || !(hasFocus || this.#isAdding)) return;
    this.#isAdding = false;
    this.focus();
  }

  /** @param {string} name */
  #open(name) {
    const [box, earlier] = [
      el("div.xterm-box", name ? {} : { id: "terminal" }),
      el("pre.screen.earlier", { tabIndex: 0 }),
    ];
    const close = el(
      "button",
      { onclick: () => this.#close(name), ariaLabel: `${say("Close")}: ${titleOf(name)}` },
      "✕",
    );
    const element = el("div.pane", el("header", el("h3", titleOf(name)), this.#isOwn && !!name && close), box, earlier);
    $("#terminals").append(element);
    const own = {
      onKeys: (/** @type {string} */ keys) => this.#type(keys, name),
      onResize: () => {
        keyboard.draw();
        if (name === this.#front) this.#sendSize();
      },
    };
    const screen = new TerminalScreen(box, this.#isOwn ? own : undefined);
    const keyboard = new TerminalKeyboard(name, this.#link, screen, this.#history);
    this.#panes.set(name, { element, screen, keyboard, earlier });
    screen.setLook(this.#look);
    screen.fitNow();
    element.style.order = String(name ? NAMES.indexOf(name) + 1 || NAMES.length + 1 : 0);
    element.querySelector("h3").onclick = () => screen.focus();
    if (this.#isOwn) box.addEventListener("focusin", () => this.#choose(name));
    else if (this.#size) screen.resize(this.#size);
    keyboard.write(this.#early.get(name) ?? "");
    this.#early.delete(name);
  }

  /** @param {string} name */
  #close(name) {
    if (this.#refuses()) return;
    if (name === this.#front) this.#panes.get("")?.screen.focus();
    for (let shell = 0; shell < NESTED_SHELLS; shell++) {
      this.#link.send("interrupt", { terminal: name });
      this.#link.send("end", { terminal: name });
    }
    this.focus();
  }

  /** Whether an editor or a question keeps the keyboard. If so, the learner is told. */
  #refuses() {
    if (!this.#isHeld) return false;
    notice(
      say(
        "Something is open in {0}: answer its question, close its editor, or leave its pager with q.",
        titleOf(this.#front),
      ),
    );
    return true;
  }

  /** @param {string} name */
  #choose(name) {
    if (name === (this.#wanted ?? this.#front) || this.#refuses()) return;
    this.#wanted = name === this.#front ? undefined : name;
    this.#link.send("front", { terminal: name });
  }

  /** @type {(keys: string, name: string) => void} */
  #type(keys, name) {
    if (this.#panes.get(name)?.element.contains(document.activeElement)) this.#choose(name);
    // What is typed while another terminal keeps the keyboard goes nowhere.
    if (name === (this.#wanted ?? this.#front)) this.press(keys);
  }

  #sendSize() {
    if (this.size && this.#isOwn) this.#link.send("size", this.size);
  }
}
