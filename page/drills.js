// The start page's way to drills and exams. Each button types a command.
import { $, el, update } from "./dom.js";
import { say } from "./words.js";

const LEVELS = ["Level 1: one fault", "Level 2: with harmless oddities", "Level 3: one fault hides another"];

/**
 * Fills #drills.
 * @param {import("./messages.js").Link} link
 * @param {(command: string) => void} run
 */
export function showDrills(link, run) {
  const topic = el("select", { ariaLabel: say("Topic") });
  const levels = LEVELS.map((text, index) => el("option", { value: index + 1 }, say(text)));
  const level = el("select", { ariaLabel: say("Level") }, levels);
  const drill = () => run(["drill", topic.value, "--level", level.value].filter(Boolean).join(" "));
  const exam = () =>
    confirm(say("Begin an exam of 8 tasks in 60 minutes? If you have one under way, it goes on.")) && run("exam new");
  $("#drills").append(
    el("h3", say("Repair a broken cluster")),
    topic,
    level,
    el("button", { onclick: drill }, say("Start a drill")),
    el("button", { onclick: exam }, say("Exam")),
  );
  link.on({
    welcome({ topics }) {
      $("#drills").hidden = topics.length === 0;
      const options = topics.map((name) => el("option", { value: name }, name));
      update(topic, [el("option", { value: "" }, say("from the labs that I have done")), ...options]);
    },
  });
}
