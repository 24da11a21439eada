// One terminal's screen, drawn by the xterm.js of the server's machine.
import { followOutput } from "./terminal-scrolling.js";
import { newXterm } from "./xterm-loader.js";

const SCROLL_BAR_PIXELS = 16;
const FONT_SIZE = innerWidth < 1340 ? 12 : innerWidth < 1700 ? 13 : 16;

function theme() {
  const style = getComputedStyle(document.body);
  const [background, foreground, green, yellow, red, blue] = ["", "-ink", "-good", "-wait", "-bad", "-accent"].map(
    (name) => style.getPropertyValue(`--screen${name}`).trim(),
  );
  const selection = { selection: "#8886", selectionBackground: "#8886" };
  return { background, foreground, green, yellow, red, blue, cyan: blue, cursor: foreground, ...selection };
}

export class TerminalScreen {
  #xterm;
  #box;
  #onResize;
  #observer = new ResizeObserver(() => this.#fit());
  #fontSize = FONT_SIZE;

  /**
   * Opens in `box`, which must be visible. Without `own` it only shows, at the size that `resize` gives it.
   * @param {HTMLElement} box
   * @param {{onKeys: (keys: string) => void, onResize: () => void}} [own]
   */
  constructor(box, own) {
    this.#box = box;
    this.#onResize = own?.onResize;
    this.#xterm = newXterm({
      fontFamily: "DejaVu Sans Mono, Menlo, Consolas, monospace",
      fontSize: FONT_SIZE,
      scrollback: 3000,
      disableStdin: !own,
      drawBoldTextInBrightColors: false,
      convertEol: true,
      theme: theme(),
    });
    const { terminal } = this.#xterm;
    terminal.open(box);
    followOutput(this.#xterm);
    // Otherwise Shift+Tab stops at these elements, which give the focus back to the terminal.
    for (const element of [terminal.element, box.querySelector(".xterm-viewport")]) element.tabIndex = -1;
    // The browser keeps the keys that move the focus, paste, and copy a selection.
    terminal.attachCustomKeyEventHandler(
      (/** @type {KeyboardEvent} */ { key, shiftKey, ctrlKey }) =>
        !!own &&
        !(key === "Tab" && shiftKey) &&
        !(ctrlKey && (key === "v" || (key === "c" && terminal.hasSelection()))),
    );
    if (!own) return;
    this.#xterm.onKeys(own.onKeys);
    this.#observer.observe(box);
  }

  /** @returns {import("../messages.js").Size} */
  get size() {
    return { columns: this.#xterm.terminal.cols, rows: this.#xterm.terminal.rows };
  }

  /** @param {import("../messages.js").Size} size */
  resize({ columns, rows }) {
    this.#xterm.terminal.resize(columns, rows);
  }

  #fit() {
    if (!this.#box.offsetWidth) return;
    const [room, cell] = [getComputedStyle(this.#box), this.#xterm.cell()];
    this.resize({
      columns: Math.max(2, Math.floor((Number.parseFloat(room.width) - SCROLL_BAR_PIXELS) / cell.width)),
      rows: Math.max(1, Math.floor(Number.parseFloat(room.height) / cell.height)),
    });
    this.#xterm.terminal.scrollToBottom();
    this.#onResize?.();
  }

  /** Takes the size that `box` has now, before anything is written. */
  fitNow() {
    if (this.#onResize) this.#fit();
  }

  /** @param {{type: number, isForReader: boolean}} look `type` is a factor for the size of the letters. */
  setLook({ type, isForReader }) {
    this.#xterm.setOption("screenReaderMode", isForReader);
    if (this.#fontSize === Math.round(FONT_SIZE * type)) return;
    this.#fontSize = Math.round(FONT_SIZE * type);
    this.#xterm.setOption("fontSize", this.#fontSize);
    // xterm.js measures its cells again with its next frame.
    requestAnimationFrame(() => requestAnimationFrame(() => this.fitNow()));
  }

  /** @param {string} text */
  write(text) {
    this.#xterm.terminal.write(text);
  }

  /** Removes all lines but that of the cursor. */
  clear() {
    this.#xterm.terminal.clear();
  }

  focus() {
    this.#xterm.terminal.focus();
  }

  close() {
    this.#observer.disconnect();
    this.#xterm.terminal.dispose();
  }
}
