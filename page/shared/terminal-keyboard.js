// The keyboard of one terminal. A line is edited here, and goes to the session only when the learner enters it.
// Keys that are pressed while a command runs wait here until the terminal expects input.
import { LineDisplay, spelledOut, widthOf } from "./line-display.js";
import { LineEditor } from "./line-editor.js";

const ESCAPE = "\x1b";
/** A paste, an escape sequence, Alt with a key, or one character. */
const KEY = new RegExp(`${ESCAPE}\\[200~.*?${ESCAPE}\\[201~|${ESCAPE}[[O][\\d;]*[@-~]|${ESCAPE}?.`, "gsu");
/** A longer text is sent in parts, because the server limits the size of a message. */
const PART_MAX = 4000;
const PART = new RegExp(`.{1,${PART_MAX}}`, "gsu");
/** The most candidates that a second Tab lists. */
const LISTED_MAX = 300;

export class TerminalKeyboard {
  #name;
  #link;
  #screen;
  #display;
  #editor;
  /** @type {import("../messages.js").Terminal | undefined} */
  #terminal;
  /** @type {string[]} The keys that have not been applied yet. */
  #keys = [];
  /** @type {"acceptance" | "complete" | "list" | undefined} What must come from the session before the next key is applied. */
  #awaited;
  /** @type {string[]} The keys that were sent to an editor or the pager, and that the session has not accepted yet. */
  #sentKeys = [];
  /** The line that Ctrl-C has dropped. It stays on the screen when the session repeats the prompt. */
  #dropped = "";

  /**
   * @param {string} name
   * @param {import("../messages.js").Link} link
   * @param {import("./terminal-screen.js").TerminalScreen} screen
   * @param {string[]} history
   */
  constructor(name, link, screen, history) {
    this.#name = name;
    this.#link = link;
    this.#screen = screen;
    this.#display = new LineDisplay(screen);
    this.#editor = new LineEditor(history);
  }

  /**
   * Shows the session's output above the line.
   * @param {string} text
   */
  write(text) {
    const prompt = this.#terminal?.prompt ?? "";
    this.#display.write(text.startsWith(prompt) ? prompt + this.#dropped + text.slice(prompt.length) : text);
    this.#dropped = "";
    this.draw();
  }

  /**
   * Takes the terminal's new state from the session.
   * @param {import("../messages.js").Terminal | undefined} terminal
   */
  update(terminal) {
    const former = this.#terminal;
    this.#terminal = terminal;
    if (terminal?.entered !== former?.entered || terminal?.expects === "nothing") this.#awaited = undefined;
    // The rest of a password must not appear at the next prompt, and an unfinished line is no part of a password.
    if ((former?.expects === "secret") !== (terminal?.expects === "secret")) this.dropLine();
    this.#sentKeys.splice(0, (terminal?.entered ?? Infinity) - (former?.entered ?? 0));
    // The keys that came after the editor had closed belong to the prompt.
    if (terminal?.expects !== "keys") this.#keys.unshift(...this.#sentKeys.splice(0));
    this.#applyKeys();
  }

  /**
   * Takes what the learner has pressed or pasted.
   * @param {string} keys
   */
  press(keys) {
    const terminal = this.#name;
    for (const key of keys.match(KEY) ?? []) {
      const isInEditor = this.#terminal?.expects === "keys";
      if (key === "\x03" && !isInEditor) {
        this.#interrupt();
      } else if (key === "\x1a" && !isInEditor) {
        if (this.#isBusy) this.#link.send("suspend", { terminal });
      } else {
        this.#keys.push(key);
        if (key === "\r" && this.#isBusy && !this.#skipsWait) this.#link.send("ahead", this.#keys.length === 1);
      }
    }
    this.#applyKeys();
  }

  /** Removes and returns the keys that have not been applied yet. */
  takeKeys() {
    return this.#keys.splice(0).join("");
  }

  dropLine() {
    this.#editor.take();
  }

  /** @param {import("../messages.js").Incoming["completion"]} completion */
  complete({ before, candidates }) {
    if (this.#awaited !== "complete" && this.#awaited !== "list") return;
    if (this.#awaited === "list" && candidates.length > 1) this.#list(candidates);
    this.#editor.complete(before);
    this.#awaited = undefined;
    this.#applyKeys();
  }

  /** Draws the prompt and the line, if the terminal expects a line. An entered line stays until the session answers. */
  draw() {
    const prompt = this.#terminal?.prompt ?? null;
    const { before, after, searchPrompt } = this.#editor;
    if (this.#awaited === "acceptance") return;
    if (prompt === null) this.#display.hide();
    else if (this.#terminal?.expects === "secret") this.#display.show(prompt, "", "");
    else this.#display.show(searchPrompt ?? prompt, before, after);
  }

  clear() {
    this.#display.write(`${ESCAPE}[H${ESCAPE}[2J`);
    this.draw();
  }

  #interrupt() {
    this.#applyKeys();
    const line = this.#editor.take();
    const dropped = this.#terminal?.expects === "line" ? spelledOut(line) : "";
    // The session repeats a prompt, but prints nothing for a program that reads without one.
    if (this.#terminal?.prompt === "") this.#display.write(`${dropped}^C\n`);
    else this.#dropped = dropped;
    this.#keys = [];
    if (this.#awaited !== "acceptance") this.#awaited = undefined;
    this.#link.send("interrupt", { terminal: this.#name });
  }

  get #isBusy() {
    return ["nothing", "enter"].includes(this.#terminal?.expects ?? "nothing");
  }

  /** Whether the learner has pressed nothing but Enter, and the session offers to skip a wait. */
  get #skipsWait() {
    return this.#terminal?.expects === "enter" && this.#keys.join("") === "\r";
  }

  #applyKeys() {
    if (this.#skipsWait) this.#send("line", this.takeKeys().trim());
    let count = 0;
    while (count < this.#keys.length && !this.#awaited && !this.#isBusy) this.#apply(this.#keys[count++]);
    this.#keys.splice(0, count);
    this.draw();
  }

  /** @param {string} key */
  #apply(key) {
    const terminal = this.#name;
    if (this.#terminal?.expects === "keys") {
      this.#send("keys", key);
      this.#sentKeys.push(key);
      return;
    }
    const action = this.#editor.press(key);
    if (action === "clear") {
      this.clear();
    } else if (action === "enter" || action === "end") {
      this.draw();
      // While no session runs, nothing would accept the line.
      if (this.#terminal?.entered !== null) this.#awaited = "acceptance";
      if (action === "end") this.#link.send("end", { terminal });
      else this.#send("line", this.#editor.take());
    } else if (this.#terminal?.prompt === "" && this.#editor.before.includes("\n")) {
      // A program gets the complete lines of a paste at once.
      this.#awaited = "acceptance";
      this.#send("line", this.#editor.takeCompleteLines());
    } else if (
      action &&
      this.#terminal?.prompt &&
      this.#terminal.expects === "line" &&
      this.#editor.line.length < PART_MAX
    ) {
      this.#awaited = action;
      this.#link.send("complete", { terminal, before: this.#editor.before, after: this.#editor.after });
    }
  }

  /** @type {(type: "line" | "keys", text: string) => void} */
  #send(type, text) {
    const parts = text.match(PART) ?? [""];
    for (const part of parts.slice(0, -1)) this.#link.send("part", part);
    this.#link.send(type, { terminal: this.#name, text: parts[parts.length - 1] });
  }

  /**
   * Shows Tab's candidates in columns below the line.
   * @param {string[]} candidates
   */
  #list(candidates) {
    const words = candidates.slice(0, LISTED_MAX).map(spelledOut);
    if (candidates.length > LISTED_MAX) words.push("…");
    const width = Math.max(...words.map(widthOf)) + 2;
    const height = Math.ceil(words.length / Math.max(1, Math.floor(this.#screen.size.columns / width)));
    const rows = Array.from({ length: height }, (_, row) =>
      words
        .filter((_, index) => index % height === row)
        .map((word) => word + " ".repeat(width - widthOf(word)))
        .join("")
        .trimEnd(),
    );
    this.#display.write(`${this.#terminal?.prompt}${spelledOut(this.#editor.line)}\n${rows.join("\n")}\n`);
  }
}
