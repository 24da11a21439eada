// Draws a prompt and the line that is being typed below a terminal's output, and keeps the two apart.

const ESCAPE = "\x1b";
const CODES = new RegExp(`${ESCAPE}\\[[\\d;?]*[a-zA-Z]`, "g");
/** Everything up to the last code that puts the cursor at the left edge. */
const EARLIER_ROWS = new RegExp(`^.*(?:[\\r\\n]|${ESCAPE}(?:c|\\[H|\\[\\?1049l))`, "s");
const WIDE = /[\u1100-\u115f\u2e80-\ua4cf\uac00-\ud7a3\uf900-\ufaff\ufe30-\ufe6f\uff00-\uff60\u{20000}-\u{3fffd}]/u;
/** How much of an unfinished row of output is remembered. Unit: characters. */
const TAIL_MAX = 4000;

/**
 * Returns how many columns `text` takes on the screen.
 * @param {string} text
 */
export function widthOf(text) {
  return [...text].reduce((sum, character) => sum + (WIDE.test(character) ? 2 : /\p{M}/u.test(character) ? 0 : 1), 0);
}

/**
 * Returns `text` with its control characters spelled out, such as `^I` for a tab. Line ends stay.
 * @param {string} text
 */
export function spelledOut(text) {
  return text.replace(/[^\P{Cc}\n]/gu, (control) => `^${String.fromCharCode((control.charCodeAt(0) & 127) ^ 64)}`);
}

/** @type {(count: number) => string} */
const up = (count) => (count > 0 ? `${ESCAPE}[${count}A` : "");
/** @type {(column: number) => string} */
const toColumn = (column) => `${ESCAPE}[${column + 1}G`;

export class LineDisplay {
  #screen;
  /** The output on the row on which the line begins. */
  #tail = "";
  /** @type {{rows: string[], start: number, cursorRow: number} | undefined} What is on the screen. */
  #drawn;

  /** @param {import("./terminal-screen.js").TerminalScreen} screen */
  constructor(screen) {
    this.#screen = screen;
  }

  /**
   * Removes the line from the screen, and adds `text` to the output.
   * @param {string} text
   */
  write(text) {
    this.hide();
    this.#screen.write(text);
    this.#tail = (this.#tail + text.slice(-TAIL_MAX)).replace(EARLIER_ROWS, "").replace(CODES, "").slice(-TAIL_MAX);
  }

  hide() {
    const drawn = this.#drawn;
    if (drawn) this.#screen.write(`${up(drawn.cursorRow)}${toColumn(drawn.start)}${ESCAPE}[J`);
    this.#drawn = undefined;
  }

  /**
   * Draws the line with the cursor between `before` and `after`. Without a prompt, the line follows a program's question.
   * @type {(prompt: string, before: string, after: string) => void}
   */
  show(prompt, before, after) {
    if (prompt && this.#tail) this.write("\n");
    const { start, rows, cursor } = this.#layOut(prompt + spelledOut(before), spelledOut(after));
    const old = this.#drawn;
    // Rows that have not changed are not written again, because a screen reader would repeat them.
    const changed = rows.findIndex((row, index) => row !== old?.rows[index]);
    const first = Math.min(changed < 0 ? rows.length - 1 : changed, old?.cursorRow ?? 0);
    const [shorter, longer] = [old?.rows[first] ?? "", rows[first]].sort((one, other) => one.length - other.length);
    // A row that is full is written again, because the cursor cannot stand behind it.
    const isFull = (first ? 0 : start) + widthOf(shorter) >= this.#screen.size.columns;
    const same = longer.startsWith(shorter) && !isFull ? shorter : "";
    this.#screen.write(
      // Ask for marks around a paste. An editor turns the marks off when it ends.
      (old ? up(old.cursorRow - first) : `${ESCAPE}[?2004h`) +
        `${toColumn((first ? 0 : start) + widthOf(same))}${ESCAPE}[J` +
        rows.slice(first).join("\r\n").slice(same.length) +
        `${up(rows.length - 1 - cursor.row)}${toColumn(cursor.column)}`,
    );
    this.#drawn = { rows, start, cursorRow: cursor.row };
  }

  /**
   * Breaks the line into rows. Of a line that is higher than the screen, only the rows around the cursor are returned.
   * @type {(before: string, after: string) => {start: number, rows: string[], cursor: {row: number, column: number}}}
   */
  #layOut(before, after) {
    const { columns, rows: height } = this.#screen.size;
    const start = widthOf(this.#tail) % columns;
    const rows = [""];
    let column = start;
    /** @type {(text: string) => void} */
    const add = (text) => {
      for (const character of text) {
        const width = widthOf(character);
        if (character === "\n" || column + width > columns) {
          rows.push("");
          column = 0;
        }
        if (character === "\n") continue;
        rows[rows.length - 1] += character;
        column += width;
      }
    };
    add(before.slice(-columns * height * 2));
    if (column >= columns && !after.startsWith("\n")) add("\n");
    const cursor = { row: rows.length - 1, column };
    add(after.slice(0, columns * height));
    const top = Math.max(0, cursor.row - height + 1);
    return {
      start: top ? 0 : start,
      rows: rows.slice(top, top + height),
      cursor: { row: cursor.row - top, column: cursor.column },
    };
  }
}
