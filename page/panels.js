// The sizes of the learner's panes and of the type. The browser remembers them.
import { $, el } from "./dom.js";
import { say } from "./words.js";

/** @typedef {{lesson: number, scene: number, type: number, hidesLesson: boolean, hidesMap: boolean}} Layout */

/** @type {Layout} The widths are percent of the window's. They leave the terminal 80 columns on a laptop. */
const USUAL = { lesson: 20.5, scene: 33.5, type: 1, hidesLesson: false, hidesMap: false };
/** Unit: percent. */
const NARROWEST = 12;
const [SMALLEST_TYPE, LARGEST_TYPE, TYPE_STEP] = [0.8, 2, 0.1];

/** @returns {Layout} */
function remembered() {
  try {
    return { ...USUAL, ...JSON.parse(localStorage.layout ?? "{}") };
  } catch {
    return { ...USUAL };
  }
}

/**
 * @param {import("./messages.js").Link} link
 * @param {(factor: number) => void} onType Called with the size of the type, now and when it changes.
 */
export function arrangePanels(link, onType) {
  const [main, layout] = [$("main"), remembered()];
  /** @type {boolean | undefined} In a drill or an exam the map is hidden until the learner asks for it. */
  let hidesMapHere;
  /** @type {import("./messages.js").LabKey | undefined} */
  let lab;

  /** @param {Partial<Layout>} [change] */
  function apply(change) {
    if (change) localStorage.layout = JSON.stringify(Object.assign(layout, change));
    const hidesMap = hidesMapHere ?? layout.hidesMap;
    // A drill's long task gets a part of the map's room.
    const width = layout.lesson + (hidesMapHere ? layout.scene / 3 : 0);
    const [lesson, scene] = [layout.hidesLesson ? 0 : width, hidesMap ? 0 : layout.scene];
    main.style.setProperty(
      "--columns",
      [lesson, 100 - lesson - scene, scene].map((share) => `minmax(0, ${share}fr)`).join(" "),
    );
    $("#wide").ariaPressed = String(main.classList.toggle("no-lesson", layout.hidesLesson));
    $("#no-map").ariaPressed = String(main.classList.toggle("no-map", hidesMap));
    for (const [side, handle] of handles) handle.ariaValueNow = String(Math.round(layout[side]));
    document.body.style.setProperty("--type", String(layout.type));
    onType(layout.type);
  }

  /** @type {(side: "lesson" | "scene", label: string) => ["lesson" | "scene", HTMLElement]} */
  function splitter(side, label) {
    const handle = el(`div.splitter.of-${side}`, {
      role: "separator",
      tabIndex: 0,
      ariaLabel: say(label),
      ariaOrientation: "vertical",
    });
    /** @param {number} share */
    const resize = (share) =>
      apply({
        [side]: Math.max(
          NARROWEST,
          Math.min(share, 100 - 2 * NARROWEST - layout[side === "lesson" ? "scene" : "lesson"]),
        ),
      });
    handle.onpointerdown = (/** @type {PointerEvent} */ event) => {
      event.preventDefault();
      handle.setPointerCapture(event.pointerId);
    };
    handle.onpointermove = (/** @type {PointerEvent} */ { pointerId, clientX }) => {
      const share = (100 * clientX) / innerWidth;
      if (!handle.hasPointerCapture(pointerId)) return;
      resize(side === "lesson" ? share - (hidesMapHere ? layout.scene / 3 : 0) : 100 - share);
    };
    handle.onkeydown = (/** @type {KeyboardEvent} */ { key }) => {
      const step = { ArrowLeft: -2, ArrowRight: 2 }[key];
      if (step) resize(layout[side] + (side === "lesson" ? step : -step));
    };
    handle.ondblclick = () => apply({ lesson: USUAL.lesson, scene: USUAL.scene });
    return [side, handle];
  }

  const handles = [splitter("lesson", "Width of the lesson"), splitter("scene", "Width of the map")];
  main.append(...handles.map(([, handle]) => handle));
  /** @param {number} step */
  const scale = (step) =>
    apply({ type: Math.round(10 * Math.max(SMALLEST_TYPE, Math.min(layout.type + step, LARGEST_TYPE))) / 10 });
  $("#smaller").onclick = () => scale(-TYPE_STEP);
  $("#larger").onclick = () => scale(TYPE_STEP);
  $("#wide").onclick = () => apply({ hidesLesson: !layout.hidesLesson });
  $("#no-map").onclick = () => {
    if (hidesMapHere === undefined) return apply({ hidesMap: !layout.hidesMap });
    hidesMapHere = !hidesMapHere;
    apply();
  };
  link.on({
    lesson(lesson) {
      if (lesson?.lab === lab) return;
      [lab, hidesMapHere] = [lesson?.lab, lesson && lesson.kind !== "lab" ? true : undefined];
      apply();
    },
  });
  apply();
}
