// What a slide says beside the map, and the command that it shows below.
import { el } from "./dom.js";
import { blocks, line, withWholeOptions } from "./markdown.js";
import { titleOf } from "./panes.js";
import { choicesOf, spreadBars, turnout } from "./spread.js";
import { say } from "./words.js";

/** @typedef {import("./slides.js").Slide} Slide */
/** @typedef {import("./messages.js").Deck} Deck */
/** @typedef {import("./messages.js").Spread} Spread */

/**
 * @param {"question" | "spread" | "answer"} kind
 * @param {import("./messages.js").DeckQuestion} question
 * @param {Spread | null} spread
 */
function questionCard(kind, question, spread) {
  const { isPrediction, text, answer, reason } = question;
  const list = choicesOf(question).map(({ letter, label }) => el("li", !!letter && el("b", letter), label));
  const hasBars = kind !== "question" && !!spread?.rows.length;
  return [
    el("h3", say(isPrediction ? "Predict" : "Question")),
    el(`p.${kind === "answer" ? "earlier" : ""}`, line(text)),
    kind === "question" && el("ul.choices", list),
    kind !== "answer" && !!spread && el("p.turnout", { role: "status" }, turnout(spread)),
    hasBars && spreadBars(spread),
    kind === "answer" &&
      !!answer &&
      !(hasBars && spread.rows.some(({ isRight }) => isRight)) &&
      el("p.good", "✓ ", line(answer)),
    kind === "answer" && el("p", line(reason)),
  ];
}

/**
 * @param {Slide} slide
 * @param {Deck} deck
 * @param {{spread: Spread | null, notes: string[]}} around `notes` stand below the title.
 * @returns {(Node | string | false)[]}
 */
export function cardOf(slide, deck, { spread, notes }) {
  switch (slide.kind) {
    case "title":
      return [el("h1", deck.title), ...notes.map((note) => el("p.earlier", note))];
    case "end":
      return [el("h1", deck.title), el("p.good", `✓ ${say("The lab is done.")}`)];
    case "sentence":
      return [el("div.earlier.before", blocks(slide.earlier)), el("div", blocks(slide.text))];
    case "heading":
      return [el("h1", line(slide.text))];
    case "block":
      return [el("div", blocks(slide.text))];
    case "task":
      return [el("h3", say("Task")), el("p", line(slide.text))];
    case "command":
      return [el("h3", say("Task")), el("p.earlier", line(slide.task))];
    case "hop": {
      const film = deck.scenes[slide.scene].drawing?.film;
      const index = film?.hops.findIndex(({ key }) => key === slide.hop) ?? 0;
      // The film may still grow.
      const whole = deck.scenes.findLast(({ drawing }) => drawing?.film?.key === film?.key)?.drawing?.film;
      return [
        el("h3", say("Hop {0} of {1}", index + 1, Math.max(whole?.hops.length ?? 0, film?.hops.length ?? 0))),
        el("p", film?.hops[index]?.caption),
        el("p.earlier.cause", line(`\`${film?.title.replaceAll("`", "'")}\``)),
      ];
    }
    default:
      return questionCard(slide.kind, deck.questions[slide.question], spread);
  }
}

/**
 * A command and its result. The prompt of the master is shortened, because a line on a projector is short.
 * @param {{terminal: string, prompt: string, input: string, output: string}} command
 * @returns {(HTMLElement | false)[]}
 */
export function resultOf({ terminal, prompt, input, output }) {
  return [
    !!terminal && el("i", `${titleOf(terminal)}\n`),
    !!input && el("b", withWholeOptions(`${shortPrompt(prompt)}${input}\n`)),
    el("span", output),
  ];
}

/** @param {string} prompt */
export const shortPrompt = (prompt) => prompt.replace(/^\(.*?\) /, "").replace(/^\[root@\S+-master ~\]/, "");
