// Cuts a deck into slides, each of which shows one thing: a sentence, a command with its result, or a hop on the map.

/** @typedef {import("./messages.js").Cue} Cue */
/** @typedef {import("./messages.js").Phase} Phase */
/**
 * `question` is a place in the deck's questions. `earlier` has the sentences before `text` in its paragraph.
 * @typedef {{kind: "title" | "end"}
 *   | {kind: "sentence", text: string, earlier: string}
 *   | {kind: "block" | "task", text: string}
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
 * With `hasPolls`, the room's answers follow each question, and the commands come before the answer to a prediction.
 * @param {import("./messages.js").Deck} deck
 * @param {boolean} hasPolls
 * @returns {Slide[]}
 */
export function slidesOf({ cues, scenes, questions, steps }, hasPolls) {
  /** @type {Slide[]} */
  const slides = [{ kind: "title", step: 0, played: 0, scene: 0, task: "" }];
  /** @type {Set<string>} */
  const seen = new Set();
  /** @type {Slide["poll"]} */
  let poll;
  let task = "";

  for (const cue of cues) {
    const { step, played, scene } = cue;
    /** @type {(content: Content, shown?: number) => void} */
    const add = (content, shown = scene) => void slides.push({ ...content, step, played, scene: shown, task, poll });
    /** @type {(kind: "question" | "spread" | "answer", question: number, phase: Phase) => void} */
    const ask = (kind, question, phase) => {
      poll = { question, phase };
      add({ kind, question });
      if (phase === "revealed") poll = undefined;
    };
    const film = scenes[scene].drawing?.film;
    const hops = (film?.hops ?? []).map(({ key }) => key).filter((key) => !seen.has(`${film?.key} ${key}`));
    for (const key of hops) seen.add(`${film?.key} ${key}`);
    const addHops = () => {
      for (const hop of hops) add({ kind: "hop", hop });
    };

    if (cue.kind === "prose") {
      task = "";
      for (const piece of piecesOf(cue.text)) add(piece);
    } else if (cue.kind === "task") {
      task = cue.text;
      add({ kind: "task", text: task });
    } else if (cue.kind === "question") {
      ask("question", cue.question, "open");
      if (hasPolls) ask("spread", cue.question, "closed");
      if (!hasPolls || !questions[cue.question].isPrediction) ask("answer", cue.question, "revealed");
    } else if (cue.kind === "answer") {
      if (poll) ask("answer", cue.question, "revealed");
    } else {
      // The map changes hop by hop after the command.
      if (cue.kind === "command") add({ kind: "command", command: cue }, hops.length ? slides.at(-1)?.scene : scene);
      addHops();
    }
  }
  const last = slides[slides.length - 1];
  return [...slides, { kind: "end", step: steps, played: last.played, scene: scenes.length - 1, task: "" }];
}
