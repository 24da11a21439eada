// Edits one line with the keys of GNU readline. The editor draws nothing and sends nothing.

const PASTE_START = "\x1b[200~";
const PASTE_END = "\x1b[201~";
const WORD = "\\p{L}\\p{N}";
const WORD_BEFORE = new RegExp(`[${WORD}]*[^${WORD}]*$`, "u");
const WORD_AFTER = new RegExp(`^[^${WORD}]*[${WORD}]*`, "u");
/** A pattern that ends at the cursor is tried on this many characters, so that a long paste stays quick. */
const REACH = 500;

/** @type {Record<string, string>} Other names for the keys that `LineEditor` knows. */
const SYNONYMS = {
  "\x1b[A": "C-p",
  "\x1b[B": "C-n",
  "\x1b[C": "C-f",
  "\x1b[D": "C-b",
  "\x1b[H": "C-a",
  "\x1b[F": "C-e",
  "\x1b[3~": "Delete",
  "\x1b[1;5C": "M-f",
  "\x1b[1;5D": "M-b",
  "\x1b[1;3C": "M-f",
  "\x1b[1;3D": "M-b",
  "\x1b[3;5~": "M-d",
  "\x1b\x7f": "M-C-h",
  "\x1b_": "M-.",
  "\x1b\r": "C-m",
  "\x7f": "C-h",
  "\n": "C-m",
  "\x1f": "C-_",
  "\x1b": "Escape",
};

/**
 * Returns readline's name of a key, such as `C-a` or `M-f`. Returns undefined for text.
 * @param {string} key
 * @returns {string | undefined}
 */
function nameOf(key) {
  if (key.startsWith(PASTE_START) || key >= "\x80" || (key >= " " && key < "\x7f")) return undefined;
  const synonym = SYNONYMS[key.replace("\x1bO", "\x1b[")];
  if (synonym) return synonym;
  if (key.length > 1) return `M-${nameOf(key.slice(1)) ?? key.slice(1).toLowerCase()}`;
  return `C-${String.fromCharCode(key.charCodeAt(0) + 96)}`;
}

/** @type {(key: string) => string} */
const textOf = (key) =>
  key.startsWith(PASTE_START) ? key.slice(PASTE_START.length, -PASTE_END.length).replace(/\r\n?/g, "\n") : key;

export class LineEditor {
  /** The text on both sides of the cursor. */
  before = "";
  after = "";
  #history;
  /** How many lines back in the history the editor is, and the line that was being typed before. */
  #recalled = { back: 0, draft: "" };
  /** @type {{text: string, hasFailed: boolean} | undefined} What Ctrl-R is looking for. */
  #search;
  #lastSearch = "";
  /** The text that was cut last. */
  #killed = "";
  /** @type {{before: string, after: string}[]} The states to which Ctrl-_ returns. */
  #undo = [];
  /** @type {string | undefined} */
  #lastKey = "";
  #prefix = "";
  #hasJustKilled = false;
  /** Where Alt-. has taken its last word from, and how long that word is. */
  #yanked = { back: 0, length: 0 };

  /** @param {string[]} history The lines that were entered, oldest first. The caller adds to them. */
  constructor(history) {
    this.#history = history;
  }

  get line() {
    return this.before + this.after;
  }

  /** The prompt that replaces the terminal's prompt during a search. */
  get searchPrompt() {
    return this.#search && `(${this.#search.hasFailed ? "failed " : ""}reverse-i-search)\`${this.#search.text}': `;
  }

  /** Returns the line, and begins a new one. */
  take() {
    const { line } = this;
    this.#show("");
    this.#recalled = { back: 0, draft: "" };
    this.#search = undefined;
    return line;
  }

  /** Removes and returns the lines that end before the cursor, without the last line end. */
  takeCompleteLines() {
    const end = this.before.lastIndexOf("\n");
    const lines = this.before.slice(0, end);
    this.before = this.before.slice(end + 1);
    return lines;
  }

  /**
   * Applies a key or a paste. Returns what the caller must do, if the key asks for more than editing.
   * @param {string} key
   * @returns {"enter" | "end" | "complete" | "list" | "clear" | undefined}
   */
  press(key) {
    // Esc before a key has the effect of Alt.
    if (key === "\x1b" && !this.#search) {
      this.#prefix = key;
      return undefined;
    }
    const name = this.#lastKey === "C-v" ? undefined : nameOf((key.length === 1 ? this.#prefix : "") + key);
    const isRepeated = name === this.#lastKey;
    this.#prefix = "";
    this.#lastKey = name;
    if (this.#search && this.#pressInSearch(name, key)) return undefined;
    if (name === "C-m") return "enter";
    if (name === "C-l") return "clear";
    if (name === "C-d" && !this.line) return "end";
    if (name === "C-i") return isRepeated ? "list" : "complete";
    if (name === "C-_") {
      Object.assign(this, this.#undo.pop());
    } else if (!this.#browse(name)) {
      const { before, after, line } = this;
      const killed = this.#killed;
      this.#edit(name, key, isRepeated);
      this.#hasJustKilled = this.#killed !== killed;
      // A run of typed characters is undone in one step.
      if (line !== this.line && !(isRepeated && !name)) this.#undo.push({ before, after });
    }
    return undefined;
  }

  /**
   * Replaces the text before the cursor after Tab.
   * @param {string} before
   */
  complete(before) {
    if (before !== this.before) this.#lastKey = "";
    this.before = before;
  }

  /** @type {(name: string | undefined, key: string, isRepeated: boolean) => void} */
  #edit(name, key, isRepeated) {
    /** @type {(pattern: RegExp) => number} */
    const backwards = (pattern) => -(pattern.exec(this.before.slice(-REACH))?.[0].length ?? 0);
    /** @type {(pattern: RegExp) => number} */
    const forwards = (pattern) => pattern.exec(this.after)?.[0].length ?? 0;
    const previous = () => backwards(/.\p{M}*$/su);
    const next = () => forwards(/^.\p{M}*/su);
    /** @type {(change: (word: string) => string) => void} */
    const changeWord = (change) => this.#insert(change(this.#cut(forwards(WORD_AFTER))));
    /** @type {Record<string, () => unknown>} */
    const commands = {
      "C-a": () => this.#move(-this.before.length),
      "C-e": () => this.#move(this.after.length),
      "C-b": () => this.#move(previous()),
      "C-f": () => this.#move(next()),
      "M-b": () => this.#move(backwards(WORD_BEFORE)),
      "M-f": () => this.#move(forwards(WORD_AFTER)),
      "C-h": () => this.#cut(previous()),
      "C-d": () => this.#cut(next()),
      Delete: () => this.#cut(next()),
      "C-k": () => this.#kill(this.after.length),
      "C-u": () => this.#kill(-this.before.length),
      "C-w": () => this.#kill(backwards(/\S*\s*$/)),
      "M-C-h": () => this.#kill(backwards(WORD_BEFORE)),
      "M-d": () => this.#kill(forwards(WORD_AFTER)),
      "C-y": () => this.#insert(this.#killed),
      "M-u": () => changeWord((word) => word.toUpperCase()),
      "M-l": () => changeWord((word) => word.toLowerCase()),
      "M-c": () => changeWord((word) => word.toLowerCase().replace(/\p{L}/u, (first) => first.toUpperCase())),
      "M-.": () => this.#insertLastArgument(isRepeated),
      "C-t": () => {
        if (!this.after) this.#move(previous());
        const character = this.#cut(previous());
        if (character) this.#move(next());
        this.#insert(character);
      },
    };
    if (name) commands[name]?.();
    else this.#insert(textOf(key));
  }

  /** @param {string} text */
  #insert(text) {
    this.before += text;
  }

  /**
   * Removes and returns `count` code units after the cursor, or before the cursor if `count` is negative.
   * @param {number} count
   */
  #cut(count) {
    const text = count < 0 ? this.before.slice(count) : this.after.slice(0, count);
    if (count < 0) this.before = this.before.slice(0, count);
    else this.after = this.after.slice(count);
    return text;
  }

  /** @param {number} count */
  #move(count) {
    const text = this.#cut(count);
    if (count < 0) this.after = text + this.after;
    else this.#insert(text);
  }

  /**
   * Cuts text for Ctrl-Y. Texts that are cut one after the other are joined.
   * @param {number} count
   */
  #kill(count) {
    const earlier = this.#hasJustKilled ? this.#killed : "";
    if (count) this.#killed = count < 0 ? this.#cut(count) + earlier : earlier + this.#cut(count);
  }

  /** @param {boolean} isRepeated Whether to replace the word with that of the line before. */
  #insertLastArgument(isRepeated) {
    if (isRepeated) this.#cut(-this.#yanked.length);
    const back = isRepeated ? this.#yanked.back + 1 : 1;
    const word = this.#history.at(-back)?.match(/\S+/g)?.at(-1) ?? "";
    this.#yanked = { back, length: word.length };
    this.#insert(word);
  }

  /** @param {string} line */
  #show(line) {
    this.before = line;
    this.after = "";
    this.#undo = [];
  }

  /**
   * Applies a key that moves in the history. Returns false for any other key.
   * @param {string | undefined} name
   */
  #browse(name) {
    const { back } = this.#recalled;
    if (name === "C-r") this.#search = { text: "", hasFailed: false };
    else if (name === "C-p") this.#recall(back + 1);
    else if (name === "C-n") this.#recall(back - 1);
    else if (name === "M-<") this.#recall(this.#history.length);
    else if (name === "M->") this.#recall(0);
    else return false;
    return true;
  }

  /** @param {number} back */
  #recall(back) {
    if (back < 0 || back > this.#history.length) return;
    const draft = this.#recalled.back ? this.#recalled.draft : this.line;
    this.#recalled = { back, draft };
    this.#show(back ? this.#history[this.#history.length - back] : draft);
  }

  /**
   * Applies a key during a search. Returns false if the key ends the search and must also have its usual effect.
   * @type {(name: string | undefined, key: string) => boolean}
   */
  #pressInSearch(name, key) {
    const text = this.#search?.text ?? "";
    const { back } = this.#recalled;
    if (!name) this.#find(text + textOf(key), back);
    else if (name === "C-r") this.#find(text || this.#lastSearch, back + 1);
    else if (name === "C-h") this.#find([...text].slice(0, -1).join(""), back);
    else {
      this.#search = undefined;
      if (name === "C-g") this.#recall(0);
      return name === "C-g" || name === "Escape";
    }
    return true;
  }

  /**
   * Shows the newest line that contains `text` and is at least `from` lines back.
   * @type {(text: string, from: number) => void}
   */
  #find(text, from) {
    const { length } = this.#history;
    const index = this.#history.findLastIndex((line, place) => place <= length - from && line.includes(text));
    this.#search = { text, hasFailed: index < 0 };
    if (!text || index < 0) return;
    this.#lastSearch = text;
    this.#recall(length - index);
    this.#move(this.before.lastIndexOf(text) - this.before.length);
  }
}
