// Plays the messages of `demo --html` as if a session sent them: at each key, up to the next text or command.

/** @typedef {import("./messages.js").Recorded} Recorded */

export class Player {
  /** @type {import("./messages.js").Handlers[]} */
  #handlers = [];
  /** @type {Recorded[][]} */
  #beats = [[]];
  #played = 0;

  /** @param {Recorded[]} recording */
  constructor(recording) {
    let hasBegun = false;
    for (const message of recording) {
      const isEcho =
        message.type === "printed" && /** @type {import("./messages.js").Printed} */ (message.value).isEcho;
      if (hasBegun && (isEcho || message.type === "lesson")) this.#beats.push([]);
      hasBegun ||= message.type === "lesson";
      this.#beats[this.#beats.length - 1].push(message);
    }
  }

  /** @param {import("./messages.js").Handlers} handlers */
  on(handlers) {
    this.#handlers.push(handlers);
  }

  /** @type {import("./messages.js").Link["send"]} */
  send(type, value) {
    if (type !== "demo") return;
    const end = Math.min(Math.max(this.#played + (value === "back" ? -1 : 1), 1), this.#beats.length);
    // The first beat makes the page forget.
    for (const { type, value, at } of this.#beats.slice(end < this.#played ? 0 : this.#played, end).flat()) {
      for (const handlers of this.#handlers) handlers[type]?.(/** @type {never} */ (value), at ?? 0);
    }
    this.#played = end;
  }
}
