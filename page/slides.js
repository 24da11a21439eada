// Cuts a deck into slides, each of which shows one thing: a sentence, a command with its result, or a hop on the map.
import { isRead } from "./film.js";

/** @typedef {import("./messages.js").Cue} Cue */
/** @typedef {import("./messages.js").Phase} Phase */
/**
 * `question` is a place in the deck's questions. `earlier` has the sentences before `text` in its paragraph.
 * @typedef {{kind: "title" | "end"}
 *   | {kind: "sentence", text: string, earlier: string}
 *   | {kind: "heading" | "block" | "task", text: string}
 *   | {kind: "question" | "spread" | "answer", question: number}
 *   | {kind: "command", command: Cue & {kind: "command"}}
 *   | {kind: "hop", hop: string}} Content
 */
/** @typedef {Content & {step: number, played: number, scene: number, task: string, poll?: {question: number, phase: Phase}}} Slide */

/** The end of a sentence, in a text whose code has been blanked out. */
const END = /(?<!\b(?:e\.g|i\.e|vs))[.!?][)"]?\s+|[。！？][）”]?\s*/g;

/** @param {string} paragraph */
function sentencesOf(paragraph) {
  // Nothing is cut inside code, emphasis or a link.
  const plain = paragraph.replace(/(`+).+?\1|(\*+)\S.*?\2|\[.*?\]\(.*?\)/gs, (span) => "x".repeat(span.length));
  const ends = [...plain.matchAll(END)].map(({ index, 0: end }) => index + end.length);
  return [...ends, paragraph.length]
    .map((end, index) => paragraph.slice(ends[index - 1] ?? 0, end))
    .filter((sentence) => sentence.trim());
}

/**
 * @param {string} prose
 * @returns {Content[]}
 */
function piecesOf(prose) {
  return marked.lexer(prose, { mangle: false, gfm: true }).flatMap(({ type, raw }) => {
    if (type === "space" || type === "hr") return [];
    /** @type {Content[]} */
    const sentences = sentencesOf(raw.trim()).map((text, index, all) => ({
      kind: "sentence",
      text,
      earlier: all.slice(0, index).join(""),
    }));
    return type === "paragraph" ? sentences : [{ kind: "block", text: raw }];
  });
}

/**
 * A step's commands answer its prediction, and their hops wait until it is explained.
 * With `hasPolls`, the room's answers follow each question.
 * @param {import("./messages.js").Deck} deck
 * @param {boolean} hasPolls
 * @returns {Slide[]}
 */
export function slidesOf({ cues, scenes, steps }, hasPolls) {
  /** @type {Slide[]} */
  const slides = [{ kind: "title", step: 0, played: 0, scene: 0, task: "" }];
  /** @type {Map<string | undefined, Set<string>>} The hops of each film that earlier cues have had. */
  const seen = new Map();
  /** @type {Slide["poll"]} */
  let poll;
  /** @type {Slide[]} */
  let waiting = [];
  let task = "";

  for (const cue of cues) {
    const { step, played, scene } = cue;
    /** @type {(content: Content) => Slide} */
    const slide = (content) => ({ ...content, step, played, scene, task, poll });
    const film = scenes[scene].drawing?.film;
    const [keys, known] = [(film?.hops ?? []).map(({ key }) => key), seen.get(film?.key)];
    // The result of a later read says all that its hop would.
    const hops = keys.filter((key) => !known?.has(key) && !(known && isRead(key)));
    seen.set(film?.key, new Set([...(known ?? []), ...keys]));

    if (cue.kind === "prose") {
      task = "";
      slides.push(...piecesOf(cue.text).map(slide));
    } else if (cue.kind === "task") {
      task = cue.text;
      slides.push(slide({ kind: "task", text: task }));
    } else if (cue.kind === "heading") {
      slides.push(slide({ kind: "heading", text: cue.text }));
    } else if (cue.kind === "question") {
      const { question } = cue;
      poll = { question, phase: "open" };
      slides.push(slide({ kind: "question", question }));
      poll = { question, phase: "closed" };
      if (hasPolls) slides.push(slide({ kind: "spread", question }));
    } else if (cue.kind === "answer") {
      poll = { question: cue.question, phase: "revealed" };
      slides.push(slide({ kind: "answer", question: cue.question }), ...waiting);
      [poll, waiting] = [undefined, []];
    } else {
      if (cue.kind === "command") slides.push(slide({ kind: "command", command: cue }));
      (poll ? waiting : slides).push(...hops.map((hop) => ({ ...slide({ kind: "hop", hop }), poll: undefined })));
    }
  }
  const played = cues.at(-1)?.played ?? 0;
  return [...slides, { kind: "end", step: steps, played, scene: scenes.length - 1, task: "" }];
}
