// The scene's pane: which scene, the scene of the shown moment, and what a click on a thing tells.
import { $, el, update } from "./dom.js";
import { draw } from "./figures.js";
import { withMotion } from "./motion.js";
import { say } from "./words.js";

const SCENES = ["nodes", "owners", "pod", "request", "packet", "versions", "scheduler", "loop", "raft"];
/** Scenes that come at once are shown one after the other: each for at most, and all within, so many milliseconds. */
const [FRAME_MILLIS, BURST_MILLIS] = [450, 6000];
/** What comes so soon after a new start is the session's past, and is not played. */
const CATCH_UP_MILLIS = 1000;

/**
 * @param {import("./messages.js").Inspection} inspection
 * @param {import("./messages.js").Run | undefined} run
 */
function inspect({ title, why, yaml, logs, actions }, run) {
  const dialog = el("dialog.inspection", { ariaLabel: title, onclose: () => dialog.remove() });
  const text = el("pre", { tabIndex: 0 });
  const tabs = [
    ["Why", why],
    ["YAML", yaml],
    ["Logs", logs],
  ]
    .filter(([, content]) => content)
    .map(([label, content]) => {
      const onclick = () => {
        text.textContent = content;
        for (const other of tabs) other.ariaPressed = String(other === tab);
      };
      /** @type {HTMLButtonElement} */
      const tab = el("button", { onclick }, say(label));
      return tab;
    });
  const commands = (run ? actions : []).map(({ label, command }) => {
    const onclick = () => {
      dialog.close();
      run?.(command);
    };
    return el("button.action", { onclick }, el("b", label), el("code", command));
  });
  dialog.append(
    el(
      "header",
      el("h2", title),
      el("span.group", tabs),
      el("button", { onclick: () => dialog.close() }, say("Close")),
    ),
    text,
    el("div.row", commands),
  );
  tabs[0]?.click();
  document.querySelector("dialog")?.remove();
  document.body.append(dialog);
  dialog.showModal();
}

/**
 * Fills #stage. Without `isLive` the page only watches. With `run` the actions on a thing are offered.
 * @param {import("./messages.js").Link} link
 * @param {import("./past.js").Past} past
 * @param {{isLive: boolean, run?: import("./messages.js").Run}} options
 */
export function showStage(link, past, { isLive, run }) {
  const options = ["", ...SCENES].map((name) => el("option", { value: name }, say(name || "automatic")));
  const chooser = el("select", { ariaLabel: say("Scene"), hidden: !isLive }, options);
  chooser.onchange = () => {
    link.send("show", chooser.value);
    past.show(null);
  };
  const [title, canvas] = [el("h2"), el("div.canvas", { tabIndex: 0, role: "region", ariaLabel: say("Scene") })];
  $("#stage").append(el("header", title, chooser), canvas);
  $("#stage").classList.toggle("live", isLive);
  /** @type {import("./past.js").Happening | undefined} */
  let shown;
  let [nextAt, isAsked] = [0, false];

  past.onChange(() => {
    const scenes = past.shown.filter(({ scene }) => scene);
    const place = shown ? scenes.indexOf(shown) : -1;
    const waiting = scenes.length - 1 - place;
    if (shown && place >= 0 && waiting === 0) return;
    const plays = place >= 0 && past.moment === null && performance.now() - past.forgottenAt > CATCH_UP_MILLIS;
    if (plays && performance.now() < nextAt) return past.changed();
    shown = (plays ? scenes[place + 1] : scenes.at(-1)) ?? past.all.find(({ scene }) => scene);
    nextAt = performance.now() + (waiting > 1 ? Math.min(FRAME_MILLIS, BURST_MILLIS / 4 / waiting) : 0);
    if (plays && waiting > 1) past.changed();
    const scene = shown?.scene;
    title.textContent = scene?.title || say("Scene");
    chooser.value = scene?.isChosen ? scene.name.split(" ")[0] : "";
    withMotion(canvas, () =>
      update(canvas, scene?.refusal ? [el("p.empty", scene.refusal)] : draw(scene?.figures ?? [])),
    );
  });

  canvas.onclick = (/** @type {Event} */ { target }) => {
    const thing = target instanceof Element && target.closest("button.thing");
    if (!isLive || !(thing instanceof HTMLButtonElement)) return;
    isAsked = true;
    past.show(null);
    link.send("inspect", thing.value);
  };
  link.on({
    // Every tab of the session gets the answer.
    inspection(inspection) {
      if (isAsked) inspect(inspection, run);
      isAsked = false;
    },
  });
}
