// The class at a glance: a bar for each step of the chosen lab, with who is there and who is stuck.
import { $, el, update } from "./dom.js";
import { say } from "./words.js";

/** @typedef {import("./messages.js").Learner} Learner */

/**
 * Fills #bars.
 * @param {import("./messages.js").Link} link
 * @param {(name: string) => void} watch
 */
export function showBars(link, watch) {
  /** @type {Learner[]} */
  let learners = [];
  /** @type {import("./messages.js").Grid | undefined} */
  let grid;

  /** @param {Learner} learner */
  function chip({ name, presence, activity: { isStuck, minutes, hasHandUp } }) {
    const label =
      (hasHandUp ? "✋ " : "") +
      (isStuck ? say("{0}: stuck, {1} min", name, minutes ?? 0) : presence === "here" ? name : say("{0} (away)", name));
    return el(`button.${isStuck ? "bad" : presence === "here" ? "" : "away"}`, { onclick: () => watch(name) }, label);
  }

  function draw() {
    if (!grid) return;
    const { lab, steps } = grid;
    const seated = learners.filter(({ presence }) => presence !== "removed" && presence !== "free");
    /** @type {(title: string, here: Learner[]) => HTMLElement} */
    const bar = (title, here) =>
      el(
        "li",
        { key: title },
        el("span", title),
        el("progress", { max: Math.max(seated.length, 1), value: here.length }),
        el("b", String(here.length)),
        el(
          "span.row",
          here.toSorted((a, b) => Number(b.activity.isStuck ?? 0) - Number(a.activity.isStuck ?? 0)).map(chip),
        ),
      );
    const bars = [...steps.map((name, index) => `${index + 1} ${name}`), say("done")].map((title, step) =>
      bar(
        title,
        seated.filter(({ place }) => place?.lab === lab && place.step === step),
      ),
    );
    update($("#bars"), [
      ...bars,
      bar(
        say("elsewhere"),
        seated.filter(({ place }) => place?.lab !== lab),
      ),
    ]);
  }

  link.on({
    learners(value) {
      learners = value;
      draw();
    },
    grid(value) {
      grid = value;
      draw();
    },
  });
}
