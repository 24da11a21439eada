// Types for the learner. Whatever a button does is a command in a terminal, and so a part of the proof.

import { notice } from "./dom.js";
import { titleOf } from "./terminal-text.js";
import { say } from "./translations.js";

export const NAMES = ["two", "three", "four"];
/** Ctrl-E and Ctrl-U empty the line; Ctrl-Y brings back what was there. */
const CLEAR = "\x05\x15";

/** @param {string} text */
const withoutKeys = (text) => text.replace(/[^\P{Cc}\n]/gu, " ");

export class Typist {
  /** @type {import("../messages.js").Terminal[]} */
  #terminals = [];
  #link;
  #press;
  #isHeld = false;
  /** @type {string | undefined} Code that runs as soon as Ctrl-C has brought the prompt back. */
  #due;

  /**
   * @param {import("../messages.js").Link} link
   * @param {(keys: string) => void} press Presses keys in the terminal in front.
   */
  constructor(link, press) {
    this.#link = link;
    this.#press = press;
    link.on({
      terminals: (terminals) => {
        this.#terminals = terminals;
        if (this.#due !== undefined && !this.#isBusy) this.execute(this.#due, false);
      },
      held: (isHeld) => {
        if (this.#isHeld && !isHeld) notice("");
        this.#isHeld = isHeld;
      },
    });
  }

  /** Whether an editor or a question would get what is typed. If so, the learner is told. */
  refuses() {
    const front = this.#terminals.find(({ isFront }) => isFront)?.name ?? "";
    if (this.#isHeld)
      notice(
        say(
          "Something is open in {0}: answer its question, close its editor, or leave its pager with q.",
          titleOf(front),
        ),
      );
    return this.#isHeld;
  }

  get #isBusy() {
    return this.#terminals.some(({ isFront, prompt }) => isFront && prompt === null);
  }

  /** A name that no terminal has. */
  get freeName() {
    return NAMES.find((name) => !this.#terminals.some((terminal) => terminal.name === name)) ?? "more";
  }

  /**
   * Runs `command` at the prompt in front; in another terminal while that one is busy, or in a container.
   * With `isShown`, that other terminal comes in front.
   * @type {(command: string, isWord?: boolean, isShown?: boolean) => void}
   */
  run = (command, isWord = false, isShown = false) => {
    if (this.refuses()) return;
    const text = withoutKeys(command).replaceAll("\n", " ");
    const free = this.#terminals.filter(
      ({ prompt, reader }) =>
        prompt && prompt !== "> " && (reader === "shellOnMaster" || (isWord && reader === "shellElsewhere")),
    );
    if (free.some(({ isFront }) => isFront)) return this.#link.send("run", text);
    const terminal = free[0]?.name ?? this.freeName;
    this.#link.send("line", { terminal, text });
    if (isShown) this.#link.send("front", { terminal });
  };

  /**
   * Types `code` and Enter into whatever runs in front; with `interrupts`, presses Ctrl-C first.
   * @param {string} code
   * @param {boolean} interrupts
   */
  execute(code, interrupts) {
    this.#due = undefined;
    if (this.refuses()) return;
    if (interrupts && this.#isBusy) {
      this.#due = code;
      this.#press("\x03");
      return;
    }
    this.#press(`${this.#isBusy ? "" : CLEAR}${withoutKeys(code).replaceAll("\n", "\r")}\r`);
  }

  /**
   * Pastes `code` at the prompt, and runs nothing. A whole command replaces the line.
   * @param {string} code
   * @param {boolean} isCommand
   */
  offer(code, isCommand) {
    if (this.refuses()) return;
    this.#press(
      `${isCommand && !this.#isBusy ? CLEAR : ""}\x1b[200~${withoutKeys(code).replaceAll("\n", "\r")}\x1b[201~`,
    );
  }
}
