// A scene's figures as elements. The browser's layout places them, so no text overlaps or is cut off; the
// wires are SVG. Nothing here knows Kubernetes.
//
// `update` keeps an element that is as it was. So a wire's token travels, by the style sheet, exactly when
// the wire is new: when the figure at one of its ends has changed.
import { el } from "./dom.js";
import { say } from "./words.js";

/** @typedef {import("./messages.js").Figure} Figure */
/** @typedef {import("./messages.js").Tone} Tone */

/** @type {(tag: string, attributes: Record<string, string | number>, ...children: Element[]) => Element} */
function svg(tag, attributes, ...children) {
  const element = document.createElementNS("http://www.w3.org/2000/svg", tag);
  for (const [name, value] of Object.entries(attributes)) element.setAttribute(name, String(value));
  element.append(...children);
  return element;
}

/**
 * A tone shows by a sign, too.
 * @param {Tone} tone
 */
const sign = (tone) =>
  (tone === "good" || tone === "bad") &&
  el("i.sign", { role: "img", ariaLabel: say(tone) }, tone === "good" ? "✓" : "✕");

/**
 * A short name for `value` that changes when it does.
 * @param {unknown} value
 */
const print = (value) => [...JSON.stringify(value)].reduce((sum, letter) => (sum * 31 + letter.charCodeAt(0)) | 0, 0);

/**
 * A line from left to right with a head. The style sheet turns it for other directions.
 * @type {(kind: string, cargo?: string) => HTMLElement}
 */
function wire(kind, cargo = "") {
  const isUpright = /down|up/.test(kind);
  const head = svg("path", {
    d: /stops/.test(kind) ? "M-9-4l8 8m0-8l-8 8" : "M-6-4l6 4l-6 4",
    transform: isUpright ? "rotate(90)" : "",
  });
  const [start, end] = isUpright
    ? [
        ["50%", "0"],
        ["50%", "100%"],
      ]
    : [
        ["0", "50%"],
        ["100%", "50%"],
      ];
  const picture = svg(
    "svg",
    {},
    svg("line", { x1: start[0], y1: start[1], x2: end[0], y2: end[1] }),
    svg("svg", { x: end[0], y: end[1] }, head),
  );
  return el(`span.wire.${kind}`, { ariaHidden: true }, picture, el(`i.token.${cargo ? "cargo" : ""}`, cargo));
}

/**
 * Things with a slash in their id are objects or members, which a click inspects.
 * @type {(kind: string, id: string, ...parts: unknown[]) => HTMLElement}
 */
const thing = (kind, id, ...parts) =>
  id.includes("/")
    ? el(`button.thing.${kind}`, { key: id, value: id }, ...parts)
    : el(`div.${kind}`, { key: id }, ...parts);

/** @type {(box: import("./messages.js").Box) => HTMLElement} */
const box = ({ id, title, tone, figures }) =>
  el(`div.box.${tone}`, { key: id, role: "group" }, thing("title", id, sign(tone), title), ...draw(figures));

/** @type {(boxes: import("./messages.js").Box[], place: number) => HTMLElement} */
const cut = (boxes, place) =>
  el(
    "div.cut",
    { key: `cut ${place} ${print(boxes)}` },
    wire("stops.bad"),
    el("span", `✂ ${say("nothing passes")}`),
    wire("stops.bad.left"),
  );

/** @type {(passage: import("./messages.js").Passage) => HTMLElement} */
function passage({ isLeft, course, caption, label, result }) {
  const goesRight = isLeft === (course !== "read");
  const tone = course === "bounce" ? "bad" : "plain";
  /** @type {(kind: string, isRight: boolean) => HTMLElement} */
  const way = (kind, isRight) => wire(`${kind}.${isRight ? "" : "left"}`);
  const wires = course === "bounce" ? [way("bad.stops", goesRight), way("bad.back", !goesRight)] : way(tone, goesRight);
  return el(
    `li.${isLeft ? "left" : "right"}.${course}`,
    el("div.sent", el("code", caption), el("span", label), wires),
    result && el(`p.result.${tone}`, sign(tone), result),
  );
}

/** @type {(figure: Figure, neighbours: unknown, key: string) => HTMLElement} */
function figure(figure, neighbours, key) {
  switch (figure.type) {
    case "text":
      return el(`p.${figure.tone}.${figure.text.startsWith("$ ") ? "typed" : ""}`, sign(figure.tone), figure.text);
    case "chip":
      return thing(`chip.${figure.tone}`, figure.id, sign(figure.tone), el("span", figure.text));
    case "arrow":
      return el(
        `div.arrow.${figure.tone}`,
        { key: `${key} ${print(neighbours)}` },
        wire(`${figure.isUp ? "up" : "down"}.${figure.tone}.${figure.tone === "bad" ? "stops" : ""}`, figure.cargo),
        el("p", figure.cargo && el("b.cargo", figure.cargo), figure.label),
      );
    case "boxes": {
      const { boxes, isCut } = figure;
      const parts = boxes.flatMap((one, index) => (isCut && index > 0 ? [cut(boxes, index), box(one)] : [box(one)]));
      return el(`div.boxes.${isCut ? "apart" : ""}`, { key }, parts);
    }
    case "links":
      return el(
        "ul.links",
        { key },
        figure.links.map(({ from, to, tone }) =>
          el(`li.${tone}`, el("span.from", from), wire(tone), el("span.to", sign(tone), to)),
        ),
      );
    case "gauges":
      return el(
        "div.gauges",
        { key },
        figure.gauges.map(({ label, part, whole, reading }) =>
          el(
            "label",
            el("span", label),
            el("progress", { max: Math.max(whole, 1), value: part }),
            el("small", reading),
          ),
        ),
      );
    case "table": {
      /** @type {(cells: string[], index: number) => HTMLElement} */
      const row = (cells, index) =>
        el(
          "tr",
          { key: cells.slice(0, 2).join(" ") },
          cells.map((cell) => el(index ? "td" : "th", cell)),
        );
      return el("table", { key }, figure.rows.map(row));
    }
    case "lanes":
      return el(
        "div.lanes",
        { key },
        el(
          "div.heads",
          figure.lanes.map((name) => el("b", name)),
        ),
        el("ol", { key: "passages" }, figure.messages.map(passage)),
      );
  }
}

/** @type {(figures: Figure[]) => HTMLElement[]} */
export function draw(figures) {
  /** @type {Record<string, number>} */
  const counts = {};
  return figures.map((one, index) => {
    const place = counts[one.type] ?? 0;
    counts[one.type] = place + 1;
    const element = figure(one, [figures[index - 1], one, figures[index + 1]], `${one.type} ${place}`);
    // Tokens set out one after the other.
    if (one.type === "arrow") element.style.setProperty("--place", String(place));
    return element;
  });
}
