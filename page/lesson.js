// The lesson: a lab's text up to the open step, its questions, and the task with its goals.
import { $, el, update } from "./dom.js";
import { blocks, line, usePictures } from "./markdown.js";
import { answerControls } from "./spread.js";
import { say } from "./words.js";

/** @typedef {import("./messages.js").Lesson} Lesson */
/** @typedef {import("./messages.js").Run} Run */

/** @param {Lesson} lesson */
function place({ step, steps, beat }) {
  if (step >= steps) return say("done");
  // A result belongs to the step before the open one.
  return say("step {0} of {1}", beat === "see" ? step : step + 1, steps) + (beat === "see" ? " ✓" : "");
}

/**
 * A hint that is only a command has no backticks, and is no sentence.
 * @param {string} text
 */
const hintLine = (text) =>
  el("p.hint", line(/^([a-z(]|\w+=)[^`]*(?<![\w)"'][.?!:]|[。？！：])$/.test(text) ? `\`${text}\`` : text));

/** @type {(question: import("./messages.js").Question, run: Run) => HTMLElement} */
function card({ number, isPrediction, text, options, form, reply, isRight }, run) {
  /** @param {string} value */
  const answer = (value) => run(`answer #${number} ${value}`, true);
  return el(
    `div.question.${isRight ? "right" : ""}`,
    { key: `question ${number} ${form}` },
    el("h3", `${say(isPrediction ? "Predict" : "Question")} ${number}`, isRight && " ✓"),
    el("p", line(text)),
    !form && reply.length === 0 && el("small", say("The step began before a prediction was given.")),
    answerControls({ form, options }, answer),
    el(
      "div.reply",
      { key: "reply", role: "status" },
      reply.map((said) => el("p", line(said))),
    ),
  );
}

/** @type {(goal: import("./messages.js").Goal) => HTMLElement} */
function goalItem({ name, isGuard, isMet, explanation }) {
  const [shape, sign, state] = isGuard
    ? ["i.tick.broken", "!", "broken"]
    : isMet
      ? ["i.tick.reached", "✓", "reached"]
      : ["i.tick", "", "not reached"];
  const tick = el(shape, { role: "img", ariaLabel: say(state) }, sign);
  if (explanation.length === 0) return el("li", tick, el("span", name));
  return el(
    "li",
    tick,
    el(
      "details",
      isGuard ? { open: true } : {},
      el("summary", name),
      explanation.map((text) => el("p", line(text))),
    ),
  );
}

/**
 * The goals, and the guards that are broken.
 * @param {import("./messages.js").Goal[]} checklist
 */
const goalItems = (checklist) => checklist.filter(({ isGuard, isMet }) => !(isGuard && isMet)).map(goalItem);

/** @type {(lesson: Lesson, run: Run, goOn: () => void) => (HTMLElement | false)[]} */
function task(lesson, run, goOn) {
  const { task, goals, judge, solution, hints = [] } = lesson.sections[lesson.sections.length - 1];
  /** @type {(label: string, word: string) => HTMLElement} */
  const word = (label, word) => el("button", { onclick: () => run(word, true) }, say(label));
  const { kind, beat } = lesson;
  if (beat === "see") return [el("div.row", el("button.primary", { onclick: goOn }, say("Next step")))];
  if (beat === "predict") return [el("div.row", el("button", { onclick: goOn }, say("Skip the question")))];
  const examWords = kind === "exam" && [word("Next task", "next")];
  if (task === null) {
    const onward = examWords || [
      word(kind === "lab" ? "Next lab" : "Another drill", "next"),
      lesson.offersOptional && word("Optional steps", "optional"),
    ];
    const done = say(kind === "lab" ? "The lab is done." : "All works as it should.");
    return [el("p.good", `✓ ${done}`), el("div.row", onward)];
  }
  if (goals && judge !== "goals") {
    const work = judge === "parts" ? "Check my work" : "Check the repair";
    const label = judge === "reading" ? "Go on" : kind === "lab" ? "Check the step" : work;
    const isMarkdown = judge === "reading" || judge === "checker";
    const onclick = () =>
      confirm(say("With the solution, this step brings no points. Show it?")) && run("solution", true);
    return [
      el("div.task", blocks(task)),
      judge === "parts" && el("ul.checklist.parts", { key: "parts" }, goalItems(goals.checklist)),
      ...goals.missing.map((text) => el("p.goals", el("small", line(text)))),
      el("div.row", word(label, "check"), examWords, solution === "" && el("button", { onclick }, say("Solution"))),
      ...hints.map((hint) => (isMarkdown ? el("div.hint", blocks(hint)) : hintLine(hint))),
    ];
  }
  if (!goals) return [el("div.task", blocks(task))];
  if (goals.checklist.length > 0) {
    return [
      el("div.task", blocks(task)),
      el("ul.checklist", { key: `goals ${lesson.sections.length}` }, goalItems(goals.checklist)),
      ...hints.map(hintLine),
    ];
  }
  const ticks = Array.from({ length: goals.count }, (_, index) =>
    index < goals.reached ? el("i.tick.reached", { ariaHidden: true }, "✓") : el("i.tick"),
  );
  return [
    el("div.task", blocks(task)),
    el("p.goals", { key: "goals" }, ticks, el("small", say("goals: {0} of {1}", goals.reached, goals.count))),
    goals.missing.length > 0 &&
      el(
        "details",
        { key: `missing ${lesson.sections.length}` },
        el("summary", say("What is missing?")),
        goals.missing.map((text) => el("p", line(text))),
      ),
    ...hints.map(hintLine),
  ];
}

/** @type {(section: import("./messages.js").Section, key: string, run: Run) => HTMLElement} */
function stepText(
  { introduction, title, prose, question, instructions, task, solution, isDone, explanation },
  key,
  run,
) {
  return el(
    `section.${isDone ? "earlier" : ""}`,
    { key },
    blocks(introduction),
    title && el("h3.step", title),
    blocks(prose),
    question && card(question, run),
    blocks(instructions),
    solution && el("div.hint", el("h3", say("Solution")), blocks(solution)),
    isDone && task && el("p.finished", el("i.tick.reached", "✓"), el("span", line(task.split("\n")[0]))),
    explanation && el("div.explanation", blocks(explanation)),
  );
}

/**
 * The element of #text with which the present beat begins.
 * @param {Lesson} lesson
 * @returns {HTMLElement}
 */
function newestPart({ sections, beat }) {
  const [before, last] = [null, ...$("#text").children].slice(-2);
  /** @type {(section?: import("./messages.js").Section) => boolean} */
  const isRevealed = (section) => Boolean(section?.question?.isPrediction && section.question.reply.length);
  if (beat === "see") return last.querySelector(isRevealed(sections.at(-1)) ? ".question .reply" : ".finished") ?? last;
  if (beat === "predict" || !sections.at(-1)?.question) {
    // The lab's end follows the last result without a pause.
    const isEnd = sections.at(-1)?.task === null && before;
    return isEnd
      ? (before.querySelector(isRevealed(sections.at(-2)) ? ".question .reply" : ".finished") ?? last)
      : last;
  }
  return last.querySelector(".question .reply");
}

/**
 * Fills #heading, #text and #task.
 * @param {import("./messages.js").Link} link
 * @param {Run} run
 * @param {() => void} [goOn] Ends the pause at a question or a result.
 */
export function showLesson(link, run, goOn = () => link.send("go-on", null)) {
  let shown = "";
  let hintCount = 0;
  link.on({
    pictures: usePictures,
    lesson(lesson) {
      if (!lesson) {
        shown = "";
        update($("#heading"), [el("h2", say("Your own cluster"))]);
        update($("#text"), [el("p", say("No lab is open. This cluster is yours to try things in."))]);
        update($("#task"), []);
        return;
      }
      const { lab, kind, label, title, step, steps, sections } = lesson;
      const dashes = Array.from({ length: steps }, (_, index) => el(`i.${index < step ? "done" : ""}`));
      update($("#heading"), [
        kind === "lab" && el("p.label", `${say("Lab {0}", label)} · ${place(lesson)}`),
        el("h2", { title: label }, title),
        kind === "lab" && el("div.steps", { ariaHidden: true }, dashes),
      ]);
      const parts = sections.map((section, index) => stepText(section, `${lab} ${index}`, run));
      update($("#text"), parts);
      const height = $("#text").clientHeight;
      update($("#task"), task(lesson, run, goOn));
      const hints = [...$("#task").querySelectorAll(".hint")];
      if (hints.length > hintCount) {
        hints.at(-1)?.scrollIntoView({ block: "nearest" });
        // The text gives way at its top, because the commands that a hint refers to are at its end.
        $("#text").scrollTop += height - $("#text").clientHeight;
      }
      hintCount = hints.length;
      const told = `${lab} ${sections.length} ${lesson.beat}`;
      if (shown === told) return;
      shown = told;
      $("#task").scrollTop = 0;
      $("#text").scrollTop = newestPart(lesson).offsetTop - 12;
      // A question is in view even if the text above it is long.
      if (lesson.beat === "predict")
        $("#text").lastElementChild.querySelector(".question")?.scrollIntoView({ block: "nearest" });
    },
  });
}
