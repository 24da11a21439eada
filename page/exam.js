// An exam in the learner's page: its countdown, and the list of its tasks.
import { $, el, update } from "./dom.js";
import { say } from "./words.js";

/** From here on the countdown is red. Unit: seconds. */
const LITTLE_TIME = 300;
/** Of more tasks than this, the list shows only the numbers. */
const MOST_TITLES = 8;

/** @param {number} seconds */
function clockText(seconds) {
  const [hours, minutes] = [Math.floor(seconds / 3600), Math.floor(seconds / 60) % 60];
  /** @param {number} count */
  const padded = (count) => String(count).padStart(2, "0");
  return `${hours ? `${hours}:${padded(minutes)}` : minutes}:${padded(seconds % 60)}`;
}

/**
 * Fills #countdown, #solved and #sitting.
 * @param {import("./messages.js").Link} link
 * @param {import("./messages.js").Run} run
 */
export function showExam(link, run) {
  /** @type {import("./messages.js").Sitting | null} */
  let sitting = null;
  /** How far the server's clock is ahead of the browser's. Unit: seconds. */
  let skew = 0;

  function tick() {
    $("#countdown").hidden = !sitting;
    if (!sitting) return;
    const left = Math.max(0, Math.round(sitting.end - skew - Date.now() / 1000));
    $("#countdown").textContent = say("{0} left", clockText(left));
    $("#countdown").classList.toggle("bad", left <= LITTLE_TIME);
  }
  setInterval(tick, 500);
  $("#end-exam").onclick = () => confirm(say("End the exam now, and see the report?")) && run("exam end", true);

  link.on({
    welcome({ now }) {
      skew = now + 0.5 - Date.now() / 1000;
    },
    sitting(value) {
      sitting = value;
      const tasks = (sitting?.tasks ?? []).map(({ title, isSolved, isOpen }, index) =>
        el(
          `button.lab.${isSolved ? "complete" : ""}`,
          {
            title: title.replaceAll("`", ""),
            ariaLabel: `${index + 1}${isSolved ? " ✓" : ""} ${title.replaceAll("`", "")}`,
            ariaPressed: String(isOpen),
            onclick: () => run(`exam ${index + 1}`, true),
          },
          el("b", isSolved ? "✓" : String(index + 1)),
          el("span", title.replaceAll("`", "")),
        ),
      );
      $("#sitting").hidden = !sitting;
      $("#sitting").classList.toggle("many", tasks.length > MOST_TITLES);
      $("#end-exam").hidden = !sitting?.canEnd;
      $("#solved").textContent = sitting
        ? say("{0} of {1} tasks solved", sitting.tasks.filter(({ isSolved }) => isSolved).length, tasks.length)
        : "";
      update($("#sitting"), tasks);
      tick();
    },
  });
}
